namespace WalSweep.Tests.Analysis.Counting;

/// <summary>The fields of one trial that maps and tables need.</summary>
public readonly record struct RegionRow(
    double X,
    double Y,
    Ending Ended,
    RecoveryPath Path,
    bool IsExplicit,
    bool NeedlessRebuild,
    double RecoveryS,
    long LostEntries = 0,
    long LeakedEntries = 0)
{
    public Outcome Outcome => new()
    {
        Ended = Ended,
        Path = Path,
        Rebuilds = Path is RecoveryPath.Rebuild or RecoveryPath.CatchupThenRebuild ? 1 : 0,
        Explicit = IsExplicit,
        NeedlessRebuild = NeedlessRebuild,
        RecoveryS = RecoveryS,
        HoldS = double.IsNaN(RecoveryS) ? double.NaN : RecoveryS / 2,
        BestRecoveryS = RecoveryS,
        LostEntries = LostEntries,
        LeakedEntries = LeakedEntries,
    };
}
