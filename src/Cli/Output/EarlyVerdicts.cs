namespace WalSweep.Cli;

/// <summary>Says each verdict of a long search once it is known, until it is disposed. A quick search says nothing.</summary>
internal sealed class EarlyVerdicts : IDisposable
{
    private readonly HashSet<string> _said = [];
    private readonly Lock _turn = new();
    private readonly Timer _timer;
    private bool _isOver;

    /// <param name="say">Prints a line.</param>
    /// <param name="soFar">The verdicts that are known. It is asked on another thread.</param>
    /// <param name="interval">How often to ask; by default, each second.</param>
    public EarlyVerdicts(Action<string> say, Func<IEnumerable<string>> soFar, TimeSpan? interval = null)
    {
        void SayNew(object? _)
        {
            lock (_turn)
            {
                foreach (var verdict in _isOver ? [] : soFar().Where(_said.Add))
                {
                    say($"Found: {verdict}");
                }
            }
        }

        var every = interval ?? TimeSpan.FromSeconds(1);
        _timer = new(SayNew, null, every, every);
    }

    /// <summary>Nothing is said after this, so no verdict lands in the final answer.</summary>
    public void Dispose()
    {
        lock (_turn)
        {
            _isOver = true;
        }

        _timer.Dispose();
    }
}
