using WalSweep.Readers;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Sizing;

/// <summary>
/// The backlog that a replica still has when a logged outage begins: all that was written since it was last in sync, less what it has
/// replayed between its outages.
/// </summary>
internal sealed class CarriedBacklog
{
    /// <summary>How far back to look for an outage that a burst of writes has prolonged. It keeps the time linear.</summary>
    private const int _recentOutages = 16;

    private const int _none = -1;

    private readonly OutageTrials _trials;
    private readonly ObservedValues _log;
    private readonly Link[] _links;

    public CarriedBacklog(OutageTrials trials, ObservedValues log)
    {
        (_trials, _log) = (trials, log);
        _links = [.. Enumerable.Range(0, log.Values.Count).Select(Alone)];
        if (trials.ReplayBytesPerS <= trials.WriteBytesPerS)
        {
            // Not even one outage ends by replay alone.
            return;
        }

        var periods = log.Periods;
        var timed = Enumerable.Range(0, periods.Count).Where(index => periods[index].Host >= 0);
        foreach (var replica in timed.GroupBy(index => log.ReplicaOf(periods[index].Host)))
        {
            Chain(replica.OrderBy(index => periods[index].StartTicks));
        }
    }

    /// <summary>
    /// The outages' lengths. With steady writes, each includes the time in which its carried backlog was written. With a history that
    /// backlog depends on the start: see <see cref="BytesAt"/>.
    /// </summary>
    public List<double> LengthsS() =>
        _trials.Cluster.History is null ? [.. Enumerable.Range(0, _links.Length).Select(SteadyLengthS)] : _log.Values;

    /// <summary>The backlog of an outage that begins at this time of the write history.</summary>
    public double BytesAt(int index, double startS)
    {
        var (history, own) = (_trials.Cluster.History!, _links[index]);
        double Since(Link earlier)
        {
            // The history repeats, also backwards.
            var timeS = own.StartS - earlier.StartS;
            var fromS = startS - timeS + (Math.Ceiling(timeS / history.SpanS) * history.SpanS);
            return history.BytesIn(fromS, timeS) - (own.ReplayedBytes - earlier.ReplayedBytes);
        }

        var bytes = Math.Max(0, Since(_links[own.First]));
        var previous = own.Previous;
        for (var count = 0; count < _recentOutages && previous != _none; count++)
        {
            bytes = Math.Max(bytes, Since(_links[previous]));
            previous = _links[previous].Previous;
        }

        return bytes;
    }

    private static Link Alone(int index) => new(_none, index, StartS: 0, ReplayedBytes: 0);

    /// <summary>Links the outages of one replica, which are in the order of their starts.</summary>
    private void Chain(IEnumerable<int> outages)
    {
        var last = _none;
        foreach (var next in outages)
        {
            if (last == _none)
            {
                last = next;
                continue;
            }

            var (before, period) = (_log.Periods[last], _log.Periods[next]);
            if (period.EndTicks <= before.EndTicks)
            {
                // A row within another is about another host, or the same outage.
                continue;
            }

            // The longest outages end in a copy, which leaves no backlog.
            if (SteadyLengthS(last) <= WeatherParameters.Outage.Max)
            {
                _links[next] = After(last, next, Period.SecondsOf(period.StartTicks - before.EndTicks));
            }

            last = next;
        }
    }

    private Link After(int last, int next, double gapS)
    {
        var before = _links[last];
        var replayedBytes = _trials.ReplayBytesPerS * Math.Max(0, gapS - _trials.ReconnectS);
        var link = new Link(last, before.First, before.StartS + _log.Values[last] + gapS, before.ReplayedBytes + replayedBytes);
        return SteadyBytes(link) > 0 ? link : link with { First = next };
    }

    private double SteadyBytes(Link link)
    {
        var first = _links[link.First];
        return (_trials.WriteBytesPerS * (link.StartS - first.StartS)) - (link.ReplayedBytes - first.ReplayedBytes);
    }

    private double SteadyLengthS(int index) =>
        _log.Values[index] + (_links[index].First == index ? 0 : SteadyBytes(_links[index]) / _trials.WriteBytesPerS);

    /// <summary>An outage's place among those of its replica.</summary>
    /// <param name="Previous">The outage before it.</param>
    /// <param name="First">The last outage, up to this one, that began in sync at the mean write rate.</param>
    /// <param name="StartS">The time since the chain began.</param>
    /// <param name="ReplayedBytes">What the replica could have replayed in that time.</param>
    private readonly record struct Link(int Previous, int First, double StartS, double ReplayedBytes);
}
