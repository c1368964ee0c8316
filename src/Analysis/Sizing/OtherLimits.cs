using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Sizing;

/// <summary>A setting besides the retention that must change for the advice to work. The value uses config syntax.</summary>
internal sealed record NeededSetting(string Name, string Value, string Default);

/// <summary>Finds the settings whose defaults would defeat an advised retention.</summary>
internal static class OtherLimits
{
    /// <summary>The advice is rounded, and a real catch-up is not timed to the second.</summary>
    private const double _margin = 1.01;

    /// <summary>The settings to change, in the config or on the real server, for the deciding outage.</summary>
    public static List<NeededSetting> Of(OutageTrials trials, SizedOutage outage, double retentionBytes, bool isDecimal)
    {
        var awayS = outage.LengthS + trials.ReconnectS;
        return trials.Cluster.System is { } system
            ? [.. OfServer(system, awayS, outage.CatchUpS, retentionBytes)]
            : [.. OfConfig(trials, outage, retentionBytes, isDecimal)];
    }

    private static IEnumerable<NeededSetting> OfServer(ServerSystem system, double awayS, double catchUpS, double retentionBytes)
    {
        var neededS = Math.Ceiling(awayS * (1 + system.Headroom));
        if (system.TimeLimit is var (name, defaultS) && neededS > defaultS)
        {
            yield return new(name, neededS.ToString("0", CultureInfo.InvariantCulture), defaultS.ToString(CultureInfo.InvariantCulture));
        }

        // The hard limit, the soft limit and its time. Twice the size leaves room for what is written during the catch-up.
        if (system.ReplayLimit is var (limit, bytes, forS) && retentionBytes > bytes && catchUpS > forS)
        {
            yield return new(
                limit, $"{system.ValueFor(2 * retentionBytes)} 0 0", $"{system.ValueFor(bytes)} for {SizeText.Duration(forS)}");
        }
    }

    private static IEnumerable<NeededSetting> OfConfig(OutageTrials trials, SizedOutage outage, double retentionBytes, bool isDecimal)
    {
        var (version, defaults) = (trials.Cluster.Version, new ScenarioParameters());
        var awayS = outage.LengthS + trials.ReconnectS;
        static NeededSetting Time(ParameterDefinition limit, double neededS, double defaultS) =>
            new(limit.Key, SizeText.TimeUp(_margin * neededS).Text, Units.Format(defaultS, UnitKind.Duration));

        // V2.1 counts only the time in which replay makes no progress.
        var mayStall = trials.Cluster.History?.Peak.BytesPerS >= trials.ReplayBytesPerS;
        if (version.Retention == RetentionRule.Holds && _margin * awayS > defaults.RetentionTimeS)
        {
            yield return Time(VolumeParameters.RetentionTime, awayS, defaults.RetentionTimeS);
        }
        else if (version.Retention == RetentionRule.WindowAndReservations && (version != ProtocolVersion.V21 || mayStall)
            && _margin * outage.CatchUpS > defaults.ReservationTtlS)
        {
            yield return Time(RecoveryParameters.ReservationTtl, outage.CatchUpS, defaults.ReservationTtlS);
        }

        if (!trials.SizesDevice && _margin * retentionBytes > defaults.WalCapacityBytes)
        {
            var needed =
                SizeText.InConfig(SizeText.RoundedUpBytes(Math.Min(_margin * retentionBytes, LeastRetention.MostBytes), isDecimal));
            yield return new(VolumeParameters.WalCapacityBytes.Key, needed, SizeText.InConfig(defaults.WalCapacityBytes));
        }

        var autoS = ScenarioParameters.For([new(awayS, FaultKind.LinkUp, 1)]).HorizonS;
        if (_margin * (awayS + outage.CatchUpS) > autoS)
        {
            yield return new(RecoveryParameters.Horizon.Key, SizeText.TimeUp(2 * (awayS + outage.CatchUpS)).Text, "auto");
        }
    }
}
