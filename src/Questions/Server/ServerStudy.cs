using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Server;

/// <summary>All scenarios of a server under one version, link and schedule.</summary>
internal sealed record ServerResult(ProtocolVersion Version, double BandwidthBytesPerS, Schedule Schedule, ServerOutcome[] Outcomes)
{
    /// <summary>The schedule in words: "all at once" if no volume has to wait.</summary>
    public string Name { get; init; } = Schedule.InWords(isServerEmpty: false);

    public double MedianS => WholeS(500);

    public double NeverWholeShare => Outcomes.Average(outcome => double.IsInfinity(outcome.WholeS) ? 1.0 : 0);

    public double DegradedS => Outcomes.Average(outcome => outcome.DegradedS);

    public double BlockedS => Outcomes.Average(outcome => outcome.BlockedS);

    public double Copied => Outcomes.Average(outcome => outcome.Copied);

    public double CopiedForWaiting => Outcomes.Average(outcome => outcome.CopiedForWaiting);

    /// <summary>The 95 % interval of the median. An end is NaN if there are too few scenarios.</summary>
    public Interval MedianIntervalS =>
        new AllRecoveries(Outcomes.Length, 0, Outcomes.Length).QuantileInterval(500, rank => new(SortedS[rank - 1], SortedS[rank - 1]));

    private double[] SortedS => field ??= [.. Outcomes.Select(outcome => outcome.WholeS).Order()];

    /// <summary>A quantile of the time until all volumes are in sync. A server that never gets there ranks last.</summary>
    public double WholeS(int perMille) => SortedS[QuantileRanks.Nearest(Outcomes.Length, perMille) - 1];
}

/// <summary>Runs the same scenarios of a server under every version, link and schedule of its config.</summary>
internal sealed record ServerStudy(SweepConfig Config, IReadOnlyList<ServerResult> Results)
{
    /// <summary>Schedules whose medians differ by less are equally fast.</summary>
    public const double EquallyFast = 1.05;

    /// <summary>Each outcome takes 32 bytes of memory.</summary>
    private const long _mostOutcomes = 10_000_000;

    public int VolumeCount => Config.Server!.Volumes.Count;

    /// <summary>The results of each version and link, which differ only in their schedule.</summary>
    public List<List<ServerResult>> Groups =>
        [.. Results.GroupBy(result => (result.Version, result.BandwidthBytesPerS)).Select(group => group.ToList())];

    /// <summary>The group shown in pictures: V2, or else the last version, on the fastest link.</summary>
    public List<ServerResult> MainGroup => Groups.FindLast(group => group[0].Version == ProtocolVersion.V2) ?? Groups[^1];

    /// <summary>The groups of all versions on the link of <see cref="MainGroup"/>.</summary>
    public List<List<ServerResult>> MainLinkGroups =>
        Groups.FindAll(group => group[0].BandwidthBytesPerS == MainGroup[0].BandwidthBytesPerS);

    /// <summary>
    /// Runs a config with a server. Results do not depend on the number of threads. <paramref name="progress"/> receives the count of
    /// finished scenarios, on any thread.
    /// </summary>
    /// <exception cref="ConfigException">The outcomes would not fit into memory.</exception>
    public static ServerStudy Run(SweepConfig config, string path, ParallelOptions options, Action<int> progress)
    {
        var server = config.Server!;
        var combinations = (from version in config.Protocols
                            from bandwidth in server.BandwidthsBytesPerS
                            from order in server.Orders
                            from atOnce in server.AtOnce
                            select (Version: version, Bandwidth: bandwidth, Schedule: new Schedule(order, atOnce))).ToList();
        var most = _mostOutcomes / combinations.Count;
        if (config.Count > most)
        {
            var problem = $"with {NumberText.Counted(combinations.Count, "combination")}, at most {NumberText.Count(most)} fit into memory";
            throw new ConfigException([new(new(path), ConfigKeys.Count, problem)]);
        }

        var isEmpty = config.Specs.Support(WeatherParameters.DiskLossProbability).Min == 1;

        // If no volume waits for its turn, the order and the limit do not matter.
        var results = combinations.ConvertAll(one => new ServerResult(
            one.Version, one.Bandwidth, one.Schedule, new ServerOutcome[config.Count])
        {
            Name = (one.Schedule.AtOnce < server.Volumes.Count ? one.Schedule : new(default, double.PositiveInfinity)).InWords(isEmpty),
        });
        var alike = results.GroupBy(one => (one.Version, one.BandwidthBytesPerS, one.Name)).GroupBy(same => same.Key.Version as Variant)
            .Select(ofVariant => (Draw: ServerScenario.SourceOf(config, ofVariant.Key), Groups: ofVariant.ToList())).ToList();
        var done = 0;
        InParallel.For((int)config.Count, options, () => new ServerTrial(server.Volumes.Count), (trial, number) =>
        {
            foreach (var (draw, groups) in alike)
            {
                var scenario = draw(number);
                foreach (var same in groups)
                {
                    var (version, bandwidth, schedule, _) = same.First();
                    var outcome = trial.Run(version.Base, scenario, bandwidth, schedule, options.CancellationToken);
                    foreach (var result in same)
                    {
                        result.Outcomes[number] = outcome;
                    }
                }
            }

            progress(Interlocked.Increment(ref done));
        });
        return new(config, results);
    }

    /// <summary>Among the schedules that are about fastest, the one that leaves volumes degraded the shortest.</summary>
    public static ServerResult BestOf(List<ServerResult> group) =>
        group.Where(one => one.MedianS <= EquallyFast * group.Min(other => other.MedianS)).MinBy(one => one.DegradedS)!;

    public static ServerResult WorstOf(List<ServerResult> group) => group.MaxBy(one => (one.MedianS, one.DegradedS))!;

    /// <summary>Simulates a scenario again, and returns what each volume did.</summary>
    public (ServerScenario Scenario, Volume[] Volumes) Replay(ServerResult result, int number)
    {
        var (scenario, trial) = (ServerScenario.SourceOf(Config, result.Version as Variant)(number), new ServerTrial(VolumeCount));
        Array.ForEach(trial.Volumes, volume => volume.Steps = []);
        trial.Run(result.Version.Base, scenario, result.BandwidthBytesPerS, result.Schedule);
        return (scenario, trial.Volumes);
    }
}
