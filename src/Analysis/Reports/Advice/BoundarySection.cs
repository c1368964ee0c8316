using WalSweep.Analysis.Advice;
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

/// <summary>V2's limits: a chart and a verdict for each that the sweep reaches.</summary>
internal static class BoundarySection
{
    internal const string Id = "v2-boundaries";

    /// <summary>Without a study of limits, a review gets this many charts from the counts.</summary>
    private const int _mostCountedInReview = 3;

    private static readonly string[] _guideToLimits =
    [
        "A limit decides a scenario if V2 meets it, and lifting it changes the ending, the rebuilds or the aborts.",
        "It also affects a scenario if it changes a time or the traffic by over 15 %.",
        FourChoices.Definition,
    ];

    internal static ReportSection Build(SweepFindings findings)
    {
        var (main, verdicts) = (findings.Config.Protocols[ProtocolPair.ReferenceOf(findings.Config.Protocols)], findings.Verdicts);
        var study = findings.LimitStudy is { Findings.Count: > 0 } lifted ? lifted : null;
        var where = main.Retention == RetentionRule.CheckpointOnly
            ? "Where do the versions stop recovering?"
            : $"Where does {main.Label} stop catching up?";
        var section = new ReportSection(Id, study is null ? where : LimitTable.Question(study));
        var rows = LimitRows.Of(findings);
        if (study is null && verdicts.Count == 0 && rows.Count == 0 && findings.LimitStudy is not { RecoversMore: true })
        {
            return section with { Missing = new MissingData("Where are V2's boundaries?", "configs/boundaries.json") };
        }

        static ReportFigure Draw(string name, string heading, string origin, List<BoundaryRow> drawn) =>
            ReportFigure.Of(shape => new BoundaryFigure(name, heading, origin, drawn, shape));
        static ReportVerdict VerdictOf(BoundaryRow row) =>
            new(Draw($"boundary-{row.Name.Replace('_', '-')}", row.Title, row.IsCounted ? "" : row.Origin, [row]), row.Text);

        // The file has every ratio that was counted, even one that shows no boundary.
        var notDrawn = verdicts.Select(BoundaryRow.Of).Where(counted => !rows.Exists(row => row.Kind == counted.Kind));
        List<BoundaryRow> all = [.. rows, .. notDrawn];
        ReportFigure[] file = all.Count == 0 ? []
            : [Draw(Id, $"The boundaries of {main.Label}", MapFigures.Subtitle(findings), all) with { IsFolded = true }];
        var overview = LimitOverview.Of(findings);
        section = WithOwnScenarios(section, findings);
        return section with
        {
            Remarks = study is null
                ? []
                : [.. Remarks(study, rows, findings.LimitEffects), .. findings.Limits.Select(one => one.Stalls?.Text).OfType<string>()],
            OpenRemarkCount = rows.Count == 0 ? int.MaxValue : 0,
            Tables =
            [
                .. study is null ? [] : new[] { LimitTable.Of(study, findings.Limits) },
                .. verdicts.Count == 0 ? [] : new[] { Positions(findings), Ranges(findings) },
                .. all.Count == 0 ? [] : new[] { LimitTable.Points(all) },
                .. overview is null ? [] : new[] { overview.File() },
            ],
            Figures = [.. overview is null ? [] : new[] { overview.Figure() }, .. rows.Count > 0 ? file : []],
            OffPage = file,
            Verdicts = [.. RowsInReview(findings).Select(VerdictOf)],
            Guide =
            [
                "An upright line marks a ratio of 1, or the advised value. Shading around a curve is its 95 % interval.",
                .. study is null ? [] : _guideToLimits,
                .. verdicts.Count == 0 ? [] : GuideToCounts(verdicts),
            ],
        };
    }

    /// <summary>The charts of review.pdf. The others are only in files, as are those that show nothing.</summary>
    internal static List<BoundaryRow> RowsInReview(SweepFindings findings)
    {
        var telling = LimitRows.Of(findings).FindAll(row => !row.IsBlank);
        if (findings.LimitStudy is not { Findings.Count: > 0 } study)
        {
            return [.. telling.Take(_mostCountedInReview)];
        }

        BoundaryRow? Row(params string[] names) => telling.Find(row => names.Contains(row.Name));
        BoundaryRow?[] rows =
        [
            Row(ExampleRow.Name), Row(V2Limit.Retention.Name) ?? AdviceRow.Of(study),
            Row(RuleRows.Chase, V2Limit.FullDevice.Name, V2Limit.Progress.Name, V2Limit.Grant.Name),
            Row(BreakEvenRow.Name) ?? Row(ChoiceRow.Name),
        ];
        return [.. rows.OfType<BoundaryRow>()];
    }

    /// <summary>Two ratios can move together, so the counts alone may blame the wrong one. Lifting a limit cannot.</summary>
    private static string TitleOf(SweepFindings findings, BoundaryVerdict verdict) =>
        LimitAt(findings, verdict) is { } found ? LimitText.Title(findings.LimitStudy!, found) : verdict.Title;

    private static LimitFinding? LimitAt(SweepFindings findings, BoundaryVerdict verdict) => findings.LimitStudy?.Findings
        .Where(found => BoundaryRow.KindOf(found.Limit) == verdict.Boundary.Kind).MinBy(found => found.Advice == LimitAdvice.NotReached);

    /// <summary>The evidence for the limits that have no chart, and what the advice rests on.</summary>
    private static IEnumerable<string> Remarks(LimitStudy study, List<BoundaryRow> rows, List<LimitEffect> charted)
    {
        foreach (var found in study.Findings.Where(one => one.Advice != LimitAdvice.NotReached))
        {
            if (found.Curve is null || !rows.Exists(row => row.Name == found.Limit.Name))
            {
                var isCharted = charted.Exists(effect => effect.Limit == found.Limit);
                yield return $"{LimitText.Title(study, found)}. {(found.With.Scenarios == 0 ? "" : LimitText.Evidence(found, isCharted))}";
            }
        }

        if (study.DecisiveDefaults.Count > 0)
        {
            yield return $"Check that your cluster has {LimitText.DecisiveValues(study)}. "
                + "A tenfold change in any of these values changes the advised retention.";
        }

        if (study.Config.ModelVersion != Simulation.ModelVersion)
        {
            yield return "These experiments ran with today's model.";
        }
    }

    private static IEnumerable<string> GuideToCounts(IReadOnlyList<BoundaryVerdict> verdicts) =>
    [
        "A boundary lies where half of the catch-ups, or of the recoveries, are lost. Its position comes from scenarios with one outage "
            + "whose other ratios are below 0.5.",
        .. from verdict in verdicts
           where verdict is { Exists: true, Boundary.IsStrict: false }
           select $"Too few scenarios have one outage and such ratios, so {BoundaryVerdict.RatioOf(verdict.Boundary.Kind)} takes all "
               + "whose other ratios are below 1.",
    ];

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
                $"To reach every boundary, the config adds {NumberText.Counted(own.Count, "extra scenario")}{changes}. "
                + "The rest of the report leaves these out."
                + (leftOut == 0 ? "" : $" Their trials are long, so {NumberText.Count(leftOut)} more were not run."),
            ],
            Configs = file is null ? [] : [file],
            Commands = file is null ? [] : [findings.Commands.RunSaved("Run the charts' scenarios as a sweep", file)],
        };
    }

    private static ReportCell Ratio(BoundaryKind kind) => new(BoundaryVerdict.RatioOf(kind), BoundaryVerdict.NameOf(kind));

    private static ReportTable Positions(SweepFindings findings)
    {
        string Setting(BoundaryVerdict verdict) =>
            LimitAt(findings, verdict) is { SettingChange: not null } found ? ValueRow.Instruction(found) : "";
        static ReportCell Words(IEnumerable<string> sentences) => ReportCell.Of(CsvText.Prose(string.Join(' ', sentences)));
        static Measured LimitOf(BoundaryVerdict verdict) => verdict.Boundary.Limit ?? new(double.NaN, Interval.Unbounded);
        static ReportCell Number(double ratio) => TableCells.Number(ratio, double.IsNaN(ratio) ? "–" : BoundaryVerdict.RatioText(ratio));
        return new TableColumns<BoundaryVerdict>
        {
            { new ReportColumn("boundary", "ratio", IsNumber: false), verdict => Ratio(verdict.Boundary.Kind) },
            { "scenarios", "scenarios", verdict => TableCells.Count(verdict.Boundary.SampleOf(verdict.Boundary.Main, ..).Scenarios) },
            { "lies_at", "changes at", verdict => Number(LimitOf(verdict).Value) },
            { "lies_at_low", null, verdict => Number(LimitOf(verdict).Interval.Low) },
            { "lies_at_high", null, verdict => Number(LimitOf(verdict).Interval.High) },
            { new ReportColumn("finding", null, IsNumber: false), verdict => Words([TitleOf(findings, verdict)]) },
            { new ReportColumn("gains", null, IsNumber: false), verdict => Words(verdict.Gains) },
            { new ReportColumn("costs", null, IsNumber: false), verdict => Words(verdict.Costs) },
            { new ReportColumn("setting", null, IsNumber: false), verdict => Words([Setting(verdict)]) },
        }.Of("v2-boundary-verdicts", "The ratios at which V2's outcome changes", findings.Verdicts) with
        { IsFolded = true };
    }

    /// <summary>The counts behind the charts, for every version: a row for each range of a ratio that has scenarios.</summary>
    private static ReportTable Ranges(SweepFindings findings)
    {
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
        foreach (var outcome in OutcomeKinds.All)
        {
            columns.Add(OutcomeKinds.Column(outcome), OutcomeKinds.Label(outcome), line => TableCells.Count(line.Sample.Outcomes[outcome]));
        }

        BoundaryMeasure[] measures =
            [BoundaryMeasure.CaughtUp, BoundaryMeasure.NotRecovered, BoundaryMeasure.Recovery, BoundaryMeasure.Blocked];
        foreach (var measure in measures)
        {
            var heading = measure.IsShare ? null : measure.Label;
            columns.Add(new ReportColumn(measure.Name, heading), line => line.Of(measure), (_, value) => measure.Text(value));
        }

        return columns.Of(Id, "Outcomes by version and ratio", LinesOf(findings), line => line.Version.Name) with
        { IsFileOnly = true, IsFolded = true };
    }

    private static IEnumerable<Line> LinesOf(SweepFindings findings)
    {
        var versions = findings.Config.Protocols;
        foreach (var verdict in findings.Verdicts)
        {
            for (var version = 0; version < versions.Count; version++)
            {
                for (var range = 0; range < BoundaryCounts.RangeCount; range++)
                {
                    var sample = verdict.Boundary.SampleOf(version, range..(range + 1));
                    if (sample.Scenarios > 0)
                    {
                        yield return new(verdict.Boundary, versions[version], range, sample);
                    }
                }
            }
        }
    }

    private sealed record Line(V2Boundary Boundary, ProtocolVersion Version, int Range, BoundarySample Sample)
    {
        internal (double Value, Interval Interval) Of(BoundaryMeasure measure)
        {
            var measured = measure.ValueIn(Sample);
            return (measured.Value, measured.Interval);
        }
    }
}
