using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Sizing;

/// <summary>How long the free space for the log lasts, and which sizes fit in it.</summary>
internal sealed class DiskAdvice(ClusterAdvice advice, double freeBytes, KeptToday? today)
{
    /// <summary>PostgreSQL's default max_wal_size: the WAL that can pile up between checkpoints, on top of what is kept.</summary>
    private const double _maxWalBytes = 1 << 30;

    public double FreeBytes => freeBytes;

    /// <summary>The largest size that fits.</summary>
    public double RoomBytes => UsedBytes + freeBytes - (advice.System?.Store == LogStore.Segments ? _maxWalBytes : 0);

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
            return ClusterAdvice.Bisect(
                Math.Max(0, meanS - history.SpanS), meanS + history.SpanS, timeS => advice.MostWrittenIn(timeS) < freeBytes);
        }
    }

    public string Space => $"the {SizeText.Exact(freeBytes)} of free space";

    private string Besides => advice.System?.Store == LogStore.Segments ? ", counting 1GB for the default max_wal_size" : "";

    /// <summary>What a real server has on its disk already.</summary>
    private double UsedBytes => advice.System is not null && today is not null ? advice.Kept(today) : 0;

    /// <summary>The end of a sentence about a size that is too large.</summary>
    public string TooLittleFor(double bytes) => $"{Space} is too little{Lacks(bytes)}";

    /// <summary>
    /// A limit on slots that protects the disk, and covers <paramref name="neededBytes"/> if that fits. Null if it would be below
    /// max_wal_size: an ordinary bulk transaction would then invalidate the slot of a connected consumer.
    /// </summary>
    public double? SlotLimit(double neededBytes)
    {
        var roomy = advice.Unit.RoundUp(Math.Max(_maxWalBytes, UsedBytes + (SizeDecision.ShareOfRoom * (RoomBytes - UsedBytes))));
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
    public string Line(SizeDecision? decision, double? standbyBytes)
    {
        var tooLarge = IsFilledToday ? $" {advice.Subject(today!)} can fill it: at most {SizeText.Exact(RoomBytes)} fits." : "";
        var fit = decision?.Action switch
        {
            SizeAction.NoSize when standbyBytes > RoomBytes => $" A new standby needs even more{Lacks(standbyBytes.Value)}",
            null or SizeAction.NoSize => tooLarge,
            _ when standbyBytes > RoomBytes => $" The size for the new standby does not fit{Lacks(standbyBytes.Value)}",
            _ when standbyBytes is not null => $" The size for the new standby fits{Besides}.",
            SizeAction.Raise when advice.System?.Store == LogStore.Segments && !advice.Trials.Cluster.Settings.ReliesOnSlots =>
                $" Raising {advice.System.Setting} takes {NumberText.Percent((decision.Bytes - UsedBytes) / freeBytes)} of it for good.",
            _ when advice.System?.Store == LogStore.Segments => "",
            SizeAction.Keep => " Today's size fits.",
            _ => " The advised size fits.",
        };
        var used = UsedBytes > 0 && advice.System is { Store: LogStore.Segments } system
            ? $" Assumed: a {system.Setting} of {today!.Text} is in pg_wal already."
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

        var holds = $"{DisplayText.Capital(Space)} holds {time} of writes.";
        if (system.SlotSetting is null || advice.Trials.Cluster.Settings.SlotLimit is not null)
        {
            return holds;
        }

        var cure = SlotLimit(decision?.NeededBytes ?? 0) is { } limit
            ? $"A {system.SlotSetting} of {system.ValueFor(limit)} prevents that."
            : "There is too little space for a safe limit.";
        return $"An unlimited slot, the default, can fill the disk. {cure} {holds}";
    }

    private string Lacks(double bytes) => $"{Besides}: add at least {SizeText.RoundedUp(bytes - RoomBytes, isDecimal: true)}.";
}
