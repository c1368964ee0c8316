namespace WalSweep.Tests.Engine.Naive;

/// <summary>
/// The position and rate of the head over the whole trial, across primaries. The ideal recovery is computed from it (spec/model.md
/// §11).
/// </summary>
internal sealed class HeadHistory(long horizon)
{
    private readonly double[] _onArrival = new double[horizon + 1];
    private readonly double[] _heads = new double[horizon + 1];
    private readonly double[] _admitted = new double[horizon + 1];
    private readonly double[] _highestAdmitted = new double[horizon + 1];
    private readonly double[] _highestBeforeNewHead = new double[horizon + 1];

    /// <summary>The head at a tick before anything happened at it; a new term may have begun then.</summary>
    public double HeadOnArrivalAt(long tick) => _onArrival[tick];

    /// <summary>The head at a tick, after all its events.</summary>
    public double HeadAt(long tick) => _heads[tick];

    /// <summary>The rate in force from a tick on until the next.</summary>
    public double AdmittedAt(long tick) => _admitted[tick];

    /// <summary>
    /// The highest rate during a tick, counting only moments at which the head was at its final position. It sets the size of a
    /// barrier.
    /// </summary>
    public double HighestAdmittedAt(long tick) => _highestAdmitted[tick];

    /// <summary>The same for the head that a tick began with, if a new term set it back.</summary>
    public double HighestAdmittedBeforeNewHeadAt(long tick) => _highestBeforeNewHead[tick];

    /// <summary>Records the head's new position and the rate at which it got there.</summary>
    public void Arrive(long tick, double head, double admitted)
    {
        _onArrival[tick] = _heads[tick] = head;
        Note(tick, head, admitted);
    }

    /// <summary>Records the head and its rate between two events of a tick. The last call wins.</summary>
    public void Note(long tick, double head, double admitted)
    {
        if (head != _heads[tick])
        {
            (_highestBeforeNewHead[tick], _highestAdmitted[tick]) = (_highestAdmitted[tick], 0);
        }

        _heads[tick] = head;
        _admitted[tick] = admitted;
        _highestAdmitted[tick] = Math.Max(_highestAdmitted[tick], admitted);
    }
}
