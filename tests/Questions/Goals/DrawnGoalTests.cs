using WalSweep.Questions.Goals;

namespace WalSweep.Tests.Questions.Goals;

/// <summary>Draws configs, keys and goals. Plain sweeps, counted here from the engine's outcomes, check each answer.</summary>
public sealed class DrawnGoalTests(ITestOutputHelper output)
{
    private const int _scenarios = 8_192, _scannedScenarios = 1_024;
    private const double _standardErrors = 4.5, _mostNewlyStranded = 0.001;

    /// <summary>Each with a range in which it matters. The limit of a goal is what a value from there reaches.</summary>
    private static readonly (string Key, double Least, double Most)[] _keys =
    [
        ("retention_bytes", 1e8, 2e10), ("rebuild_rate", 2e7, 1e9), ("catchup_rate", 1e4, 2e5), ("write_rate", 300, 2e4),
        ("wal_capacity_bytes", 1e9, 3e10), ("volume_bytes", 1e9, 1e12), ("outage", 10, 3000), ("retention_time", 10, 1000),
        ("reservation_ttl", 3, 300), ("correlated_probability", 0.03, 0.8),
    ];

    private static readonly string[] _measures = ["rebuilt", "not_recovered", "write_stall", "lost_writes", "recovery_p99", "peak_wal"];

    [Fact]
    [Heavy]
    [Sampled]
    public void An_edge_meets_its_goal_in_a_plain_sweep_and_a_value_a_tenth_worse_does_not()
    {
        var random = new Random(TestSample.Seed + 1);
        var wanted = TestSample.Size(small: 8, full: 150);
        var edges = 0;
        for (var drawn = 0; edges < wanted; drawn++)
        {
            Assert.True(drawn < 40 * wanted, $"only {edges} edges in {drawn} draws");
            edges += CheckOne(random);
        }
    }

    [Fact]
    [Heavy]
    [Sampled]
    public void A_dense_scan_finds_no_wide_range_that_the_answer_denies_and_no_harm_that_it_hides()
    {
        var random = new Random(TestSample.Seed + 2);
        var wanted = TestSample.Size(small: 3, full: 60);
        var questions = Enumerable.Range(0, 40 * wanted).Select(_ => Question.Draw(random, GoalQuestion.LeastScenarios));
        var scans = questions.OfType<Question>().Take(wanted).Select(one => CheckAgainstScan(one.Loosened(random))).ToList();

        Assert.Equal(wanted, scans.Count);
        output.WriteLine($"{scans.Count(scan => scan.HasWideRange)} wide ranges, {scans.Count(scan => scan.HasHarm)} with harm");
        Assert.True(!TestSample.IsFull || (scans.Exists(scan => scan.HasWideRange) && scans.Exists(scan => scan.HasHarm)));
    }

    private static SweepConfig ConfigOf(string json, params string[] settings) => ConfigReader.ParseChanged(
        json, "drawn.json", [.. settings.Select(text => text.Split('=')).Select(sides => new ConfigChange("--set", sides[0], sides[1]))]);

    private static string DrawConfig(Random random, int scenarios, bool losesPrimary)
    {
        string OneOf(params string[] values) => values[random.Next(values.Length)];
        return $$"""
            { "name": "drawn", "seed": {{random.Next(1000)}}, "count": {{scenarios}},
              "protocols": ["{{OneOf("v1_5", "v2", "v2", "v2_recommended")}}"],
              "parameters": {
                "replicas": {{OneOf("1", "2", "2", "3")}}, "catchup_rate": "{{OneOf("60", "200", "600")}}MB/s",
                "write_rate": { "log_uniform": ["2MB/s", "{{OneOf("10", "40", "100")}}MB/s"] }, "retention_bytes": "{{OneOf("1", "8")}}GiB",
                "volume_bytes": "{{OneOf("10", "50", "400")}}GiB", "rebuild_tail": "{{OneOf("held", "streamed", "shared")}}",
                "event_budget": 500 },
              "weather": {
                "outage": { "log_uniform": ["1s", "{{OneOf("2min", "20min", "1h")}}"] }, "restart_probability": 0.5,
                "correlated_probability": {{OneOf("0", "0.2")}}, "correlated_delay": { "uniform": ["0s", "1min"] },
                "primary_losses": {{(losesPrimary ? 1 : 0)}}, "primary_loss_delay": { "uniform": ["0s", "2min"] } } }
            """;
    }

    private static List<Outcome> Sweep(SweepConfig config, int count, long first = 0)
    {
        var buffer = new ScenarioBuffer(config.CreateSource(config.Protocols[0]));
        return [.. Enumerable.Range(0, count).Select(number => Simulation.Run(config.Protocols[0], buffer.Draw(first + number).Scenario))];
    }

    /// <summary>1 or 0 for a share.</summary>
    private static double HarmOf(Outcome trial, string measure)
    {
        var isStranded = trial.Ended != Ending.Completed;
        return measure switch
        {
            "rebuilt" => isStranded || trial.Rebuilds > 0 ? 1 : 0,
            "not_recovered" => isStranded ? 1 : 0,
            "write_stall" => trial.BlockedS + trial.UnavailableS >= 60.5 ? 1 : 0,
            "lost_writes" => trial.LostEntries > 0 ? 1 : 0,
            "recovery_p99" => isStranded ? double.PositiveInfinity : double.MaxNumber(0, trial.WorstRecoveryS),
            _ => trial.WalPeakBytes,
        };
    }

    private static double Stranded(List<Outcome> trials) => trials.Average(trial => HarmOf(trial, "not_recovered"));

    private static double ErrorOf(double share, int scenarios = _scenarios) =>
        _standardErrors * Math.Sqrt(2 * share * (1 - share) / scenarios);

    /// <summary>The harms that exceed the advice's margin beyond doubt. More rebuilds count only if recovery is slower too.</summary>
    private static IEnumerable<Measure> ClearHarms(List<Outcome> trials, List<Outcome> asConfigured)
    {
        bool IsMoreOften(string harm)
        {
            var (own, usual) = (trials.Average(one => HarmOf(one, harm)), asConfigured.Average(one => HarmOf(one, harm)));
            return own - usual > 0.01 + ErrorOf((own + usual) / 2, _scannedScenarios);
        }

        static double MeanS(List<Outcome> some) => some.Average(one => HarmOf(one, "recovery_p99"));
        Measure[] severe = [Measure.Lost, Measure.NotRecovered, Measure.WriteStall];
        var rebuildsSlowly = IsMoreOften("rebuilt") && MeanS(trials) > 1.1 * MeanS(asConfigured);
        return severe.Where(harm => IsMoreOften(harm.Key)).Concat(rebuildsSlowly ? [Measure.NoRebuild] : []);
    }

    /// <summary>Steps of 2^(1/3) cover the range in which the key matters, and twice as much on each side.</summary>
    private (bool HasWideRange, bool HasHarm) CheckAgainstScan(Question question)
    {
        const int StepsPerDoubling = 3;
        var (rows, context) = question.Ask(output);
        var asConfigured = Sweep(question.Config, _scannedScenarios);
        var numbers = Enumerable.Range(0, 100).Select(step => question.Least / 2 * Math.Pow(2, (double)step / StepsPerDoubling))
            .TakeWhile(number => number <= Math.Min(2 * question.Most, question.Setting.Max));
        var scan = numbers.Select(question.ValueOf).Where(value => SettingSearch.IsValid(question.Config, rows[0].Version, value))
            .Select(value => (Value: value, Trials: Sweep(Change.SetAll(question.Config, [value]), _scannedScenarios))).ToList();

        // The scan's sample is small, so it counts only values that meet the goal with room to spare.
        bool Meets(List<Outcome> trials) => question.IsClearlyMetBy(trials) && Stranded(trials) <= Stranded(asConfigured);
        var meets = scan.Select(one => Meets(one.Trials) ? '+' : '-');
        var hasWideRange = string.Concat(meets).Contains(new string('+', StepsPerDoubling + 2), StringComparison.Ordinal);
        Assert.False(hasWideRange && rows[0].Answer == "no value", $"the scan finds {string.Concat(meets)} for {context}");

        var hasHarm = false;
        Measure[] accepted = question.Goal.Measure == Measure.RecoveryP99 ? [Measure.NoRebuild] : [question.Goal.Measure];
        foreach (var row in rows.Where(row => row is { Kind: not GoalRowKind.SharedLink, SearchesKey: true }))
        {
            var changed = Change.SetAll(question.Config, row.Changes);
            foreach (var (value, unchanged) in scan.Where(one => row.Search.Includes(one.Value)))
            {
                var trials = row.Changes.Count == 0 ? unchanged : Sweep(Change.SetAll(changed, [value]), _scannedScenarios);
                var harms = ClearHarms(trials, asConfigured).Except([question.Goal.Measure]).ToList();
                hasHarm |= harms.Count > 0;
                Assert.True(harms.TrueForAll(row.Costs.Contains), $"{row.Name} hides a harm at {value.Text} for {context}");

                // Only what the user can choose is offered. A goal on the time also says how many rebuilds are fine.
                var ofChoice = ClearHarms(trials, question.IsFact ? unchanged : asConfigured).Except(accepted);
                Assert.True(row.Kind == GoalRowKind.IgnoringHarm || !ofChoice.Any(), $"{row.Name} offers {value.Text} for {context}");
            }
        }

        return (hasWideRange, hasHarm);
    }

    /// <summary>Returns the number of edges that it checked.</summary>
    private int CheckOne(Random random)
    {
        if (Question.Draw(random, _scenarios) is not { } question)
        {
            return 0;
        }

        // Where harm decides an edge, the next row has those of the goal.
        var (rows, context) = question.Ask(output);
        var row = rows[rows[0].AvoidsHarm ? 1 : 0];
        var (json, setting, sweep, allowed) = (question.Json, question.Setting, question.Config, question.AllowedShare);
        var edges = row.IsMet ? row.Search.Edges : [];
        var mostStranded = question.Goal.IgnoresStranding ? Math.Min(1, Stranded(Sweep(sweep, _scenarios)) + _mostNewlyStranded) : 1;
        foreach (var edge in edges.Where(edge => edge.Number is > 0 and < double.PositiveInfinity))
        {
            var atEdge = Sweep(ConfigOf(json, $"{setting.Path}={edge.Text}", "seed=5000"), _scenarios);
            var over = question.ShareOver(atEdge);
            Assert.True(over <= allowed + ErrorOf(Math.Max(allowed, 1e-4)), $"{over} at {edge.Text} misses {context}");
            Assert.True(Stranded(atEdge) <= mostStranded + ErrorOf(mostStranded), $"strands: {context}");

            var isLower = row.Search.Ranges.Exists(range => range.First > 0 && row.Search.Values[range.First] == edge);
            var number = Math.Round(edge.Number * (isLower ? 0.9 : 1.1), setting.IsWhole ? 0 : 9);
            var worse = new SettingChange(setting, number);

            // A tenth can step over a narrow gap, such as a tooth of the saw that heartbeats make of a fixed outage.
            var next = row.Search.Values[row.Search.Values.IndexOf(edge) + (isLower ? -1 : 1)];
            if (!row.Search.Includes(worse) && SettingSearch.IsValid(sweep, row.Version, worse))
            {
                Assert.True(Misses(worse) || Misses(next), $"{worse.Text} and {next.Text}, beyond {edge.Text}, meet {context}");
            }
        }

        // An edge must also hold in as many scenarios of the next run.
        bool Misses(SettingChange value)
        {
            var changed = Change.SetAll(sweep, [value]);
            List<Outcome> beyond = [.. Sweep(changed, _scenarios), .. Sweep(changed, _scenarios, SobolSequence.RunLength)];
            var strandsMore = Stranded(beyond) > Math.Max(0, mostStranded - ErrorOf(mostStranded));
            return question.ShareOver(beyond) > allowed - ErrorOf(allowed) || strandsMore;
        }

        return edges.Count;
    }

    /// <summary>A config, a key with the range in which it matters, and a goal that some value from that range just reaches.</summary>
    private sealed record Question(string Json, ParameterDefinition Setting, double Least, double Most, string MeasureKey)
    {
        public SweepConfig Config { get; } = ConfigOf(Json);

        public bool IsFact => Setting.Key is "write_rate" or "volume_bytes" or "outage" or "correlated_probability";

        public Goal Goal => Goal.Parse(GoalText);

        /// <summary>Each goal limits the share of scenarios that are over a threshold.</summary>
        public double AllowedShare => MeasureKey switch
        {
            "peak_wal" => 0,
            "recovery_p99" => 0.01,
            _ => Limit,
        };

        private double Limit { get; init; }

        private bool IsShare => MeasureKey is not ("recovery_p99" or "peak_wal");

        private string GoalText =>
            $"{MeasureKey}<{(IsShare ? $"{Math.Round(100 * Limit)}%" : $"{Limit:F0}{(MeasureKey == "peak_wal" ? "B" : "s")}")}";

        /// <summary>Null if the drawn value gives no limit that makes sense.</summary>
        public static Question? Draw(Random random, int scenarios)
        {
            var (key, least, most) = _keys[random.Next(_keys.Length)];
            var measure = _measures[random.Next(_measures.Length)];
            var json = DrawConfig(random, scenarios, losesPrimary: measure == "lost_writes");
            var question = new Question(json, ParameterSpace.Find(key)!, least, most, measure);
            var value = question.ValueOf(least * Math.Pow(most / least, random.NextDouble()));
            var probe = Sweep(Change.SetAll(question.Config, [value]), 512).Select(one => HarmOf(one, measure)).Order().ToList();
            var limit = question.IsShare ? Math.Round(probe.Average(), 2) : Math.Ceiling(1.05 * probe[measure == "peak_wal" ? ^1 : ^6]);
            return limit == 0 || double.IsInfinity(limit) || (question.IsShare && limit == 1) ? null : question with { Limit = limit };
        }

        /// <summary>A goal that a value only just reaches seldom has a range that the scan can be sure of.</summary>
        public Question Loosened(Random random) => IsShare
            ? this with { Limit = Math.Min(0.99, Limit + (0.01 * random.Next(20))) }
            : this with { Limit = Math.Ceiling(Limit * (1 + random.NextDouble())) };

        public SettingChange ValueOf(double number) => new SettingChange(Setting, Setting.IsWhole ? Math.Round(number) : number);

        public double ShareOver(List<Outcome> trials) => trials.Average(one => HarmOf(one, MeasureKey) >= (IsShare ? 1 : Limit) ? 1.0 : 0);

        /// <summary>More scenarios raise a peak, so it must be a tenth lower.</summary>
        public bool IsClearlyMetBy(List<Outcome> trials) => MeasureKey == "peak_wal"
            ? trials.Max(one => one.WalPeakBytes) < 0.9 * Limit
            : ShareOver(trials) <= Math.Max(0, AllowedShare - ErrorOf(AllowedShare, 2 * trials.Count));

        public (List<GoalRow> Rows, string Context) Ask(ITestOutputHelper output)
        {
            var question = (GoalQuestion)GoalQuestion.Read(Config, [Setting.Key], [GoalText])!;
            var rows = GoalRow.Of(Config, question, config => new(config, question, question.SizeFor(Config, Config.Count), new(default)));
            var summary = $"{Setting.Key}, {GoalText}: {string.Join("; ", rows.Select(row => $"{row.Name} {row.Answer}"))}";
            output.WriteLine(summary);
            return (rows, $"{summary}, in\n{Json}");
        }
    }
}
