using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Sweep.Space;

/// <summary>Drawn primary losses, payload losses and newer bases.</summary>
public class LossWeatherTests
{
    private const ulong Seed = 20_260_301;

    private const string Everything = """
        "seed": 20260301,
        "durability": {"choice": {"values": ["sync_all", "best_effort", "sync_quorum"], "weights": [1, 2, 1]}},
        "parameters": {"replicas": {"choice": [2, 4]}},
        "weather": {
          "outages": {"uniform": [0, 3]}, "outage": {"uniform": ["1s", "1min"]}, "outage_gap": "4s", "outage_start": "2s",
          "restart_probability": 0.5,
          "correlated_probability": 0.5, "correlated_delay": "3s", "address_change_probability": 0.3,
          "primary_losses": {"uniform": [0, 4]}, "primary_loss_delay": {"of": "outage", "times": {"uniform": [0, 2]}},
          "primary_loss": {"of": "outage", "times": {"uniform": [0.5, 1.5]}}, "primary_loss_gap": {"log_uniform": ["1s", "20s"]},
          "isolation_probability": 0.6, "partition_probability": 0.4,
          "payload_loss_probability": 0.25, "payload_loss_delay": "9s", "base_newer_probability": 0.75,
          "base_newer_delay": {"uniform": ["0s", "5s"]}, "base_newer": "40s"
        }
        """;

    [Fact]
    public void Drawn_losses_match_a_naive_implementation_of_the_documentation()
    {
        var scene = new Scene(Configs.With(Everything));
        for (var scenario = 0; scenario < 2_000; scenario++)
        {
            scene.Draw(scenario);
            Assert.Empty(scene.Errors());
            var expected = Expected(scenario, out var totalS);
            Assert.Equal(expected, scene.Timeline.ToArray());
            Assert.Equal((expected.Length == 0 ? 0 : expected[^1].TimeS) + Math.Max(8 * 3600, 10 * totalS), scene.Parameters.HorizonS);
            Assert.Equal(Mode(U(scenario, 87)), scene.Parameters.Durability);
        }
    }

    [Fact]
    public void Disk_losses_replace_some_crashes_of_node_losses_and_change_nothing_else()
    {
        var plain = new Scene(Configs.With(Everything));
        var withDisks = new Scene(Configs.With(
            Everything.Replace("\"outage_gap\"", "\"disk_loss_probability\": 0.25, \"outage_gap\"", StringComparison.Ordinal)));
        for (var scenario = 0; scenario < 2_000; scenario++)
        {
            plain.Draw(scenario);
            withDisks.Draw(scenario);
            Assert.Empty(withDisks.Errors());
            var faults = withDisks.Timeline.ToArray();
            var asCrashes = faults.Select(fault => fault.Kind == FaultKind.DiskLoss ? fault with { Kind = FaultKind.Crash } : fault);
            Assert.Equal(plain.Timeline.ToArray(), asCrashes);
            var losses = Enumerable.Range(0, withDisks.Weather.PrimaryLosses);
            Assert.Equal(
                losses.Count(loss => U(scenario, 82, loss) >= 0.6 && U(scenario, 95, loss) < 0.25),
                faults.Count(fault => fault.Kind == FaultKind.DiskLoss));
        }
    }

    [Fact]
    public void A_replica_loses_its_disk_only_in_its_first_outage_which_is_then_a_crash()
    {
        static Scene With(string weather) =>
            new(Configs.With(Everything.Replace("\"restart_probability\": 0.5", weather, StringComparison.Ordinal)));
        var withDisks = With("\"restart_probability\": 0.5, \"outage_disk_loss_probability\": 0.25");
        var (plain, crashing) = (new Scene(Configs.With(Everything)), With("\"restart_probability\": 1"));
        for (var scenario = 0; scenario < 2_000; scenario++)
        {
            withDisks.Draw(scenario);
            var losesDisk = withDisks.Weather.Outages > 0 && U(scenario, 102) < 0.25;
            var alike = losesDisk ? crashing : plain;
            alike.Draw(scenario);
            var expected = alike.Timeline.ToArray();
            if (losesDisk)
            {
                expected[Array.IndexOf(expected, new Fault(2, FaultKind.Crash, Node: 1))] = new(2, FaultKind.DiskLoss, Node: 1);
            }

            Assert.Empty(withDisks.Errors());
            Assert.Equal(expected, withDisks.Timeline.ToArray());
        }
    }

    /// <summary>Each frequency may be off by 4.5 standard errors. With 9 checks, a correct sampler fails for one seed in 10,000.</summary>
    [Fact]
    public void Losses_occur_with_their_configured_probabilities()
    {
        const int scenarios = 20_000;
        var scene = new Scene(Configs.With(Everything));
        long losses = 0, isolations = 0, payload = 0, newer = 0, quorum = 0, later = 0, fours = 0, zero = 0, last = 0;
        for (var scenario = 0; scenario < scenarios; scenario++)
        {
            scene.Draw(scenario);
            losses += scene.Weather.PrimaryLosses;
            payload += scene.Weather.PayloadLost ? 1 : 0;
            newer += scene.Weather.BaseNewer ? 1 : 0;
            quorum += scene.Parameters.Durability == Durability.SyncQuorum ? 1 : 0;
            var isolated = scene.Timeline.ToArray().Where(fault => fault.Kind == FaultKind.IsolationStart).ToList();
            isolations += isolated.Count;
            if (scene.Parameters.Replicas == 4 && scene.Weather is { Outages: 0, PrimaryLosses: > 1 })
            {
                var starts =
                    scene.Timeline.ToArray().Where(fault => fault.Kind is FaultKind.IsolationStart or FaultKind.Crash).Skip(1).ToList();
                (later, fours) = (later + starts.Count, fours + 1);
                zero += starts.Count(fault => fault.Node == 0);
                last += starts.Count(fault => fault.Node == 4);
            }
        }

        CheckShare(isolations, losses, 0.6);
        CheckShare(payload, scenarios, 0.25);
        CheckShare(newer, scenarios, 0.75);
        CheckShare(quorum, scenarios, 0.25);
        CheckShare(zero, later, 0.2);
        CheckShare(last, later, 0.2);
        Assert.InRange(((double)losses / scenarios) - 2, -4.5 * Math.Sqrt(2.0 / scenarios), 4.5 * Math.Sqrt(2.0 / scenarios));
        Assert.True(fours > 1_000);
    }

    [Fact]
    public void Enabling_primary_and_payload_losses_does_not_change_replica_faults()
    {
        const string outages = "\"outages\": {\"uniform\": [0, 8]}, \"outage\": {\"log_uniform\": "
            + "[\"1s\", \"1h\"]}, \"restart_probability\": 0.5, \"address_change_probability\": 0.5";
        var without = new Scene(Configs.With($"\"weather\": {{{outages}}}"));
        var with = new Scene(Configs.With(
            $"\"durability\": {{\"choice\": [\"sync_all\", \"sync_quorum\"]}}, \"weather\": {{{outages}, \"primary_losses\": "
                + $"1, \"isolation_probability\": 0.5, \"payload_loss_probability\": 0.5}}"));
        for (var scenario = 0; scenario < 200; scenario++)
        {
            without.Draw(scenario);
            with.Draw(scenario);
            var rest = with.Timeline.ToArray().Where(fault => fault.Node > 0);
            Assert.Equal(without.Timeline.ToArray(), rest);
            Assert.Equal(without.Parameters.ControlPhaseS, with.Parameters.ControlPhaseS);
        }
    }

    /// <summary>A literal implementation of the weather in docs/parameters.md: one draw at a time, a list, and a stable sort.</summary>
    private static Fault[] Expected(long scenario, out double totalS)
    {
        const double startS = 2;
        var replicas = (int)Distribution.Choice([2, 4]).Sample(U(scenario, 1));
        var outages = (int)Distribution.Uniform(0, 3).ToWhole().Sample(U(scenario, 41));
        double OutageS(int k) => Distribution.Uniform(1, 60).Sample(U(scenario, 42, k));

        var faults = new List<Fault>();
        var nodes = Enumerable.Range(1, U(scenario, 67) < 0.5 ? replicas : 1).ToList();
        var restart = U(scenario, 65) < 0.5;
        double beginS = startS, outagesEndS = 0;
        totalS = 0;
        for (var k = 0; k < outages; k++)
        {
            var endS = beginS + OutageS(k);
            faults.AddRange(
                nodes.Select(node => new Fault(beginS + (3 * (node - 1)), restart ? FaultKind.Crash : FaultKind.LinkDown, node)));
            faults.AddRange(nodes.Select(node =>
                new Fault(endS + (3 * (node - 1)), restart ? Restarted(U(scenario, 66, (4 * k) + node - 1)) : FaultKind.LinkUp, node)));
            totalS += OutageS(k);
            outagesEndS = endS + (3 * (nodes.Count - 1));
            beginS = endS + 4;
        }

        faults.AddRange(Losses(scenario, replicas, OutageS(0), startS, outagesEndS, out var lossesS));
        totalS += lossesS;
        if (U(scenario, 85) < 0.25)
        {
            faults.Add(new(startS + 9, FaultKind.PayloadLoss));
        }

        if (U(scenario, 86) < 0.75)
        {
            var newerS = startS + Distribution.Uniform(0, 5).Sample(U(scenario, 77));
            faults.AddRange([new(newerS, FaultKind.BaseNewerStart), new(newerS + 40, FaultKind.BaseNewerEnd)]);
        }

        return [.. faults.OrderBy(fault => fault.TimeS)];
    }

    private static List<Fault> Losses(
        long scenario, int replicas, double firstOutageS, double startS, double outagesEndS, out double totalS)
    {
        var losses = (int)Distribution.Uniform(0, 4).ToWhole().Sample(U(scenario, 59));
        double LossS(int k) => firstOutageS * Distribution.Uniform(0.5, 1.5).Sample(U(scenario, 61, k));
        var faults = new List<Fault>();
        var beginS = startS + (firstOutageS * Distribution.Uniform(0, 2).Sample(U(scenario, 60)));
        totalS = 0;
        for (var k = 0; k < losses; k++)
        {
            var node = k == 0 ? 0 : (int)Distribution.Uniform(0, replicas).ToWhole().Sample(U(scenario, 81, k));
            var endS = beginS + LossS(k);
            var isolated = U(scenario, 82, k) < 0.6;
            var partitioned = isolated && U(scenario, 83, k) < 0.4;
            faults.Add(new(beginS, isolated ? FaultKind.IsolationStart : FaultKind.Crash, node));
            faults.AddRange(partitioned ? [new(beginS, FaultKind.LinkDown, node)] : []);
            faults.Add(new(endS, isolated ? FaultKind.IsolationEnd : Restarted(U(scenario, 84, k)), node));
            faults.AddRange(partitioned ? [new(endS, FaultKind.LinkUp, node)] : []);
            totalS += LossS(k);
            beginS = Math.Max(endS + Distribution.LogUniform(1, 20).Sample(U(scenario, 62, k)), outagesEndS);
        }

        return faults;
    }

    private static FaultKind Restarted(double uniform) => uniform < 0.3 ? FaultKind.RestartNewAddress : FaultKind.RestartSameAddress;

    /// <summary>In the order of the modes, with the weights given.</summary>
    private static Durability Mode(double uniform) =>
        uniform < 0.5 ? Durability.BestEffort : uniform < 0.75 ? Durability.SyncQuorum : Durability.SyncAll;

    private static double U(long scenario, uint purpose, int ordinal = 0) => DocumentedDraws.Uniform(Seed, scenario, purpose, ordinal);

    private static void CheckShare(long count, long of, double probability) =>
        Assert.InRange((((double)count / of) - probability) / Math.Sqrt(probability * (1 - probability) / of), -4.5, 4.5);
}
