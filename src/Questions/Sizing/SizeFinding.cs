namespace WalSweep.Questions.Sizing;

/// <summary>What <c>size</c> can find, in the order in which it matters. An answer opens with the first that applies.</summary>
internal enum SizeFinding
{
    /// <summary>The durability mode stops writes during an outage. Only a config has such a mode.</summary>
    WritesStop,

    /// <summary>Today's size can fill the disk.</summary>
    FillsDisk,

    /// <summary>A copy brings the replica back much sooner than the catch-up that was asked for.</summary>
    CopyIsFaster,

    /// <summary>The replica does not catch up, however much is kept.</summary>
    NoSizeHelps,

    /// <summary>The size that is needed does not fit on the disk.</summary>
    DoesNotFit,

    /// <summary>The server invalidates the standby's slot before the outage ends, whatever its size.</summary>
    SlotTimesOut,

    /// <summary>The size is enough for the outage, but not for a copy.</summary>
    CopyNeedsMore,

    /// <summary>The outage needs more than today's size, or today's size is unknown.</summary>
    OutageNeedsMore,

    /// <summary>Today's size is enough.</summary>
    Enough,
}
