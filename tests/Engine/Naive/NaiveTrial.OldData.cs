namespace WalSweep.Tests.Engine.Naive;

/// <summary>Rebuilds beside a replica's old data (spec/model.md §8).</summary>
internal sealed partial class NaiveTrial
{
    private readonly Dictionary<Node, OldDisk?> _oldDisks = [];

    private sealed record OldDisk(Content Content, double Position, double Base, double HollowFrom, double HollowTo);

    private OldDisk? OldDiskOf(Node node) => node != _primary && ReplicaOf(node).Rebuilds ? _oldDisks[node] : null;

    /// <summary>What counts as the node's content if the trial ends now.</summary>
    private Content? LastingContentOf(Node node) => IsBlankPrimary(node) ? null : OldDiskOf(node)?.Content ?? node.Content;

    private void SetOldDiskAside(Replica r) => _oldDisks[r.Node] = _p.KeepsOldData && r.DiskValid
        ? new(r.Node.Content!, r.Position, r.Node.BaseClaims, r.Node.HollowFrom, r.Node.HollowTo)
        : null;

    private void TakeOldDiskBack(Replica r)
    {
        if (OldDiskOf(r.Node) is { } old)
        {
            _measures.Words.Add("back on old data");
            (r.DiskValid, r.Position, r.HollowBegins) = (true, old.Position, null);
            (r.Node.Content, r.Node.BaseClaims) = (old.Content, old.Base);
            r.Node.SetHollow(old.HollowFrom, old.HollowTo);
        }
    }

    private bool OldDiskHoldsCommitted(Replica r) => !_volume.Committing && OldDiskOf(r.Node) is { } old && old.HollowFrom >= old.HollowTo
        && old.Position >= _volume.Committed && old.Content.AgreesUpTo(_primary.Content!) >= _volume.Committed;
}
