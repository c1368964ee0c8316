namespace WalSweep.Questions.Nodes;

/// <summary>The volumes that wait for a turn: as they come, or the busiest catch-ups first and then the smallest copies.</summary>
internal sealed class TurnQueue
{
    private readonly Queue<VolumeTrial> _waiting;
    private readonly PriorityQueue<VolumeTrial, (double Bytes, int Number)> _waitingCopies = new();
    private readonly Func<VolumeTrial, double, bool>? _wouldCatchUp;

    /// <param name="volumes">In the order of their arrival.</param>
    /// <param name="wouldCatchUp">
    /// To put catch-ups first: what a volume's protocol would do at a time. That uses only its backlog, rates and settings, which a control
    /// plane knows. Null keeps the order.
    /// </param>
    public TurnQueue(IEnumerable<VolumeTrial> volumes, Func<VolumeTrial, double, bool>? wouldCatchUp)
    {
        _wouldCatchUp = wouldCatchUp;
        _waiting = new(wouldCatchUp is null ? volumes : volumes.OrderByDescending(volume => volume.Drawn.WritesBytesPerS));
    }

    public int Count => _waiting.Count + _waitingCopies.Count;

    /// <summary>The queue must not be empty.</summary>
    public VolumeTrial Dequeue(double nowS)
    {
        while (_waiting.TryDequeue(out var volume))
        {
            if (_wouldCatchUp is null || _wouldCatchUp(volume, nowS))
            {
                return volume;
            }

            _waitingCopies.Enqueue(volume, (volume.Drawn.Parameters.VolumeBytes, volume.Number));
        }

        return _waitingCopies.Dequeue();
    }
}
