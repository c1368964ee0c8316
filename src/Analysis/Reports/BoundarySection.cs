using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>V2's four boundaries: a chart and a verdict for each that the sweep crosses.</summary>
internal static class BoundarySection
{
    internal const string Id = "v2-boundaries";

    private static readonly string[] _counts = ["no boundary", "one boundary", "two boundaries", "three boundaries", "four boundaries"];

    internal static ReportSection Build(SweepFindings findings)
    {
        var main = findings.Config.Protocols[ProtocolPair.ReferenceOf(findings.Config.Protocols)];
        var section = new ReportSection(Id, main.Base == ProtocolVersion.V1
            ? "Where do the versions stop recovering?"
            : $"Where should {main.Label} stop catching up?");
        var verdicts = findings.Verdicts;
        if (verdicts.Count == 0)
        {
            return section with { Missing = new MissingData("Where are V2's boundaries?", "configs/overnight.json") };
        }

        BoundaryRow[] rows = [.. verdicts.Where(verdict => verdict.Exists).Select(verdict => new BoundaryRow(verdict))];
        section = WithOwnScenarios(section, findings) with { Tables = [Limits(verdicts), Ranges(findings)] };
        var crosses = findings.Config.BoundaryCharts is null ? "This sweep crosses" : "The charts' scenarios cross";
        var (title, subtitle) = ($"{crosses} {_counts[rows.Length]} of {main.Label}", Subtitle(findings));
        ReportFigure Draw(string name, string heading, string origin, BoundaryRow[] drawn) =>
            ReportFigure.Of(shape => new BoundaryFigure(name, heading, origin, drawn, findings.Config.Protocols, shape));

        // The file has every ratio that was counted, even one that shows no boundary.
        var file = Draw(Id, title, subtitle, [.. verdicts.Select(verdict => new BoundaryRow(verdict))]);
        if (rows.Length == 0)
        {
            return section with { Paragraphs = [$"{title}.", .. section.Paragraphs], OffPage = [file], IsFolded = true };
        }

        section = section with { Figures = [file with { IsFileOnly = true, IsFolded = true }] };
        return section with
        {
            Paragraphs =
            [
                "Each boundary is a ratio, so it holds for a cluster of any size. "
                    + (rows.All(row => row.Verdict.Boundary.IsStrict)
                        ? "A chart counts only scenarios with one outage that are well inside the other boundaries."
                        : "A chart counts only scenarios that are inside the other boundaries.")
                    + string.Concat(section.Paragraphs.Select(sentence => $" {sentence}")),
            ],
            Verdicts =
            [
                .. rows.Select(row => new ReportVerdict(
                    Draw($"boundary-{BoundaryVerdict.NameOf(row.Verdict.Boundary.Kind).Replace('_', '-')}", row.Verdict.Title, "", [row]),
                    $"{row.Verdict.Effect} {row.Verdict.Remedy}")),
            ],
            Guide =
            [
                "Divide your own numbers to see where you are. The upright line marks a ratio of 1, and shading the 95 % interval.",
                "Well inside means that the other ratios are below 0.5. Bursts and new addresses stay in.",
                .. verdicts.Where(verdict => verdict is { Exists: true, Boundary.IsStrict: false }).Select(verdict =>
                    $"Too few scenarios have one outage and are well inside, so the chart of "
                    + $"{BoundaryVerdict.RatioOf(verdict.Boundary.Kind)} includes every scenario whose other ratios are below 1."),
                "The chart of the WAL device takes only scenarios that need a copy under V2, because the missed WAL is gone.",
                "In a config, the catch-up rate is catchup_rate, and the reservation time is reservation_ttl.",
                "A boundary lies where V2 has lost half of the catch-ups, or of the recoveries, that it achieves far inside.",
                .. NotCrossed(verdicts),
            ],
        };
    }

    /// <summary>The origin of the charts' scenarios.</summary>
    internal static string Subtitle(SweepFindings findings) => findings.Charted is { ChangedKeys: not null, Config: var own }
        ? MapFigures.Subtitle(own, own.Count)
        : MapFigures.Subtitle(findings);

    /// <summary>Says so if the charts have scenarios of their own, and how to run these.</summary>
    private static ReportSection WithOwnScenarios(ReportSection section, SweepFindings findings)
    {
        if (findings.Charted is not { ChangedKeys: { } keys, Config: var own, LeftOut: var leftOut })
        {
            return section;
        }

        var file = ReportConfig.Of("boundary-charts", own);
        var changes = keys.Count == 0 ? "" : $", with other values of {DisplayText.Listed(keys)}";
        return section with
        {
            Paragraphs =
            [
                $"The charts have {NumberText.Counted(own.Count, "scenario")} of their own{changes}. "
                + "The rest of the report leaves these out."
                + (leftOut == 0 ? "" : $" Their trials are long, so {NumberText.Count(leftOut)} more were not run."),
            ],
            Configs = file is null ? [] : [file],
            Commands = file is null ? [] : [new("Run the charts' scenarios as a sweep", $"walsweep run {findings.UsualPathOf(file)}")],
        };
    }

    private static IEnumerable<string> NotCrossed(IReadOnlyList<BoundaryVerdict> verdicts)
    {
        var others = Enum.GetValues<BoundaryKind>().Except(verdicts.Select(verdict => verdict.Boundary.Kind)).ToList();
        return others.Count == 0 ? [] :
        [
            $"Not drawn, for lack of scenarios on both sides of 1: {DisplayText.Listed(others.Select(BoundaryVerdict.RatioOf))}. "
                + "To see all four: walsweep run overnight",
        ];
    }

    private static ReportCell Ratio(BoundaryKind kind) => new(BoundaryVerdict.RatioOf(kind), BoundaryVerdict.NameOf(kind));

    private static ReportTable Limits(IReadOnlyList<BoundaryVerdict> verdicts)
    {
        static ReportCell Words(IEnumerable<string> sentences) => ReportCell.Of(string.Join(' ', sentences).Replace('\u00a0', ' '));
        static Measured LimitOf(BoundaryVerdict verdict) => verdict.Boundary.Limit ?? new(double.NaN, Interval.Unbounded);
        static ReportCell Number(double ratio) => TableCells.Number(ratio, double.IsNaN(ratio) ? "–" : BoundaryVerdict.RatioText(ratio));
        return new TableColumns<BoundaryVerdict>
        {
            { new ReportColumn("boundary", "ratio", IsNumber: false), verdict => Ratio(verdict.Boundary.Kind) },
            { "scenarios", "scenarios", verdict => TableCells.Count(verdict.Boundary.SampleOf(verdict.Boundary.Main, ..).Scenarios) },
            { "lies_at", "boundary", verdict => Number(LimitOf(verdict).Value) },
            { "lies_at_low", null, verdict => Number(LimitOf(verdict).Interval.Low) },
            { "lies_at_high", null, verdict => Number(LimitOf(verdict).Interval.High) },
            { new ReportColumn("finding", null, IsNumber: false), verdict => Words([verdict.Title]) },
            { new ReportColumn("gains", null, IsNumber: false), verdict => Words(verdict.Gains) },
            { new ReportColumn("costs", null, IsNumber: false), verdict => Words(verdict.Costs) },
            { new ReportColumn("setting", "what moves it", IsNumber: false), verdict => Words([verdict.Setting]) },
        }.Of("v2-boundary-verdicts", "Where the boundaries lie", verdicts) with
        { IsFolded = true };
    }

    /// <summary>The counts behind the charts, for every version: a row for each range of a ratio that has scenarios.</summary>
    private static ReportTable Ranges(SweepFindings findings)
    {
        var lines = from boundary in findings.Verdicts.Select(verdict => verdict.Boundary)
                    from version in findings.Config.Protocols.Index()
                    from range in Enumerable.Range(0, BoundaryCounts.RangeCount)
                    let sample = boundary.SampleOf(version.Index, range..(range + 1))
                    where sample.Scenarios > 0
                    select new Line(boundary, version.Item, range, sample);
        var columns = new TableColumns<Line>
        {
            { new ReportColumn("boundary", "ratio", IsNumber: false), line => Ratio(line.Boundary.Kind) },
            {
                new ReportColumn("selection", null, IsNumber: false),
                line => ReportCell.Of(line.Boundary.IsStrict ? "well_inside" : "inside")
            },
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Version) },
            { "ratio_from", "from", line => TableCells.Value(BoundaryCounts.StartOf(line.Range), AxisUnit.None) },
            { "ratio_to", "to", line => TableCells.Value(BoundaryCounts.StartOf(line.Range + 1), AxisUnit.None) },
            { "scenarios", "scenarios", line => TableCells.Count(line.Sample.Scenarios) },
        };
        foreach (var outcome in Fates.All)
        {
            columns.Add(Fates.Column(outcome), Fates.Label(outcome), line => TableCells.Count(line.Sample.Outcomes[outcome]));
        }

        (string, BoundaryMeasure)[] measures =
        [
            ("caught_up_share", BoundaryMeasure.CaughtUp), ("not_recovered_share", BoundaryMeasure.NotRecovered),
            ("recovery_or_never_s_median", BoundaryMeasure.Recovery), ("blocked_s_mean", BoundaryMeasure.Blocked),
        ];
        foreach (var (name, measure) in measures)
        {
            var heading = measure.IsShare ? null : measure.Label;
            columns.Add(new ReportColumn(name, heading), line => line.Of(measure), (_, value) => measure.Text(value));
        }

        return columns.Of(Id, "The charts in numbers", lines, line => line.Version.Name) with { IsFileOnly = true, IsFolded = true };
    }

    private sealed record Line(V2Boundary Boundary, ProtocolVersion Version, int Range, BoundarySample Sample)
    {
        internal (double Value, Interval Interval) Of(BoundaryMeasure measure) =>
            measure.Of(Sample) is var found ? (found.Value, found.Interval) : default;
    }
}
