using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Sizing;

/// <summary>
/// Finds the least retention for each of many outages under each version. Results do not depend on the number of threads.
/// </summary>
internal static class SizingStudy
{
    /// <summary>Enough to find the size for 99 % within about 5 %.</summary>
    public const int Scenarios = 60_000;

    private const int _chunkSize = 512;

    /// <summary>Enough for an answer with three digits.</summary>
    private const double _tolerance = 1.0 / 512;

    private static readonly ParameterDefinition[] _limits =
        [RecoveryParameters.ReservationTtl, VolumeParameters.RetentionTime, VolumeParameters.WalCapacityBytes];

    /// <summary>Draws scenarios as a sweep would, ignoring the config's retention.</summary>
    public static IReadOnlyList<RetentionCurve> OfConfig(SweepConfig config, int scenarios, int threads, CancellationToken stop = default)
    {
        // Each version starts from the previous version's sizes.
        var sizes = new double[scenarios];
        return [.. config.Protocols.Select(version => Curve(version, config.CreateSource(version), sizes, threads, stop))];
    }

    private static RetentionCurve Curve(ProtocolVersion version, ScenarioSource source, double[] sizes, int threads, CancellationToken stop)
    {
        var count = sizes.Length;
        var obstacles = new Cause[count];
        var options = new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = stop };
        InParallel.For((count + _chunkSize - 1) / _chunkSize, options, part =>
        {
            var drawn = new ScenarioBuffer(source);
            var search = new LeastRetention(version, _tolerance);
            for (var index = part * _chunkSize; index < Math.Min(count, (part + 1) * _chunkSize); index++)
            {
                drawn.Draw(index);
                sizes[index] = search.Find(in drawn.Parameters, drawn.Faults, sizes[index]);
                obstacles[index] = search.Obstacle;
            }
        });
        var stuck = Enumerable.Range(0, count).Where(index => double.IsPositiveInfinity(sizes[index])).CountBy(index => obstacles[index])
            .ToDictionary();
        return new(version, [.. sizes], stuck);
    }

    /// <summary>
    /// How a version does with a config's current settings, and which other limits would defeat the advised retention. Each limit is
    /// tested alone, on a sample.
    /// </summary>
    public static SettingsToday Today(SweepConfig config, ProtocolVersion version, double retentionBytes)
    {
        const int Sample = 4000;
        const double Noticed = 0.01;
        var drawn = new ScenarioBuffer(config.CreateSource(version));
        var search = new LeastRetention(version, _tolerance);
        var (today, catchUpS) = (0, 0.0);
        var covered = new List<(ScenarioParameters Own, ScenarioParameters Free, Fault[] Timeline)>();
        for (var index = 0; index < Sample; index++)
        {
            drawn.Draw(index);
            var (parameters, timeline) = (drawn.Parameters, drawn.Faults);
            today += search.GetsThrough(in parameters, timeline) ? 1 : 0;
            var free = LeastRetention.Unlimited(in parameters);
            LeastRetention.SetSize(version, ref free, Math.Max(retentionBytes, parameters.CheckpointWindowBytes));
            if (search.GetsThrough(in free, timeline))
            {
                covered.Add((parameters, free, timeline.ToArray()));
                catchUpS = double.MaxNumber(catchUpS, search.Last.WorstRecoveryS);
            }
        }

        // Without a value, the limit is the config's own.
        int Through(ParameterDefinition limit, double? value) => covered.Count(scenario =>
        {
            limit.Field!.Value.Set(ref scenario.Free, value ?? limit.Field.Value.Get(ref scenario.Own));
            return search.GetsThrough(in scenario.Free, scenario.Timeline);
        });
        var inTheWay = from limit in LeastRetention.SizesDevice(version) ? [] : _limits
                       let through = Through(limit, null)
                       where through < covered.Count - (Noticed * Sample)
                       select new LimitInTheWay(
                           limit, (double)through / Sample, Least(limit, value => Through(limit, value) == covered.Count));
        return new((double)today / Sample, catchUpS, [.. inTheWay]);
    }

    /// <summary>The least value of a limit that is enough, within 1 %.</summary>
    private static double Least(ParameterDefinition limit, Predicate<double> isEnough)
    {
        var (low, high) = (limit.Min, limit.Max);
        while (high > 1.01 * low)
        {
            var middle = Math.Sqrt(low * high);
            (low, high) = isEnough(middle) ? (low, middle) : (middle, high);
        }

        return high;
    }
}

/// <summary>How a version does with a config's current settings.</summary>
/// <param name="Share">The share of outages that end without a rebuild.</param>
/// <param name="CatchUpS">The longest catch-up with the advised retention.</param>
/// <param name="InTheWay">Limits that would defeat a larger retention.</param>
internal sealed record SettingsToday(double Share, double CatchUpS, IReadOnlyList<LimitInTheWay> InTheWay);

/// <summary>A limit, the share of the outages that it lets through, and the value that would let all through.</summary>
internal sealed record LimitInTheWay(ParameterDefinition Limit, double Share, double Needed);
