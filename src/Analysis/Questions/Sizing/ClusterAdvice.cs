using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Sizing;

/// <summary>Sentences shared by all answers about a cluster. <paramref name="isDecimal"/> applies to sizes other than retentions.</summary>
internal sealed class ClusterAdvice(OutageTrials trials, RetentionUnit unit, bool isDecimal)
{
    /// <summary>Catch-up rates are tried up to this multiple of the write rate.</summary>
    private const double _maxReplayFactor = 1000;

    public OutageTrials Trials => trials;

    public RetentionUnit Unit => unit;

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

    private ProtocolVersion Version => trials.Cluster.Version;

    private string Name => System?.Label ?? Version.Label;

    /// <summary>The longest outage that can be asked about.</summary>
    private double LongestS => Math.Min(WeatherParameters.Outage.Max, trials.Cluster.History?.SpanS ?? double.PositiveInfinity);

    /// <summary>Rates are shown in bytes, because entry sizes vary.</summary>
    public static string Rate(double bytesPerS) => SizeText.RoundedUp(bytesPerS, isDecimal: true) + "/s";

    /// <summary>The largest number in a range for which a monotonic condition is true; the first if it never is.</summary>
    public static double Bisect(double first, double last, Predicate<double> isTrue)
    {
        for (var step = 0; step < 60 && last - first > 1e-4 * Math.Abs(first); step++)
        {
            var middle = (first + last) / 2;
            (first, last) = isTrue(middle) ? (middle, last) : (first, middle);
        }

        return first;
    }

    /// <summary>The most that is written in any period of this length.</summary>
    public double MostWrittenIn(double timeS) =>
        trials.Cluster.History is { } history ? history.BytesIn(history.BusiestStart(timeS), timeS) : trials.WriteBytesPerS * timeS;

    /// <summary>The effective retention: whole segments, and at least the checkpoint window.</summary>
    public double Kept(KeptToday today) => System?.Keeps(today.Bytes) ?? Math.Max(today.Bytes, trials.Parameters.CheckpointWindowBytes);

    /// <summary>What an outage needs at its worst start.</summary>
    public SizedOutage Worst(double outageS, double? replayBytesPerS = null) =>
        SizedOutages.LikelyWorstStarts(trials, outageS)
            .Select(outage => trials.Size(outage, 0, replayBytesPerS)).MaxBy(outage => outage.Bytes);

    /// <summary>The longest outage that a retention covers; 0 if none.</summary>
    public double LongestWith(double retentionBytes)
    {
        bool IsEnough(double outageS) => Worst(outageS).Bytes <= retentionBytes;
        return IsEnough(LongestS) ? LongestS : !IsEnough(0) ? 0 : Bisect(0, LongestS, IsEnough);
    }

    /// <summary>What the size includes, and how long the catch-up takes. A real server's other settings are lines to paste.</summary>
    public string Details(SizedOutage outage, bool isOneOfMany) =>
        System is null ? CatchUp(outage, isOneOfMany) : CatchUpTime(outage, isOneOfMany);

    /// <summary>A size as a clause, for a case that is not the advice: "1 GiB is enough".</summary>
    public string EnoughClause(double bytes) => $"{(trials.SizesDevice ? "a WAL device of " : "")}{unit.Text(bytes)} is enough";

    /// <summary>Today's size as the subject of a sentence.</summary>
    public string Subject(KeptToday today) => trials.SizesDevice ? $"A WAL device of {today.Text}" : $"The {today.Text} you keep";

    /// <summary>
    /// The longest outage after which a version that reserves WAL by itself still catches up; null for other versions, or if there is none.
    /// </summary>
    public double? CopiesAfterS =>
        trials.SizesDevice && LongestWith(LeastRetention.MostBytes) is > 0 and var longestS && longestS < LongestS ? longestS : null;

    /// <summary>When such a version copies however large the device is.</summary>
    public IEnumerable<string> CopiesInstead() => CopiesAfterS is { } longestS
        ? [$"After an outage of more than {SizeText.Duration(longestS)}, {Name} may copy the volume instead, because that looks faster."]
        : [];

    /// <summary>What the size includes, how long the catch-up takes, and what else has to be set.</summary>
    public string CatchUp(SizedOutage outage, bool isOneOfMany)
    {
        var settings = SettingsFor(outage).Select(setting => $"{setting.Name} to {setting.Value} (default {setting.Default})").ToList();
        return CatchUpTime(outage, isOneOfMany) + (settings.Count == 0 ? "" : $" Also set {DisplayText.Listed(settings)}.");
    }

    public List<NeededSetting> SettingsFor(SizedOutage outage) =>
        OtherLimits.Of(trials, outage, unit.RoundUp(outage.Bytes), Copy, isDecimal);

    /// <summary>The log written during a copy, in the volume's kind of unit.</summary>
    public string CopySize(double bytes) =>
        SizeText.RoundedUp(bytes, isDecimal || (trials.Cluster.VolumeSize is { } volume && SizeText.IsDecimal(volume)));

    /// <summary>How long today's retention lasts, and whether it covers <paramref name="neededBytes"/>.</summary>
    public string Lasts(KeptToday today, double? neededBytes)
    {
        var kept = Kept(today);
        var lastsS = LongestWith(kept);
        var window = System is null && kept > today.Bytes
            ? $" That is thanks to the checkpoint window of {SizeText.Exact(kept)}, which is always kept (--checkpoint-window)."
            : "";
        var time = $"{(lastsS == LongestS ? "at least " : "")}{SizeText.Duration(lastsS)}";
        if (System?.TimeLimit is var (limit, defaultS) && lastsS > defaultS)
        {
            return $"{Subject(today)} lasts {time} while another replica is connected. "
                + $"Otherwise {limit} frees it, by default after {SizeText.Duration(defaultS)}.";
        }

        var setting = trials.SizesDevice ? "a WAL device" : "a retention";
        return lastsS == 0 ? $"With {setting} of {today.Text}, even a brief outage may need a full copy."
            : kept >= neededBytes || lastsS == LongestS ? $"{Subject(today)} lasts {time}.{window}"
            : $"{Subject(today)} lasts {time}: a longer outage may need a full copy.{window}";
    }

    /// <summary>How much WAL a copy needs, if the user asked.</summary>
    public IEnumerable<string> CopyLines(KeptToday? today)
    {
        if (Copy is var (bytes, timeS))
        {
            var advice = trials.SizesDevice ? $" With less room, {Name} slows writes during the copy, or refuses it."
                : trials.WriteBytesPerS >= trials.ReplayBytesPerS ? ""
                : today is not null && Kept(today) < bytes
                    ? $" That is more than the {today.Text} you keep, so reserve it for the copy."
                : " It must be kept until the copy ends.";
            yield return $"A copy of the volume takes {SizeText.Duration(timeS)} and needs {CopySize(bytes)} of WAL.{advice}";
        }
    }

    /// <summary>Why no retention helps in an outage, and how fast the replay would have to be.</summary>
    public IEnumerable<string> WhyNot(SizedOutage outage)
    {
        if (Version == ProtocolVersion.V1)
        {
            yield return "V1 copies the volume after every outage, however much WAL you keep. All later versions can catch up.";
            yield break;
        }

        // A version that paces writes can catch up with a replay that is slower than them.
        var isFaster = trials.ReplayBytesPerS > trials.WriteBytesPerS || (trials.SizesDevice && IsCopiedByChoice(outage));
        var when = !isFaster ? null
            : trials.Cluster.History is { } history ? $"of {SizeText.Duration(outage.LengthS)} from {history.TimeAt(outage.StartS)}"
            : LongestWith(LeastRetention.MostBytes) is > 0 and var longestS ? $"of more than {SizeText.Duration(longestS)}"
            : null;
        var reason = IsCopiedByChoice(outage) ? "that looks faster" : Reason(outage.Obstacle);
        var ending = Version.Origin == ProtocolVersion.V15 ? "It never catches up."
            : trials.SizesDevice ? "Slowing writes to min_write_share is not enough to catch up."
            : "It gives up and copies the volume.";
        yield return $"More WAL does not help {Name}: " + (when is null
            ? $"the replica replays {Rate(trials.ReplayBytesPerS)} while {Rate(trials.WriteBytesPerS)} is written. {ending}"
            : $"after an outage {when} it copies the volume, because {reason}.");
        if (!IsCopiedByChoice(outage) && LeastReplayRate(outage) is { } needed)
        {
            var rounded = SizeText.RoundedUpBytes(needed, isDecimal: true);
            var faster = new[] { Worst(outage.LengthS, rounded), trials.Size(outage, 0, rounded) }.MaxBy(one => one.Bytes);
            var advice = trials.Cluster.History is null ? "Replay has to reach" : "To outrun the busiest period, replay has to reach";
            yield return $"{advice} {Rate(rounded)}. "
                + $"Then {EnoughClause(faster.Bytes)} for an outage of {SizeText.Duration(outage.LengthS)}. "
                + CatchUp(faster, isOneOfMany: false);
        }
    }

    /// <summary>The assumptions about writes, and which system the answer applies to.</summary>
    public IEnumerable<string> Assumptions()
    {
        var guess = trials.Cluster.CatchupRate is null ? " (a guess: --catchup-rate)" : "";
        var entries =
            $"{NumberText.Plain(trials.Parameters.WriteRatePerS)} entries of {NumberText.Bytes(trials.Parameters.EntryBytes)} a second";
        var writes = trials.Cluster.History is { } history
            ? $"Read {history.Reading}: {SizeText.Duration(history.SpanS)} from {history.TimeAt(0)}, "
                + $"with its peak for {SizeText.Duration(history.Peak.LengthS)} from {history.TimeAt(history.Peak.StartS)}. "
                + $"Replay at {Rate(trials.ReplayBytesPerS)}{guess}."
            : $"Assumed: {Rate(trials.WriteBytesPerS)} written{(System is null ? $" ({entries})" : "")}, steadily; "
                + $"replay {NumberText.Plain(trials.ReplayBytesPerS / trials.WriteBytesPerS)} × as fast{guess}.";
        var (volume, copyRate) = (SizeText.Exact(trials.Parameters.VolumeBytes), SizeText.Exact(trials.Parameters.RebuildRateBytesPerS));
        if (Copy is not null && !trials.SizesDevice)
        {
            var (volumeGuess, rateGuess) = (trials.Cluster.VolumeSize is null ? " (a guess: --volume)" : "",
                trials.Cluster.RebuildRate is null ? " (a guess: --rebuild-rate)" : "");
            writes += $" A copy moves {volume}{volumeGuess} at {copyRate}/s{rateGuess}.";
        }

        string[] reserves = trials.SizesDevice
            ? [$"{Name} reserves WAL by itself, beyond its retention, until a copy looks faster: {volume} (--volume) at {copyRate}/s "
                + "(--rebuild-rate)."]
            : [];
        return System is not { } system
            ? [writes, .. reserves, $"This is for WalSweep's {Version.Label}. For a real server, add --system {SystemProfiles.Names}."]
            : trials.Cluster.History is null ? [system.NoHelp, $"{writes} To measure the rate of the log, leave out --write-rate."]
            : [system.NoHelp, writes];
    }

    private string CatchUpTime(SizedOutage outage, bool isOneOfMany)
    {
        var headroom = System is { } system ? $" and {NumberText.ExactPercent(system.Headroom)} headroom" : "";
        var includes = System is null && outage.Bytes <= trials.Parameters.CheckpointWindowBytes
            ? "The size is the checkpoint window, which is always kept (--checkpoint-window)."
            : $"The size includes {SizeText.Duration(trials.ReconnectS)} to reconnect{headroom}.";
        var time = $"{includes} The catch-up takes {(isOneOfMany ? "up to " : "")}{SizeText.Duration(outage.CatchUpS)}.";
        return trials.SizesDevice && outage.HeldBackS > 0
            ? $"{time} Meanwhile writes are slowed, as much as by a full stop of {SizeText.Duration(outage.HeldBackS)}."
            : time;
    }

    /// <summary>A version that reserves by itself lets the WAL go once a copy looks faster.</summary>
    private bool IsCopiedByChoice(SizedOutage outage) =>
        outage.Obstacle == Cause.CopyingFaster || (trials.SizesDevice && outage.Obstacle == Cause.NotRetained);

    private static string Reason(Cause obstacle) => obstacle switch
    {
        Cause.BudgetRounds => "replay gains too little on the writes to close the gap within max_rounds",
        Cause.NotRetained or Cause.HistoryLostMidway => "it needs more WAL than can be kept",
        _ => CauseWords.Of(obstacle),
    };

    /// <summary>The least catch-up rate with which some size helps; null if none does. Only pacing allows one below the writes.</summary>
    private double? LeastReplayRate(SizedOutage outage)
    {
        var written = trials.Cluster.History?.Peak.BytesPerS ?? trials.WriteBytesPerS;

        // A replay barely faster than the writes would take impractically long.
        bool Helps(double times) => Worst(outage.LengthS, times * written) is { Bytes: < double.PositiveInfinity } worst
            && worst.CatchUpS < 100 * (outage.LengthS + trials.ReconnectS)
            && trials.Size(outage, 0, times * written).Bytes < double.PositiveInfinity;
        var leastFactor = trials.SizesDevice ? trials.Parameters.MinWriteShare : 1;
        return Helps(_maxReplayFactor) ? written * -Bisect(-_maxReplayFactor, -leastFactor, times => Helps(-times)) : null;
    }
}
