using WalSweep.Readers;

namespace WalSweep.Questions.Sizing;

/// <summary>
/// The backlog that a replica still has when a logged outage begins: all that was written since it was last in sync, less what it has
/// replayed between its outages.
/// </summary>
internal sealed class CarriedBacklog
{
    private const int _none = -1;

    private readonly OutageTrials _trials;
    private readonly ObservedValues _log;
    private readonly Link[] _links;

    /// <summary>The outages that may carry a backlog or leave one, replica by replica and in the order of their starts.</summary>
    private readonly List<int> _chained = [];

    public CarriedBacklog(OutageTrials trials, ObservedValues log)
    {
        (_trials, _log) = (trials, log);
        _links = [.. log.Values.Select((_, index) => new Link(Place: _none, Earlier: 0, index, StartS: 0, ReplayedBytes: 0))];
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
        double ReplayedSince(int place) => own.ReplayedBytes - _links[_chained[place]].ReplayedBytes;
        double WrittenSince(int place)
        {
            // The history repeats, also backwards.
            var timeS = own.StartS - _links[_chained[place]].StartS;
            var fromS = startS - timeS + (Math.Ceiling(timeS / history.SpanS) * history.SpanS);
            return history.BytesIn(fromS, timeS);
        }

        // The backlog is the largest value of writes minus replay since any earlier outage. For a range of outages, that cannot exceed
        // the writes since its first minus the replay since its last. This rules out most ranges, unless the replay only just keeps up.
        var mostBytes = 0.0;
        void Search(int first, int last, double writtenBytes)
        {
            mostBytes = Math.Max(mostBytes, writtenBytes - ReplayedSince(first));
            if (first < last && writtenBytes - ReplayedSince(last) > mostBytes)
            {
                var middle = (first + last) / 2;
                Search(middle + 1, last, WrittenSince(middle + 1));
                Search(first, middle, writtenBytes);
            }
        }

        if (own.Earlier > 0)
        {
            var first = own.Place - own.Earlier;
            Search(first, own.Place - 1, WrittenSince(first));
        }

        return mostBytes;
    }

    /// <summary>Links the outages of one replica, which are in the order of their starts.</summary>
    private void Chain(IEnumerable<int> outages)
    {
        var last = _none;
        foreach (var next in outages)
        {
            // An outage that lies within the previous one adds no backlog.
            if (last != _none && _log.Periods[next].EndTicks <= _log.Periods[last].EndTicks)
            {
                continue;
            }

            // The longest outages end in a copy, which leaves no backlog.
            if (last != _none && SteadyLengthS(last) <= SizedOutage.LongestS)
            {
                _links[next] = After(last, next);
            }

            _chained.Add(next);
            last = next;
        }
    }

    private Link After(int last, int next)
    {
        var before = _links[last];
        var gapS = Period.SecondsOf(_log.Periods[next].StartTicks - _log.Periods[last].EndTicks);
        var replayedBytes = _trials.ReplayBytesPerS * Math.Max(0, gapS - _trials.ReconnectS);
        var startS = before.StartS + _log.Values[last] + gapS;
        var link = new Link(_chained.Count, before.Earlier + 1, before.First, startS, before.ReplayedBytes + replayedBytes);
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
    /// <param name="Place">Its index in <see cref="_chained"/>, if it has earlier outages; otherwise −1.</param>
    /// <param name="Earlier">How many outages before it may have left a backlog.</param>
    /// <param name="First">The last outage, up to this one, that began in sync at the mean write rate.</param>
    /// <param name="StartS">The time since the chain began.</param>
    /// <param name="ReplayedBytes">What the replica could have replayed in that time.</param>
    private readonly record struct Link(int Place, int Earlier, int First, double StartS, double ReplayedBytes);
}
