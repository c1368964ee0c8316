namespace WalSweep.Questions.Server;

/// <summary>How the volumes of a server take turns.</summary>
/// <param name="Order">Which volume is next.</param>
/// <param name="AtOnce">How many recover at the same time at most; +∞ for no limit.</param>
internal readonly record struct Schedule(VolumeOrder Order, double AtOnce)
{
    public string AtOnceText => double.IsInfinity(AtOnce) ? Units.None : AtOnce.ToString(CultureInfo.InvariantCulture);

    /// <summary>Such as "5 at a time, catch-ups first". An empty server has none, which leaves the order of the copies.</summary>
    public string InWords(bool isServerEmpty) => double.IsInfinity(AtOnce) ? "all at once"
        : Order == VolumeOrder.Arrival ? $"{AtOnceText} at a time, as they come"
        : $"{AtOnceText} at a time, {(isServerEmpty ? "smallest" : "catch-ups")} first";
}

/// <summary>How a server came back.</summary>
/// <param name="WholeS">From the end of the outage until every volume is in sync; +∞ if that never happens.</param>
/// <param name="DegradedS">How long a volume is out of sync on average, from the start of the outage up to the horizon.</param>
/// <param name="Copied">Volumes that were copied.</param>
/// <param name="CopiedForWaiting">Copied volumes that would have caught up with the link to themselves.</param>
/// <param name="BlockedS">For how long the writes of a volume that got its turn were blocked, averaged over all volumes.</param>
internal readonly record struct ServerOutcome(double WholeS, double DegradedS, int Copied, int CopiedForWaiting, double BlockedS);

/// <summary>
/// Simulates a server's volumes on one clock. It only schedules turns and divides the link; the engine does the rest. Reusable on one
/// thread.
/// </summary>
internal sealed class ServerTrial(int volumeCount)
{
    /// <summary>The volumes whose turn it is.</summary>
    private readonly List<Volume> _active = [];

    /// <summary>The volumes that use the link, by ascending demand.</summary>
    private readonly List<(Volume Volume, double WantedBytesPerS)> _users = [];
    private readonly Queue<int> _waiting = new();
    private readonly PriorityQueue<int, (double Bytes, int Volume)> _waitingCopies = new();
    private double _bandwidthBytesPerS;
    private bool _haveUsersChanged;
    private TrialState _forecast;

    public Volume[] Volumes { get; } = [.. Enumerable.Range(0, volumeCount).Select(_ => new Volume())];

    public ServerOutcome Run(
        ProtocolVersion version, ServerScenario scenario, double bandwidthBytesPerS, Schedule schedule, CancellationToken stop = default)
    {
        _bandwidthBytesPerS = bandwidthBytesPerS;
        scenario = scenario.On(bandwidthBytesPerS);
        var (volumes, numbers) = (scenario.Volumes, Enumerable.Range(0, Volumes.Length));
        var looksAhead = schedule.Order == VolumeOrder.CatchupsFirst && schedule.AtOnce < volumes.Length;
        foreach (var number in looksAhead ? numbers.OrderByDescending(at => volumes[at].WriteRatePerS * volumes[at].EntryBytes) : numbers)
        {
            Volumes[number].Wait();
            _waiting.Enqueue(number);
        }

        var horizonS = volumes[0].HorizonS;
        for (var nowS = scenario.Back.TimeS; nowS <= horizonS; nowS = NextEventS())
        {
            stop.ThrowIfCancellationRequested();
            foreach (var volume in _active)
            {
                if (volume.NextEventS <= nowS)
                {
                    Continue(volume, nowS, LimitFor(volume));
                }
            }

            do
            {
                EndTurns();
                while (_active.Count < schedule.AtOnce && NextInTurn(version, scenario, nowS, looksAhead) is { } next)
                {
                    var volume = Volumes[next];
                    volume.Begin(version, in volumes[next], scenario.Down, scenario.Back with { TimeS = nowS }, LimitFor(volume));
                    _active.Add(volume);
                    NoteUse(volume);
                }
            }
            while (ShareLink(nowS) || _active.Exists(volume => volume.IsDone));
        }

        _active.ForEach(volume => volume.Finish());
        _active.Clear();
        _users.Clear();
        _waiting.Clear();
        _waitingCopies.Clear();
        return new(
            Volumes.Max(volume => volume.WholeS) - scenario.Back.TimeS,
            Volumes.Average(volume => Math.Min(volume.WholeS, horizonS)) - scenario.Down.TimeS,
            Volumes.Count(volume => volume.WasCopied),
            numbers.Count(at => Volumes[at].WasCopied && scenario.Alone(version, at, scenario.Back.TimeS, ref _forecast).Rebuilds == 0),
            Volumes.Average(volume => volume.BlockedS));
    }

    private double NextEventS()
    {
        var nextS = double.PositiveInfinity;
        foreach (var volume in _active)
        {
            nextS = Math.Min(nextS, volume.NextEventS);
        }

        return nextS;
    }

    /// <summary>
    /// The next volume; null if none waits. To put catch-ups first, it asks the protocol what each volume would do now. That uses only
    /// the current backlog, rates and settings, which a control plane knows.
    /// </summary>
    private int? NextInTurn(ProtocolVersion version, ServerScenario scenario, double nowS, bool looksAhead)
    {
        while (_waiting.TryDequeue(out var volume))
        {
            if (!looksAhead || scenario.Alone(version, volume, nowS, ref _forecast) is { Rebuilds: 0, Ended: Ending.Completed })
            {
                return volume;
            }

            _waitingCopies.Enqueue(volume, (scenario.Volumes[volume].VolumeBytes, volume));
        }

        return _waitingCopies.TryDequeue(out var copy, out _) ? copy : null;
    }

    private void EndTurns() => _active.RemoveAll(volume =>
    {
        var isDone = volume.IsDone;
        if (isDone)
        {
            volume.Finish();
        }

        return isDone;
    });

    /// <summary>Gives every user of the link its new share.</summary>
    /// <returns>Whether to repeat, because a protocol changed its decision.</returns>
    private bool ShareLink(double nowS)
    {
        if (!_haveUsersChanged)
        {
            return false;
        }

        _haveUsersChanged = false;
        var (limit, limitIfOneJoins) = (Limit(null, joining: 0), Limit(null, joining: 1));
        foreach (var volume in _active)
        {
            var wanted = volume.WantedBytesPerS;
            if (volume.IsStuck && limitIfOneJoins > volume.LimitBytesPerS)
            {
                Continue(volume, nowS, limitIfOneJoins);
            }
            else if (Math.Min(wanted, limit) != Math.Min(wanted, volume.LimitBytesPerS))
            {
                Continue(volume, nowS, wanted > limit ? limit : LimitFor(volume));
            }
        }

        return _haveUsersChanged;
    }

    /// <summary>The most bandwidth that a volume could get now. Its protocol uses this to choose between replay and copy.</summary>
    private double LimitFor(Volume volume) => Limit(volume, joining: 1);

    /// <summary>
    /// The max-min fair share: volumes that want less get their demand, and the rest split the remainder. +∞ if all are satisfied.
    /// </summary>
    /// <param name="without">A volume to leave out.</param>
    /// <param name="joining">Extra users with unlimited demand.</param>
    private double Limit(Volume? without, int joining)
    {
        var (leftBytesPerS, sharing) = (_bandwidthBytesPerS, _users.Count + joining - (without?.WantedBytesPerS > 0 ? 1 : 0));
        foreach (var (volume, wanted) in _users)
        {
            if (volume == without)
            {
                continue;
            }

            if (wanted * sharing > leftBytesPerS)
            {
                break;
            }

            (leftBytesPerS, sharing) = (leftBytesPerS - wanted, sharing - 1);
        }

        return sharing == 0 ? double.PositiveInfinity : leftBytesPerS / sharing;
    }

    private void Continue(Volume volume, double nowS, double limitBytesPerS)
    {
        var wantedBefore = volume.WantedBytesPerS;
        volume.Continue(nowS, limitBytesPerS);
        if (volume.WantedBytesPerS != wantedBefore)
        {
            _haveUsersChanged |= _users.Remove((volume, wantedBefore));
            NoteUse(volume);
        }
    }

    private void NoteUse(Volume volume)
    {
        var wanted = volume.WantedBytesPerS;
        if (wanted > 0)
        {
            _users.Insert(_users.FindLastIndex(user => user.WantedBytesPerS <= wanted) + 1, (volume, wanted));
            _haveUsersChanged = true;
        }
    }
}
