namespace WalSweep.Mutants;

// Lost disks (spec/model.md §18).
internal static partial class MutantTable
{
    private static Mutant[] Disks() =>
    [
        OfDisks("lost-disks-stay-valid", "Simulator.Disks.cs", "InvalidateDisk(node, ref replica);", ""),
        OfDisks("empty-disks-need-changed-blocks-only", "Simulator.Disks.cs", "replica.MissesFromLsn = double.NegativeInfinity;", ""),
        OfDisks("lost-disks-keep-their-position", "Simulator.Disks.cs", "replica.PossiblyCommittedLsn = double.NegativeInfinity;", ""),
        OfDisks("lost-disks-count-as-copies", "Simulator.Disks.cs", "? 0 : 1;", "? 1 : 1;"),
        OfDisks("blank-nodes-report", "Simulator.Failover.cs", "ReplicaState.Failed && !replica.Blank", "ReplicaState.Failed"),
        OfDisks("blank-nodes-stay-in-step", "Simulator.Failover.cs", ".Known && !replica.Blank", ".Known"),
        OfDisks("blank-nodes-stay-blank", "Simulator.States.cs", "replica.Blank = false;", ""),
        OfDisks("blank-nodes-missed-nothing", "Simulator.Rebuild.cs", " && !IsBlank(in replica)", ""),
        OfDisks("blank-nodes-blame-the-address", "Simulator.Catchup.cs", " && !IsBlank(in replica)", ""),
        OfDisks("blank-primaries-resume", "Simulator.Primary.cs", "StartsEpochOnRestart && !primary.Blank", "StartsEpochOnRestart"),
        OfDisks("blank-primaries-hold-the-lease", "Simulator.Primary.cs", "(primary.Heard && !primary.Blank)", "primary.Heard"),
        OfDisks("blank-primaries-are-never-told", "Simulator.Failover.cs", "HearOfSuccessor(old, ref ReplicaAt(old));", ""),
        OfDisks("replaced-primaries-keep-lost-logs", "Simulator.Failover.cs", "DropLostLog(old);", ""),
        OfDisks("last-primaries-keep-lost-logs", "Simulator.LogContent.cs", "DropLostLog(Primary);", ""),
        OfDisks("first-terms-lose-nothing", "Simulator.Measures.cs", "IsLaterTerm || PrimaryCopies == 0", "IsLaterTerm"),
        OfDisks("four-replicas-make-five-copies", "Simulator.Measures.cs", "missing > _s.ReplicaCount", "missing > _s.ReplicaCount + 1"),
    ];

    private static Mutant OfDisks(string name, string file, string original, string replacement) =>
        new(name, file, original, replacement)
        {
            Tests = ["WalSweep.Tests.Engine.DiskLossTests", "WalSweep.Tests.Engine.Naive.DiskLossAgreementTests"],
        };
}
