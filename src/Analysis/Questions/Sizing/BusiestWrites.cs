using WalSweep.Readers;

namespace WalSweep.Analysis.Sizing;

/// <summary>
/// The most that is written in a given time, at any start. Without a history, writes come at <paramref name="steadyPerS"/>. A history is
/// searched only for a few lengths, so the answers for other lengths are bounds on the safe side.
/// </summary>
internal sealed class BusiestWrites(WriteHistory? history, double steadyPerS)
{
    /// <summary>The searched lengths are 1 s, and each this many times the one before.</summary>
    private const double _growth = 1.125;

    private const double _longestS = 1e9;

    private static readonly double[] _lengthsS = [.. SearchedLengths()];

    private readonly double?[] _startsS = new double?[_lengthsS.Length], _bytes = new double?[_lengthsS.Length];

    /// <summary>No interval of this length has more bytes.</summary>
    public double MostIn(double lengthS)
    {
        if (history is null || lengthS >= _lengthsS[^1])
        {
            return steadyPerS * lengthS;
        }

        if (lengthS <= _lengthsS[0])
        {
            return history.Peak.BytesPerS * lengthS;
        }

        // The interval fits into the next longer one, and it is the next shorter one plus a rest.
        var found = Array.BinarySearch(_lengthsS, lengthS);
        var shorter = found >= 0 ? found : ~found - 1;
        return Math.Min(BytesAt(shorter + 1), BytesAt(shorter) + MostIn(lengthS - _lengthsS[shorter]));
    }

    /// <summary>Some interval of this length has at least these bytes.</summary>
    public double TimeFor(double bytes)
    {
        var steadyS = bytes / steadyPerS;
        if (history is null || steadyS >= _lengthsS[^1])
        {
            return steadyS;
        }

        var index = Array.FindIndex(_lengthsS, lengthS => lengthS >= steadyS);
        while (index + 1 < _lengthsS.Length && BytesAt(index) < bytes)
        {
            index++;
        }

        while (index > 0 && BytesAt(index - 1) >= bytes)
        {
            index--;
        }

        return ClusterAdvice.Least(0, _lengthsS[index], lengthS => history.BytesIn(StartAt(index), lengthS) >= bytes);
    }

    /// <summary>The ranges of lengths over which the writes can average more than a rate.</summary>
    public List<(double ShorterS, double LongerS)> LengthsAbove(double bytesPerS)
    {
        if (history is null || history.Peak.BytesPerS <= bytesPerS)
        {
            return [];
        }

        var ranges = _lengthsS.Prepend(0).Zip(_lengthsS).TakeWhile(range => range.First < history.SpanS);
        return [.. ranges.Where(range => MostIn(range.Second) > bytesPerS * range.First)];
    }

    private static IEnumerable<double> SearchedLengths()
    {
        for (var lengthS = 1.0; lengthS < _longestS; lengthS *= _growth)
        {
            yield return lengthS;
        }
    }

    private double StartAt(int index) => _startsS[index] ??= history!.BusiestStart(_lengthsS[index]);

    private double BytesAt(int index) => _bytes[index] ??= history!.BytesIn(StartAt(index), _lengthsS[index]);
}
