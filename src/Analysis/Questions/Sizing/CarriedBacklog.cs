using WalSweep.Readers;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Sizing;

/// <summary>An outage that begins before its host has caught up counts as longer, by the seconds of writes still to replay.</summary>
internal sealed class CarriedBacklog(OutageTrials trials)
{
    private readonly Dictionary<int, double> _busiestRates = [];

    /// <summary>For each outage of a log, the length of a single outage that leaves the same backlog.</summary>
    public List<double> LengthsOf(ObservedValues log)
    {
        List<double> lengthsS = [.. log.Values];
        if (trials.ReplayBytesPerS <= trials.WriteBytesPerS)
        {
            // Not even one outage ends by replay alone.
            return lengthsS;
        }

        var periods = log.Periods;
        var timed = Enumerable.Range(0, periods.Count).Where(index => periods[index].Host >= 0);
        foreach (var host in timed.GroupBy(index => periods[index].Host))
        {
            var inOrder = host.OrderBy(index => periods[index].StartTicks).ToList();
            foreach (var (last, next) in inOrder.Zip(inOrder.Skip(1)))
            {
                var gapS = Period.SecondsOf(periods[next].StartTicks - periods[last].EndTicks);
                lengthsS[next] += LeftAfter(lengthsS[last], gapS);
            }
        }

        return lengthsS;
    }

    private double LeftAfter(double outageS, double gapS)
    {
        // The longest outages end in a copy. Rows that overlap but were not joined are from different hosts.
        if (outageS > WeatherParameters.Outage.Max || gapS < 0)
        {
            return 0;
        }

        var waitS = Math.Min(gapS, trials.ReconnectS);
        var gainPerS = (trials.ReplayBytesPerS / WriteRateOver(outageS + gapS)) - 1;
        return Math.Max(0, outageS + waitS - (gainPerS * (gapS - waitS)));
    }

    /// <summary>The highest mean rate over such a time. Rounding it down to a power of 2 saves searching the history each time.</summary>
    private double WriteRateOver(double timeS)
    {
        if (trials.Cluster.History is not { } history || timeS >= history.SpanS)
        {
            return trials.WriteBytesPerS;
        }

        var exponent = Math.ILogB(Math.Max(1, timeS));
        if (!_busiestRates.TryGetValue(exponent, out var rate))
        {
            var roundedS = Math.ScaleB(1, exponent);
            rate = history.BytesIn(history.BusiestStart(roundedS), roundedS) / roundedS;
            _busiestRates[exponent] = rate;
        }

        return rate;
    }
}
