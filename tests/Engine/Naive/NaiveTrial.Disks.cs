namespace WalSweep.Tests.Engine.Naive;

/// <summary>Lost disks (docs/model.md §18).</summary>
internal sealed partial class NaiveTrial
{
    private bool IsBlankPrimary(Node node) => node == _primary && node.Blank;

    /// <summary>The node has just crashed. A primary's content stays until its term ends, as the record of what it acknowledged.</summary>
    private void DestroyDisk(Node node)
    {
        node.Blank = true;
        node.PossiblyCommitted = double.NegativeInfinity;
        _measures.Words.Add(node == _primary ? "primary lost its disk" : "replica lost its disk");
        if (node != _primary)
        {
            ReplicaOf(node).MissesFrom = double.NegativeInfinity;
            LoseDisk(ReplicaOf(node));
        }
    }
}
