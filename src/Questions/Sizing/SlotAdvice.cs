namespace WalSweep.Questions.Sizing;

/// <summary>
/// What to do with PostgreSQL's max_slot_wal_keep_size. It is a ceiling: it costs nothing until a slot falls behind, and a slot that
/// passes it is lost. So the disk decides it, and it is never lowered to what an outage needs.
/// </summary>
/// <param name="advice">The cluster, whose settings include the ceiling.</param>
/// <param name="neededBytes">What the outages need; +∞ if no size helps, and null if none was asked about.</param>
/// <param name="disk">Null if the free space is unknown.</param>
internal sealed class SlotAdvice(ClusterAdvice advice, double? neededBytes, DiskAdvice? disk)
{
    private readonly SystemProfile _system = advice.System!;
    private readonly ServerSettings _settings = advice.Trials.Cluster.Settings;

    public SizeDecision Decision
    {
        get
        {
            var (kept, needed) = (advice.Kept(Today), _system.RoundUp(neededBytes ?? 0));
            var limit = disk?.SlotLimit(needed);
            if (FillsDisk)
            {
                return limit is { } lower ? new(SizeAction.Lower, needed, lower) : new(SizeAction.NoSize, needed, needed);
            }

            if (double.IsPositiveInfinity(needed))
            {
                return new(SizeAction.NoSize, needed, needed);
            }

            if (kept >= needed || !MustCoverOutage)
            {
                return new(SizeAction.Keep, needed, kept);
            }

            return needed > disk?.RoomBytes ? new(SizeAction.NoSize, needed, needed) : new(SizeAction.Raise, needed, limit ?? needed);
        }
    }

    public bool FillsDisk => advice.Kept(Today) > Math.Max(0, disk?.RoomBytes ?? double.PositiveInfinity);

    /// <summary>The setting to paste; null if it stays.</summary>
    public (string Name, string Value)? Change => Decision.SetsSize ? (_system.SlotSetting!, _system.ValueFor(Decision.Bytes)) : null;

    /// <summary>The wal_keep_size that covers the outage once a slot is gone. Null if the user gave theirs, or if none fits.</summary>
    public double? FloorWithoutSlot
    {
        get
        {
            // Today's value is unknown, so a size below Patroni's default could lower it.
            var bytes = _system.RoundUp(Math.Max(neededBytes ?? double.PositiveInfinity, _system.HighestDefault.Bytes));
            var fits = double.IsFinite(bytes) && !(bytes > disk?.RoomBytes);
            return _settings.ReliesOnSlots && fits ? bytes : null;
        }
    }

    private KeptToday Today => _settings.SlotLimit!;

    private bool IsUnlimited => double.IsPositiveInfinity(Today.Bytes);

    /// <summary>Where wal_keep_size is known, that covers the outage, with or without a slot.</summary>
    private bool MustCoverOutage => _settings.ReliesOnSlots || _settings.IsAmbiguous;

    /// <summary>The action and its reason; null if there is nothing to say. The purpose is that of the size.</summary>
    public string? Sentence(string purpose)
    {
        var decision = Decision;
        var (size, needed) = (advice.Unit.Text(decision.Bytes), advice.Unit.Text(decision.NeededBytes));
        var subject = new SettingSubject(_system.SlotSetting!, _settings.IsAmbiguous ? Today.Text : null);
        var danger = $"{(IsUnlimited ? "an unlimited slot" : $"today's {Today.Text}")} can fill {disk?.Space}";
        var hasOutage = neededBytes < double.PositiveInfinity;

        // Otherwise the sentence about wal_keep_size has said it.
        var need = _settings.ReliesOnSlots && hasOutage ? $" You need {needed} {purpose}." : "";
        var includes = !MustCoverOutage && _settings.Size is { Bytes: > 0 } floor ? $" That includes the {floor.Text} kept today." : "";
        return decision.Action switch
        {
            SizeAction.Lower => $"{subject.Do("lower")} to {size}: {danger}.{need}{includes}",
            SizeAction.Raise when disk is not null => $"{subject.Do("raise")} to {size}, which fits in {disk.Space}.{need}",
            SizeAction.Raise => $"{subject.Do("raise")} to {size}{(_settings.ReliesOnSlots ? $" {purpose}" : "")}.",
            SizeAction.NoSize when FillsDisk => subject.Say($"add disk space: {danger}. No safe limit on slots fits in it.{need}"),
            SizeAction.NoSize when hasOutage => subject.Say($"{disk!.AddFor(decision.Bytes)}.{need}"),
            SizeAction.Keep when IsUnlimited =>
                $"{subject.Do("keep")} for now. An unlimited slot can fill the disk, so add --disk to get a limit that fits.{need}",
            SizeAction.Keep when need.Length > 0 => $"{subject.Do("keep")} as it is: today's {Today.Text} is enough.{need}",
            _ => null,
        };
    }

    /// <summary>What the limit does not protect.</summary>
    public IEnumerable<string> Caveats()
    {
        var decision = Decision;
        var hasOutage = neededBytes < double.PositiveInfinity;
        if (decision.Action == SizeAction.Lower)
        {
            if (hasOutage && MustCoverOutage && decision.Bytes < decision.NeededBytes)
            {
                var time = SizeText.Duration(advice.LongestWith(decision.Bytes));
                yield return $"That limit keeps the primary running, but covers an outage of only {time}. "
                    + $"For the whole outage, {disk!.AddFor(decision.NeededBytes)}.";
            }

            yield return "A slot that falls further behind than the limit is invalidated, even a logical one.";
        }

        var floorBytes = _settings.Size is { } floor ? advice.Kept(floor) : 0;
        if (!MustCoverOutage && decision.Action != SizeAction.NoSize && !(neededBytes <= floorBytes) && decision.Bytes > floorBytes)
        {
            var lastsS = advice.LongestWith(Math.Min(decision.Bytes, LeastRetention.MostBytes));
            var lasts = double.IsFinite(decision.Bytes) ? SizeText.Duration(lastsS) : "until the disk is full";
            var timesOut = _system.SlotTimeoutS < lastsS;
            if (timesOut)
            {
                lasts += $" (at most {SizeText.Duration(_system.SlotTimeoutS!.Value)} with your {SystemProfile.SlotTimeoutSetting})";
            }

            yield return decision.Bytes < decision.NeededBytes || timesOut
                ? $"A slot lasts only {lasts}, so standbys with a slot also depend on {_system.Setting}."
                : $"A slot lasts {lasts}. So {_system.Setting} matters only for a standby without a slot, or under Patroni.";
        }

        if (_settings.ReliesOnSlots && hasOutage && decision.Action != SizeAction.NoSize)
        {
            yield return "Patroni drops an absent member's slot after 30 s, or since version 4 after member_slots_ttl (default 30min). "
                + WithoutSlot();
        }

        if (_system.SlotTimeoutS is null && hasOutage && decision.Action != SizeAction.NoSize)
        {
            yield return $"Since PostgreSQL 18, {SystemProfile.SlotTimeoutSetting} can also invalidate the slot. "
                + "It is off by default. If you use it, give it with --retention.";
        }
    }

    private string WithoutSlot()
    {
        if (FloorWithoutSlot is not { } bytes)
        {
            return $"Without a slot, {_system.Setting} must cover the outage, but the disk has too little room.";
        }

        var cost = disk is null ? "" : $" That takes {NumberText.Percent(bytes / disk.FreeBytes)} of the free space permanently.";
        return $"Under Patroni or without a slot, set {_system.Setting} to at least {_system.ValueFor(bytes)}.{cost}";
    }
}

/// <summary>Starts a sentence about a setting. If the user's value may belong to another setting, it starts with that condition.</summary>
internal readonly record struct SettingSubject(string Name, string? AmbiguousValue)
{
    /// <summary>"Raise wal_keep_size", or "If 1GB is your wal_keep_size, raise it".</summary>
    public string Do(string verb) => Say($"{verb} {(AmbiguousValue is null ? Name : "it")}");

    public string Say(string sentence) =>
        AmbiguousValue is null ? DisplayText.Capital(sentence) : $"If {AmbiguousValue} is your {Name}, {sentence}";
}
