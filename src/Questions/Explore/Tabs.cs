namespace WalSweep.Questions.Explore;

/// <summary>What the server remembers of one open page. Use it only within its <see cref="Turn"/>.</summary>
internal sealed class Tab(int versions)
{
    internal Lock Turn { get; } = new();

    internal byte[] Dots { get; } = new byte[PageRequest.MostScenarios * (4 + versions)];

    internal GrowingSample? Sample { get; set; }

    /// <summary>The changes that the sample was drawn with; null if it must not be continued.</summary>
    internal ConfigChange[]? Sampled { get; set; }
}

/// <summary>The most recently used tabs. Each has its own sample, and its newest request cancels the one before.</summary>
internal sealed class Tabs(int versions)
{
    private const int _most = 4;

    private readonly OrderedDictionary<int, (Tab Tab, CancellationTokenSource Request)> _open = [];

    /// <summary>Begins a request. Its token is cancelled once nobody waits for the answer any more.</summary>
    internal (Tab Tab, CancellationToken Abandoned) Begin(int id)
    {
        lock (_open)
        {
            var tab = Close(id) ?? new(versions);
            if (_open.Count == _most)
            {
                Close(_open.GetAt(0).Key);
            }

            _open.Add(id, (tab, new()));
            return (tab, _open[id].Request.Token);
        }
    }

    internal Tab? Close(int id)
    {
        lock (_open)
        {
            _open.Remove(id, out var closed);
            closed.Request?.Cancel();
            return closed.Tab;
        }
    }
}
