using WalSweep.Analysis.Experiments;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// The sample's clusters with the faults of the shipped config <c>disks</c>. A limit that starts a needless rebuild is harmless in most
/// sweeps. Here the rebuild overwrites a copy that the volume still needs.
/// </summary>
internal static class DeadDiskTest
{
    internal const string Fault = "all replicas drop out, and the primary's disk dies within the hour";

    private const double _minuteS = 60, _longestOutageS = 5 * _minuteS;

    /// <summary>Null if the config does not allow these faults.</summary>
    internal static ScenarioSet? Of(ScenarioSet sample, ProtocolVersion version)
    {
        var weather = All.ToDictionary(setting => setting, setting => setting.Default);
        weather[Outage] = Between("log_uniform", 1, _longestOutageS);
        weather[CorrelatedProbability] = new ConstantSpec(1);
        weather[PrimaryLosses] = new ConstantSpec(1);
        weather[DiskLossProbability] = new ConstantSpec(1);
        weather[PrimaryLossDelay] = Between("uniform", _longestOutageS, 60 * _minuteS);
        weather[PrimaryLoss] = new ConstantSpec(10 * _minuteS);
        weather[RecoveryParameters.Horizon] = AutoSpec.Instance;

        var config = sample.Config;
        var specs = config.Specs.With(weather);
        var isValid = SpaceRules.Check(specs).Count == 0 && SpaceRules.Check(specs.For(version)).Count == 0;
        return isValid ? sample with { Config = config.With([version]).With(specs, config.Durability) } : null;
    }

    private static FamilySpec Between(string distribution, double leastS, double mostS) =>
        new(DistributionFamily.All.First(family => family.Name == distribution), [leastS, mostS], whole: false);
}
