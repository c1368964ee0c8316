using static System.FormattableString;

namespace WalSweep.Sweep.Replay;

/// <summary>
/// A readable trace: one line per event, with its time and resulting state. Decisions, state changes and logs that changed other than by
/// growing are indented below.
/// </summary>
public static class TextTrace
{
    private const int _eventWidth = 30;
    private const int _nodeWidth = 36;
    private const int _primaryWidth = 24;
    private const int _factsWidth = 150;
    private const string _indent = "                ";

    /// <summary>The names of the columns.</summary>
    public static string Heading(int replicas)
    {
        var nodes = Enumerable.Range(0, replicas + 1).Select(node => Invariant($"node {node}"));
        return Line(new("time (s)", "event", "primary", "head", "tail", "committed", [.. nodes], HeldBack: ""));
    }

    /// <summary>The width of the table, with its last column full.</summary>
    internal static int WidthFor(int replicas) => Heading(replicas).Length - "node 0".Length + _nodeWidth;

    /// <summary>The lines of an event.</summary>
    public static IEnumerable<string> Lines(TraceEvent one) => [Line(Cells(one)), .. one.Steps.SelectMany(Lines), .. LogLines(one)];

    /// <summary>The cells of an event's own line.</summary>
    public static TraceCells Cells(TraceEvent one)
    {
        var after = one.After;
        var blocked = (after.IsBlocked ? "  [writes blocked]" : "") + (after.IsFull ? "  [WAL device full]" : "")
            + (after.IsPaced == true ? Invariant($"  [writes paced to {after.AdmittedPerS:0.###}/s]") : "");
        IReadOnlyList<string> nodes = [.. after.Nodes.Select(node => Describe(node, after.Primary))];
        return new(Time(after.TimeS), NameOf(one), Describe(after.Primary), Position(after.HeadEntries), Position(after.TailEntries),
            Lsn(after.CommittedLsn), nodes, blocked);
    }

    internal static string Line(TraceCells cells)
    {
        var line = new StringBuilder(
            $"{cells.Time,14}  {cells.Event,-_eventWidth} {cells.Primary,-_primaryWidth} "
                + $"{cells.Head,14} {cells.Tail,14} {cells.Committed,14}");
        foreach (var node in cells.Nodes)
        {
            line.Append("  ").Append(node.PadRight(_nodeWidth));
        }

        return line.Append(cells.HeldBack).ToString().TrimEnd();
    }

    internal static IEnumerable<string> Lines(TraceStep step)
    {
        var words = Words(step);
        if (step is not PolicyDecision decision)
        {
            return [_indent + words];
        }

        return Wrap($"{words}; facts: {string.Join(", ", decision.Facts)}", _factsWidth)
            .Concat(decision.Reports.SelectMany(report => Wrap("    candidate: " + string.Join(", ", report), _factsWidth)))
            .Select((line, index) => _indent + (index > 0 ? "    " : "") + line);
    }

    /// <summary>A line for each log that changed other than by growing.</summary>
    internal static IEnumerable<string> LogLines(TraceEvent one) =>
        one.TellsLogsOf.Select(node => _indent + LogWords(one.After.Nodes[node]));

    /// <summary>Describes a node's log.</summary>
    public static string LogWords(TraceNode node) => Invariant($"node {node.Node}: log holds {node.Log}");

    /// <summary>Describes a step, without its facts.</summary>
    public static string Words(TraceStep step) => step switch
    {
        TraceTransition change => Invariant($"node {change.Node}: {change.From} -> {change.To} ({Spelling.Of(change.Cause)})"),
        TraceFinding finding => Invariant($"node {finding.Node}: counts as {Spelling.Of(finding.Cause)}"),
        TraceTruncation { DroppedEntries: var dropped } =>
            Invariant($"node {step.Node}: drops {(double.IsFinite(dropped) ? Lsn(dropped) : "all its")} divergent entries"),
        PolicyDecision decision => Invariant($"node {decision.Node}: {decision.Hook} decides {decision.VerdictText}"),
        _ => throw new ArgumentOutOfRangeException(nameof(step)),
    };

    /// <summary>For example: spike_start node 1, 0.5 s.</summary>
    internal static string NameOf(TraceEvent one)
    {
        var node = one.Node >= 0 ? Invariant($" node {one.Node}") : "";
        var value = one.Kind != EventKind.Fault ? "" : one.Fault.Kind switch
        {
            FaultKind.WriteRate or FaultKind.CatchupRate => Invariant($" {one.Fault.Value:R}/s"),
            FaultKind.RebuildRate => Invariant($" {one.Fault.Value:R} B/s"),
            FaultKind.SlowStart => Invariant($", {one.Fault.Value:R}/s"),
            FaultKind.SpikeStart => Invariant($", {one.Fault.Value:R} s"),
            FaultKind.StartsLagging => Invariant($", {one.Fault.Value:R} entries"),
            _ => "",
        };
        return one.Name + node + value;
    }

    /// <summary>A time to the microsecond.</summary>
    public static string Time(double timeS) => timeS.ToString("F6", CultureInfo.InvariantCulture);

    /// <summary>Wraps text at commas.</summary>
    public static IEnumerable<string> Wrap(string text, int width)
    {
        var rest = text;
        while (rest.Length > width)
        {
            var comma = rest.LastIndexOf(", ", width - 1, StringComparison.Ordinal);
            if (comma <= 0)
            {
                break;
            }

            yield return rest[..(comma + 1)];
            rest = rest[(comma + 2)..];
        }

        yield return rest;
    }

    private static string Position(double entries) => entries.ToString("F1", CultureInfo.InvariantCulture);

    private static string Lsn(double lsn) => double.IsFinite(lsn) ? lsn.ToString("F0", CultureInfo.InvariantCulture) : "none";

    /// <summary>For example: node 0, epoch 0, fenced.</summary>
    private static string Describe(TracePrimary primary) =>
        Invariant($"node {primary.Node}, epoch {primary.Epoch}")
        + (primary.IsServing ? "" : primary.IsFenced ? ", fenced" : primary.WaitsForReplicas ? ", waiting for replicas" : ", stopped");

    private static string Describe(TraceNode node, TracePrimary primary)
    {
        var isAtHead = node.IsLive || (node.Node == primary.Node && primary.Runs);
        var stale = node.Stale is null ? "" : ", stale primary";
        return isAtHead ? $"{node.State}" : $"{node.State}{stale} {Position(node.PositionEntries)}{(node.IsPinned ? " pinned" : "")}";
    }
}

/// <summary>The cells of an event's line. <paramref name="HeldBack"/> says in brackets what holds back writes, if anything.</summary>
public sealed record TraceCells(
    string Time, string Event, string Primary, string Head, string Tail, string Committed, IReadOnlyList<string> Nodes, string HeldBack)
{
    /// <summary>Merges cell by cell with an event that has the same node count.</summary>
    internal TraceCells Zip(TraceCells other, Func<string, string, string> merge) => new(
        merge(Time, other.Time),
        merge(Event, other.Event),
        merge(Primary, other.Primary),
        merge(Head, other.Head),
        merge(Tail, other.Tail),
        merge(Committed, other.Committed),
        [.. Nodes.Zip(other.Nodes, merge)],
        merge(HeldBack, other.HeldBack));
}
