namespace WalSweep.Questions.Sizing;

/// <summary>What to do with the setting that says how much log to keep.</summary>
internal enum SizeAction
{
    Raise,
    Keep,

    /// <summary>Today's size can fill the disk.</summary>
    Lower,

    /// <summary>More log does not help, or the size that would help does not fit on the disk.</summary>
    NoSize,
}

/// <summary>The advice as one value. Every line of an answer is written from it, so that no two lines can disagree.</summary>
/// <param name="Action">What to do.</param>
/// <param name="NeededBytes">The smallest value of the setting that is enough; +∞ if none is.</param>
/// <param name="Bytes">The size that the advice is about: today's if it stays, and otherwise the new one.</param>
internal sealed record SizeDecision(SizeAction Action, double NeededBytes, double Bytes)
{
    /// <summary>How much of the free space a lowered size takes. The rest is a margin for whatever else grows on that disk.</summary>
    public const double ShareOfRoom = 0.75;

    /// <summary>Whether the setting changes.</summary>
    public bool SetsSize => Action is SizeAction.Raise or SizeAction.Lower;

    /// <summary>A lowered size stays large enough for a copy, if that fits on the disk.</summary>
    public SizeDecision LoweredNoFurtherThan(double forCopyBytes, double roomBytes) =>
        Action == SizeAction.Lower && forCopyBytes <= roomBytes ? this with { Bytes = Math.Max(Bytes, forCopyBytes) } : this;

    /// <param name="advice">The cluster.</param>
    /// <param name="neededBytes">What the outages need, before rounding.</param>
    /// <param name="roomBytes">The largest size that fits on the disk.</param>
    public static SizeDecision Of(ClusterAdvice advice, double neededBytes, double roomBytes)
    {
        if (double.IsPositiveInfinity(neededBytes))
        {
            return new(SizeAction.NoSize, neededBytes, neededBytes);
        }

        var (system, needed) = (advice.System, advice.Unit.RoundUp(neededBytes));
        var kept = advice.Today is null ? system?.DefaultBytes ?? 0 : advice.TodayBytes;

        // A real server has today's size on its disk already.
        var fillsDisk = system is null && kept > roomBytes;
        if (neededBytes <= kept && !fillsDisk)
        {
            return new(SizeAction.Keep, needed, kept);
        }

        // If today's size is unknown, a line below a default could lower it. If it is known, the disk matters more than a default.
        var size = system is null ? needed
            : advice.Today is null ? system.RoundUp(Math.Max(needed, system.HighestDefault.Bytes))
            : system.SizeToPaste(needed) <= roomBytes ? system.SizeToPaste(needed)
            : needed;
        if (size > roomBytes || !fillsDisk)
        {
            return new(size > roomBytes ? SizeAction.NoSize : SizeAction.Raise, needed, size);
        }

        // Lowering gives up no more than it must: the next outage may be longer.
        var roomy = advice.Unit.RoundUp(ShareOfRoom * roomBytes);
        return new(SizeAction.Lower, needed, roomy <= roomBytes ? Math.Max(size, roomy) : size);
    }
}
