namespace WalSweep.Analysis.Sizing;

/// <summary>How long the free space for the log lasts, and which sizes fit in it.</summary>
internal sealed class DiskAdvice(ClusterAdvice advice, double freeBytes, KeptToday? today)
{
    /// <summary>PostgreSQL's default max_wal_size: the WAL that can pile up between checkpoints, on top of what is kept.</summary>
    private const double _maxWalBytes = 1 << 30;

    public double FreeBytes => freeBytes;

    /// <summary>The largest size that fits. A ring file exists already, so only its growth takes free space.</summary>
    public double RoomBytes => advice.System?.Store switch
    {
        LogStore.Segments => freeBytes - _maxWalBytes,
        LogStore.RingFile when today is not null => freeBytes + advice.Kept(today),
        _ => freeBytes,
    };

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

    /// <summary>The end of a sentence about a size that is too large.</summary>
    public string Lacks(double bytes) => $"{Besides}: add at least {SizeText.RoundedUp(bytes - RoomBytes, isDecimal: true)}.";

    /// <summary>Whether the advised size fits, or that of a new standby if it is larger; null if there is no such size.</summary>
    public bool? Fits(SizeDecision? decision, double? standbyBytes) => (decision, standbyBytes) switch
    {
        (_, { } standby) => standby <= RoomBytes,
        (null or { NeededBytes: double.PositiveInfinity }, _) => null,
        _ => decision.Action != SizeAction.NoSize,
    };

    /// <summary><paramref name="standbyBytes"/> is what a new standby needs, if that is more than the advised size.</summary>
    public string Line(SizeDecision? decision, double? standbyBytes)
    {
        var time = SizeText.Duration(FillsInS);
        var fills = advice.System?.Store switch
        {
            LogStore.RingFile => $"The {SizeText.Exact(freeBytes)} of free space holds {time} of writes.",
            LogStore.Segments => $"With an unlimited slot, an absent standby fills {Space} in {time}.",
            _ => $"If nothing limits the WAL, an absent replica fills {Space} in {time}.",
        };
        var tooLarge = today is not null && advice.Kept(today) > RoomBytes ? $" {TooLarge(today)}" : "";
        var fit = decision?.Action switch
        {
            SizeAction.NoSize when standbyBytes > RoomBytes => $"{tooLarge} A new standby needs even more{Lacks(standbyBytes.Value)}",
            null or SizeAction.NoSize => tooLarge,
            _ when standbyBytes > RoomBytes => $" The size for the new standby does not fit{Lacks(standbyBytes.Value)}",
            _ when standbyBytes is not null => $" The size for the new standby fits{Besides}.",
            SizeAction.Keep => $" Today's size fits{Besides}.",
            _ => $" The advised size fits{Besides}.",
        };
        return fills + fit;
    }

    private string TooLarge(KeptToday kept)
    {
        var most = advice.System is { } system ? system.ValueFor(system.Keeps(Math.Max(0, RoomBytes))) : SizeText.Exact(RoomBytes);
        return $"{advice.Subject(kept)} can fill it: at most {most} fits{Besides}.";
    }
}
