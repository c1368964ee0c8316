using System.Text.RegularExpressions;
using WalSweep.Tests.Engine.Search;

namespace WalSweep.Tests.Engine;

/// <summary>What V2.3 promises, and what each of its rules is worth.</summary>
public sealed partial class V23Tests
{
    private const string Page = "tests/Engine/Search/README.md";
    private const double _gib = 1 << 30;

    private static readonly Flaw[] _flaws = [Flaw.LosesWrites, Flaw.BlocksForGood, Flaw.CopiesInVain];

    private static readonly Dictionary<V23Rule, string> _rules = new()
    {
        [V23Rule.KeepWal] = "its `retention` and `rebuild_retries`",
        [V23Rule.CopyIfFaster] = "choosing a faster copy (`convergence`)",
        [V23Rule.SpareNeededReplicas] = "protecting needed replicas (`convergence`)",
        [V23Rule.PaceCopies] = "pacing during a copy (`rebuild_grant`)",
        [V23Rule.PaceReplays] = "pacing during a replay (`convergence`)",
        [V23Rule.CopyOnlyIfItCanSucceed] = "refusing a futile copy (`rebuild_grant`)",
        [V23Rule.GrantCopyThatWritesWaitFor] = "granting a copy that writes wait for (`rebuild_grant`)",
        [V23Rule.ProbeOldAddress] = "probing the old address (`rejoin`)",
    };

    /// <summary>For a day, clients write 25,000 entries a second. A replay manages 20,000.</summary>
    [Theory]
    [InlineData(500, double.PositiveInfinity)]
    [InlineData(20, 20)]
    public void A_burst_of_a_day_costs_one_copy_and_blocks_no_writes(double volumeGiB, double slowGiB)
    {
        Fault[] timeline =
        [
            new(1, FaultKind.LinkDown, Node: 1), new(2, FaultKind.WriteRate, Value: 25_000), new(1_200, FaultKind.LinkUp, Node: 1),
            new(86_400, FaultKind.WriteRate, Value: 5_000),
        ];
        var volume = ScenarioParameters.For(timeline, p => p with
        {
            WriteRatePerS = 5_000,
            CatchupRatePerS = 20_000,
            VolumeBytes = volumeGiB * _gib,
            WalCapacityBytes = 100 * _gib,
            WalSlowBytes = slowGiB * _gib,
        });
        var scenario = new TestScenario(volume, timeline);
        var outcome = scenario.Run(ProtocolVersion.V23);
        Assert.Equal((Ending.Completed, 1, 0), (outcome.Ended, outcome.Rebuilds, outcome.BlockedS));
        Assert.InRange(scenario.Run(ProtocolVersion.V22).Rebuilds, 20, 200);
    }

    /// <summary>Blocked writes cannot outrun a replay, however many are offered.</summary>
    [Fact]
    public void A_copy_that_writes_wait_for_starts_during_a_burst()
    {
        Fault[] timeline =
        [
            new(1, FaultKind.WriteRate, Value: 25_000), new(2, FaultKind.DiskLoss, Node: 1), new(3, FaultKind.RestartSameAddress, Node: 1),
            new(86_400, FaultKind.WriteRate, Value: 1_000),
        ];
        var scenario = new TestScenario(ScenarioParameters.For(timeline, p => p with { Durability = Durability.SyncAll }), timeline);
        Assert.InRange(scenario.Run(ProtocolVersion.V23).BlockedS, 51.2, 56);
        Assert.InRange(scenario.Run(V23Variant.Without(V23Rule.GrantCopyThatWritesWaitFor)).BlockedS, 86_000, 87_000);
    }

    /// <summary>This is too rare to show in the page's table, so the order of replays has an ablation of its own.</summary>
    [Fact]
    public void Replaying_the_smallest_gap_first_ends_blocked_writes_sooner()
    {
        Fault[] timeline =
        [
            new(1, FaultKind.LinkDown, Node: 1), new(601, FaultKind.LinkUp, Node: 1),
            new(610, FaultKind.LinkDown, Node: 2), new(612, FaultKind.LinkUp, Node: 2),
        ];
        var scenario = new TestScenario(
            ScenarioParameters.For(timeline, p => p with { WriteRatePerS = 1_000, CatchupRatePerS = 2_000, VolumeBytes = 1024 * _gib }),
            timeline);
        Assert.InRange(scenario.Run(ProtocolVersion.V23).BlockedS, 2, 4);
        Assert.InRange(scenario.Run(V23Variant.Without(V23Rule.SmallestGapFirst)).BlockedS, 290, 300);
    }

    /// <summary>fleet draws estimates that are off by up to two times, and has min_write_share 0.</summary>
    [Fact]
    [Heavy]
    public void Wrong_estimates_cost_it_no_replica_and_hardly_a_write()
    {
        var scenarios = Totals.Draw("fleet", 40_000);
        Assert.Contains(scenarios, one => one.Parameters.RateEstimate < 0.51);
        Assert.Contains(scenarios, one => one.Parameters.RateEstimate > 1.99);
        TestScenario[] exact = [.. scenarios.Select(one => new TestScenario(one.Parameters with { RateEstimate = 1 }, one.Timeline))];
        var wrong = Totals.Of(ProtocolVersion.V23, scenarios);
        Assert.InRange(wrong.NotRecovered, 0, 0.001);
        Assert.InRange(wrong.BlockedS, 0, 1.05 * Totals.Of(ProtocolVersion.V23, exact).BlockedS);
    }

    [Fact]
    [Nightly]
    public void Each_rule_earns_its_place_as_the_page_shows()
    {
        const int Count = 30_000;
        var scenarios = Totals.Draw("fleet", Count);
        TestScenario[] wide = [.. Enumerable.Range(100_000_000, Count).Select(seed => WideScenario.Draw(seed).Build()!)];
        var whole = Totals.Of(ProtocolVersion.V23, scenarios);
        var table = new StringBuilder(
            "| | not recovered | clearly later than V2.3 | writes blocked, mean | loses writes | blocks for good | copies in vain |\n"
            + "|---|--:|--:|--:|--:|--:|--:|\n");
        Assert.False(AddLine("V2.3", ProtocolVersion.V23));
        Assert.All(_rules, rule => Assert.True(AddLine($"without {rule.Value}", V23Variant.Without(rule.Key)), $"{rule.Key} is idle"));
        AddLine("V2", ProtocolVersion.V2);
        AddLine("V2.2", ProtocolVersion.V22);
        Golden.Check(Page, Ablations().Replace(Golden.Read(Page), table.ToString()));
        Assert.Contains(table.ToString(), Golden.Read(Page), StringComparison.Ordinal);

        // Returns whether the version is worse than V2.3.
        bool AddLine(string name, ProtocolVersion version)
        {
            var (totals, state) = (Totals.Of(version, scenarios), new TrialState());
            var found = wide.SelectMany(scenario => Flaws.Of(version, scenario, ref state)).ToList();
            int[] counts = [.. _flaws.Select(flaw => found.Count(one => one == flaw))];
            table.Append(CultureInfo.InvariantCulture, $"| {name} | {totals.NotRecovered:P2} | {totals.ShareBehind([whole]):P2} ")
                .Append(CultureInfo.InvariantCulture, $"| {totals.BlockedS:0} s | {string.Join(" | ", counts.Select(Text))} |\n");
            return totals.ShareBehind([whole]) > 0.001 || counts.Sum() > 0;
        }

        static string Text(int count) => NumberText.Count(count);
    }

    [GeneratedRegex(@"^\| \| not recovered .*\n(\|.*\n)*", RegexOptions.Multiline)]
    private static partial Regex Ablations();
}
