namespace WalSweep.Sweep.Replay;

/// <summary>One scenario under two versions, and where they first differ.</summary>
/// <remarks>
/// They diverge at the first different event, time, verdict, state, position, commit or rate. The tail, pins, reservations and facts
/// behind equal verdicts are ignored: versions keep WAL by different rules, so whole states would differ before the first fault.
/// </remarks>
internal sealed class TracePair
{
    public TracePair(TrialTrace first, TrialTrace second)
    {
        (First, Second) = (first, second);
        var shorter = Math.Min(first.Events.Count, second.Events.Count);
        while (Common < shorter && IsSame(first.Events[Common], second.Events[Common]))
        {
            Common++;
        }

        Parts = Common < first.Events.Count || Common < second.Events.Count || first.End.TimeS != second.End.TimeS;
    }

    public TrialTrace First { get; }

    public TrialTrace Second { get; }

    /// <summary>The number of leading events that match.</summary>
    public int Common { get; }

    /// <summary>Whether they differ at all.</summary>
    public bool Parts { get; }

    /// <summary>When they first differ, in seconds; NaN if they never do.</summary>
    public double PartsAtS => Parts ? Math.Min(NextS(First), NextS(Second)) : double.NaN;

    /// <summary>The lines of a common event. Ignored differences are shown as <c>a | b</c>.</summary>
    public IEnumerable<string> CommonLines(int index) =>
        [TextTrace.Line(CommonCells(index)), .. CommonSteps(index).SelectMany(TextTrace.Lines), .. TextTrace.LogLines(First.Events[index])];

    internal TraceCells CommonCells(int index) => TextTrace.Cells(First.Events[index]).Zip(TextTrace.Cells(Second.Events[index]), Merge);

    /// <summary>The steps of a common event. Each version's reservations follow, with its name.</summary>
    internal IEnumerable<TraceStep> CommonSteps(int index) =>
    [
        .. ComparedSteps(First.Events[index]).Zip(ComparedSteps(Second.Events[index]), Merge),
        .. from trace in (TrialTrace[])[First, Second]
           from decision in trace.Events[index].Steps.OfType<PolicyDecision>()
           where decision.Hook == PolicyHooks.Absence
           select decision with { Hook = $"{decision.Hook} of {trace.Protocol.Name}" },
    ];

    /// <summary>The remaining events, paired by time; null where one version has none.</summary>
    public IEnumerable<(TraceEvent? First, TraceEvent? Second)> Rest()
    {
        var (left, right) = (Common, Common);
        while (left < First.Events.Count || right < Second.Events.Count)
        {
            var leftS = left < First.Events.Count ? First.Events[left].After.TimeS : double.PositiveInfinity;
            var rightS = right < Second.Events.Count ? Second.Events[right].After.TimeS : double.PositiveInfinity;
            var (takesLeft, takesRight) = (leftS <= rightS, rightS <= leftS);
            yield return (takesLeft ? First.Events[left] : null, takesRight ? Second.Events[right] : null);
            left += takesLeft ? 1 : 0;
            right += takesRight ? 1 : 0;
        }
    }

    private double NextS(TrialTrace trace) => Common < trace.Events.Count ? trace.Events[Common].After.TimeS : trace.End.TimeS;

    private static bool IsSame(TraceEvent one, TraceEvent other) =>
        one.Kind == other.Kind && one.Node == other.Node && one.Fault == other.Fault
        && IsSame(one.After, other.After)
        && ComparedSteps(one).Select(TextTrace.Words).SequenceEqual(ComparedSteps(other).Select(TextTrace.Words));

    private static IEnumerable<TraceStep> ComparedSteps(TraceEvent one) =>
        one.Steps.Where(step => step is not PolicyDecision { Hook: PolicyHooks.Absence });

    private static bool IsSame(TraceState one, TraceState other) =>
        WithoutRetention(one) == WithoutRetention(other)
        && one.Nodes.Select(WithoutRetention).SequenceEqual(other.Nodes.Select(WithoutRetention));

    private static TraceState WithoutRetention(TraceState state) =>
        state with { TailEntries = 0, WindowEntries = 0, Nodes = [], IsPaced = state.IsPaced == true };

    private static TraceNode WithoutRetention(TraceNode node) => node with { IsPinned = false };

    private static TraceStep Merge(TraceStep one, TraceStep other) =>
        one is PolicyDecision decision && other is PolicyDecision rival
            ? decision with { Facts = Merge(decision.Facts, rival.Facts) }
            : one;

    /// <summary>Facts that only one version has come last, unmerged.</summary>
    private static IReadOnlyList<Fact> Merge(IReadOnlyList<Fact> one, IReadOnlyList<Fact> other) =>
        [.. one.Zip(other, Fact.Merge), .. one.Skip(other.Count), .. other.Skip(one.Count)];

    private static string Merge(string one, string other) => one == other ? one : $"{one} | {other}";
}
