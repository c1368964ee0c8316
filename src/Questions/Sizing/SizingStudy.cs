using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Sizing;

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

    /// <summary>Draws scenarios as a sweep would, ignoring the config's retention.</summary>
    public static IReadOnlyList<RetentionCurve> OfConfig(SweepConfig config, int scenarios, CancellationToken stop = default)
    {
        // Each version starts from the previous version's sizes.
        var sizes = new double[scenarios];
        return [.. config.Protocols.Select(version => Curve(version, config.CreateSource(version), sizes, stop))];
    }

    private static RetentionCurve Curve(ProtocolVersion version, ScenarioSource source, double[] sizes, CancellationToken stop)
    {
        var count = sizes.Length;
        var obstacles = new Cause[count];
        var options = new ParallelOptions { MaxDegreeOfParallelism = InParallel.Threads, CancellationToken = stop };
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
}
