using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Sizing;

/// <summary>The retentions that a cluster's outages need. Results do not depend on the number of threads.</summary>
internal sealed class SizedOutages
{
    /// <summary>Start times in a history that are ranked by formula.</summary>
    private const int _rankedStarts = 50_000;

    /// <summary>How many of those are simulated, evenly spaced by rank and including the worst.</summary>
    private const int _simulatedStarts = 2_000;

    /// <summary>Above this many outages a coarser tolerance is used, which halves the time.</summary>
    private const int _coarseAboveOutages = 10_000;

    /// <summary>Its multiples spread evenly over a history, and never align with a daily job.</summary>
    private const double _goldenRatio = 0.6180339887498949;

    private readonly SizedOutage[] _all;

    private SizedOutages(ProtocolVersion version, SizedOutage[] all)
    {
        _all = all;
        var obstacles = Uncovered.CountBy(outage => outage.Obstacle);
        var tooLong = all.Count(outage => outage.IsTooLong);
        Curve = new(version, Array.ConvertAll(all, outage => outage.Bytes), obstacles.ToDictionary()) { TooLong = tooLong };
    }

    public RetentionCurve Curve { get; }

    /// <summary>The longest outage that can be simulated but that no retention covers, or null.</summary>
    public SizedOutage? LongestUncovered => Uncovered.Cast<SizedOutage?>().MaxBy(outage => outage!.Value.LengthS);

    private IEnumerable<SizedOutage> Uncovered => _all.Where(outage => double.IsPositiveInfinity(outage.Bytes) && !outage.IsTooLong);

    /// <summary>Solves each outage. With a history of writes, each may begin at any moment of it.</summary>
    public static SizedOutages Of(
        OutageTrials trials, IReadOnlyList<double> outagesS, int threads, CarriedBacklog? carried = null, CancellationToken stop = default)
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = stop };
        var outages = trials.Cluster.History is null
            ? Array.ConvertAll([.. outagesS], lengthS => new SizedOutage(lengthS))
            : Starts(trials, outagesS, carried, options);
        var tolerance = outages.Length > _coarseAboveOutages ? 1.0 / 512 : trials.Cluster.History is null ? 0 : 1e-5;
        if (outages is [var only])
        {
            // Starting threads would take longer than the trials.
            return new(trials.Cluster.Version, [trials.Size(only, tolerance)]);
        }

        InParallel.For(outages.Length, options, index => outages[index] = trials.Size(outages[index], tolerance));
        return new(trials.Cluster.Version, outages);
    }

    /// <summary>The likely worst starts: the busiest stretch, and a return just as the peak begins or ends.</summary>
    public static SizedOutage[] LikelyWorstStarts(OutageTrials trials, double lengthS)
    {
        if (trials.Cluster.History is not { } history)
        {
            return [new(lengthS)];
        }

        var (awayS, peak) = (lengthS + trials.ReconnectS, history.Peak);
        double[] startsS = [history.BusiestStart(awayS), peak.StartS - awayS, peak.StartS + peak.LengthS - awayS];
        return [.. startsS.Select(startS => new SizedOutage(lengthS, Math.Clamp(startS, 0, Math.Max(0, history.SpanS - lengthS))))];
    }

    /// <summary>The covered outage that needs the most WAL, combined with the longest covered catch-up.</summary>
    public SizedOutage Deciding(double retentionBytes)
    {
        var covered = _all.Where(outage => outage.Bytes <= retentionBytes);

        // Among equal starts, the exact one from LikelyWorstStarts comes last.
        var most = covered.Max(outage => outage.Bytes);
        var deciding = covered.Last(outage => outage.Bytes >= most * (1 - 1e-4));
        return deciding with
        {
            Bytes = most,
            CatchUpS = covered.Max(outage => outage.CatchUpS),
            HeldBackS = covered.Max(outage => outage.HeldBackS),
        };
    }

    private static SizedOutage[] Starts(
        OutageTrials trials, IReadOnlyList<double> outagesS, CarriedBacklog? carried, ParallelOptions options)
    {
        var history = trials.Cluster.History!;
        var byLength = Enumerable.Range(0, outagesS.Count).OrderBy(index => outagesS[index]).ToArray();
        SizedOutage WithBacklog(SizedOutage outage, int index) =>
            carried is null ? outage : outage with { Logged = (index, carried.BytesAt(index, outage.StartS)) };
        SizedOutage[] Ranked(bool atSamples)
        {
            var ranked = new SizedOutage[_rankedStarts];
            InParallel.For(ranked.Length, options, index =>
            {
                // An outage longer than the history wraps around.
                var logged = byLength[(int)((index + 0.5) * byLength.Length / ranked.Length)];
                var lengthS = outagesS[logged];
                var startS = index * _goldenRatio % 1 * (lengthS <= history.SpanS ? history.SpanS - lengthS : history.SpanS);
                var outage = WithBacklog(new(lengthS, atSamples ? history.SampleBefore(startS) : startS), logged);
                ranked[index] = outage with { Bytes = trials.Estimate(outage) };
            });
            return [.. ranked.OrderBy(outage => outage.Bytes).Chunk(_rankedStarts / _simulatedStarts).Select(chunk => chunk[^1])];
        }

        // The timing of writes between samples is unknown. So at each rank, take the worse of starting at any moment and starting at a
        // sample.
        SizedOutage[] chosen = [.. Ranked(atSamples: false).Zip(Ranked(atSamples: true), (any, at) => any.Bytes > at.Bytes ? any : at)];
        var ofLongest = LikelyWorstStarts(trials, outagesS[byLength[^1]]).Select(outage => WithBacklog(outage, byLength[^1]));
        var worst = ofLongest.Append(chosen[^1]).Select(outage => trials.Size(outage)).ToList();
        chosen[^1] = worst.Find(outage => outage.Bytes >= worst.Max(other => other.Bytes) * (1 - 1e-5));
        return chosen;
    }
}
