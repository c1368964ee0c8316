using System.CommandLine;
using WalSweep.Analysis.Studies;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Scenarios;
using WalSweep.Sweep.Space;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary>The config argument and its overrides, <c>--count</c>, <c>--protocols</c> and <c>--set</c>.</summary>
internal sealed class ConfigArguments(Argument<string> path)
{
    private const string _countOption = "--count";
    private const string _setOption = "--set";

    private readonly Option<string?> _count = CountOption();
    private readonly Option<string?> _protocols = ProtocolsOption("[default: those of the config]");

    /// <summary>Whether the config must have a "server" block. Otherwise it must not.</summary>
    public bool IsOfServer { get; init; }

    /// <summary>False if the command decides how many scenarios to simulate.</summary>
    public bool HasCount { get; init; } = true;

    /// <summary>False if the command has other arguments for versions.</summary>
    public bool HasProtocols { get; init; } = true;

    /// <summary>Null if the command has no <c>--compare</c>.</summary>
    public CompareOption? Compare { get; init; }

    public string SetExample { get; init; } = "retention_bytes=1GiB";

    private Option<string[]> Set => field ??= AssignmentOption(_setOption, "Overrides a parameter or config key", SetExample);

    /// <summary>The option <c>--protocols</c>. Its names are checked later, because a file may define variants.</summary>
    public static Option<string?> ProtocolsOption(string ifAbsent)
    {
        var option = TextOption(
            ConfigChange.ProtocolsOption, "v,v", $"Versions or variants to run, separated by commas, such as v1_5,v2. {ifAbsent}");
        option.CompletionSources.Add(Suggestions.Versions);
        return option;
    }

    public void AddTo(Command command)
    {
        command.Add(path);
        if (HasCount)
        {
            command.Add(_count);
        }

        if (HasProtocols)
        {
            command.Add(_protocols);
        }

        command.Add(Set);
        if (Compare is not null)
        {
            command.Add(Compare);
        }
    }

    /// <summary>The config as the user named it.</summary>
    public string WordIn(ParseResult call) => call.GetRequiredValue(path);

    public string PathIn(ParseResult call)
    {
        string word = WordIn(call);
        return ShippedConfigs.FindFile(word) ?? word;
    }

    /// <summary>Reads the config, applies the overrides and prints warnings.</summary>
    /// <exception cref="ConfigException">The config is invalid.</exception>
    /// <exception cref="UsageException">The file is a scripted scenario.</exception>
    public SweepConfig Load(ParseResult call, Streams streams)
    {
        var config = Read(call);
        streams.Warn(config.Warnings);
        return config;
    }

    /// <summary>Also chooses the results folder, and warns of clusters that can never recover.</summary>
    /// <inheritdoc cref="Load"/>
    public SweepToRun LoadToRun(ParseResult call, string? folder, Streams streams)
    {
        var changes = ChangesIn(call);
        SweepConfig ReadWithComparedValues()
        {
            try
            {
                changes = [.. ChangesIn(call), .. Compare?.ChangesIn(call, ChangesIn(call), () => Read(call)) ?? []];
                return Read(call, changes);
            }
            catch (ConfigException refusal) when (Compare?.WordsIn(call) is [_, ..] words
                && refusal.Errors.All(error => error.NeedsSeparateRuns))
            {
                var commands = SeparateRuns.For(call, WordIn(call), Read(call), words);
                const string Remedy = "To compare two setups, run each with --set, and then use diff";
                var ending = commands is null ? "." : $":{commands}";
                throw new UsageException($"{CompareTerm.Option}: {refusal.Errors[0].Message}\n{Remedy}{ending}");
            }
        }

        var config = ReadWithComparedValues();
        string root = SweepArguments.FolderFor(config.Name, folder);
        var question = Compare?.QuestionIn(call, config);
        streams.Warn(config.Warnings);

        // A comparison warns for each of its values instead.
        var warnings = question is null ? UnworkableClusters.Warnings(config, UnworkableClusters.PlansReplayOnMap(config)) : [];
        streams.Say(warnings.Select(warning => $"warning: {warning}"));
        return new(config, root, changes.Any(change => change.Origin != _countOption) ? root : PathIn(call)) { Question = question };
    }

    public ConfigChange[] ChangesIn(ParseResult call) =>
    [
        .. (call.GetValue(Set) ?? []).Select(SettingOf),
        .. call.GetValue(_count) is { } count ? [new ConfigChange(_countOption, ConfigKeys.Count, count)] : Array.Empty<ConfigChange>(),
        .. call.GetValue(_protocols) is { } names ? [ConfigChange.OfVersions(names)] : Array.Empty<ConfigChange>(),
    ];

    /// <summary>Like <see cref="Load"/>, but prints no warnings.</summary>
    public SweepConfig Read(ParseResult call) => Read(call, ChangesIn(call));

    /// <summary>For a command that runs no sweep. The config then needs no name and count, and JSON stands in for a missing one.</summary>
    public SweepConfig ReadWithoutSweep(ParseResult call, string ifAbsent)
    {
        ConfigChange[] all = [new(_setOption, ConfigKeys.Name, "unnamed"), new(_countOption, ConfigKeys.Count, "1"), .. ChangesIn(call)];
        return call.GetValue(path) is null ? ConfigReader.ParseChanged(ifAbsent, _setOption, all) : Read(call, all);
    }

    private SweepConfig Read(ParseResult call, ConfigChange[] all)
    {
        string file = PathIn(call);
        try
        {
            return IsOfServer ? ConfigReader.LoadServer(file, all, setting => CommandWith(call, setting))
                : ConfigReader.LoadChanged(file, all);
        }
        catch (ConfigException) when (File.Exists(file) && ScenarioReader.IsScenario(file))
        {
            string word = WordIn(call);
            throw new UsageException($"{word} is a scripted scenario, not a sweep. To simulate it: {CommandText.Of("compare", word)}");
        }
    }

    /// <summary>A short key gets its section here, so that both spellings give the same sweep and results folder.</summary>
    public static ConfigChange SettingOf(string assignment)
    {
        var sides = assignment.Split('=', 2);
        return new(_setOption, ConfigChange.WithSection(sides[0]), sides[1]);
    }

    /// <summary>The same command, with a setting in place of those for its key.</summary>
    private static string CommandWith(ParseResult call, string setting)
    {
        var assignment = OperatingSystem.IsWindows() ? ShellText.WithSingleQuotes(setting) : setting;
        return CommandText.Of(WordsWith(call, SettingOf(assignment)));
    }

    /// <summary>The words of the same command, with some overrides in place of those for their keys.</summary>
    public static string[] WordsWith(ParseResult call, params ConfigChange[] changes)
    {
        var words = call.Tokens.Select(token => token.Value).ToList();
        for (int at = words.Count - 2; at >= 0; at--)
        {
            string? key = words[at] switch
            {
                _setOption => ConfigChange.WithSection(words[at + 1].Split('=')[0]),
                _countOption => ConfigKeys.Count,
                ConfigChange.ProtocolsOption => ConfigKeys.Protocols,
                _ => null,
            };
            if (key is not null && changes.Any(change => $"{key}.".StartsWith($"{change.Path}.", StringComparison.Ordinal)))
            {
                words.RemoveRange(at, 2);
            }
        }

        static string[] WordsOf(ConfigChange change) => change.Origin switch
        {
            _countOption => [_countOption, change.Value],
            ConfigChange.ProtocolsOption => change.Arguments,
            _ => [_setOption, $"{ConfigChange.WithoutSection(change.Path)}={change.Value}"],
        };
        return [.. words, .. changes.SelectMany(WordsOf)];
    }

    private static Option<string?> CountOption() =>
        TextOption(_countOption, "n", "Number of scenarios, such as 200k. Overrides the config.").Expecting(
            FormattableString.Invariant($"a whole number from 1 to {SweepConfig.MaxCount:#,0}, such as 1000000, 1e6, 1M or 200k"),
            text => ParseCount(text) >= 1);

    /// <summary>A whole number from 0 to <see cref="SweepConfig.MaxCount"/>, or null.</summary>
    public static long? ParseCount(string text) =>
        Units.TryParse(text, UnitKind.Count, out double count) && count <= SweepConfig.MaxCount && double.IsInteger(count)
            ? (long)count
            : null;

    /// <summary>An option that takes KEY=VALUE, any number of times.</summary>
    public static Option<string[]> AssignmentOption(string name, string purpose, string example)
    {
        var option = new Option<string[]>(name)
        {
            Description = $"{purpose}, such as {example}. Can be repeated.",
            HelpName = "KEY=VALUE",
        };
        option.Validators.Add(result =>
        {
            foreach (string word in result.Tokens.Select(token => token.Value)
                .Where(word => word.IndexOf('=', StringComparison.Ordinal) < 1))
            {
                result.AddError($"{name}: expected KEY=VALUE, such as {example}, found \"{word}\"");
            }
        });
        return option;
    }
}

/// <summary>What <c>run</c> and <c>plan</c> work on.</summary>
/// <param name="Config">The sweep.</param>
/// <param name="Root">Its results folder.</param>
/// <param name="Origin">The path from which to replay a failed trial: the config, or the folder if the sweep differs from it.</param>
internal sealed record SweepToRun(SweepConfig Config, string Root, string Origin)
{
    /// <summary>What to compare instead of writing the report; null for the report.</summary>
    public ComparisonQuestion? Question { get; init; }
}
