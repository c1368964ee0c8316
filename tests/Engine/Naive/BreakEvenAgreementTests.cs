namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, under V2 recommended and mixes with its rules (spec/model.md §25).</summary>
[Sampled]
public sealed class BreakEvenAgreementTests(ITestOutputHelper output)
{
    private static readonly string[] _mustOccur =
    [
        "catch-up from a reservation", "reservation dropped at its second limit", "reservation dropped at wal_slow_bytes",
        "kept beyond the second limit", "reserved when the primary is replaced", "reserved when a promotion ends its pin",
        "pin set back to the start of a term", "replay given up before writes are slowed", "beyond break-even at the handshake",
        "beyond break-even during a replay", "beyond break-even only at the current rate",
        "beyond break-even while commits have stopped", "beyond break-even, but its rate is not measured",
        "beyond break-even, but no copy can start", "beyond break-even, but the replica is slow", "deadline as the gap grows",
        "deadline as patience ends", "deadline withdrawn", "streamed copy",
    ];

    [Fact]
    [Heavy]
    public void Both_simulators_agree_on_every_rule_of_V2_recommended() =>
        RequireAgreement(0, 4_000, GridMixes.DrawRecommended, [.. _mustOccur, "old data reported"]);

    [Fact]
    [Heavy]
    public void Both_simulators_agree_on_every_rule_in_mixes() => RequireAgreement(
        0, 4_000, GridMixes.DrawWithBreakEven,
        [.. _mustOccur, "beyond break-even, but it follows a copy", "beyond break-even, but the primary is not committing"]);

    [Fact]
    public void Both_simulators_agree_on_further_seeds()
    {
        var (first, count) = (4_000 + TestSample.Seed, TestSample.Size(small: 100, full: 15_000, longest: 100_000));
        RequireAgreement(first, count, GridMixes.DrawRecommended, []);
        RequireAgreement(first, count, GridMixes.DrawWithBreakEven, []);
    }

    /// <summary>Payloads are lost up to the replica's last entry. Then the primary restarts with fewer entries.</summary>
    [Fact]
    public void A_replica_that_is_ahead_of_a_new_term_has_no_gap_whose_payloads_could_be_lost()
    {
        var (version, drawn) = GridMixes.DrawRecommended(735_702_262);
        var scenario = drawn with { Parameters = drawn.Parameters with { LeaseRenewal = LeaseRenewal.Assumed } };
        var outcome = MixAgreementTests.Compare((version, scenario)).Outcome!.Value;
        Assert.Equal((0, true), (outcome.BacklogEntries, outcome.NeedlessRebuild));
    }

    private void RequireAgreement(int first, int count, Func<ulong, (ProtocolVersion, GridScenario)> draw, string[] mustOccur)
    {
        var results = InParallel.Map(Enumerable.Range(first, count).ToArray(), seed => MixAgreementTests.Compare(draw((ulong)seed)));
        var compared = results.Where(result => result.Outcome is not null).ToList();
        var words = compared.SelectMany(result => result.Words.Intersect(mustOccur)).ToList();

        output.WriteLine($"{compared.Count} trials compared: {string.Join(", ", words.CountBy(word => word))}");
        Assert.True(compared.Count > count / 2, $"only {compared.Count} trials fit the grid");
        Assert.Empty(mustOccur.Except(words));
    }
}
