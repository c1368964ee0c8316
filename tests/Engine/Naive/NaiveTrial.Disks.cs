namespace WalSweep.Tests.Engine.Naive;

/// <summary>Lost disks (spec/model.md §18).</summary>
internal sealed partial class NaiveTrial
{
    private bool IsBlankPrimary(Node node) => node == _primary && node.Blank;

    /// <summary>The rule even_empty (§23): the primary goes on from the LSN at which it crashed, with nothing valid before it.</summary>
    private void ResumeEmpty()
    {
        if (_terms.Count == _mostTerms)
        {
            _outOfTerms = true;
            return;
        }

        _measures.Words.Add("resumed empty");
        Acknowledge(CurrentTerm, _volume.Committed);
        CutOffAll();
        var start = _primary.Content!.Last;
        _primary.Content = Content.Of(_safety.FirstLsn, Content.NothingBefore(CurrentTerm.Number + 1), start);
        (_primary.Blank, _primary.BaseClaims) = (false, start);
        _primary.ClearHollow();
        Hear(_primary);
        BeginTerm(CurrentTerm.Epoch + 1, start, Math.Min(_volume.Committed, start));
        foreach (var r in _replicas)
        {
            Join(r);
        }
    }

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
