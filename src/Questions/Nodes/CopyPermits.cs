namespace WalSweep.Questions.Nodes;

/// <summary>Where a volume stands with its node's limit on copies.</summary>
internal enum CopyPermit
{
    /// <summary>The node has no such limit.</summary>
    Needless,
    Lacking,
    Requested,
    Granted,
    InUse,
}

/// <summary>Keeps a node within <c>copies_at_once</c>. A volume that needs a copy waits for a permit.</summary>
internal sealed class CopyPermits(Schedule schedule)
{
    private readonly PriorityQueue<VolumeTrial, (double Rank, int Number)> _requests = new();
    private int _granted;

    public int Waiting => _requests.Count;

    /// <summary>What each volume starts with.</summary>
    public CopyPermit Initial => double.IsFinite(schedule.CopiesAtOnce) ? CopyPermit.Lacking : CopyPermit.Needless;

    /// <summary>Gives a free permit to the next volume that waits for one. Null if there is no such permit or volume.</summary>
    public VolumeTrial? Grant()
    {
        while (_granted < schedule.CopiesAtOnce && _requests.TryDequeue(out var volume, out _))
        {
            if (volume.IsRunning)
            {
                volume.Permit = CopyPermit.Granted;
                _granted++;
                return volume;
            }
        }

        return null;
    }

    /// <summary>After each step of a volume. A permit is good for one attempt, so a copy that keeps failing holds no other up.</summary>
    public void Review(VolumeTrial volume, double nowS)
    {
        if (volume.Permit == CopyPermit.Granted && volume.IsBeingRebuilt)
        {
            volume.Permit = CopyPermit.InUse;
        }
        else if (volume.NeedsNoTurn || (volume.Permit == CopyPermit.InUse && !volume.IsBeingRebuilt))
        {
            TakeBack(volume);
        }

        if (volume.Permit == CopyPermit.Lacking && volume.NeedsCopy)
        {
            volume.Permit = CopyPermit.Requested;
            _requests.Enqueue(volume, (schedule.Order == VolumeOrder.Arrival ? nowS : volume.Drawn.Parameters.VolumeBytes, volume.Number));
        }
    }

    public void TakeBack(VolumeTrial volume)
    {
        if (volume.Permit is CopyPermit.Granted or CopyPermit.InUse)
        {
            volume.Permit = CopyPermit.Lacking;
            _granted--;
        }
    }
}
