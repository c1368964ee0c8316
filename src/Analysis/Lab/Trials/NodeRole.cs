namespace WalSweep.Analysis.Trials;

/// <summary>What a node does, in the few words that a picture has room for.</summary>
internal enum NodeRole
{
    Primary,
    WaitingPrimary,
    StalePrimary,
    InSync,
    Behind,
    Rebuilt,
    Down,
}
