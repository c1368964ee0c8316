namespace WalSweep.Analysis.Sizing;

/// <summary>Puts an answer about a cluster together: the lines to paste, the sentences, and the assumptions.</summary>
internal sealed class ClusterAnswer
{
    private const int _shortLines = 8;
    private const int _mostLines = 10;

    private readonly KeptToday? _today;
    private readonly IReadOnlyList<string> _sentences;

    /// <summary>For a question about outages.</summary>
    public ClusterAnswer(ClusterAdvice advice, SizeAnswer outages, KeptToday? today)
        : this(advice, outages.Lines, outages, today)
    {
    }

    /// <summary>For a question about today's retention, a copy or the disk alone.</summary>
    public ClusterAnswer(ClusterAdvice advice, IReadOnlyList<string> sentences, KeptToday? today)
        : this(advice, sentences, null, today)
    {
    }

    private ClusterAnswer(ClusterAdvice advice, IReadOnlyList<string> sentences, SizeAnswer? outages, KeptToday? today)
    {
        (Advice, _sentences, _today) = (advice, sentences, today);
        ForSystem = advice.System is { } system ? new(advice, system, outages, today) : null;
        var bytes = ForSystem is null && outages?.Deciding is { } outage ? advice.Unit.RoundUp(outage.Bytes) : ForSystem?.DiskBytes;
        Disk = advice.Trials.Cluster.DiskBytes is { } free ? new(advice, free, bytes, ForSystem is { NewStandbyNeedsMore: true }) : null;
    }

    public ClusterAdvice Advice { get; }

    public SystemAdvice? ForSystem { get; }

    public DiskAdvice? Disk { get; }

    /// <summary>What was understood of the user's files. It follows the first sentence, where a misreading is seen at once.</summary>
    public string? Understood { get; init; }

    public IReadOnlyList<string> Lines()
    {
        string[] paste = [.. ForSystem?.LinesToPaste() ?? []], assumed = [.. Advice.Assumptions()];
        List<string> prose =
        [
            .. ForSystem?.AlreadyEnough() ?? [], .. _sentences, .. ForSystem?.CopyLines() ?? Advice.CopyLines(_today),
            .. ForSystem?.Notes() ?? [], .. Disk is null ? [] : new[] { Disk.Line() },
        ];
        if (Understood is not null)
        {
            prose.Insert(Math.Min(1, prose.Count), Understood);
        }

        while (paste.Length + prose.Count + assumed.Length > _mostLines)
        {
            // Nothing is left out: the two shortest neighbours share a line. The first sentence stays on its own.
            var at = Enumerable.Range(1, prose.Count - 2).MinBy(index => prose[index].Length + prose[index + 1].Length);
            prose[at] += $" {prose[at + 1]}";
            prose.RemoveAt(at + 1);
        }

        var count = paste.Length + prose.Count + assumed.Length;
        string[] gap = count == _mostLines || (count == _shortLines && ForSystem is null) ? [] : [""];
        return [.. paste, .. prose, .. gap, .. assumed];
    }
}
