using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Sizing;

/// <summary>Sentences shared by all answers about a cluster. <paramref name="isDecimal"/> applies to sizes other than retentions.</summary>
internal sealed class ClusterAdvice(OutageTrials trials, RetentionUnit unit, bool isDecimal, KeptToday? keptToday)
{
    /// <summary>Close to the limit of max_rounds, one outage can fail where a slightly longer one catches up.</summary>
    private const double _roundsMargin = 1.03;

    public OutageTrials Trials => trials;

    public RetentionUnit Unit => unit;

    public bool IsDecimal => isDecimal;

    /// <summary>Today's size, if the user gave it.</summary>
    public KeptToday? Today => keptToday;

    /// <summary>What today's size keeps; 0 if it is unknown.</summary>
    public double TodayBytes => keptToday is null ? 0 : Kept(keptToday);

    public ObstacleAdvice Obstacles => new(this);

    public SystemProfile? System => trials.Cluster.System;

    /// <summary>The WAL written during a copy of the volume, and the copy's duration; null unless requested.</summary>
    public (double Bytes, double TimeS)? Copy
    {
        get
        {
            var timeS = trials.Parameters.VolumeBytes / trials.Parameters.RebuildRateBytesPerS;
            return (trials.Cluster.VolumeSize ?? trials.Cluster.RebuildRate) is null ? null : (MostWrittenIn(timeS), timeS);
        }
    }

    /// <summary>
    /// The WAL that the primary must keep for a new standby; null unless a copy of a PostgreSQL server was asked about. The standby
    /// connects only after it has replayed the WAL that came with the copy, so that replay acts as an outage.
    /// </summary>
    public double? NewStandbyBytes =>
        System is { Store: LogStore.Segments } && Copy is var (bytes, _)
            ? System.RoundUp(Worst(bytes / trials.ReplayBytesPerS).Bytes)
            : null;

    /// <summary>Whether live writes go to the replica during a copy, so that the primary keeps no WAL for it.</summary>
    public bool Streams => trials.Parameters.Under(trials.Cluster.Version).StreamsBesideCopy;

    /// <summary>The WAL that the primary holds for a copy, if one was asked about.</summary>
    public double HeldBytes => Streams ? 0 : Copy?.Bytes ?? 0;

    public string Name => System?.Label ?? trials.Cluster.Version.Label;

    /// <summary>The longest outage that can be asked about.</summary>
    public double LongestS => Math.Min(WeatherParameters.Outage.Max, trials.Cluster.History?.SpanS ?? double.PositiveInfinity);

    public string CopyRate => trials.Cluster.TypedRebuildRate?.Text(trials.Parameters.RebuildRateBytesPerS)
        ?? $"{SizeText.Exact(trials.Parameters.RebuildRateBytesPerS)}/s";

    /// <summary>Rates are shown in bytes, because entry sizes vary.</summary>
    public static string Rate(double bytesPerS) => SizeText.RoundedUp(bytesPerS, isDecimal: true) + "/s";

    /// <summary>A rate of writes or of replay, in the unit that the user typed.</summary>
    public string LogRate(double bytesPerS) => trials.Cluster.TypedLogRate?.Text(bytesPerS) ?? Rate(bytesPerS);

    /// <summary>The rate that <see cref="LogRate"/> stands for.</summary>
    public double RoundRateUp(double bytesPerS) =>
        trials.Cluster.TypedLogRate?.RoundUp(bytesPerS) ?? SizeText.RoundedUpBytes(bytesPerS, isDecimal: true);

    /// <summary>The same question for changed parameters.</summary>
    public ClusterAdvice For(OutageTrials changed) => new(changed, unit, isDecimal, keptToday);

    /// <summary>The most that is written in any period of this length.</summary>
    public double MostWrittenIn(double timeS) =>
        trials.Cluster.History is { } history ? history.BytesIn(history.BusiestStart(timeS), timeS) : trials.WriteBytesPerS * timeS;

    /// <summary>The effective retention: whole segments, and at least the checkpoint window.</summary>
    public double Kept(KeptToday today) => System?.Keeps(today.Bytes) ?? Math.Max(today.Bytes, trials.Parameters.CheckpointWindowBytes);

    /// <summary>What an outage needs at its worst start.</summary>
    public SizedOutage Worst(double outageS) =>
        SizedOutages.LikelyWorstStarts(trials, outageS).Select(outage => trials.Size(outage)).MaxBy(outage => outage.Bytes);

    /// <summary>The longest outage that a retention covers; 0 if none.</summary>
    public double LongestWith(double retentionBytes)
    {
        bool IsEnough(double outageS) => Worst(outageS).Bytes <= retentionBytes;
        var longestS = IsEnough(LongestS) ? LongestS : !IsEnough(0) ? 0 : Bisection.Largest(0, LongestS, IsEnough);
        return Worst(WithMargin(longestS)).Obstacle == Cause.BudgetRounds
            ? Math.Max(0, ((longestS + trials.ReconnectS) / _roundsMargin) - trials.ReconnectS)
            : longestS;
    }

    /// <summary>What an outage from <see cref="LongestWith"/> needs; null if the retention covers none.</summary>
    public SizedOutage? Covered(double longestS) =>
        longestS > 0 && Worst(longestS) is { Bytes: < double.PositiveInfinity } outage ? outage : null;

    /// <summary>A slightly longer outage, so that advice on rounds does not depend on the exact timing.</summary>
    public double WithMargin(double outageS) =>
        Math.Min(WeatherParameters.Outage.Max, (_roundsMargin * (outageS + trials.ReconnectS)) - trials.ReconnectS);

    /// <summary>A size as a clause, for a case that is not the advice: "1 GiB of WAL is enough".</summary>
    public string EnoughClause(double bytes) => trials.SizesDevice
        ? $"a WAL device of {unit.Text(bytes)} is enough"
        : $"{unit.Text(bytes)}{(System is null ? " of WAL" : "")} is enough";

    /// <summary>Today's size as the subject of a sentence.</summary>
    public string Subject(KeptToday today) => $"Today's {(trials.SizesDevice ? "WAL device of " : "")}{today.Text}";

    /// <summary>The same as <see cref="CatchUp"/>, except that a real server's other settings are left to the lines to paste.</summary>
    public string Details(SizedOutage outage, bool isOneOfMany) => CatchUp(outage, isOneOfMany, hasSettings: System is null);

    /// <summary>How long the catch-up takes, and what else has to be set.</summary>
    public string CatchUp(SizedOutage outage, bool isOneOfMany, bool hasSettings = true)
    {
        var window = System is null && outage.Bytes <= trials.Parameters.CheckpointWindowBytes
            ? "The checkpoint window, which is always kept, is enough (--checkpoint-window). "
            : "";
        var cost = trials.SizesDevice && outage.HeldBackS > 0
            ? $" It slows writes, which costs as much as a write stall of {SizeText.Duration(outage.HeldBackS)}."
            : "";
        var settings = hasSettings ? SettingsFor(outage).ConvertAll(one => $"{one.Name} to {one.Value} ({one.BeforeText})") : [];
        var also = settings.Count == 0 ? "" : $" Also set {DisplayText.Listed(settings)}.";
        return $"{window}The catch-up takes {(isOneOfMany ? "up to " : "")}{SizeText.Duration(outage.CatchUpS)}.{cost}{also}";
    }

    public List<NeededSetting> SettingsFor(SizedOutage outage) =>
        OtherLimits.Of(trials, outage, unit.RoundUp(outage.Bytes), Streams ? null : Copy, isDecimal, keptToday);

    /// <summary>The log written during a copy. No server's setting holds it, so there it has the volume's kind of unit.</summary>
    public string CopySize(double bytes) => System is null
        ? unit.Text(bytes)
        : SizeText.RoundedUp(bytes, isDecimal || (trials.Cluster.VolumeSize is { } volume && SizeText.IsDecimal(volume)));

    /// <summary>The longest outage that today's size covers. A time limit is named if the size covers the need.</summary>
    public string Lasts(KeptToday today, double? neededBytes)
    {
        var kept = Kept(today);
        var lastsS = LongestWith(kept);
        if (lastsS == 0)
        {
            return $"{Subject(today)} is too little for even a brief outage.";
        }

        var covers = $"{Subject(today)} covers an outage of {(lastsS == LongestS ? "at least" : "up to")} {SizeText.Duration(lastsS)}";
        if (System?.TimeLimit is var (limit, defaultS) && lastsS > (System.TimeLimitTodayS ?? defaultS))
        {
            return $"{covers} while another replica is connected. With none connected, {limit} frees the backlog after "
                + $"{SizeText.Duration(System.TimeLimitTodayS ?? defaultS)}{(System.TimeLimitTodayS is null ? " by default" : "")}.";
        }

        if (trials.Cluster.Settings.ReliesOnSlots && System?.SlotTimeoutS is { } timeoutS && lastsS > timeoutS)
        {
            return $"{covers}, but {SystemProfile.SlotTimeoutSetting} invalidates the slot after {SizeText.Duration(timeoutS)}.";
        }

        string[] timeLimits = [VolumeParameters.RetentionTime.Key, RecoveryParameters.ReservationTtl.Key];
        if (kept >= neededBytes && SettingsFor(Worst(lastsS)).Find(other => timeLimits.Contains(other.Name)) is { } tooShort)
        {
            covers += $" if {tooShort.Name} is at least {tooShort.Value}";
        }

        return System is null && kept > today.Bytes
            ? $"{covers}. That is thanks to the checkpoint window of {SizeText.Exact(kept)}, which is always kept (--checkpoint-window)."
            : $"{covers}.";
    }

    /// <summary>Two lines: the rates and margins behind the answer, and which system it applies to.</summary>
    public string[] Assumptions()
    {
        static string Guess(string? given, string option) => given is null ? $" (a guess: {option})" : "";
        var (cluster, parameters) = (trials.Cluster, trials.Parameters);
        var entries = $" ({NumberText.Plain(parameters.WriteRatePerS)} entries of {NumberText.Bytes(parameters.EntryBytes)} a second)";
        var rates = cluster.History is { } history
            ? $"Read {history.Reading}: {SizeText.Duration(history.SpanS)} from {history.TimeAt(0)}, "
                + $"with its peak for {SizeText.Duration(history.Peak.LengthS)} from {history.TimeAt(history.Peak.StartS)}."
            : $"Assumed: steady writes of {LogRate(trials.WriteBytesPerS)}{(System is null ? entries : "")}.";
        rates += $" Replay runs at {LogRate(trials.ReplayBytesPerS)}{Guess(cluster.CatchupRate, "--catchup-rate")}.";
        if (Copy is not null || trials.SizesDevice)
        {
            rates += $" A rebuild copies {SizeText.Exact(parameters.VolumeBytes)}{Guess(cluster.VolumeSize, "--volume")} "
                + $"at {CopyRate}{Guess(cluster.RebuildRate, "--rebuild-rate")}.";
        }

        var headroom = System is null ? "" : $" and {NumberText.ExactPercent(System.Headroom)} headroom";
        rates += $" Sizes include {SizeText.Duration(trials.ReconnectS)} to reconnect{headroom}.";
        var link = Streams && Copy is null ? " Its rebuilds need a link that carries more than the write rate: see --volume." : "";
        var scope = $"This is for WalSweep's {Name}.{link} For a real server, add --system {SystemProfiles.Names}.";
        return [rates, System?.NoHelp ?? scope];
    }
}
