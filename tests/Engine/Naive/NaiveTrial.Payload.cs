namespace WalSweep.Tests.Engine.Naive;

/// <summary>Payloads and bases (spec/model.md §15).</summary>
internal sealed partial class NaiveTrial
{
    private double _payloadsLostUpTo = double.NegativeInfinity;
    private bool _baseIsNewer;

    private void LosePayloads()
    {
        if (_p.ExtentFraction == 0)
        {
            return;
        }

        var lostUpTo = Math.Floor(_volume.Head - _p.SnapshotLag);
        if (lostUpTo <= _payloadsLostUpTo)
        {
            return;
        }

        _payloadsLostUpTo = lostUpTo;
        foreach (var r in _replicas)
        {
            if (r is { Replenishing: true, HollowBegins: null } && (r.Replaying || (r.Copying && !_p.StreamsBesideCopies)) && !_p.Reserves
                && _payloadsLostUpTo > Math.Floor(r.Position))
            {
                r.HollowBegins = Math.Floor(r.Position);
            }
        }
    }

    /// <summary>
    /// A session or a rebuild begins; of what it replays the payloads may be gone already, but a rebuild brings them with it.
    /// </summary>
    private void StartReplenishing(Replica r)
    {
        r.Replenishing = true;
        r.HollowBegins = !r.Rebuilds && r.Position < _payloadsLostUpTo ? r.Position : null;
    }

    private void EndReplenishing(Replica r)
    {
        if (r is { Replenishing: true, HollowBegins: { } from })
        {
            _measures.Words.Add("hollow");
            r.Node.AddHollow(from, Math.Min(_payloadsLostUpTo, Math.Floor(r.Position)));
        }

        r.Replenishing = false;
        r.HollowBegins = null;
    }

    /// <summary>Whether some logs have every acknowledged entry, and each of them is hollow below the last commit.</summary>
    private bool AreCompleteLogsHollow()
    {
        var complete = Array.FindAll(
            _nodes, node => LastingContentOf(node) is { } content && _safety.Lost([content], serves: false) == 0);
        return complete.Length > 0
            && complete.All(node => (OldDiskOf(node)?.HollowFrom ?? HollowFrom(node)) < Math.Floor(_volume.Committed));
    }

    /// <summary>Where the node's hollow stretch begins, including that of its present session; +∞ if it has none.</summary>
    private double HollowFrom(Node node) =>
        node != _primary && ReplicaOf(node).HollowBegins is { } from ? Math.Min(node.HollowFrom, from) : node.HollowFrom;

    /// <summary>Whether the payloads of everything it holds are there.</summary>
    private static bool IsWhole(Replica r) => !r.Node.HasHollowStretch && r is not { Replenishing: true, HollowBegins: not null };
}
