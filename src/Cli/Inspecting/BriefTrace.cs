using WalSweep.Analysis.Text;
using WalSweep.Sweep.Replay;

namespace WalSweep.Cli;

/// <summary>Shortens a trace to three moments: where it parts from another, the first state change that differs, and the last.</summary>
internal static class BriefTrace
{
    /// <summary>The two traces share their first <paramref name="common"/> events.</summary>
    public static IEnumerable<string> Lines(TrialTrace own, TrialTrace other, int common, int width)
    {
        if (own.Events.Count == common)
        {
            return [];
        }

        var changes = StateChanges(own, common);
        var shared = changes.Zip(StateChanges(other, common)).TakeWhile(both => both.First.Text == both.Second.Text).Count();
        var parting = Parting(own.Events[common], other.Events.ElementAtOrDefault(common));
        Moment[] moments = [parting, .. changes.Skip(shared).Take(1), .. changes.TakeLast(1)];
        var timeWidth = TimeText(Math.Max(own.End.TimeS, other.End.TimeS)).Length;
        var lines = moments.Distinct().Select(moment => $"{TimeText(moment.TimeS).PadLeft(timeWidth)}  {moment.Text}");
        return lines.SelectMany(line => TerminalLayout.Wrap(line, width));
    }

    public static string TimeText(double timeS) => string.Create(CultureInfo.InvariantCulture, $"{timeS:F3} s");

    /// <summary>If both versions meet the same event, this is the first step that only one takes. Otherwise it is the event.</summary>
    private static Moment Parting(TraceEvent own, TraceEvent? other)
    {
        var cells = TextTrace.Cells(own);
        var name = cells.Event + cells.HeldBack;
        if (other is null || other.After.TimeS != own.After.TimeS || TextTrace.NameOf(other) != cells.Event)
        {
            return new(own.After.TimeS, name);
        }

        var ownSteps = own.Steps.Select(TextTrace.Words).Except(other.Steps.Select(TextTrace.Words));
        return new(own.After.TimeS, ownSteps.FirstOrDefault(name));
    }

    private static List<Moment> StateChanges(TrialTrace trace, int common) =>
    [
        .. from one in trace.Events.Skip(common)
           from change in one.Steps.OfType<TraceTransition>()
           select new Moment(one.After.TimeS, TextTrace.Words(change)),
    ];

    private sealed record Moment(double TimeS, string Text);
}
