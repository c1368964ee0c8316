using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>The examples of V2's design as short timelines, with a bar for each version.</summary>
internal static class ExampleRow
{
    internal const string Name = "examples";

    /// <summary>By <see cref="Phase"/>.</summary>
    private static readonly (string Label, string Style)[] _phases =
    [
        ("waits", VersionTheme.FillOf(5)), ("replays WAL", VersionTheme.FillOf(3)), ("copies the volume", VersionTheme.FillOf(0)),
        ("promotion hold", VersionTheme.BandOf(2)),
    ];

    /// <summary>Null without examples. The last two versions of each are V1.5 and V2.</summary>
    internal static BoundaryRow? Of(List<ProposalExample> examples)
    {
        if (examples.Count == 0)
        {
            return null;
        }

        var numbers = DisplayText.Listed(examples.Select(example => $"{example.Scenario}"));
        var outages = DisplayText.Listed(examples.Select(example => NumberText.Duration(NumberText.TwoDigits(example.OutageS))));
        var caption = $"Each bar starts when the replica returns. It was away for {outages}. Phases are to scale.";
        return new(Name, Title(examples), caption, [], examples.ConvertAll(Draw))
        {
            Origin = examples.Count == 1 ? $"Scenario {numbers}, a typical one" : $"Scenarios {numbers}, each a typical one of its kind",
            Legend = _phases,
        };
    }

    private static string Title(List<ProposalExample> examples)
    {
        bool Has(ExampleKind kind, Func<Outcome, Outcome, bool> holds) =>
            examples.Exists(one => one.Kind == kind && holds(one.Courses[^2].Outcome, one.Courses[^1].Outcome));
        var isSooner = Has(ExampleKind.NewAddress, (old, own) => own.RecoveryS >= 0 && !(old.RecoveryS <= Clearly.LimitOf(own.RecoveryS)));
        var stops = Has(ExampleKind.Outrun, (old, own) => old is { Ended: Ending.Stalled } && own.Aborts > 0);
        var name = examples[0].Courses[^1].Version.Label;
        var bothReplay = Has(ExampleKind.Brief, (old, own) => old.Path == RecoveryPath.Catchup && own.Path == RecoveryPath.Catchup);
        return (isSooner, stops) switch
        {
            (true, false) => $"{name} beats V1.5 after an address change",
            (_, true) when bothReplay =>
                $"After a short outage, V1.5 and {name} both replay; if writes outrun the replay, only {name} gives up",
            (_, true) => $"{name} stops a hopeless replay, and V1.5 does not",
            _ when bothReplay => $"After a brief disconnect, V1.5 and {name} both replay the WAL",
            _ => "How each version treats a replica that drops out",
        };
    }

    private static Chart Draw(ProposalExample example)
    {
        // A long copy or an endless replay would leave no room for the others, so it runs off the chart.
        var rows = example.Courses.Count;
        var endS = example.Kind == ExampleKind.Outrun
            ? 2 * example.Courses[^1].EndS
            : 3 * example.Courses.TakeLast(2).Max(course => course.EndS);
        endS = Math.Max(1, Math.Min(endS, example.Courses.Max(course => course.EndS)));
        var time = new ChartAxis(new("time", "time", AxisUnit.Seconds, AxisScale.Linear, 0, endS, 1)) { Title = "", LabelSpacing = 1.5 };
        return new(time, ChartAxis.OfRows(rows), [])
        {
            Heading = example.Kind switch
            {
                ExampleKind.Brief => "A brief disconnect",
                ExampleKind.NewAddress => "A restart at a new address",
                _ => "Writes outrun the replay",
            },
            HasGrid = false,
            Bars =
            [
                .. example.Courses.SelectMany((course, row) =>
                    from segment in course.Segments
                    where segment.FromS < endS
                    select new Bar(row, segment.FromS, segment.ToS, _phases[(int)segment.Phase].Style)
                    { Thickness = 0.24, IsToScale = true }),
            ],
            Labels = [.. example.Courses.SelectMany((course, row) => Labels(course, rows - row, endS))],
        };
    }

    private static IEnumerable<ChartLabel> Labels(Course course, int top, double edgeS)
    {
        var result = course.Outcome switch
        {
            { Ended: Ending.Completed, RecoveryS: double.NaN } => "stays in sync",
            { Ended: Ending.Completed, Rebuilds: 0 } => $"caught up in {NumberText.Duration(course.Outcome.RecoveryS)}",
            { Ended: Ending.Completed } => $"rebuilt in {NumberText.Duration(course.Outcome.RecoveryS)}",
            { Ended: Ending.Failed } => $"gives up after {NumberText.Count(course.Outcome.Rebuilds)} copies",
            { Reason: Cause.ReservationRefused } => "refuses the copy",
            _ => "does not finish",
        };
        yield return new(0, top - 0.42, $"{course.Version.Label}: {result}", Anchor.Start);
        if (course.Outcome.BlockedS >= 60)
        {
            yield return new(0, top - 0.58, "slows writes", Anchor.Start) { IsBelow = true };
        }

        if (course.EndS > edgeS)
        {
            yield return new(edgeS, top - 0.58, "goes on →", Anchor.End) { IsBelow = true };
        }
    }
}
