using WalSweep.Questions.Nodes;
using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Server;

/// <summary>All scenarios of a server under one version and one choice of its link and schedule.</summary>
/// <param name="Version">The version.</param>
/// <param name="Choice">Its link, its schedule, and any compared values.</param>
/// <param name="Name">The schedule in words: "all at once" if no volume has to wait.</param>
/// <param name="Nodes">How it came back.</param>
internal sealed record ServerResult(ProtocolVersion Version, ServerChoice Choice, string Name, NodeResult Nodes)
{
    public double MedianS => Nodes.MedianS;

    /// <summary>What the results have in common that differ only in their version and schedule.</summary>
    public (double BandwidthBytesPerS, string Condition) Setting => (Choice.BandwidthBytesPerS, Choice.Condition);
}

/// <summary>Runs the same scenarios of a server under every version, link and schedule of its config.</summary>
internal sealed record ServerStudy(ServerSetup Setup, IReadOnlyList<ServerResult> Results)
{
    /// <summary>Schedules whose medians differ by less are equally fast.</summary>
    public const double EquallyFast = 1.05;

    /// <summary>Each outcome takes 56 bytes of memory.</summary>
    private const long _mostOutcomes = 10_000_000;

    public SweepConfig Config => Setup.Config;

    public int VolumeCount { get; } = Setup.VolumeCount;

    /// <summary>The results of each version and link, which differ only in their schedule.</summary>
    public List<List<ServerResult>> Groups =>
        [.. Results.GroupBy(result => (result.Version, result.Setting)).Select(group => group.ToList())];

    /// <summary>The group shown in pictures: V2, or else the last version, on the last link.</summary>
    public List<ServerResult> MainGroup => Groups.FindLast(group => group[0].Version == ProtocolVersion.V2) ?? Groups[^1];

    /// <summary>The groups of all versions on the link of <see cref="MainGroup"/>.</summary>
    public List<List<ServerResult>> MainLinkGroups => Groups.FindAll(group => group[0].Setting == MainGroup[0].Setting);

    /// <summary>
    /// Runs each choice under each version. Results do not depend on the number of threads. <paramref name="progress"/> receives the count
    /// of finished scenarios, on any thread.
    /// </summary>
    /// <exception cref="ConfigException">A choice cannot run, or the outcomes would not fit into memory.</exception>
    public static ServerStudy Run(ServerSetup setup, List<ServerChoice> choices, string path, ParallelOptions options, Action<int> progress)
    {
        var config = setup.Config;
        var most = _mostOutcomes / (config.Protocols.Count * choices.Count);
        if (config.Count > most)
        {
            var combinations = NumberText.Counted(config.Protocols.Count * choices.Count, "combination");
            throw Refusal(path, ConfigKeys.Count, $"with {combinations}, at most {NumberText.Count(most)} fit into memory");
        }

        List<ServerResult> results = [];
        List<(NodeSource Source, List<ServerResult> Results)> work = [];
        foreach (var same in choices.GroupBy(choice => (choice.BandwidthBytesPerS, choice.Condition)))
        {
            var sources = SourcesOf(setup, same.First(), path);
            foreach (var version in config.Protocols)
            {
                var own = ResultsToFill(setup, version, same);
                results.AddRange(own);
                work.Add((sources(version), [.. own.DistinctBy(result => result.Name)]));
            }
        }

        var done = 0;
        InParallel.For((int)config.Count, options, number =>
        {
            foreach (var (source, own) in work)
            {
                var scenario = source.Draw(number);
                foreach (var (version, choice, _, nodes) in own)
                {
                    var trial = new NodeTrial(version.Base, scenario, choice.BandwidthBytesPerS, choice.Schedule);
                    nodes.Outcomes[number] = trial.Run(options.CancellationToken);
                }
            }

            progress(Interlocked.Increment(ref done));
        });
        return new(setup, [.. config.Protocols.SelectMany(version => results.Where(result => result.Version == version))]);
    }

    /// <summary>A schedule in words, without the limits that the node never reaches.</summary>
    public static string NameOf(ServerSetup setup, ServerChoice choice)
    {
        var isEmpty = setup.Config.Specs.Support(WeatherParameters.OutageDiskLossProbability).Min == 1;
        var volumes = setup.Fleet is null ? setup.Config.Server!.Volumes.Count : NodeClass.MostVolumes(setup.ClassesWith(choice.Values));
        return choice.Schedule.For(volumes).InWords(isEmpty);
    }

    /// <summary>Among the schedules that are about fastest, the one that leaves volumes degraded the shortest.</summary>
    public static ServerResult BestOf(List<ServerResult> group) =>
        group.Where(one => one.MedianS <= EquallyFast * group.Min(other => other.MedianS)).MinBy(one => one.Nodes.DegradedS)!;

    public static ServerResult WorstOf(List<ServerResult> group) => group.MaxBy(one => (one.MedianS, one.Nodes.DegradedS))!;

    /// <summary>Simulates a scenario again, and returns what each volume did.</summary>
    public (NodeScenario Scenario, VolumeTrial[] Volumes) Replay(ServerResult result, int number)
    {
        var (version, choice, _, _) = result;
        var scenario = new NodeSource(Setup.ClassesWith(choice.Values), version).Draw(number);
        var trial = new NodeTrial(version.Base, scenario, choice.BandwidthBytesPerS, choice.Schedule, recordsSteps: true);
        trial.Run();
        return (scenario, trial.Volumes);
    }

    private static ConfigException Refusal(string path, string key, string problem) => new([new(new(path), key, problem)]);

    /// <summary>The built-in versions draw the same scenarios, so they share a source. Making one for a long list takes time.</summary>
    private static Func<ProtocolVersion, NodeSource> SourcesOf(ServerSetup setup, ServerChoice choice, string path)
    {
        var condition = choice.Condition.Length > 0 ? $" with {choice.Condition}" : "";
        ConfigException CannotRun(string reason) => Refusal(path, key: "", $"cannot run this node{condition}. {reason}");

        // A "server" block was checked when it was read.
        var isChecked = condition.Length == 0 && setup.Fleet is null;
        if (!isChecked && setup.WhyInvalid(choice.Values) is { } invalid)
        {
            throw CannotRun(invalid);
        }

        var classes = setup.ClassesWith(choice.Values);
        var shared = new NodeSource(classes, ProtocolVersion.V2);
        if (shared.WhyOverloaded() is { } overload)
        {
            throw CannotRun(overload);
        }

        return version => version is Variant ? new(classes, version) : shared;
    }

    /// <summary>Choices with the same name recover in the same way, so they share their outcomes.</summary>
    private static List<ServerResult> ResultsToFill(ServerSetup setup, ProtocolVersion version, IEnumerable<ServerChoice> choices)
    {
        var named = choices.Select(choice => (Choice: choice, Name: NameOf(setup, choice))).ToList();
        var names = named.Select(one => one.Name).Distinct();
        var nodes = names.ToDictionary(name => name, _ => new NodeResult(new NodeOutcome[setup.Config.Count]));
        return named.ConvertAll(one => new ServerResult(version, one.Choice, one.Name, nodes[one.Name]));
    }
}
