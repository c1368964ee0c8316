using WalSweep.Analysis.Charts;

namespace WalSweep.Questions.Timeline;

/// <summary>The position that a curve shows. Curves that end together are labelled in this order, from the top.</summary>
internal enum TimelineCurveKind : byte
{
    Head,

    Committed,

    Node,

    StaleHead,

    Tail,
}

/// <summary>A position over time. Two points at one time are a jump, and NaN interrupts the curve.</summary>
internal sealed record TimelineCurve(TimelineCurveKind Kind, int? Node, IReadOnlyList<TimelinePoint> Points)
{
    internal string Label => (Kind, Node) switch
    {
        (TimelineCurveKind.Node, { } node) => TimelineWords.NameOf(node),
        (TimelineCurveKind.StaleHead, { } node) => $"stale head, {TimelineWords.NameOf(node)}",
        (TimelineCurveKind.Head, { } node) => $"head, {TimelineWords.NameOf(node)}",
        (TimelineCurveKind.Head, null) => "head",
        (TimelineCurveKind.Committed, null) => "committed",
        (TimelineCurveKind.Tail, null) => "tail",
        _ => throw new InvalidOperationException(
            $"A curve of kind {Kind} cannot be of {(Node is { } node ? TimelineWords.NameOf(node) : "no node")}."),
    };

    internal string Style => Kind switch
    {
        TimelineCurveKind.Head => TimelineTheme.HeadStyle,
        TimelineCurveKind.Committed => TimelineTheme.CommittedStyle,
        TimelineCurveKind.StaleHead => TimelineTheme.StaleHeadStyle,
        TimelineCurveKind.Tail => TimelineTheme.TailStyle,
        _ => TimelineTheme.StyleOf(Node!.Value),
    };

    internal IEnumerable<TimelinePoint> Drawn => Points.Where(point => !double.IsNaN(point.Entries));
}

/// <summary>A position (NaN if there is none) and the head at the same time.</summary>
internal readonly record struct TimelinePoint(double TimeS, double Entries, double HeadEntries)
{
    /// <summary>
    /// The distance behind the head. Only another lineage can be ahead, which is negative; less than one entry ahead is rounding.
    /// </summary>
    public double BehindEntries => HeadEntries - Entries is > -1 and < 0 ? 0 : HeadEntries - Entries;
}
