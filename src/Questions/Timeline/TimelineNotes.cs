using WalSweep.Sweep.Replay;

namespace WalSweep.Questions.Timeline;

/// <summary>Numbers the events of a trial in order of first occurrence.</summary>
/// <remarks>
/// Equal events share a number, which keeps the list short: <c>flapping</c> has 81 events but only 9 different ones. Text beside the
/// marks would collide, because a handshake, a verdict and a round often lie within milliseconds.
/// </remarks>
internal sealed class TimelineNotes
{
    internal const int ControlPlane = -1;

    private readonly List<(int Node, TimelineMark Mark)> _marks = [];

    internal TimelineNotes(IReadOnlyList<TraceEvent> events)
    {
        string[] texts = [.. events.Select(TimelineWords.Of)];
        All =
        [
            .. events.Index().GroupBy(one => texts[one.Index], one => one.Item).Select((alike, index) => new TimelineNote(
                index + 1, alike.First().Kind == EventKind.Fault, alike.Key, TimelineWords.Facts(alike.First()),
                [.. alike.Select(one => one.After.TimeS).Distinct()])),
        ];
        var numbers = All.ToDictionary(note => note.Text, note => note.Number);
        foreach (var (one, text) in events.Zip(texts))
        {
            _marks.AddRange(NodesOf(one).Select(node => (node, new TimelineMark(one.After.TimeS, numbers[text]))));
        }
    }

    /// <summary>The notes, ordered by number.</summary>
    internal IReadOnlyList<TimelineNote> All { get; }

    /// <summary>
    /// The lanes in which an event is marked: its node, and any node that it promotes. An event without a node belongs to the control
    /// plane or the primary.
    /// </summary>
    internal static IEnumerable<int> NodesOf(TraceEvent one)
    {
        var node = one.Node >= 0 ? one.Node
            : TimelineBands.IsOfControlPlane(one) ? ControlPlane
            : one.After.Primary.Node;
        return one.Steps.OfType<TraceTransition>().Where(change => change.To == ReplicaState.Primary).Select(change => change.Node)
            .Prepend(node).Distinct();
    }

    internal IReadOnlyList<TimelineMark> MarksOf(int node) => [.. _marks.Where(one => one.Node == node).Select(one => one.Mark)];
}
