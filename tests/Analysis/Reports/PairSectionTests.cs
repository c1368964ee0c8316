using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>Checks the comparisons of generations and ablations against a recount of a small sweep's trials.</summary>
public sealed class PairSectionTests
{
    private const string Weather = """
        "durability": { "choice": ["best_effort", "sync_quorum", "sync_all"] },
        "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] } },
        "weather": { "outage": { "log_uniform": ["100ms", "1h"] }, "restart_probability": 0.5, "address_change_probability": 0.5,
          "burst_probability": 0.3, "primary_losses": { "choice": { "values": [0, 1], "weights": [2, 1] } },
          "primary_loss": { "log_uniform": ["1s", "10min"] } }
        """;

    private static readonly SweepConfig _all =
        Configs.Parse(
            $$"""
            { "name": "pairs", "count": 2000, "protocols": ["v1", "v1_5", "v2", "v2_no_reservation", "v2_no_promotion_hold"],
              {{Weather}} }
            """);

    private static readonly List<Outcome[]> _trials = [];
    private static readonly SweepFindings _findings = Sweep(_all, _trials);

    public static TheoryData<string, string, string, string[]> Sections => new()
    {
        { "pairs", "pairs", "pair-times", ["v1", "v1_5"] },
        { "ablations", "ablations", "ablation-times", ["v2_no_reservation", "v2_no_promotion_hold"] },
    };

    /// <summary>Without differences the figure would be an empty axis. A sentence replaces it, and the tables stay.</summary>
    [Fact]
    public void One_scenario_makes_no_figure_of_differences()
    {
        var one = new SimulatedFindings(_all, 1).Findings;
        foreach (var section in (ReportSection[])[PairSection.Build(one), AblationSection.Build(one)])
        {
            Assert.Empty(section.Figures);
            Assert.NotEmpty(section.Tables);
        }

        Assert.EndsWith("there is nothing to draw.", Assert.Single(AblationSection.Build(one).Paragraphs), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Sections))]
    public void Each_question_has_its_discordant_scenarios_its_difference_and_its_test(
        string section, string questions, string times, string[] versions)
    {
        Assert.NotEmpty(times);
        var rows = RowsOf(section, questions);
        Assert.Equal(versions.SelectMany(version => PairQuestion.All.Select(question => (version, "v2", question.Column))),
            rows.Select(row => (row["first"], row["second"], row["question"])));
        foreach (var row in rows)
        {
            var (first, second) = (IndexOf(row["first"]), IndexOf("v2"));
            var onlyFirst = _trials.Count(trials => Answers(row["question"], trials[first]) && !Answers(row["question"], trials[second]));
            var onlySecond = _trials.Count(trials => !Answers(row["question"], trials[first]) && Answers(row["question"], trials[second]));
            Assert.Equal((onlyFirst, onlySecond), ((int)Number(row["only_first"]), (int)Number(row["only_second"])));
            Assert.Equal((onlySecond - onlyFirst) / (double)_trials.Count, Number(row["difference"]), 1e-12);
            Assert.InRange(Number(row["difference"]), Number(row["difference_low"]), Number(row["difference_high"]));
            Assert.Equal(McNemar.PValue(onlyFirst, onlySecond), Number(row["p"]), 1e-12);
            Assert.Equal(McNemar.LogPValue(onlyFirst, onlySecond) / Math.Log(10), Number(row["log10_p"]), 1e-9);
        }

        // The versions must often differ, or the checks above prove little.
        Assert.Contains(rows, row => Number(row["only_first"]) > 20);
        Assert.Contains(rows, row => Number(row["only_second"]) > 20);
    }

    [Theory]
    [InlineData("pairs", "answers", 2)]
    [InlineData("ablations", "ablation-answers", 2)]
    public void Explicit_and_safe_trials_are_counted_for_both_versions_for_each_alone_and_for_neither(
        string section, string name, int pairs)
    {
        AssertAnswers(RowsOf(section, name), pairs, _all, _trials);
    }

    /// <summary>Without V2, which is always explicit.</summary>
    [Fact]
    public void Scenarios_in_which_neither_version_is_explicit_are_counted()
    {
        var config = Configs.Parse($$"""{ "name": "older", "count": 1000, "protocols": ["v1", "v1_5"], {{Weather}} }""");
        List<Outcome[]> trials = [];
        var rows = Rows(PairSection.Build(Sweep(config, trials)), "answers");
        AssertAnswers(rows, 1, config, trials);
        Assert.True(Number(rows[0]["neither"]) > 20 && Number(rows[0]["only_second"]) > 20, rows[0]["neither"]);
    }

    private static void AssertAnswers(List<Dictionary<string, string>> rows, int pairs, SweepConfig config, List<Outcome[]> trials)
    {
        Assert.Equal(Enumerable.Range(0, pairs).SelectMany(_ => (string[])["explicit", "safe"]), rows.Select(row => row["question"]));
        foreach (var row in rows)
        {
            var answers = trials.Select(trial => (First: Answers(row["question"], trial[IndexOf(row["first"], config)]),
                Second: Answers(row["question"], trial[IndexOf(row["second"], config)]))).ToList();
            (bool First, bool Second)[] kinds = [(true, true), (true, false), (false, true), (false, false)];
            Assert.Equal(kinds.Select(kind => answers.Count(answer => answer == kind)),
                ((string[])["both", "only_first", "only_second", "neither"]).Select(column => (int)Number(row[column])));
        }
    }

    /// <summary>With this many discordant scenarios, p underflows a double.</summary>
    [Fact]
    public void A_p_value_that_underflows_is_given_as_a_logarithm()
    {
        var cells = TableCells.Probability(McNemar.LogPValue(0, 200_000));
        Assert.Equal(("< 10⁻⁶", "0"), (cells[0].Text, cells[0].Value));
        Assert.Equal((1 - 200_000) * Math.Log10(2), Number(cells[1].Value), 1e-6);
        Assert.Equal(["1", "0"], TableCells.Probability(McNemar.LogPValue(5, 5)).Select(cell => cell.Value));
    }

    [Theory]
    [InlineData("pairs", "pair-timing")]
    [InlineData("ablations", "ablation-timing")]
    public void Each_pair_counts_the_scenarios_that_are_clearly_sooner_about_the_same_and_clearly_later(string section, string name)
    {
        var rows = RowsOf(section, name);
        Assert.Equal(2, rows.Count);
        foreach (var row in rows)
        {
            var changes = _trials.Select(trials => ChangeOf(trials[IndexOf(row["first"])], trials[IndexOf(row["second"])])).ToList();
            Assert.Equal(changes.Count(change => change is "clearly sooner" or "recovers instead"), Number(row["clearly_sooner"]));
            Assert.Equal(changes.Count(change => change is "about the same"), Number(row["about_the_same"]));
            Assert.Equal(changes.Count(change => change is "clearly later" or "does not recover"), Number(row["clearly_later"]));
        }

        Assert.Contains(rows, row => Number(row["clearly_sooner"]) > 20);
    }

    [Fact]
    public void Counts_in_format_10_are_mapped_by_outcome_and_never_called_clearly_different()
    {
        var findings = Sweep(_all.CountedAs(SweepTally.FormatOf(_all).Replace("counts 13", "counts 10", StringComparison.Ordinal)), []);
        var section = PairSection.Build(findings);
        var sentence = TimeDifference.Describe(findings.Pairs.Single(pair => pair.Versions == "v1_5 v2"), findings.Scenarios)!;

        Assert.DoesNotContain(section.Tables, table => table.Name == "pair-timing");
        Assert.Contains(GridsOf(section.Figures[0])[0].Fields, field => field.Label == "catches up instead");
        Assert.Contains(", by any amount.", sentence, StringComparison.Ordinal);
        Assert.All(
            [sentence, .. section.Figures.Select(figure => figure.Wide.Description)],
            (string text) => Assert.DoesNotContain("clearly", text, StringComparison.OrdinalIgnoreCase));
    }

    private static string ChangeOf(Outcome first, Outcome second)
    {
        static bool IsLost(Outcome trial) => OutcomeOf(trial) == OutcomeKind.NotRecovered;
        static double TimeS(Outcome trial) => double.IsNaN(trial.RecoveryS) ? IsLost(trial) ? double.PositiveInfinity : 0 : trial.RecoveryS;
        return TimeS(first) > (1.1 * TimeS(second)) + 2 ? IsLost(first) && !IsLost(second) ? "recovers instead" : "clearly sooner"
            : TimeS(second) > (1.1 * TimeS(first)) + 2 ? IsLost(second) && !IsLost(first) ? "does not recover" : "clearly later"
            : "about the same";
    }

    private static List<CellGrid> GridsOf(ReportFigure figure)
    {
        using var output = new MemoryStream();
        return [.. SvgWriter.WriteForPage(figure.Wide, output)];
    }

    [Theory]
    [MemberData(nameof(Sections))]
    public void Each_time_has_its_mean_difference_and_counts_the_scenarios_where_one_version_lacks_it(
        string section, string questions, string times, string[] versions)
    {
        Assert.NotEmpty(questions);
        var rows = RowsOf(section, times);
        Assert.Equal(versions.SelectMany(version => PairedTimes.All.Select(time => (version, PairedTimes.Column(time)))),
            rows.Select(row => (row["first"], row["time"])));
        foreach (var row in rows)
        {
            var pairs = _trials.Select(trials =>
                (First: TimeOf(row["time"], trials[IndexOf(row["first"])]), Second: TimeOf(row["time"], trials[IndexOf("v2")]))).ToList();
            var differences = pairs.Select(pair => pair.Second - pair.First).Where(difference => !double.IsNaN(difference)).ToList();
            Assert.Equal(differences.Count, Number(row["scenarios"]));
            Assert.Equal(pairs.Count(pair => double.IsNaN(pair.Second) && !double.IsNaN(pair.First)), Number(row["only_first"]));
            Assert.Equal(pairs.Count(pair => double.IsNaN(pair.First) && !double.IsNaN(pair.Second)), Number(row["only_second"]));
            Assert.Equal(differences.Average(), Number(row["difference_s"]), 1e-6);
            Assert.Equal(differences.Count(difference => Math.Abs(difference) * 1e6 > 0.5), Number(row["shorter"]) + Number(row["longer"]));
            Assert.Equal(differences.Count, Number(row["shorter"]) + Number(row["equal"]) + Number(row["longer"]));
        }
    }

    [Fact]
    [Heavy]
    public void Generations_and_ablations_have_separate_figures()
    {
        // With fewer scenarios, no cell of the ablations' map has a colour, and the map is left out.
        Assert.Equal(["ablation-questions", "ablation-times"], AblationSection.Build(_findings).Figures.Select(figure => figure.Wide.Name));
        var (pairs, ablations) = (PairSection.Build(_findings), AblationSection.Build(new SimulatedFindings(_all, 20_000).Findings));
        Assert.Equal(["differences", "pair-times"], pairs.Figures.Select(figure => figure.Wide.Name));
        Assert.Equal(
            ["ablation-questions", "ablation-times", "ablation-differences"], ablations.Figures.Select(figure => figure.Wide.Name));
        Assert.DoesNotContain("no reservation", pairs.Figures[0].Wide.Description, StringComparison.Ordinal);

        Assert.DoesNotContain("against V1", ablations.Figures[2].Wide.Description, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_version_has_figures_of_its_own()
    {
        // Its replay is slow enough for V2.1 to differ from V2.
        var findings = new SimulatedFindings(ConfigReader.Load(ShippedConfigs.PathOf("slow-replay")), 5_000).Findings;
        var section = PairSection.Build(findings);
        Assert.Equal(
            [
                "differences", "differences-load", "differences-plane", "pair-times", "differences-v2-shared-control",
                "pair-times-v2-shared-control", "differences-v2-1", "pair-times-v2-1", "differences-v2-2", "pair-times-v2-2",
            ],
            section.Figures.Select(figure => figure.Wide.Name));
        Assert.StartsWith("V2.2 against V1.5, V2 and V2.1: what changes", section.Figures[^2].Wide.Title, StringComparison.Ordinal);
        Assert.Equal([0, 1, 2], MapFigures.VersionsShown(findings));
    }

    [Fact]
    public void A_rule_that_changes_no_outcome_gets_no_map()
    {
        // No primary is lost, so lineage-first promotion has nothing to do.
        static SweepConfig ConfigWith(string others) => Configs.Parse($$"""
            { "name": "none", "count": 10000, "protocols": ["v2", {{others}}"v2_no_lineage_promotion"],
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] } },
              "weather": { "outage": { "log_uniform": ["100ms", "1h"] }, "address_change_probability": 0.5, "restart_probability": 0.5 } }
            """);
        var none = AblationSection.Build(Sweep(ConfigWith(""), []));
        Assert.Empty(none.Figures);
        var one = AblationSection.Build(Sweep(ConfigWith("\"v2_no_explicit_reassignment\", "), []));
        Assert.Equal(["ablation-questions", "ablation-times", "ablation-differences"], one.Figures.Select(figure => figure.Wide.Name));
        Assert.DoesNotContain("no lineage", one.Figures[2].Wide.Description, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""["v2"]""", "configs/regions.json", "configs/ablations.json")]
    [InlineData("""["v2", "v2_no_reservation"]""", "configs/regions.json", null)]
    [InlineData("""["v1", "v2"]""", null, "configs/ablations.json")]
    [InlineData("""["v2_no_reservation", "v1"]""", null, "configs/ablations.json")]
    public void A_sweep_without_pairs_or_ablations_suggests_a_config_that_has_them(
        string protocols, string? pairsConfig, string? ablationsConfig)
    {
        var findings = Sweep(Configs.Parse($$"""{ "name": "few", "count": 200, "protocols": {{protocols}}, {{Weather}} }"""), []);
        var (pairs, ablations) = (PairSection.Build(findings), AblationSection.Build(findings));
        Assert.Equal((pairsConfig, ablationsConfig), (pairs.Missing?.Config, ablations.Missing?.Config));
        Assert.Equal((pairsConfig is null, ablationsConfig is null), (pairs.Figures.Count > 0, ablations.Figures.Count > 0));
        Assert.Equal((pairsConfig is null, ablationsConfig is null), (pairs.Tables.Count > 0, ablations.Tables.Count > 0));
    }

    private static SweepFindings Sweep(SweepConfig config, List<Outcome[]> trials)
    {
        var counts = SweepTally.CountsOf(config);
        var mode = new ModeOfScenario(config);
        var source = config.CreateSource();
        var timeline = new Fault[ScenarioSource.TimelineCapacity];
        var varied = new double[source.VariedCount];
        var state = new TrialState();
        for (long index = 0; index < config.Count; index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out var weather);
            var outcomes = new Outcome[config.Protocols.Count];
            foreach (var (at, version) in config.Protocols.Index())
            {
                outcomes[at] = Simulation.Run(version, new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state);
            }

            trials.Add(outcomes);
            counts.Add(varied, weather.FirstOutageS, mode.Of(varied), outcomes);
        }

        return SimulatedFindings.In(counts, config, config.Count, hasFailover: true);
    }

    private static int IndexOf(string version, SweepConfig? config = null) =>
        (config ?? _all).Protocols.Index().Single(protocol => protocol.Item.Name == version).Index;

    private static bool Answers(string question, Outcome trial) => question switch
    {
        "explicit" => trial.Explicit,
        "safe" => trial is { LostEntries: 0, LeakedEntries: 0 },
        _ => OutcomeKinds.Column(OutcomeOf(trial)) == question,
    };

    private static OutcomeKind OutcomeOf(Outcome trial) => OutcomeKinds.Of(trial.Ended, trial.Path, trial.Explicit);

    private static double TimeOf(string time, Outcome trial) => time switch
    {
        "recovery" => trial.RecoveryS,
        "recovery_without_hold" => trial.RecoveryS - trial.HoldS,
        "regret" => double.IsNaN(trial.RecoveryS + trial.BestRecoveryS) ? double.NaN : Math.Max(0, trial.RecoveryS - trial.BestRecoveryS),
        "blocked" => trial.BlockedS,
        _ => trial.ExposedS,
    };

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static List<Dictionary<string, string>> RowsOf(string section, string name)
    {
        return Rows(section == "pairs" ? PairSection.Build(_findings) : AblationSection.Build(_findings), name);
    }

    private static List<Dictionary<string, string>> Rows(ReportSection section, string name)
    {
        var table = section.Tables.Single(table => table.Name == name);
        return [.. table.Rows.Select(row => table.Columns.Zip(row.Cells).ToDictionary(pair => pair.First.Name, pair => pair.Second.Value))];
    }
}
