using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Estimates, without simulating, how many of a config's clusters lie beyond a boundary where V2 cannot recover.</summary>
internal static class UnworkableClusters
{
    /// <summary>Gives a share within one percentage point, in a few milliseconds.</summary>
    private const int _sampleScenarios = 10_000;

    /// <summary>Stop early if none of these is affected, so that most sweeps start without delay.</summary>
    private const int _earlyExitScenario = 200;

    /// <summary>Smaller shares are normal: a sweep must reach past a boundary to draw it.</summary>
    private const double _leastShare = 0.1;

    private const string _liveStream = "Replicas in sync keep up anyway, which is realistic only if catchup_rate is a throttle.";

    /// <summary>A warning for each cause that affects many scenarios. Advice is left to the report, which simulates it.</summary>
    internal static IReadOnlyList<string> Warnings(SweepConfig config)
    {
        var (slow, tooLong, outrun) = SharesOf(config);
        List<string> warnings = [];

        // If no copy fits at all, the config reader has already warned.
        var isKnown = SpaceRules.Futile(config.Specs, isSweep: true)
            .Any(breach => breach.Concerned.Contains(RecoveryParameters.VolumeBytes));
        if (tooLong >= _leastShare && !isKnown)
        {
            var orReservation = config.Specs[RecoveryParameters.RebuildReservationBytes] is AutoSpec ? "" : " or the reservation";
            warnings.Add($"In {Share(tooLong)} of the scenarios, the WAL written during a copy does not fit the WAL device{orReservation}. "
                + "Such a copy is refused, or holds writes up.");
        }

        if (slow >= _leastShare)
        {
            var unless = config.Protocols.Any(version => version.Retention == RetentionRule.ReservationsFromBreak)
                ? " unless writes are slowed"
                : "";
            warnings.Add($"In {Share(slow)} of the scenarios, replay is no faster than writes, so almost no replica recovers{unless}. "
                + _liveStream);
        }
        else if (outrun >= _leastShare)
        {
            warnings.Add($"In {Share(outrun)} of the scenarios, write_rate exceeds catchup_rate. {_liveStream}");
        }

        return warnings;
    }

    private static string Share(double share) => share == 1 ? "all" : $"about {NumberText.Percent(share)}";

    private static (double SlowReplay, double CopyTooLong, double Outrun) SharesOf(SweepConfig config)
    {
        var drawn = new ScenarioBuffer(config.CreateSource());
        var (count, slow, tooLong, outrun) = (Math.Min(config.Count, _sampleScenarios), 0.0, 0.0, 0.0);
        for (var scenario = 0; scenario < count; scenario++)
        {
            ref readonly var parameters = ref drawn.Draw(scenario).Parameters;
            var ratios = BoundaryRatios.Of(in parameters, parameters.WriteRatePerS * drawn.Weather.FirstOutageS);
            slow += ratios.IsReplayTooSlow && !ScenarioWarnings.OneOutageBlocksWrites(in parameters) ? 1 : 0;
            var isRefused = !ratios.IsStreamed && ratios.WalDevice * parameters.WalCapacityBytes > parameters.RebuildReservationBytes;
            tooLong += ratios.IsCopyTooLong || isRefused ? 1 : 0;
            outrun += ratios.ReplayRate > 1 ? 1 : 0;
            if (scenario == _earlyExitScenario && slow + tooLong + outrun == 0)
            {
                break;
            }
        }

        return (slow / count, tooLong / count, outrun / count);
    }
}
