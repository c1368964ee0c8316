using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;

namespace WalSweep.Questions.Timeline;

/// <summary>
/// What a timeline shows of one trial. <c>TimesS</c> has all event times, ascending from 0 to the trial's end. <c>Lanes</c> has the
/// nodes in order, then the control plane if it fails.
/// </summary>
internal sealed record TimelineContent(
    string Name,
    string Title,
    string Subtitle,
    IReadOnlyList<double> TimesS,
    IReadOnlyList<double> FaultsS,
    IReadOnlyList<TimelineLane> Lanes,
    IReadOnlyList<TimelineCurve> Curves,
    IReadOnlyList<TimelineNote> Notes)
{
    private const int _mostBands = 40;

    internal static TimelineContent Of(ReplaySource source, TrialTrace trace, TrialRow row)
    {
        var notes = new TimelineNotes(trace.Events);
        return new TimelineContent(
            $"{source.Heading} {trace.Protocol.Name}".Replace(' ', '-').Replace('_', '-'),
            $"{source.Heading} under {trace.Protocol.Label}: {source.Title}",
            TimelineWords.Ending(row, ReplayCause.Of(source, trace.Protocol, row).Cause, trace.End.TimeS),
            [0, .. trace.Events.Select(one => one.After.TimeS), trace.End.TimeS],
            [.. trace.Events.Where(one => one.Kind == EventKind.Fault).Select(one => one.After.TimeS).Distinct()],
            TimelineBands.Lanes(source, trace, notes),
            TimelineCurves.Of(source, trace),
            notes.All);
    }

    /// <summary>The timeline in words, for screen readers.</summary>
    internal string Describe()
    {
        var text = new StringBuilder();
        foreach (var lane in Lanes)
        {
            text.Append(lane.Label).Append(": ").AppendJoin(
                ", ", lane.Bands.Take(_mostBands).Select(band => $"{band.Label} until {TimelineWords.Seconds(band.ToS)} s"));
            text.Append(lane.Bands.Count > _mostBands ? $" and {NumberText.Count(lane.Bands.Count - _mostBands)} more. " : ". ");
            foreach (var outage in lane.Outages.Take(_mostBands))
            {
                text.Append(lane.Label).Append(' ').Append(outage.Label)
                    .Append(CultureInfo.InvariantCulture,
                        $" from {TimelineWords.Seconds(outage.FromS)} to {TimelineWords.Seconds(outage.ToS)} s. ");
            }
        }

        foreach (var note in Notes)
        {
            text.Append(note.Text).Append(CultureInfo.InvariantCulture, $" at {TimelineWords.Times(note.TimesS)}. ");
        }

        return text.ToString().TrimEnd();
    }
}

/// <summary>Explains a mark. Equal events share a note, wherever and whenever they happen.</summary>
/// <remarks>Numbers start at 1. <c>Facts</c> explains the first occurrence, and is empty if no hook was called.</remarks>
internal sealed record TimelineNote(int Number, bool IsFault, string Text, string Facts, IReadOnlyList<double> TimesS);
