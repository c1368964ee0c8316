using WalSweep.Analysis.Charts;

namespace WalSweep.Questions.Timeline;

/// <summary>
/// The row of a node or the control plane: its states as gapless bands, its outages in a strip below, and its marks above, in time
/// order.
/// </summary>
internal sealed record TimelineLane(
    string Label, IReadOnlyList<TimelineBand> Bands, IReadOnlyList<TimelineBand> Outages, IReadOnlyList<TimelineMark> Marks);

/// <summary>A labelled period. <c>Shorter</c>, unless empty, replaces a label that does not fit.</summary>
internal sealed record TimelineBand(double FromS, double ToS, TimelineBandKind Kind, string Label, string Shorter = "");

/// <summary>The number of a note, at the time of its event.</summary>
internal readonly record struct TimelineMark(double TimeS, int Number);

/// <summary>How a band is drawn and named in the legend.</summary>
/// <param name="Style">A style of <see cref="TimelineTheme"/>.</param>
/// <param name="Meaning">Its name in the legend; null to use the labels of its bands.</param>
/// <param name="TextStyle">An extra style that keeps text on it readable; empty for most.</param>
/// <param name="IsOutage">Whether it is drawn as a strip below the bands, because it overlaps the states.</param>
internal sealed record TimelineBandKind(string Style, string? Meaning = null, string TextStyle = "", bool IsOutage = false)
{
    internal static readonly TimelineBandKind Writes = new(TimelineTheme.WritesStyle, "primary, takes writes");

    internal static readonly TimelineBandKind HeldBack = new(TimelineTheme.BlockedStyle, "primary, writes blocked or throttled");

    internal static readonly TimelineBandKind Paced =
        new(TimelineTheme.PacedStyle, "primary, writes paced so that a replica can recover");

    internal static readonly TimelineBandKind Unserved =
        new(TimelineTheme.UnservedStyle, "primary, takes no writes: its lease expired or its process is down", "onhatch");

    internal static readonly TimelineBandKind StalePrimary =
        new(TimelineTheme.StaleStyle, "stale primary: was replaced, but still takes writes", "ondark");

    internal static readonly TimelineBandKind Works = new(TimelineTheme.UpStyle, "control plane works");

    /// <summary>A process, a link or the control plane is down. For the control plane it is a band, not a strip.</summary>
    internal static readonly TimelineBandKind Down = new(TimelineTheme.DownStyle, TextStyle: "ondark", IsOutage: true);

    internal static readonly TimelineBandKind Isolated = new(TimelineTheme.IsolatedStyle, IsOutage: true);

    internal static readonly TimelineBandKind Slow = new(TimelineTheme.SlowStyle, IsOutage: true);

    internal static TimelineBandKind Of(ReplicaState state) => state == ReplicaState.Primary ? Writes : new(TimelineTheme.StyleOf(state));
}
