using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>The examples of V2's design as short timelines, with a bar for each version.</summary>
internal static class ExampleFigure
{
    /// <summary>The time axis is at most this many times as long as the bars that it must show whole.</summary>
    private const double _roomFactor = 2;

    /// <summary>By <see cref="Stage"/>.</summary>
    private static readonly (string Label, string Style)[] _phases =
    [
        ("waits", VersionTheme.FillOf(5)), ("replays WAL", VersionTheme.FillOf(3)), ("copies the volume", VersionTheme.FillOf(0)),
        ("promotion hold", VersionTheme.BandOf(2)),
    ];

    /// <summary>Each example has V1.5, and <paramref name="own"/>, which is V2 or its variant.</summary>
    internal static Figure Of(List<ProposalExample> examples, ProtocolVersion own, SpaceSpecs specs)
    {
        var rows = examples.Max(example => example.Courses.Count);
        var legend = new Legend(_phases.Select(phase => LegendItem.OfArea(phase.Label, phase.Style)));
        var picture = new PictureRow(examples.ConvertAll(example => BarsOf(example, rows)), legend);
        return new("boundary-examples", TitleOf(examples, own), picture) { Subtitle = Caption(examples, specs), Note = Origin(examples) };
    }

    private static string Origin(List<ProposalExample> examples)
    {
        var numbers = DisplayText.Listed(examples.Select(example => $"{example.Scenario}"));
        var outages = DisplayText.Listed(examples.Select(example => NumberText.Duration(NumberText.TwoDigits(example.OutageS))));
        var scenarios = examples.Count == 1 ? "Typical scenario" : "Typical scenarios";
        return $"{scenarios} {numbers}. The replica was away for {outages}. Bars start at its return; → marks a cut.";
    }

    /// <summary>What the examples assume beyond the config.</summary>
    private static string Caption(List<ProposalExample> examples, SpaceSpecs specs)
    {
        bool HasOwnLink(Course course) => course is { Recovers: true, Outcome.Rebuilds: > 0 } && specs.Streams(course.Version)
            && specs.RebuildTailOf(course.Version) != RebuildTail.Shared;
        List<string> sentences = [];
        if (examples.Exists(example => example.Kind == ExampleKind.NewAddress))
        {
            var noticesAll = specs.Support(RecoveryParameters.RestartNotice).Max == 0;
            sentences.Add($"We let the control plane miss the new address{(noticesAll ? ", which never happens in the sweep" : "")}.");
        }

        if (examples.Find(example => example.Kind == ExampleKind.Outrun)?.Courses.Exists(HasOwnLink) == true)
        {
            sentences.Add("Writes that are streamed during a copy get extra bandwidth.");
        }

        return sentences.Count == 0 ? "Each bar ends when the replica is in sync." : string.Join(' ', sentences);
    }

    /// <summary>Two bars of one example: the first in which one version recovers and another does not, or else the first of all.</summary>
    private static string TitleOf(List<ProposalExample> examples, ProtocolVersion own)
    {
        (Course First, Course Second) ComparedIn(ProposalExample example) =>
            example.Kind == ExampleKind.Outrun && !example.Under(own).Recovers
                ? (example.Under(own), example.Courses[^1])
                : (example.Under(ProtocolVersion.V15), example.Under(own));
        bool HasContrast(ProposalExample example)
        {
            var (first, second) = ComparedIn(example);
            return first.Recovers != second.Recovers;
        }

        var shown = examples.Find(HasContrast) ?? examples[0];
        var (first, second) = ComparedIn(shown);
        var situation = shown.Kind switch
        {
            ExampleKind.Brief => "After a brief disconnect",
            ExampleKind.NewAddress => "If a replica's new address goes unnoticed",
            _ => "In a tail chase",
        };
        return $"{situation}, {Clause(first)}, and {Clause(second)}";
    }

    private static string Clause(Course course)
    {
        var hasTime = course.Recovers && !double.IsNaN(course.Outcome.RecoveryS);
        return $"{course.Version.Label} {(hasTime ? "recovers in " : "")}{ResultOf(course)}";
    }

    private static BarPicture BarsOf(ProposalExample example, int rows)
    {
        // V1's copy or an endless replay would leave no room for the others, so it runs off the chart.
        var longestS = example.Courses.Max(course => course.EndS);
        var whole = example.Courses.Where(course => course.Version != ProtocolVersion.V1 && course.Outcome.Ended != Ending.Stalled);
        var neededS = whole.Select(course => course.EndS).DefaultIfEmpty(longestS).Max();
        var endS = Math.Max(1, Math.Min(_roomFactor * neededS, longestS));
        var time = new ChartAxis(new("time", "time", AxisUnit.Seconds, AxisScale.Linear, 0, endS, 1)) { Title = "", LabelSpacing = 1.5 };
        var heading = example.Kind switch
        {
            ExampleKind.Brief => "A brief disconnect",
            ExampleKind.NewAddress => "A new address, unnoticed",
            _ => "Tail chase: a slow replay",
        };
        var bars = example.Courses.SelectMany((course, row) =>
            from segment in course.Segments
            where segment.FromS < endS
            select new Bar(row, segment.FromS, segment.ToS, _phases[(int)segment.Stage].Style));
        var labels = example.Courses.ConvertAll(course => LabelOf(course, endS));
        return new(new(time, ChartAxis.OfRows(rows)) { Heading = heading }, RowPx: 50, [.. bars])
        {
            Thickness = 0.24,
            ShortestPx = 0,
            Labels = labels,
            Description = $"{heading}: {string.Join(", ", labels)}",
        };
    }

    private static string ResultOf(Course course) => course.Outcome switch
    {
        { Ended: Ending.Completed, RecoveryS: double.NaN } => "stays in sync",
        { Ended: Ending.Completed } => NumberText.Duration(course.Outcome.RecoveryS),
        { Ended: Ending.Failed } => $"gives up after {NumberText.Count(course.Outcome.Rebuilds)} copies",
        { Reason: Cause.ReservationRefused } => "refuses the copy",
        { Ended: Ending.Stalled, Reason: Cause.StaleAddress } => "never reconnects",
        _ => "does not finish",
    };

    private static string LabelOf(Course course, double shownS)
    {
        var condition = course.IsNoticed ? ", if noticed" : "";
        var arrow = course.EndS > shownS || course.Outcome.Ended == Ending.Stalled ? " →" : "";
        return $"{course.Version.Label}{condition}: {ResultOf(course)}{arrow}";
    }
}
