namespace WalSweep.Questions.Sizing;

/// <summary>The lines to paste into a real server's config, and what else its operator must know.</summary>
/// <param name="advice">The cluster.</param>
/// <param name="system">Its server.</param>
/// <param name="decision">Null if the question needs no size.</param>
/// <param name="outages">Null if no outage was asked about.</param>
/// <param name="roomBytes">The largest size that fits on the disk; null if that is unknown.</param>
/// <param name="slots">Null unless the user gave a value that is, or may be, the slots' limit.</param>
internal sealed class SystemAdvice(
    ClusterAdvice advice, SystemProfile system, SizeDecision? decision, SizeAnswer? outages, double? roomBytes, SlotAdvice? slots)
{
    private const double _memberSlotsTtlS = 1800;

    /// <summary>Redis also counts the headers of the backlog's blocks, about 0.5 %.</summary>
    private const double _memoryOverhead = 1.01;

    /// <summary>Whether today's size, or else the default, already covers the outage.</summary>
    public bool IsAlreadyEnough => !SlotTimesOut
        && outages?.Deciding?.Bytes <= ((advice.Today ?? Settings.SlotLimit) is { } kept ? advice.Kept(kept) : system.DefaultBytes);

    /// <summary>Whether only a slot keeps the WAL, and the server invalidates it before the standby is back.</summary>
    public bool SlotTimesOut => Settings.ReliesOnSlots && outages?.Deciding?.LengthS + system.ReconnectS > system.SlotTimeoutS;

    /// <summary>Today's size within a sentence.</summary>
    public string Today => advice.Today is { } today ? $"today's {today.Text}"
        : $"the default of {system.ValueFor(system.DefaultBytes)}{(system.DefaultSince is { } version ? $" (since {version})" : "")}";

    /// <summary>What a new standby needs, if that is more than the advised size.</summary>
    public double? LargerStandbyBytes =>
        advice.NewStandbyBytes is { } needed && double.IsFinite(needed) && needed > decision?.Bytes ? needed : null;

    /// <summary>The smallest limit on slots that covers the outage. A limit sized for a copy alone would break them.</summary>
    public (string Name, string Value)? SlotSetting =>
        system.SlotSetting is { } name && outages?.Deciding is { } outage ? (name, system.ValueFor(outage.Bytes)) : null;

    public NeededSetting? MemberSlotsTtl => system.SlotSetting is not null && outages?.Deciding is { } outage
        && (outage.LengthS + system.ReconnectS) * (1 + system.Headroom) is > _memberSlotsTtlS and var neededS
        ? new("member_slots_ttl", FormattableString.Invariant($"{Math.Ceiling(neededS / 60):0}min"), "30min")
        : null;

    /// <summary>How much more memory the log takes than today's; null if none.</summary>
    public double? MoreMemoryBytes => system.Store == LogStore.Memory && decision?.Action == SizeAction.Raise
        ? system.RoundUp(_memoryOverhead * (decision.Bytes - advice.TodayBytes))
        : null;

    /// <summary>The new size of the log that is always kept; null if it stays.</summary>
    public (string Name, string Value)? Change =>
        decision is { SetsSize: true } && !Settings.ReliesOnSlots ? (system.Setting, system.ValueFor(decision.Bytes)) : null;

    /// <summary>The changes that do no harm, whichever setting an ambiguous value is.</summary>
    private List<(string Name, string Value)> SafeChanges =>
        [.. new[] { MayNotFit ? null : Change, Settings.IsAmbiguous ? null : slots?.Change }.OfType<(string, string)>()];

    /// <summary>Whether the advised size fits only if the ambiguous value is wal_keep_size, and so is on the disk already.</summary>
    public bool MayNotFit => Settings.IsAmbiguous && Change is not null && slots!.Decision.Action != SizeAction.Raise;

    private ServerSettings Settings => advice.Trials.Cluster.Settings;

    /// <summary>What is kept once the advice is followed; 0 if that is unknown.</summary>
    private double KeptBytes => decision is { SetsSize: true } ? decision.Bytes : advice.Today?.Bytes ?? 0;

    private List<NeededSetting> OtherSettings => field ??= outages switch
    {
        null => SettingsForCopy(),
        { Deciding: { } outage } => advice.SettingsFor(outage),
        _ => [],
    };

    public IEnumerable<string> OtherLines => OtherSettings.Select(setting => system.Line(setting.Name, setting.Value));

    /// <summary>The lines that a program may apply without reading the answer.</summary>
    public IEnumerable<string> SafeLines => SafeChanges.SelectMany(change => LinesOf(change)).Concat(OtherLines);

    /// <summary>What <see cref="SafeLines"/> do. If both settings change, it is the action on the first.</summary>
    public SizeAction? SafeAction => Change switch
    {
        _ when MayNotFit => SizeAction.NoSize,
        null when SafeChanges.Count > 0 => slots!.Decision.Action,
        _ => decision?.Action,
    };

    public string[] LinesOf((string Name, string Value)? change) => change is var (name, value) ? [system.Line(name, value)] : [];

    /// <summary>What pasting those lines involves.</summary>
    public IEnumerable<string> HowToPaste()
    {
        if (decision is { SetsSize: true } && system.Store == LogStore.RingFile)
        {
            yield return "Put that inside the quotes of wsrep_provider_options in my.cnf, with a semicolon between options. "
                + "Galera reads only the last such line, so do not add a second one. Then restart the nodes one at a time."
                + (roomBytes is null ? $" Each needs {SizeText.RoundedUp(decision.Bytes, isDecimal: false)} of disk for its cache." : "");
        }

        if (Change is not null && !system.CountsSegments && advice.Today?.IsInSegments == true)
        {
            yield return "PostgreSQL 12 and older do not know that setting. "
                + FormattableString.Invariant($"There, set {SystemProfile.SegmentsSetting} to {decision!.Bytes / system.SegmentBytes:0}.");
        }

        foreach (var caveat in slots?.Caveats() ?? [])
        {
            yield return caveat;
        }

        if (system.Store == LogStore.Segments && !Settings.IsAmbiguous && SafeChanges is [_, ..] changes)
        {
            // Patroni drops an absent member's slot. wal_keep_size works in every version, and needs no member names.
            var floorBytes = Change is null ? slots?.FloorWithoutSlot : decision!.Bytes;
            var condition = "";
            if (Change is null && floorBytes is not null)
            {
                changes.Insert(0, (system.Setting, system.ValueFor(floorBytes.Value)));
                condition = $", but leave out {system.Setting} if yours is higher";
            }

            var maxWal = new MaxWalSize(advice.Trials.Cluster);
            var cost = floorBytes is { } bytes && roomBytes is null
                ? $"Check that pg_wal has room for {SizeText.RoundedUp(bytes + maxWal.Bytes, isDecimal: false)}: "
                    + $"{system.Setting} plus {maxWal.Text}. "
                : "";
            var options = string.Concat(changes.Select(change => $" --pg {change.Name}={change.Value}"));
            yield return $"{cost}Under Patroni, run this instead{condition}: patronictl edit-config{options}";
        }

        if (MoreMemoryBytes is { } more)
        {
            yield return $"The backlog is kept in memory, so the machine needs {system.ValueFor(more)} of free RAM for it. "
                + $"If you limit memory, raise maxmemory by {system.ValueFor(more)} first, or keys may be evicted and writes refused.";
        }

        if (OtherSettings.Count > 0)
        {
            yield return string.Join(' ', OtherSettings.Select(WhyNeeded));
        }

        // Valkey forked from Redis 7, so it never needs this note.
        var neededBytes = outages?.Deciding is { } outage ? system.RoundUp(outage.Bytes) : 0;
        if (system.Name == SystemProfiles.Redis.Name && decision?.Action != SizeAction.NoSize
            && OtherLimits.OfBuffer(system, neededBytes, 0, advice.Copy, backlogBytes: 0).FirstOrDefault() is { } forOlder
            && !OtherSettings.Exists(setting => setting.Name == forOlder.Name))
        {
            yield return "Since Redis 7, a replica's buffer can grow to the backlog's size. "
                + $"Older versions also need \"{forOlder.Name} {forOlder.Value}\", unless yours is higher.";
        }
    }

    /// <summary>Where the log that is written during a copy goes, if the user asked.</summary>
    public IEnumerable<string> CopyLines()
    {
        if (advice.Copy is var (bytes, timeS))
        {
            var copy = $"Copying the volume takes {SizeText.Duration(timeS)}. Meanwhile the log grows by {advice.CopySize(bytes)}.";
            yield return system.Store switch
            {
                LogStore.Segments => $"{copy} pg_basebackup streams that WAL itself. {NewStandby(bytes / advice.Trials.ReplayBytesPerS)}",
                LogStore.Memory => $"{copy} {InMemory(bytes)}",
                _ => $"{copy} The joining node needs that much free disk to queue those writes.",
            };
        }
    }

    /// <summary>The opening for <see cref="SizeFinding.CopyNeedsMore"/>.</summary>
    public string StandbyNeedsMoreLine()
    {
        var neededBytes = LargerStandbyBytes!.Value;
        var disk = neededBytes > roomBytes ? " That much does not fit on the disk." : "";
        return $"A new standby needs a {system.Setting} of {system.TextFor(neededBytes)}, which is more than {Today}.{disk}";
    }

    /// <summary>The opening for <see cref="SizeFinding.SlotTimesOut"/>.</summary>
    public string SlotTimesOutLine() =>
        $"Raise {SystemProfile.SlotTimeoutSetting}. It invalidates the slot after {SizeText.Duration(system.SlotTimeoutS!.Value)}, "
        + $"so an outage of {SizeText.Duration(outages!.Deciding!.Value.LengthS)} ends in a rebuild.";

    private static string WhyNeeded(NeededSetting setting)
    {
        var isTooLow = $"{setting.Name} ({setting.Before}) is too low{setting.Reason}.";
        return setting.IsKnown ? $"Your {isTooLow}" : $"The default of {isTooLow} {setting.IfHigher}";
    }

    /// <summary>Today's size may need a setting too, for the longest outage that it covers. One value must then serve both.</summary>
    private List<NeededSetting> SettingsForCopy()
    {
        var forCopy = OtherLimits.OfBuffer(system, 0, 0, advice.Copy, KeptBytes).ToList();
        if (forCopy.Count == 0 || advice.Today is null || advice.Covered(advice.LongestWith(advice.TodayBytes)) is not { } longest)
        {
            return forCopy;
        }

        var forBoth = advice.SettingsFor(longest);
        return forCopy.ConvertAll(setting => forBoth.Find(other => other.Name == setting.Name) ?? setting);
    }

    private string InMemory(double bytes)
    {
        var limit = $"{(system.BufferLimit!.Today is null ? "the default" : "your")} {system.BufferLimit.Setting}";
        var overflows = OtherLimits.OfBuffer(system, 0, 0, advice.Copy, KeptBytes).Any();
        if (bytes <= KeptBytes)
        {
            var risk = overflows ? $" But {limit} can still restart the rebuild." : "";
            return $"That fits in {(Change is null ? "today's" : "the advised")} backlog.{risk}";
        }

        return "The primary buffers that in RAM, on top of maxmemory. "
            + (overflows ? $"The rebuild restarts if it exceeds {system.BufferLimit.Setting}." : $"It stays within {limit}.");
    }

    private string NewStandby(double replayS)
    {
        var needed = advice.NewStandbyBytes!.Value;
        if (!double.IsFinite(needed))
        {
            return "But no size lets the new standby catch up afterwards.";
        }

        var verdict = decision?.Action switch
        {
            _ when needed > roomBytes => "",
            SizeAction.NoSize => "",
            _ when LargerStandbyBytes is not null => $" Raise {system.Setting} to that before you start the copy.",
            SizeAction.Keep when advice.Today is not null => $" For that, {Today} is enough.",
            _ => "",
        };
        return $"The new standby replays it for {SizeText.Duration(replayS)} before it connects. "
            + $"The primary must keep {system.TextFor(needed)} until then.{verdict}";
    }
}
