namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, under random mixes of rules (spec/model.md §17, §22, §23).</summary>
[Sampled]
public sealed class MixAgreementTests(ITestOutputHelper output)
{
    /// <summary>The first trial that forgets an unserved epoch.</summary>
    private const int _seedOfForgottenEpoch = 1551;

    private static readonly string[] _mustOccur =
    [
        "lag limit refuses a node that is behind", "lag limit refuses an invalid disk", "new epoch waits", "epoch established",
        "unserved epoch forgotten", "excluded replica catches up", "excluded at a probe", "handshake with a follower",
        "resumed empty",
    ];

    [Fact]
    public void Both_simulators_agree_exactly_on_a_small_sample_of_mixes() =>
        RequireAgreement([.. Enumerable.Range(0, 1_000), _seedOfForgottenEpoch], leastCount: 1);

    [Fact]
    [Nightly]
    public void Both_simulators_agree_exactly_on_many_mixes() =>
        RequireAgreement([.. Enumerable.Range(0, 10_000)], leastCount: 5, "lag limit refuses an old epoch");

    [Fact]
    [Nightly]
    public void Both_simulators_agree_exactly_on_new_mixes() =>
        RequireAgreement([.. Enumerable.Range(10_000 + TestSample.Seed, TestSample.IsLong ? 90_000 : 10_000)], leastCount: 0);

    [Fact]
    public void Both_simulators_agree_exactly_on_the_rules_of_V1_5_patched()
    {
        int[] seeds = [.. Enumerable.Range(TestSample.Seed, TestSample.Size(300, 6_000))];
        var results = InParallel.Map(seeds, seed => Compare(GridMixes.DrawPatched((ulong)seed)));

        Assert.InRange(results.Count(result => result.Outcome is not null), seeds.Length / 3, seeds.Length);
    }

    /// <summary>Rare cases beyond the first 10,000 seeds.</summary>
    [Theory]
    [InlineData(38953UL, "the last heartbeat was before the trial")]
    [InlineData(63595UL, "a content returns to an earlier term")]
    [InlineData(86827UL, "a primary restarts after its lease has run out")]
    [InlineData(90241UL, "an epoch is established as it begins")]
    [InlineData(94645UL, "a handshake leaves a follower with an invalid disk")]
    [InlineData(1019032UL, "a catch-up without a pin loses the history that a rebuild kept")]
    [InlineData(1039999UL, "a reservation is sized while another replica replays, without turns")]
    [InlineData(1059936UL, "a pin would expire during the barrier of a replica that missed nothing")]
    [InlineData(2019600UL, "a term begins at the same offered rate while a refused replica waits")]
    public void Both_simulators_agree_on_mixes_where_they_once_differed(ulong seed, string what) =>
        Assert.True(Compare(seed).Outcome is not null, $"off the grid: {what}");

    /// <summary>The limit on writes in flight would take this trial off the grid.</summary>
    [Fact]
    public void Both_simulators_agree_when_a_fenced_primary_commits_again_at_once()
    {
        var (version, drawn) = GridMixes.Draw(90065);
        var uncorrected = drawn.Parameters with { IsUncorrected = true, HasUncorrectedPeak = true, LeaseRenewal = LeaseRenewal.Assumed };

        Assert.NotNull(Compare((version, drawn with { Parameters = uncorrected })).Outcome);
    }

    [Fact]
    public void Both_simulators_skip_a_rate_that_lasts_for_no_time_before_the_replica_leaves_sync()
    {
        var version = ProtocolVersion.V22;
        var scenario = GridScenarios.Draw(46_336, version);

        Assert.Equal(11, scenario.RunNaively(version).Outcome?.BestRecoveryS);
        Assert.Equal(11, NaiveAgreementTests.RunEngine(scenario, version).BestRecoveryS);
    }

    private void RequireAgreement(int[] seeds, int leastCount, params string[] rare)
    {
        string[] mustOccur = [.. _mustOccur, .. rare];
        var (compared, words) = (0, new List<string>());
        foreach (var result in InParallel.Map(seeds, seed => Compare((ulong)seed)))
        {
            compared += result.Outcome is null ? 0 : 1;
            words.AddRange(result.Words.Intersect(mustOccur));
        }

        output.WriteLine($"{compared} trials compared: {string.Join(", ", words.CountBy(word => word))}");
        Assert.True(compared > seeds.Length / 2, $"only {compared} trials fit the grid");
        Assert.All(mustOccur, word => Assert.True(words.Count(word.Equals) >= leastCount, $"too few compared trials: {word}"));
    }

    private static NaiveResult Compare(ulong seed) => Compare(GridMixes.Draw(seed));

    internal static NaiveResult Compare((ProtocolVersion Version, GridScenario Scenario) trial)
    {
        var (version, scenario) = trial;
        var result = scenario.RunNaively(version);
        if (result.Outcome is { } naive)
        {
            var engine = NaiveAgreementTests.RunEngine(scenario, version);
            if (!NaiveAgreementTests.AreEqual(naive, engine))
            {
                Assert.Fail(NaiveAgreementTests.Explain(scenario, version, ("naive", naive), ("engine", engine)));
            }

            var (parameters, state) = (scenario.Parameters, new TrialState());
            Simulation.Run(version, new Scenario(in parameters, [.. scenario.Timeline]), ref state);
            Assert.True(result.HadTwoPrimaries == state.HadTwoPrimaries, $"{scenario.Name}: only one simulator had two primaries");
        }

        return result;
    }
}
