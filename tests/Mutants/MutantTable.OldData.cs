namespace WalSweep.Mutants;

// Rebuilds beside the old data (spec/model.md §8).
internal static partial class MutantTable
{
    private static Mutant[] OldData() =>
    [
        OfOldData("old-data-is-never-promoted", "Simulator.Failover.cs", "RebuildsBeside = RebuildsBeside,", ""),
        OfOldData("invalid-disks-have-old-data", "Simulator.OldData.cs", "KeptOldData = replica.DiskValid;", "KeptOldData = true;"),
        OfOldData("old-data-keeps-the-new-position", "Simulator.OldData.cs", "KeptWal.Place(ref replica, old.Position, _s.NowS);", ""),
        OfOldData("old-data-is-always-complete", "Simulator.OldData.cs", " && position >= _s.Commit.Lsn", ""),
    ];

    private static Mutant OfOldData(string name, string file, string original, string replacement) =>
        new(name, file, original, replacement) { Tests = ["WalSweep.Tests.Engine.Naive.RebuildTargetAgreementTests"] };
}
