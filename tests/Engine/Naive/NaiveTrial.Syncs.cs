namespace WalSweep.Tests.Engine.Naive;

/// <summary>Live replicas that make WAL durable only now and then, and the WAL that is kept until they do (spec/model.md §6).</summary>
internal sealed partial class NaiveTrial
{
    private long _nextSync;

    /// <summary>From where on WAL is kept for a replica that has a pin.</summary>
    private static double PinOf(Replica r) => r.Live ? r.SyncedUpTo : r.Position;

    private void Sync()
    {
        _nextSync += Math.Max(_p.SyncInterval, _p.RoundTrip);
        if (_replicas.Any(r => r is { Live: true, HasPin: true } && r.SyncedUpTo == LowestKept()))
        {
            _measures.Words.Add(_terms.Count > 1 ? "kept until synced in a later term" : "kept until synced");
        }

        foreach (var r in _replicas.Where(r => r.Live))
        {
            PinSynced(r);
        }
    }

    private void PinSynced(Replica r)
    {
        r.HasPin = true;
        r.SyncedUpTo = Math.Floor(_volume.HeadAt(r.Node.Link.ReceivedAt(_now - _p.Fsync)));
        _volume.Tail = Math.Min(_volume.Tail, r.SyncedUpTo);
    }
}
