using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Charts;

/// <summary>The examples of V2's design as short timelines, with a bar for each version.</summary>
internal sealed class ExampleFigure : Figure
{
    private const string _name = "boundary-examples";
    private const int _mostTitleLines = 6;
    private const double _rowPx = 50;

    /// <summary>The time axis is at most this many times as long as the bars that it must show whole.</summary>
    private const double _roomFactor = 2;

    /// <summary>By <see cref="Phase"/>.</summary>
    private static readonly (string Label, string Style)[] _phases =
    [
        ("waits", VersionTheme.FillOf(5)), ("replays WAL", VersionTheme.FillOf(3)), ("copies the volume", VersionTheme.FillOf(0)),
        ("promotion hold", VersionTheme.BandOf(2)),
    ];

    /// <summary>Each example has V1.5, and <paramref name="own"/>, which is V2 or its variant.</summary>
    internal ExampleFigure(List<ProposalExample> examples, ProtocolVersion own, SpaceSpecs specs, FigureShape shape)
        : base(_name, TitleOf(examples, own), Caption(examples, specs), shape, _mostTitleLines)
    {
        var rows = examples.Max(example => example.Courses.Count);
        var place = new PanelRows(examples.Count, IsNarrow ? 1 : examples.Count, TopPx, WidthPx)
        {
            LeftPx = 2 * MarginPx,
            AbovePx = 22,
            PlotHeightPx = rows * _rowPx,
            BelowPx = 32,
        };
        var panels = examples.Select((example, index) => ChartOf(example, rows).PanelIn(place[index]));
        Show(panels, place.BottomPx, [[.. _phases.Select(phase => LegendItem.OfArea(phase.Label, phase.Style))]], Origin(examples));
    }

    public override string Description => $"{Title}. {Subtitle}";

    public override string StyleRules(bool isDark) => Series.StyleRules(isDark);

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

    private static Chart ChartOf(ProposalExample example, int rows)
    {
        // V1's copy or an endless replay would leave no room for the others, so it runs off the chart.
        var longestS = example.Courses.Max(course => course.EndS);
        var whole = example.Courses.Where(course => course.Version != ProtocolVersion.V1 && course.Outcome.Ended != Ending.Stalled);
        var neededS = whole.Select(course => course.EndS).DefaultIfEmpty(longestS).Max();
        var endS = Math.Max(1, Math.Min(_roomFactor * neededS, longestS));
        var time = new ChartAxis(new("time", "time", AxisUnit.Seconds, AxisScale.Linear, 0, endS, 1)) { Title = "", LabelSpacing = 1.5 };
        return new(time, ChartAxis.OfRows(rows), [])
        {
            Heading = example.Kind switch
            {
                ExampleKind.Brief => "A brief disconnect",
                ExampleKind.NewAddress => "A new address, unnoticed",
                _ => "Tail chase: a slow replay",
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
            Labels = [.. example.Courses.Select((course, row) => LabelOf(course, rows - row, endS))],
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

    private static ChartLabel LabelOf(Course course, int top, double shownS)
    {
        var condition = course.IsNoticed ? ", if noticed" : "";
        var arrow = course.EndS > shownS || course.Outcome.Ended == Ending.Stalled ? " →" : "";
        return new(0, top - 0.42, $"{course.Version.Label}{condition}: {ResultOf(course)}{arrow}", Anchor.Start);
    }
}
