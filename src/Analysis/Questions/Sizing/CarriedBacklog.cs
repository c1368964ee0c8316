using WalSweep.Readers;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Sizing;

/// <summary>
/// An outage that begins before its host has caught up counts as longer. Its backlog is all that was written since the host was last in
/// sync, less what it replayed between the outages.
/// </summary>
internal sealed class CarriedBacklog(OutageTrials trials)
{
    /// <summary>More are merged into one. That can only overstate the backlog, and keeps the time linear in the log's length.</summary>
    private const int _mostSpells = 16;

    private readonly BusiestWrites _writes = new(trials.Cluster.History, trials.WriteBytesPerS);

    private List<(double ShorterS, double LongerS)> BurstLengths => field ??= _writes.LengthsAbove(trials.ReplayBytesPerS);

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
        foreach (var replica in timed.GroupBy(index => log.ReplicaOf(periods[index].Host)))
        {
            var inOrder = replica.OrderBy(index => periods[index].StartTicks).ToList();
            List<Spell> spells = [];
            foreach (var (last, next) in inOrder.Zip(inOrder.Skip(1)))
            {
                // The longest outages end in a copy. Rows that overlap but were not joined are from different hosts.
                var gapS = Period.SecondsOf(periods[next].StartTicks - periods[last].EndTicks);
                var startsAfresh = lengthsS[last] > WeatherParameters.Outage.Max || gapS < 0;
                spells = startsAfresh ? [] : StillBehind(spells, log.Values[last], gapS);
                lengthsS[next] = LengthWith(spells, log.Values[next]);
            }
        }

        return lengthsS;
    }

    /// <summary>The spells that may outlast one more outage and the gap after it.</summary>
    private List<Spell> StillBehind(List<Spell> spells, double outageS, double gapS)
    {
        var replayedBytes = trials.ReplayBytesPerS * Math.Max(0, gapS - trials.ReconnectS);
        var longer = spells.Append(default).Select(spell => new Spell(spell.LengthS + outageS + gapS, spell.ReplayedBytes + replayedBytes));
        List<Spell> behind = [.. longer.Where(spell => BacklogAfter(spell, 0) > 0)];
        return behind.Count <= _mostSpells ? behind : [new(0, -behind.Max(spell => BacklogAfter(spell, 0)))];
    }

    private double LengthWith(List<Spell> spells, double outageS)
    {
        if (spells.Count == 0)
        {
            return outageS;
        }

        var backlogBytes = spells.Max(spell => PeakAfter(spell, outageS + trials.ReconnectS));
        return Math.Max(outageS, _writes.TimeFor(backlogBytes) - trials.ReconnectS);
    }

    /// <summary>A burst that outruns the replay raises the backlog further after the host is back.</summary>
    private double PeakAfter(Spell spell, double awayS)
    {
        var peakBytes = BacklogAfter(spell, awayS);
        foreach (var (shorterS, longerS) in BurstLengths)
        {
            peakBytes = Math.Max(peakBytes, BacklogAfter(spell, awayS + longerS) - (trials.ReplayBytesPerS * shorterS));
        }

        return peakBytes;
    }

    private double BacklogAfter(Spell spell, double awayS) => _writes.MostIn(spell.LengthS + awayS) - spell.ReplayedBytes;

    /// <summary>
    /// The time from an earlier outage's start until now, if the host was behind throughout. With bursts of writes, any earlier outage
    /// can be the one that leaves the largest backlog.
    /// </summary>
    private readonly record struct Spell(double LengthS, double ReplayedBytes);
}
