using System.Diagnostics;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Studies;
using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Alternatives;

/// <summary>The result of <c>--compare</c>: every version with every combination of values, on the same scenarios.</summary>
/// <param name="Sweep">The sweep, with the versions that are compared, from the oldest to the newest.</param>
/// <param name="Question">The keys and their values.</param>
/// <param name="Rows">By version, and then by combination.</param>
/// <param name="Safety">What the search for harmful faults found.</param>
internal sealed record ValueComparison(
    SweepConfig Sweep, ComparisonQuestion Question, IReadOnlyList<ComparedRow> Rows, IReadOnlyList<SafetyFinding> Safety) : IComparison
{
    public const string Name = "comparison";

    private const int _usualScenarios = 100_000, _sweptPerCompared = 1_000;

    /// <summary>An estimate times a growing sample, until that takes this long.</summary>
    private const double _probeS = 0.3;

    /// <summary>Roughly what the search for faults and the slide take.</summary>
    private const double _otherWorkS = 1;

    private readonly EstimateTable _allRows = ComparisonColumns.Of(Question).Of(Rows, row => row.Version).WithoutConstants();

    public string Title => Question.Title;

    public string Origin => $"Every row uses the same {NumberText.Counted(Scenarios, "scenario")}.";

    public string PictureText => "The table as bars, with a panel for each measure that moves";

    public Figure OnPhones => new Figure(Name, Title, EstimateChart.Of(Table)) { Note = Origin }.Narrow();

    public List<string> Notes => ComparisonNotes.Of(this, isBrief: true);

    public List<string> AllNotes => ComparisonNotes.Of(this);

    /// <summary>The table for people, in which a version whose rows are all equal has only one.</summary>
    public EstimateTable Table => _allRows.Folded(runLength: Rows.Count / Sweep.Protocols.Count);

    public ReportTable ForFile => _allRows.ToReport(Name, "");

    public int Scenarios => Rows[0].Result.Scenarios;

    /// <summary>Whether lost writes are counted in the safety test, because no primary fails in the scenarios.</summary>
    public bool UsesSafetyTest => Rows[0].WithFailingPrimary != Rows[0].Result;

    /// <inheritdoc cref="ComparisonNotes.Warnings"/>
    public List<string> Warnings { get; } = ComparisonNotes.Warnings(Sweep, Question);

    /// <summary>What the rows assume, and a reader must know first.</summary>
    public IReadOnlyList<DefaultNotice> Defaults { get; private init; } = [];

    /// <summary>How many scenarios each row gets, once <paramref name="swept"/> of the sweep's are done.</summary>
    public static int SizeFor(SweepConfig sweep, long swept) =>
        (int)Math.Min(sweep.Count, Math.Max(_usualScenarios, swept / _sweptPerCompared));

    /// <summary>The same for the safety test of each row.</summary>
    public static int TestSizeFor(SweepConfig sweep, long swept) =>
        (int)Math.Min(sweep.Count, Math.Max(WorkBudget.Scenarios, swept / _sweptPerCompared));

    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static ValueComparison Run(SweepConfig config, ComparisonQuestion question, long swept, Lab lab)
    {
        var stop = lab.Stop;
        var sweep = WithComparedVersions(config, question);

        // Much of the search uses one thread, so it runs beside the experiments.
        var search = InParallel.Begin(() => SafetyFinding.SearchAll(sweep, question, stop));
        var defaults = new DecidingDefaults(sweep, question, stop).Find();
        var planned = Plan(sweep, question, SizeFor(sweep, swept), TestSizeFor(sweep, swept));
        var experiments = ExperimentsOf(planned);
        var results = lab.SimulateAll(experiments);
        ComparedRow Finish(PlannedRow row)
        {
            var result = results[experiments.IndexOf(row.Own)];
            var withFailingPrimary = row.WithFailingPrimary is null ? null : results[experiments.IndexOf(row.WithFailingPrimary)];
            var mayBeCutOff = result[Measure.NotRecovered] > 0;
            var cutOff = mayBeCutOff ? CutOffTrials.Of(row.Own.Scenarios.Config, row.Own.Version, result.Scenarios, lab) : default;
            var reason = StatedReason.Of(row.Own.Scenarios.Config, row.Own.Version, result.CommonestReason, result.Scenarios, stop);
            return new(row.Version, row.Values, result, withFailingPrimary, cutOff) { Reason = reason };
        }

        var rows = InParallel.Map(planned, Finish, stop);
        var safety = search.GetAwaiter().GetResult().ConvertAll(finding => finding.WithLossesIn(rows));
        return new(sweep, question, rows, safety) { Defaults = defaults };
    }

    /// <summary>Roughly how long <see cref="Run"/> takes for a finished sweep.</summary>
    public static double EstimateS(SweepConfig config, ComparisonQuestion question)
    {
        const int FirstProbe = 20, Growth = 4;
        var sweep = WithComparedVersions(config, question);
        var wanted = SizeFor(sweep, sweep.Count);
        var testedShare = (double)TestSizeFor(sweep, sweep.Count) / wanted;
        double TimeOf(int scenarios)
        {
            var experiments = ExperimentsOf(Plan(sweep, question, scenarios, (int)Math.Ceiling(testedShare * scenarios)));
            var clock = Stopwatch.StartNew();
            new Lab(CancellationToken.None).SimulateAll(experiments);
            return clock.Elapsed.TotalSeconds;
        }

        // The first run mostly compiles code.
        var probed = Math.Min(FirstProbe, wanted);
        var startS = TimeOf(probed);
        double probeS;
        do
        {
            probed = Math.Min(Growth * probed, wanted);
            probeS = TimeOf(probed);
        }
        while (probeS < _probeS && probed < wanted);

        return _otherWorkS + startS + (probeS * wanted / probed);
    }

    /// <summary>Nothing is taken from stored rows, so today's model serves for a folder of any release.</summary>
    public static SweepConfig WithComparedVersions(SweepConfig config, ComparisonQuestion question)
    {
        var areListed = question.Versions.Count > 0;
        var chosen = areListed ? config.With(question.Versions) : config;
        var known = chosen.WithoutRecords().SimulatedBy(Simulation.ModelVersion);
        var ordered = known.VariantOrder.Count > 0 ? known.InListedOrder : [.. known.Protocols.OrderBy(ProtocolList.ReadingPlaceOf)];
        return known.With(ordered);
    }

    /// <summary>The same, but a config that lists no versions gets V2 recommended too, as its report does.</summary>
    public static SweepConfig WithRecommended(SweepConfig config, ComparisonQuestion question)
    {
        var sweep = WithComparedVersions(config, question);
        var listsNone = question.Versions.Count == 0 && sweep.Protocols.SequenceEqual(ProtocolVersion.Generations);
        return listsNone ? sweep.With([.. sweep.Protocols, ProtocolVersion.V2Recommended]) : sweep;
    }

    private static List<Experiment> ExperimentsOf(List<PlannedRow> rows) =>
        [.. rows.Select(row => row.Own).Union(rows.Select(row => row.WithFailingPrimary).OfType<Experiment>())];

    private static List<PlannedRow> Plan(SweepConfig sweep, ComparisonQuestion question, int scenarios, int tested)
    {
        var combinations = question.Combinations();

        // All rows count their losses in the same way, even if a primary fails in only some of them.
        var losesPrimary = combinations.Exists(values => Change.SetAll(sweep, values).CanLosePrimary);
        PlannedRow RowOf(ProtocolVersion version, Change[] values)
        {
            var config = Change.SetAll(sweep.With([version]), values);
            var own = new Experiment(config.Protocols[0], new(config, scenarios), ComparedColumn.OfTrials);
            return new(version, values, own, losesPrimary ? own : SafetyTestOf(config, values, tested));
        }

        return [.. sweep.Protocols.SelectMany(version => combinations.Select(values => RowOf(version, values)))];
    }

    /// <summary>For a config of one version that has the values set. Null if the test cannot run.</summary>
    public static Experiment? SafetyTestOf(SweepConfig config, Change[] values, int scenarios)
    {
        if (SafetyTestConfig.ObstacleOf(config) is not null)
        {
            return null;
        }

        // The test has weather of its own, but a row must have the value that it shows.
        var usual = SafetyTestConfig.Of(config);
        var test = Change.SetAll(usual, values.Where(value => value is SettingChange { Setting.Section: ParameterSection.Weather }));
        var version = test.Protocols[0];
        var isValid = SpaceRules.Check(test.Specs.For(version)).Count == 0;
        return isValid ? new(version, new(test, scenarios), ComparedColumn.OfSafetyTest) : null;
    }

    private sealed record PlannedRow(ProtocolVersion Version, Change[] Values, Experiment Own, Experiment? WithFailingPrimary);
}

/// <summary>One version with one value for each key.</summary>
/// <param name="Version">The version or variant.</param>
/// <param name="Values">In the order of the keys.</param>
/// <param name="Result">On the sweep's first scenarios.</param>
/// <param name="WithFailingPrimary">The same result if primaries fail there, or else the safety test's. Null if that cannot run.</param>
/// <param name="CutOff">The part of the unrecovered trials that a limit of the simulator ended.</param>
internal sealed record ComparedRow(
    ProtocolVersion Version, Change[] Values, ExperimentResult Result, ExperimentResult? WithFailingPrimary, CutOffTrials CutOff)
{
    /// <summary>The commonest reason for a rebuild or for no recovery, in words; empty if there is none.</summary>
    public string Reason { get; init; } = "";

    /// <summary>NaN if it is left out.</summary>
    public double this[Measure measure] => ResultFor(measure).Shown(measure).Value;

    public ExperimentResult ResultFor(Measure measure) =>
        measure == Measure.Lost ? WithFailingPrimary ?? ExperimentResult.Empty : Result;
}
