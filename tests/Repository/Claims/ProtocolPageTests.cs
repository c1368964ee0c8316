using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>docs/protocol.md agrees with the specification, and what spec/README.md says about the simulator is true.</summary>
public sealed class ProtocolPageTests
{
    private const string _page = "docs/protocol.md", _checks = "spec/README.md";
    private const int _scenarios = 200_000;
    private const double _longStopS = 60.5;

    [Fact]
    public void Each_checked_rule_has_a_switch_and_a_search_that_must_fail_without_it()
    {
        var checkedRules = Numbers(Golden.Read(_page).Split("### Sessions, copies and payloads")[0], @"(?m)^(\d+)\. ");
        Assert.Contains($"has rules 1 to {checkedRules.Length} ", Golden.Read(_checks), StringComparison.Ordinal);
        Assert.Equal(checkedRules, Numbers(Golden.Read("spec/protocol.pml"), @"RULE\((\d+)\)").Distinct().Order());
        Assert.Equal(checkedRules, Numbers(Golden.Read("spec/check"), @"\[(\d+)\]='"));
    }

    [Fact]
    [Nightly]
    public void The_price_of_a_lease_has_the_simulated_numbers()
    {
        static string Row(string label, string version, params string[] changes)
        {
            string Stopped(params string[] more) =>
                Percent(Share("boundaries", version, [.. changes, .. more], (outcome, _) => outcome.WithoutWritesS >= _longStopS));
            return $"| {label} | {Stopped()} | {Stopped("weather.control_outage_probability=1")} |".Replace('\u00a0', ' ');
        }

        DerivedTable.Check("results/README.md", "### The price of a lease",
        [
            "| design | all scenarios | if the control plane always fails |",
            "|---|--:|--:|",
            Row("V1.5, which ignores its lease", "v1_5"),
            Row("V2", "v2"),
            Row("V2 recommended", "v2_recommended"),
            Row("V2 recommended, if leases survive", "v2_recommended", "parameters.lease_renewal=assumed"),
        ]);
    }

    [Fact]
    [Heavy]
    public void A_primary_keeps_its_epoch_after_reports_as_often_as_the_page_says()
    {
        var share = Share("failover", "v2_recommended", ["durability=sync_quorum"], (_, watch) => watch.Happened);
        Assert.Contains($"{Percent(share)} of `failover`'s quorum scenarios", Golden.Read(_checks), StringComparison.Ordinal);
    }

    [Fact]
    public void The_simulator_promotes_a_node_that_is_receiving_a_copy()
    {
        Fault[] faults =
        [
            new(1, FaultKind.LinkDown, 2), new(60, FaultKind.LinkUp, 2), new(64, FaultKind.LinkDown, 1), new(66, FaultKind.LinkUp, 1),
            new(75, FaultKind.DiskLoss, 0), new(300, FaultKind.RestartSameAddress, 0),
        ];
        var volume = ScenarioParameters.For(faults, p => p with { CatchupRatePerS = 10 });
        var outcome = Simulation.Run(ProtocolVersion.V2Recommended, new Scenario(in volume, faults));
        Assert.Equal((0, 1, Ending.Completed), (outcome.Catchups, outcome.Promotions, outcome.Ended));
        Assert.Equal(0, outcome.LostEntries);
    }

    [Fact]
    public void The_simulator_rebuilds_a_node_that_cannot_reach_the_control_plane()
    {
        const double IsolatedS = 900;
        Fault[] faults =
        [
            new(1, FaultKind.IsolationStart, 1), new(5, FaultKind.DiskLoss, 1), new(6, FaultKind.RestartNewAddress, 1),
            new(IsolatedS, FaultKind.IsolationEnd, 1),
        ];
        var volume = ScenarioParameters.For(faults, p => p);
        var outcome = Simulation.Run(ProtocolVersion.V2Recommended, new Scenario(in volume, faults));
        Assert.Equal(RecoveryPath.Rebuild, outcome.Path);
        Assert.InRange(outcome.RecoveryS, 1, IsolatedS / 10);
    }

    private static string Percent(double share) => NumberText.Percent(share).Replace('\u00a0', ' ');

    private static int[] Numbers(string text, string pattern) =>
        [.. Regex.Matches(text, pattern).Select(match => int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture))];

    private static double Share(string sweep, string name, string[] changes, Func<Outcome, ServesAfterReports, bool> counts)
    {
        var parsed = changes.Select(change => change.Split('=')).Select(parts => new ConfigChange("--set", parts[0], parts[1]));
        var source = ConfigReader.LoadChanged(Golden.PathOf($"configs/{sweep}.json"), [.. parsed]).CreateSource();
        var version = ProtocolVersion.Find(name)!;
        var timeline = new Fault[ScenarioSource.TimelineCapacity];
        var varied = new double[source.VariedCount];
        var state = new TrialState();
        var count = 0;
        for (var index = 0; index < _scenarios; index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            var watch = default(ServesAfterReports);
            var outcome = Simulation.Run(version, new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state, ref watch);
            count += counts(outcome, watch) ? 1 : 0;
        }

        return (double)count / _scenarios;
    }

    private struct ServesAfterReports : ITrialObserver
    {
        private int? _refusedEpoch;

        public bool Happened { get; private set; }

        public void OnPromotion(in TrialState state, ReadOnlySpan<CandidateReport> reports, in PromotionView view, int chosen) =>
            _refusedEpoch = reports.IsEmpty ? _refusedEpoch : state.PrimaryEpoch;

        public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault) =>
            Happened |= state.IsServing && state.PrimaryEpoch == _refusedEpoch;
    }
}
