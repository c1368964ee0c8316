using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Boundaries;

public sealed class LimitStudyTests
{
    /// <summary>Each round halves the backlog of 6,500 entries, and 64 may remain. That takes seven rounds.</summary>
    [Fact]
    public void A_planted_harmful_limit_is_raised_as_far_as_needed_and_unmet_limits_are_not_reached()
    {
        var study = StudyOf(""" "catchup_rate": "2k/s", "max_rounds": 3 """, "6s");
        var rounds = Assert.Single(study.Limits, found => found.Advice != LimitAdvice.NotReached);
        Assert.Equal("raise to 8", LimitText.Advice(rounds));
        MessageAssert.InOrder(LimitText.Title(study, rounds), "Stopping after 3 rounds gains nothing");
        Assert.DoesNotContain("our default", LimitText.Evidence(study, rounds), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void No_saving_outweighs_discarded_writes_that_come_back(int leaked, bool isWorthIt)
    {
        static MeasureValues Trial(int leaked, double walBytes)
        {
            var state = new TrialState();
            state.Outcome = new() { Ended = Ending.Completed, LeakedEntries = leaked, WalPeakBytes = walBytes };
            return LimitMeasure.Of(in state);
        }

        var means = default(PairedMeans);
        for (var scenario = 0; scenario < 100; scenario++)
        {
            means.Add(Trial(leaked, walBytes: 1e9), Trial(leaked: 0, walBytes: 1e12));
        }

        Assert.Equal(isWorthIt, new LimitFinding(V2Limit.Retention, means, []).IsWorthItsCost);
    }

    /// <summary>The replay takes just over 10 min, and a copy far longer.</summary>
    [Fact]
    public void A_reservation_that_ends_too_soon_gets_the_next_round_time()
    {
        var study = StudyOf(
            """ "catchup_rate": "4k/s", "retention_bytes": "64GiB", "wal_capacity_bytes": "1TiB", "volume_bytes": "4TiB" """, "31min");
        Assert.Equal(1200, Assert.Single(Of(study, V2Limit.Expiry).Remedy!.Moves).Value);
    }

    /// <summary>The replay is slower than the writes, so each further round only keeps more WAL and sends more.</summary>
    [Fact]
    public void A_planted_limit_that_waits_too_long_is_lowered()
    {
        var study = StudyOf(
            """
            "catchup_rate": "900/s", "no_progress_rounds": 24, "volume_bytes": "1GiB", "wal_capacity_bytes": "1TiB",
            "reservation_ttl": "none"
            """,
            "10s");
        Assert.Equal("lower to 6", LimitText.Advice(Of(study, V2Limit.Progress)));
    }

    /// <summary>The WAL of a copy does not fit the device, and the replay after it needs more than 32 rounds.</summary>
    [Fact]
    public void Two_limits_that_hide_each_other_must_both_move()
    {
        var study = StudyOf(""" "catchup_rate": "1.2k/s", "volume_bytes": "2TiB" """, "10min");
        MessageAssert.InOrder(
            Assert.Single(LimitText.Cure(study)), "Set the round limit to", "and the WAL device to", "falls from 100 % to 0 %",
            "Both must move: the round limit alone leaves 100 % and the WAL device alone leaves 100 %");
    }

    [Fact]
    public void A_variant_of_V2_is_studied_with_its_own_settings()
    {
        var config = Configs.With("""
            "protocols": ["v1_5", { "name": "ours", "of": "v2", "parameters": { "max_rounds": 3 } }],
            "parameters": { "catchup_rate": "2k/s" }, "weather": { "outage": "6s" }
            """);
        Assert.Equal("raise to 8", LimitText.Advice(Of(LimitStudy.Of(config, new(), default)!, V2Limit.Rounds)));
    }

    private static LimitFinding Of(LimitStudy study, V2Limit limit) => study.Limits.Single(found => found.Limit == limit);

    private static LimitStudy StudyOf(string parameters, string outage) => LimitStudy.Of(
        Configs.With($$""" "parameters": { "write_rate": "1k/s", {{parameters}} }, "weather": { "outage": "{{outage}}" } """),
        new SavedTrials(), default)!;
}
