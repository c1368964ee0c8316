using WalSweep.Questions.Nodes;
using WalSweep.Questions.Server;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Nodes;

/// <summary>One trial of a node, with the steps of its volumes.</summary>
internal sealed record NodeRun(NodeOutcome Outcome, VolumeTrial[] Volumes)
{
    public const double All = double.PositiveInfinity;

    /// <summary>Each volume's use of the link at each moment at which any changes.</summary>
    public IEnumerable<(double AtS, LinkUse[] Uses)> Moments
    {
        get
        {
            var uses = new LinkUse[Volumes.Length];
            var steps = Volumes.SelectMany(volume => volume.Steps!, (volume, step) => (volume.Number, step));
            foreach (var moment in steps.GroupBy(one => one.step.AtS).OrderBy(same => same.Key))
            {
                foreach (var (number, step) in moment)
                {
                    uses[number] = step.Use;
                }

                yield return (moment.Key, uses);
            }
        }
    }

    public static NodeRun Of(
        ProtocolVersion version, NodeScenario scenario, double bandwidthBytesPerS, double atOnce = All, double copiesAtOnce = All,
        VolumeOrder order = VolumeOrder.Arrival)
    {
        var trial = new NodeTrial(version.Base, scenario, bandwidthBytesPerS, new(order, atOnce, copiesAtOnce), recordsSteps: true);
        return new(trial.Run(), trial.Volumes);
    }

    /// <summary>The scenarios of a server's config. They have the default rates of a sweep, because no link is set yet.</summary>
    public static NodeSource Source(int volumes, string body, ProtocolVersion? version = null)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(
            folder["x.json"], $$"""{ "name": "x", "count": 1, "server": { "volumes": {{volumes}}, "bandwidth": "1GB/s" }, {{body}} }""");
        return new(ServerSetup.Of(ConfigReader.LoadServer(folder["x.json"], [])).ClassesWith([]), version ?? ProtocolVersion.V2);
    }

    /// <summary>A node that crashes at 1 s, and restarts at 60 s.</summary>
    public static NodeScenario Restarting(params IEnumerable<ScenarioParameters> volumes)
    {
        Fault[] faults = [new(1, FaultKind.Crash, 1), new(60, FaultKind.RestartSameAddress, 1)];
        return new(DownS: 1, BackS: 60, [.. volumes.Select(own => new VolumeScenario(in own, faults) { HasAutoHorizon = true })]);
    }

    /// <summary>A volume that hardly writes, and has no WAL for an outage of a minute.</summary>
    public static ScenarioParameters Copy(double bytes) => new()
    {
        VolumeBytes = bytes,
        WriteRatePerS = 1,
        RetentionBytes = 4096,
        CheckpointWindowBytes = 4096,
        SnapshotLagBytes = 4096,
        RebuildRateBytesPerS = 1e9,
        CatchupRatePerS = 1e6,
        RebuildTail = RebuildTail.Streamed,
    };

    public static NodeScenario Copies(params double[] bytes) => Restarting(bytes.Select(Copy));
}
