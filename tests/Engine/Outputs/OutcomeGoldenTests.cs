using System.Security.Cryptography;

namespace WalSweep.Tests.Engine;

/// <summary>
/// Pins the outcomes of the shipped sweeps, bit for bit. An intended change must raise <see cref="Simulation.ModelVersion"/>, or an
/// older results folder would be resumed with a different model.
/// </summary>
public class OutcomeGoldenTests
{
    private const int _scenarios = 4_096;

    [Fact]
    public void The_outcomes_of_the_shipped_sweeps_match_the_golden_digests()
    {
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture,
            $"SHA-256 of the outcomes of the first {_scenarios} scenarios, model version {Simulation.ModelVersion}\n");
        foreach (var config in (string[])["slow-replay", "bursty", "extremes"])
        {
            foreach (var version in ProtocolVersion.All)
            {
                text.Append(CultureInfo.InvariantCulture, $"{config} {version} {Digest(config, version)}\n");
            }
        }

        Golden.Check("tests/Engine/Outputs/outcomes.golden.txt", text.ToString());
    }

    private static string Digest(string config, ProtocolVersion version)
    {
        // The digests are older than the defaults "auto", "sobol" and 100 µs. Only "extremes" has its own fsync.
        ConfigChange[] fsync = config == "extremes" ? [] : [new("--set", "parameters.fsync", "1ms")];
        ConfigChange[] asThen = [new("--set", "parameters.rebuild_tail", "held"), new("--set", "sampling", "random"), .. fsync];
        var source = ConfigReader.LoadChanged(ShippedConfigs.PathOf(config), asThen).CreateSource();
        var timeline = new Fault[ScenarioSource.TimelineCapacity];
        var varied = new double[source.VariedCount];
        var state = new TrialState();
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        for (var index = 0; index < _scenarios; index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            ref readonly var outcome = ref Simulation.Run(version, new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state);
            hash.AppendData(Encoding.UTF8.GetBytes(OutcomeText.Of(outcome)));
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
