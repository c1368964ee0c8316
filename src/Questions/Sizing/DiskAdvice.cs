using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Sizing;

/// <summary>How long the free space for the log lasts, and which sizes fit in it.</summary>
internal sealed class DiskAdvice(ClusterAdvice advice, double freeBytes, KeptToday? today)
{
    private const double _gibibyte = 1 << 30;

    public MaxWalSize MaxWal { get; } = new(advice.Trials.Cluster);

    /// <summary>A sentence on max_wal_size, with a leading space; empty for other systems.</summary>
    public string Assumption => MaxWal.Bytes switch
    {
        > _gibibyte => $" The disk must also hold {MaxWal.Text}. If pg_wal holds part of that today, add it to --disk.",
        > 0 => $" The disk must also hold {MaxWal.Text}.",
        _ => "",
    };

    public double FreeBytes => freeBytes;

    /// <summary>The largest size that fits.</summary>
    public double RoomBytes => UsedBytes + freeBytes - MaxWal.Bytes;

    /// <summary>Whether today's size is too large. That of a real server never is, since it takes none of the free space.</summary>
    public bool IsFilledToday => advice.System is null && today is not null && advice.Kept(today) > RoomBytes;

    /// <summary>The shortest time in which that much is written.</summary>
    public double FillsInS
    {
        get
        {
            if (advice.Trials.Cluster.History is not { } history)
            {
                return freeBytes / advice.Trials.WriteBytesPerS;
            }

            // The history repeats, so the mean rate is right to within one repetition.
            var meanS = freeBytes / history.MeanPerS;
            return Bisection.Largest(
                Math.Max(0, meanS - history.SpanS), meanS + history.SpanS, timeS => advice.MostWrittenIn(timeS) < freeBytes);
        }
    }

    public string Space => $"the {SizeText.Exact(freeBytes)} of free space";

    /// <summary>What a real server has on its disk already.</summary>
    private double UsedBytes => advice.System is not null && today is not null ? advice.Kept(today) : 0;

    /// <summary>The clause that says how to make room for a size.</summary>
    public string AddFor(double bytes) =>
        $"add at least {SizeText.RoundedUp(bytes - RoomBytes, SizeText.IsDecimal(freeBytes))} to {Space}";

    /// <summary>
    /// A limit on slots that protects the disk, and covers <paramref name="neededBytes"/> if that fits. Null if it would be below
    /// 1GB: an ordinary bulk transaction would then invalidate the slot of a connected consumer.
    /// </summary>
    public double? SlotLimit(double neededBytes)
    {
        var roomy = advice.Unit.RoundUp(Math.Max(_gibibyte, UsedBytes + (SizeDecision.ShareOfRoom * (RoomBytes - UsedBytes))));
        return roomy > RoomBytes ? null : Math.Max(roomy, neededBytes <= RoomBytes ? neededBytes : 0);
    }

    /// <summary>Whether the needed size fits, or that of a new standby if it is larger; null if there is no such size.</summary>
    public bool? Fits(SizeDecision? decision, double? standbyBytes) => (decision, standbyBytes) switch
    {
        (_, { } standby) => standby <= RoomBytes,
        (null or { NeededBytes: double.PositiveInfinity }, _) => null,
        _ => decision.Action == SizeAction.Keep || (decision.SetsSize && decision.NeededBytes <= RoomBytes),
    };

    /// <summary><paramref name="standbyBytes"/> is what a new standby needs, if that is more than the advised size.</summary>
    public string Line(SizeDecision? decision, double? standbyBytes, CopyAdvice? copy)
    {
        var tooLarge = IsFilledToday ? $" {advice.Subject(today!)} is too large for the disk." : "";
        var fit = decision?.Action switch
        {
            SizeAction.NoSize when copy is { ExceedsDisk: true } && double.IsFinite(decision.Bytes) && copy.DeviceBytes < decision.Bytes =>
                $"{tooLarge} The WAL for a rebuild{copy.Breakdown} does not fit either.",
            _ when copy is { ExceedsDisk: true } =>
                $"{tooLarge} The WAL for a rebuild{copy.Breakdown} does not fit, so {AddFor(copy.DeviceBytes)}.",
            SizeAction.NoSize when standbyBytes > RoomBytes => $" For a new standby, {AddFor(standbyBytes.Value)}.",
            null or SizeAction.NoSize => tooLarge,
            _ when standbyBytes > RoomBytes => $" The size for the new standby does not fit, so {AddFor(standbyBytes.Value)}.",
            _ when standbyBytes is not null => " The size for the new standby fits.",
            SizeAction.Raise when advice.System?.Store == LogStore.Segments && !advice.Trials.Cluster.Settings.ReliesOnSlots =>
                $" Raising {advice.System.Setting} permanently takes "
                + $"{NumberText.Percent((decision.Bytes - UsedBytes) / freeBytes)} of that space.",
            _ when advice.System?.Store == LogStore.Segments => "",
            SizeAction.Keep => " Today's size fits.",
            _ => " The advised size fits.",
        };
        var used = UsedBytes > 0 && advice.System is { Store: LogStore.Segments } system
            ? $" A {system.Setting} of {today!.Text} is assumed to be in pg_wal already."
            : "";
        return HowSoonItFills(decision) + fit + used;
    }

    private string HowSoonItFills(SizeDecision? decision)
    {
        var time = SizeText.Duration(FillsInS);
        if (advice.System is not { } system)
        {
            return $"If nothing limits the WAL, an absent replica fills {Space} in {time}.";
        }

        if (system.SlotSetting is null || advice.Trials.Cluster.Settings.SlotLimit is not null)
        {
            return $"{DisplayText.Capital(Space)} holds {time} of writes.";
        }

        var cure = SlotLimit(decision?.NeededBytes ?? 0) is { } limit
            ? $"If you use slots, limit {system.SlotSetting} to {system.ValueFor(limit)}."
            : "There is too little space for a safe limit on slots.";
        return $"{cure} An unlimited slot, the default, fills {Space} in {time}.";
    }
}
