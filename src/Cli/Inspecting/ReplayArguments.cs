using System.CommandLine;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Scenarios;
using WalSweep.Sweep.Space;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary>How <c>replay</c> and <c>diff</c> select a scenario: by its number in a sweep, or by a script's name or file.</summary>
internal static class ReplayArguments
{
    private const string _scenarioOption = "--scenario";

    public static Argument<string> Source()
    {
        var source = SweepArguments.Required(
            "DIR|CONFIG|SCRIPT",
            $"A scripted scenario (a file or a shipped name), or a results folder or config with {_scenarioOption}.",
            "a results folder, a sweep's configuration or a scripted scenario");
        source.Suggest(ShippedConfigs.ScenarioNames);
        return source;
    }

    public static Option<string?> Scenario() =>
        TextOption(_scenarioOption, "N", "The scenario's number in its sweep, from 0. Not for scripted scenarios.");

    /// <summary>Finds a scenario in a results folder, a config or a script.</summary>
    /// <exception cref="UsageException">The index does not fit the source.</exception>
    /// <exception cref="ConfigException">The source cannot be read.</exception>
    public static ReplaySubject Find(string word, string? index, ConfigChange[]? point = null, params ConfigChange[] changes)
    {
        string path = ShippedConfigs.PathOf(word);
        if (changes.Length > 0 && (Directory.Exists(path) || (File.Exists(path) && ScenarioReader.IsScenario(path))))
        {
            throw new UsageException($"--set: changes a sweep's config, and {word} is none");
        }

        if (point is [_, ..])
        {
            return index is null && !(File.Exists(path) && ScenarioReader.IsScenario(path))
                ? OnMap(word, path, [.. changes, .. point])
                : throw new UsageException($"--at: names a point on a sweep's map, so it takes neither a script nor {_scenarioOption}");
        }

        if (!Directory.Exists(path) && IsScript(path, index))
        {
            return index is null
                ? Scripted(word)
                : throw new UsageException($"{_scenarioOption}: only sweeps have numbered scenarios, and {word} is a scripted scenario; "
                    + $"leave {_scenarioOption} out");
        }

        var layout = Directory.Exists(path) ? new ResultsLayout(path) : null;
        var config = layout is null ? ConfigReader.LoadChanged(path, changes) : StoredSweep.ConfigOf(layout);
        return new(SweepReplay.Draw(config, IndexOf(index, word, config), word), layout, layout is null ? config.Warnings : []);
    }

    /// <summary>Looks up a version. <paramref name="argument"/> names the option in error messages.</summary>
    /// <exception cref="UsageException">The scenario cannot be run under it.</exception>
    public static ProtocolVersion VersionOf(string name, ReplaySubject subject, string argument) =>
        ProtocolVersion.Find(name, subject.Source.Protocols)
            ?? throw new UsageException(
                subject.Layout is { } layout && StoredSweep.ConfigOf(layout).Protocols.Any(version => version.IsCalled(name))
                    ? $"{argument}: only the program that defines {name} can simulate it"
                    : NotOneOf(argument, subject.Source.Protocols, name));

    /// <summary>If the file does not exist, an index implies a sweep.</summary>
    private static bool IsScript(string path, string? index) => File.Exists(path) ? ScenarioReader.IsScenario(path) : index is null;

    private static ReplaySubject OnMap(string word, string path, ConfigChange[] point)
    {
        var sweep = Directory.Exists(path) ? StoredSweep.ConfigOf(new(path), point) : ConfigReader.LoadChanged(path, point);
        var scenario = sweep.HeldAt(new OneCluster(sweep.Specs, sweep.Protocols, sweep.Map).Specs);
        return new(SweepReplay.OfPoint(scenario, word), null, []);
    }

    private static ReplaySubject Scripted(string word)
    {
        var scenario = ShippedConfigs.Scenarios([word])[0];
        return new(ScriptReplay.Of(scenario), null, scenario.Warnings);
    }

    public static long IndexOf(string? text, string word, SweepConfig config)
    {
        string last = (config.Count - 1).ToString(CultureInfo.InvariantCulture);
        return text is null
                ? throw new UsageException($"{word} has more than one scenario: choose one with {_scenarioOption}, from 0 to {last}")
            : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long scenario) && scenario < config.Count ? scenario
            : throw new UsageException($"{_scenarioOption}: expected a whole number from 0 to {last}, found \"{text}\"");
    }
}

/// <summary>A scenario to replay, with either its results folder or the warnings from its file.</summary>
internal sealed record ReplaySubject(ReplaySource Source, ResultsLayout? Layout, IReadOnlyList<ConfigError> Warnings)
{
    /// <summary>Warns if the stored results have another model version. Replays always use the current one.</summary>
    public void WarnOfOtherModel(Streams streams)
    {
        if (Source is SweepReplay { StoredModelVersion: not Simulation.ModelVersion and var stored } && Layout is not null)
        {
            streams.Say($"warning: {Layout.Root} has model version {stored}. This is a new simulation with model version "
                + $"{Simulation.ModelVersion}, so it may differ from the stored results.");
        }
    }
}
