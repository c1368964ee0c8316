using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The answer to a config that lists alternatives.</summary>
public sealed class ListedValuesAnswerTests
{
    [Theory]
    [InlineData(""" "parameters": { "replicas": { "choice": [1, 2] } } """, "replicas values. To split it, add --compare replicas.")]
    [InlineData(
        """ "durability": { "choice": ["sync_all", "best_effort"] }, "weather": { "outage": { "choice": ["1s", "9s"] } } """,
        "durability and outage values. To split it, add --compare durability --compare outage.")]
    [InlineData(""" "parameters": { "replicas": { "choice": { "values": [1, 2], "weights": [1, 1] } } } """, null)]
    [InlineData(""" "parameters": { "replicas": { "choice": [2] } } """, null)]
    [InlineData(
        """ "parameters": { "max_rounds": { "choice": [4, 8] } }, """
            + """ "protocols": [{ "name": "own", "of": "v2", "parameters": { "max_rounds": 6 } }] """,
        null)]
    public void Only_an_unweighted_choice_that_a_version_uses_is_a_mix(string members, string? ending)
    {
        var config = Configs.With(members);
        var notice = MixedChoices.Find(config, config.Protocols)?.Notice;
        Assert.Equal(ending is null ? null : $"The table averages over the listed {ending}", notice);
    }

    [Fact]
    public void A_slide_does_not_refer_to_a_list_that_it_lacks()
    {
        var config = Configs.With(""" "parameters": { "retention_bytes": { "choice": ["1GiB", "2GiB"] } } """);
        Assert.Equal("V2 (averaged over the sweep's retention values)", MixedChoices.BaselineOf(config, ProtocolVersion.V2));
    }

    /// <summary>The outages miss up to 14 GiB, and a copy takes 26 min. No size that fits the smallest device is enough.</summary>
    [Theory]
    [Heavy]
    [InlineData("""{ "choice": ["8GiB", "80GiB"] }""", "--compare wal_capacity_bytes.")]
    [InlineData("""{ "uniform": ["8GiB", "80GiB"] }""", "V2 as advised")]
    public void The_advised_retention_fits_every_device(string devices, params string[] facts)
    {
        using var sweep = Sweep($$"""
            "protocols": ["v1_5", "v2"], "weather": { "outage": { "uniform": ["1min", "1h"] } },
            "parameters": { "write_rate": "1k/s", "catchup_rate": "90k/s", "volume_bytes": "300GiB", "wal_capacity_bytes": {{devices}} }
            """);
        Assert.Equal("retention_bytes=auto", (string?)Assert.Single(sweep.Json["advised"]!.AsArray()));
        MessageAssert.InOrder(sweep.Text, facts);
    }

    [Fact]
    [Heavy]
    public void A_narrow_screen_keeps_the_advice_and_the_range_of_the_retention()
    {
        using var sweep = new JudgedSweep("regions", "--count", "500");
        var screens = Enumerable.Range(60, 75).Select(width => (width, new TerminalAnswer(sweep.Opening, width, true).Lines("walsweep")));
        foreach (var (width, lines) in screens)
        {
            Assert.Matches(@"(?s)retention\s.*64\sMiB.*16\sGiB.*V2 as advised.*To try the advice", string.Join('\n', lines));
            Assert.All(lines, line => Assert.InRange(line.Length, 0, width));
        }
    }

    /// <summary>Under sync_all, a new primary cannot commit until the old one is back. A later promotion only renames that wait.</summary>
    [Fact]
    public void Blocked_time_that_moves_into_time_without_a_primary_is_no_gain()
    {
        static ExperimentResult Simulate(string lease, string loss)
        {
            const int Scenarios = 50;
            var config = Configs.With($$"""
                "durability": "sync_all", "parameters": { "lease_timeout": "{{lease}}" },
                "weather": { "outages": 0, "primary_losses": 1, "primary_loss": "{{loss}}" }
                """);
            Measure[] measures = [.. Measure.OfTrials];
            return new Lab(default).Get(new Experiment(ProtocolVersion.V2, new(config, Scenarios), measures).Paired());
        }

        var (early, late) = (Simulate("5s", "5min"), Simulate("4min", "5min"));
        Assert.True(late[Measure.Blocked] < early[Measure.Blocked] / 2);
        Assert.Equal([Measure.WithoutWrites], ChangeRows.JudgedIn(new(early, late)).Intersect([Measure.Blocked, Measure.WithoutWrites]));
        Assert.False(early.IsWorseThan(late, Measure.WithoutWrites));
        Assert.True(early.IsWorseThan(Simulate("5s", "1min"), Measure.WithoutWrites));
    }

    private static JudgedSweep Sweep(string members) => new($$"""{ "name": "listed", "count": 900, {{members}} }""");
}
