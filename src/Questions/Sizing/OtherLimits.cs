namespace WalSweep.Questions.Sizing;

/// <summary>A setting besides the retention that must change for the advice to work. The value uses config syntax.</summary>
/// <remarks>The value before is the default, unless the user gave theirs: then it is known.</remarks>
internal sealed record NeededSetting(string Name, string Value, string Before, bool IsKnown = false)
{
    public string BeforeText => $"{(IsKnown ? "today" : "default")} {Before}";

    /// <summary>What follows "is too low", if only a part of the value is.</summary>
    public string? Reason { get; init; }

    /// <summary>What to do if the server's value is above the default.</summary>
    public string IfHigher { get; init; } = "Skip that line if yours is higher or unlimited (0).";
}

/// <summary>Finds the settings whose defaults would defeat an advised retention.</summary>
internal static class OtherLimits
{
    /// <summary>The advice is rounded, and a real catch-up is not timed to the second.</summary>
    private const double _margin = 1.01;

    /// <summary>The settings to change, in the config or on the real server, for the deciding outage and for a copy.</summary>
    public static List<NeededSetting> Of(
        OutageTrials trials, SizedOutage outage, double retentionBytes, (double Bytes, double TimeS)? copy, bool isDecimal,
        KeptToday? today) =>
        trials.Cluster.System is { } system
            ? [.. OfBuffer(system, retentionBytes, outage.CatchUpS, copy, Math.Max(retentionBytes, today?.Bytes ?? 0)),
                .. OfTime(system, outage.LengthS + trials.ReconnectS)]
            : [.. OfConfig(trials, outage, retentionBytes, copy?.Bytes ?? 0, isDecimal, today)];

    /// <summary>
    /// The limit on a replica's output buffer, if it would end the catch-up or the copy. Redis 7 raises the hard limit to
    /// <paramref name="backlogBytes"/> by itself, but not the soft one.
    /// </summary>
    public static IEnumerable<NeededSetting> OfBuffer(
        SystemProfile system, double retentionBytes, double catchUpS, (double Bytes, double TimeS)? copy, double backlogBytes)
    {
        if (system.BufferLimit is not { } limit)
        {
            yield break;
        }

        // Twice the size leaves room for what is written while the replica loads the copy, or catches up.
        var (copyBytes, copyS) = (2 * (copy?.Bytes ?? 0), 2 * (copy?.TimeS ?? 0));
        var exceedsHard = Math.Max(retentionBytes, copyBytes) > Math.Max(limit.HardBytes, backlogBytes);
        bool ExceedsSoft(double bytes, double timeS) => bytes > limit.SoftBytes && timeS > limit.SoftS;
        if (exceedsHard || ExceedsSoft(retentionBytes, catchUpS) || ExceedsSoft(copyBytes, copyS))
        {
            var hardBytes = Math.Max(limit.HardBytes, Math.Max(2 * retentionBytes, copyBytes));
            var value = $"{(double.IsFinite(hardBytes) ? system.ValueFor(hardBytes) : "0")} 0 0";
            var before = limit.Today
                ?? $"{system.ValueFor(limit.HardBytes)}, or {system.ValueFor(limit.SoftBytes)} for {SizeText.Duration(limit.SoftS)}";
            yield return new(limit.Setting, value, before, IsKnown: limit.Today is not null)
            {
                Reason = exceedsHard ? null : " because of its soft limit",
                IfHigher = "If your hard limit is higher or 0, keep it as the first number.",
            };
        }
    }

    private static IEnumerable<NeededSetting> OfTime(SystemProfile system, double awayS)
    {
        var neededS = Math.Ceiling(awayS * (1 + system.Headroom));
        if (system.TimeLimit is var (name, defaultS) && neededS > (system.TimeLimitTodayS ?? defaultS))
        {
            var before = (system.TimeLimitTodayS ?? defaultS).ToString(CultureInfo.InvariantCulture);
            yield return new(name, neededS.ToString("0", CultureInfo.InvariantCulture), before, system.TimeLimitTodayS is not null);
        }

        if (system.SlotTimeoutS is { } timeoutS && neededS > timeoutS)
        {
            var value = FormattableString.Invariant($"{neededS:0}s");
            yield return new(SystemProfile.SlotTimeoutSetting, value, SizeText.Duration(timeoutS), IsKnown: true);
        }
    }

    private static IEnumerable<NeededSetting> OfConfig(
        OutageTrials trials, SizedOutage outage, double retentionBytes, double copyBytes, bool isDecimal, KeptToday? today)
    {
        var (version, defaults) = (trials.Cluster.Version, new ScenarioParameters());
        var awayS = outage.LengthS + trials.ReconnectS;
        var reservationS = AutoRule.ReservationS(trials.Parameters.VolumeBytes, trials.Parameters.RebuildRateBytesPerS);
        static NeededSetting Time(ParameterDefinition limit, double neededS, string before) =>
            new(limit.Key, SizeText.TimeInConfig(_margin * neededS).Text, before);

        // V2.1 counts only the time in which replay makes no progress.
        var mayStall = trials.Cluster.History?.Peak.BytesPerS >= trials.ReplayBytesPerS;
        if (version.HasWalTimer && awayS > (today?.TimeS ?? (defaults.RetentionTimeS / _margin)))
        {
            var setting = Time(VolumeParameters.RetentionTime, awayS, Units.Format(defaults.RetentionTimeS, UnitKind.Duration));
            yield return today?.TimeS is null ? setting : setting with { Before = today.Text, IsKnown = true };
        }
        else if (version.Retention == RetentionRule.WindowAndReservations && (version != ProtocolVersion.V21 || mayStall)
            && _margin * outage.CatchUpS > reservationS)
        {
            yield return Time(RecoveryParameters.ReservationTtl, outage.CatchUpS, SizeText.TimeInConfig(reservationS).Text);
        }

        // The device holds at least the size that is kept today.
        var deviceBytes = Math.Max(defaults.WalCapacityBytes, today is { TimeS: null } ? today.Bytes : 0);
        if (!trials.SizesDevice && _margin * retentionBytes > deviceBytes)
        {
            var bytes = Math.Max(_margin * retentionBytes, CopyAdvice.DeviceMargin * copyBytes);
            var needed = SizeText.InConfig(SizeText.RoundedUpBytes(Math.Min(bytes, LeastRetention.MostBytes), isDecimal));
            yield return new(VolumeParameters.WalCapacityBytes.Key, needed, SizeText.InConfig(defaults.WalCapacityBytes));
        }

        var autoS = ScenarioParameters.For([new(awayS, FaultKind.LinkUp, 1)]).HorizonS;
        if (_margin * (awayS + outage.CatchUpS) > autoS)
        {
            yield return new(RecoveryParameters.Horizon.Key, SizeText.TimeInConfig(2 * (awayS + outage.CatchUpS)).Text, "auto");
        }
    }
}
