using WalSweep.Tests.Engine;
using WalSweep.Tests.Sweep.Running;
using WalSweep.Tests.Sweep.Scenarios;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>Measures V2 without each of its rules, and writes ablations.md.</summary>
public sealed class AblationPageTests
{
    private const string Page = "tests/Analysis/Drawing/Pages/ablations.md";

    private const string Heading = """
        # V2 without each of its rules, measured

        An ablation is V2 with one rule replaced by that of V1.5.
        [The manual](../../../../docs/other-versions.md) lists the rules.
        This page has the measurements, on the same scenarios for every version.

        A test writes it: `WALSWEEP_UPDATE_GOLDEN=1 dotnet test tests --filter AblationPageTests`

        """;

    private const string Config = "configs/ablations.json";
    private const string FailoverConfig = "configs/ablations-failover.json";

    private static readonly RowColumn[] _comparedColumns =
    [
        RowColumns.LostEntries, RowColumns.LeakedEntries, RowColumns.Ended, RowColumns.Path, RowColumns.Reason, RowColumns.Explicit,
        RowColumns.RecoveryS, RowColumns.BlockedS, RowColumns.UnavailableS,
        RowColumns.StaleAddressRetries,
    ];

    /// <summary>Smaller differences of times only show where a catch-up ends: at the head, or one barrier before it.</summary>
    private const double _least = 0.05;

    private static readonly ProtocolVersion[] _ablations =
        [.. ProtocolVersion.All.Except(ProtocolVersion.Generations).Where(version => version.ComparedWith is null)];

    [Fact]
    [Nightly]
    public void The_published_tables_match_the_sweeps_and_scripted_scenarios()
    {
        var text = new StringBuilder(Heading.ReplaceLineEndings("\n"));
        var (sweep, failover) = (new MeasuredTrials(Config), new MeasuredTrials(FailoverConfig));
        AppendSweep(text, "One replica drops out", Config, "tests/configs/bursty.json");
        AppendMeasures(text, sweep);
        AppendSweep(text, "Primaries are lost", FailoverConfig, "configs/failover.json");
        AppendSafety(text, failover);
        AppendScripts(text);
        Golden.Check(Page, text.ToString());
    }

    [Theory]
    [InlineData(Config, "tests/configs/bursty.json")]
    [InlineData(FailoverConfig, "configs/failover.json")]
    public void The_ablation_sweeps_draw_the_same_scenarios_as_the_shipped_sweeps(string config, string shipped)
    {
        var (ours, theirs) = (ConfigReader.Load(Golden.PathOf(config)), ConfigReader.Load(Golden.PathOf(shipped)));
        Assert.Equal([ProtocolVersion.V2, .. _ablations], ours.Protocols);
        Assert.Equal(ConfigLock.Write(theirs.Durability), ConfigLock.Write(ours.Durability));
        var drawn = Draw(ours, 1_000).Zip(Draw(theirs, 1_000)).ToList();
        Assert.Equal(1_000, drawn.Count);
        Assert.All(drawn, pair =>
            Assert.True(pair.First.Parameters.Equals(pair.Second.Parameters) && pair.First.Timeline.SequenceEqual(pair.Second.Timeline)));
    }

    private static IEnumerable<TestScenario> Draw(SweepConfig config, long count)
    {
        var source = config.CreateSource();
        var timeline = new Fault[ScenarioSource.TimelineCapacity];
        var varied = new double[source.VariedCount];
        for (long index = 0; index < count; index++)
        {
            int faults = source.Draw(index, out var parameters, timeline, varied, out _);
            yield return new TestScenario(parameters, timeline[..faults]);
        }
    }

    /// <summary>The command's own table, on a terminal so wide that nothing wraps.</summary>
    private static void AppendSweep(StringBuilder text, string title, string config, string shipped)
    {
        using var folder = new TemporaryFolder();
        using var output = new StringWriter { NewLine = "\n" };
        Assert.Equal(
            ExitCode.Done,
            CommandLine.Run(["run", "--no-slides", Golden.PathOf(config), "--out", folder["out"]],
                new Streams(output, TextWriter.Null, false, false, Width: 1000, true)));

        // The last line names the temporary folder.
        var answer = output.ToString().Split("To try the advice")[0];
        text.Append(CultureInfo.InvariantCulture,
            $"\n## {title}\n\n`walsweep run {config}` runs the scenarios of `{shipped}` and prints:\n\n```text\n{answer}```\n");
    }

    private static void AppendMeasures(StringBuilder text, MeasuredTrials sweep)
    {
        AppendHeading(text, sweep,
            "The rows of the same sweep say more. WAL, rebuilds and retries are those of the whole trial, the rest is the first recovery:");
        Measure("caught up", all => Share(all, outcome => outcome.Path == RecoveryPath.Catchup && outcome.RecoveryS >= 0));
        Measure("catch-up given up, then rebuilt", all => Share(all, outcome => outcome.Path == RecoveryPath.CatchupThenRebuild));
        Measure("`history_lost_midway`", all => Share(all, outcome => outcome.Reason == Cause.HistoryLostMidway));
        Measure(
            "`not_converging`, `no_progress` or a budget",
            all => Share(
                all,
                outcome => outcome.Reason is Cause.NotConverging or Cause.NoProgress or (>= Cause.BudgetRounds and <= Cause.BudgetTime)
                    or Cause.BudgetSessions));
        Measure("a reservation refused, expired or revoked", all =>
            Share(all, outcome => outcome.Reason is Cause.ReservationRefused or Cause.ReservationExpired or Cause.ReservationRevoked));
        Measure("retries of a stale address, mean", all => Number(all.Average(outcome => outcome.StaleAddressRetries)));
        Measure("recovery without PromotionHold, median", all => Median(all, outcome => outcome.RecoveryS - outcome.HoldS));
        Measure("recovery, mean", MeanRecovery);
        Measure("rebuilds per 1,000 trials", all => Number(1000 * all.Average(outcome => outcome.Rebuilds)));
        Measure("peak WAL, mean", all => NumberText.Bytes(Math.Round(all.Average(outcome => outcome.WalPeakBytes))));
        Measure("peak WAL, largest", all => NumberText.Bytes(Math.Round(all.Max(outcome => outcome.WalPeakBytes))));

        void Measure(string name, Func<Outcome[], string> measure) => AppendRow(text, name, sweep.Of(measure));
    }

    private static void AppendSafety(StringBuilder text, MeasuredTrials failover)
    {
        AppendHeading(
            text, failover, "The rows of the same sweep, by durability mode. Entries are sums and times are means over all trials:");
        foreach (Durability mode in Enum.GetValues<Durability>())
        {
            Measure($"trials that lose committed data, `{Spelling.Of(mode)}`", all =>
                NumberText.Count(all.Count(trial => trial.Mode == mode && trial.Outcome.LostEntries > 0)));
            Measure($"entries lost, `{Spelling.Of(mode)}`", all =>
                NumberText.Count((long)all.Where(trial => trial.Mode == mode).Sum(trial => trial.Outcome.LostEntries)));
            Measure($"trials that leak excluded entries, `{Spelling.Of(mode)}`", all =>
                NumberText.Count(all.Count(trial => trial.Mode == mode && trial.Outcome.LeakedEntries > 0)));
        }

        Measure("promotions per 1,000 trials", all => Number(1000 * all.Average(trial => trial.Outcome.Promotions)));
        Measure("trials that end by `no_eligible_candidate`", all =>
            Number(all.Count(trial => trial.Outcome.Reason == Cause.NoEligibleCandidate)));
        Measure("time without a primary, mean", all => NumberText.Duration(all.Average(trial => trial.Outcome.UnavailableS)));
        Measure("time with fewer copies than promised, mean", all => NumberText.Duration(all.Average(trial => trial.Outcome.ExposedS)));

        void Measure(string name, Func<(Durability Mode, Outcome Outcome)[], string> measure) =>
            AppendRow(text, name, failover.Of(measure));
    }

    private static void AppendHeading(StringBuilder text, MeasuredTrials trials, string introduction) =>
        text.Append(
            CultureInfo.InvariantCulture,
            $"\n{introduction}\n\n| | {string.Join(" | ", trials.Versions.Select(version => version.Label))} |\n"
                + $"|---|{string.Concat(trials.Versions.Select(_ => "---|"))}\n");

    private static void AppendRow(StringBuilder text, string name, IEnumerable<string> values) =>
        text.Append(CultureInfo.InvariantCulture, $"| {name} | {string.Join(" | ", values)} |\n");

    /// <summary>The outcomes of all trials of a configuration, by version.</summary>
    private sealed class MeasuredTrials
    {
        private readonly List<(Durability Mode, Outcome Outcome)[]> _trials;

        public MeasuredTrials(string path)
        {
            var config = ConfigReader.Load(Golden.PathOf(path));
            List<TestScenario> scenarios = [.. Draw(config, config.Count)];
            var state = new TrialState();
            Versions = config.Protocols;
            _trials =
            [
                .. Versions.Select(version => scenarios.Select(scenario =>
                    (scenario.Parameters.Durability, Simulation.Run(version, scenario.Scenario, ref state))).ToArray()),
            ];
        }

        public IReadOnlyList<ProtocolVersion> Versions { get; }

        /// <summary>A measure for each version.</summary>
        public IReadOnlyList<string> Of(Func<(Durability Mode, Outcome Outcome)[], string> measure) => [.. _trials.Select(measure)];

        /// <summary>The same, for a measure that ignores the durability mode.</summary>
        public IReadOnlyList<string> Of(Func<Outcome[], string> measure) =>
            Of((Func<(Durability Mode, Outcome Outcome)[], string>)(all => measure([.. all.Select(trial => trial.Outcome)])));
    }

    private static string MeanRecovery(Outcome[] all) =>
        NumberText.Duration(all.Where(outcome => outcome.RecoveryS >= 0).Average(outcome => outcome.RecoveryS));

    private static string Share(Outcome[] all, Func<Outcome, bool> which) => NumberText.Percent((double)all.Count(which) / all.Length);

    private static string Number(double value) => value.ToString("0.##", CultureInfo.InvariantCulture);

    private static string Median(Outcome[] all, Func<Outcome, double> of)
    {
        double[] sorted = [.. all.Select(of).Where(seconds => seconds >= 0).Order()];
        return NumberText.Duration(sorted[sorted.Length / 2]);
    }

    /// <summary>Lists where the shipped scenarios end differently than under V2.</summary>
    private static void AppendScripts(StringBuilder text)
    {
        string versions = string.Join(',', [ProtocolVersion.V2, .. _ablations]);
        text.Append(
            CultureInfo.InvariantCulture,
            $"\n## In the scripted scenarios\n\n`walsweep compare --protocols {versions}` shows these scenarios side by side. "
                + $"The table lists every column in which a version differs from V2. ");
        text.Append("Times are listed where they differ by 50 ms or more.\n\n");
        text.Append("| scenario | version | column | V2 | without the rule |\n|---|---|---|---|---|\n");
        foreach (string path in Directory.GetFiles(Golden.PathOf(Scripts.Folder), "*.json")
            .Where(path => !path.EndsWith(".schema.json", StringComparison.Ordinal)).Order(StringComparer.Ordinal))
        {
            var results = ScenarioComparison.Run(ScenarioReader.Load(path), [ProtocolVersion.V2, .. _ablations]).Results;
            foreach (var result in results.Skip(1))
            {
                foreach (var column in _comparedColumns.Where(column => Differ(column, results[0].Row[column], result.Row[column])))
                {
                    text.Append(
                        CultureInfo.InvariantCulture,
                        $"| {Path.GetFileNameWithoutExtension(path)} | `{result.Version}` | `{column.Name}` | {Value(results[0])} | "
                            + $"{Value(result)} |\n");

                    string Value(ScenarioResult of) => of.Row[column] is var value && column.Unit == "s" && !double.IsNaN(value)
                        ? value.ToString("0.######", CultureInfo.InvariantCulture) + " s"
                        : column.Text(value);
                }
            }
        }
    }

    /// <summary>A value that does not exist is NaN.</summary>
    private static bool Differ(RowColumn column, double one, double other) =>
        double.IsNaN(one) != double.IsNaN(other) || Math.Abs(one - other) >= (column.Unit == "s" ? _least : 1);
}
