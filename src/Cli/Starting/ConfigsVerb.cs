using System.CommandLine;
using WalSweep.Analysis.Text;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>configs</c>: lists, prints or copies the shipped configs.</summary>
internal sealed class ConfigsVerb() : Verb("configs", $"walsweep configs {ShippedConfigs.Starter} --out .")
{
    /// <summary>What each group is for, and the verb that takes its files. Most users want a sweep, so those come first.</summary>
    private static readonly (string Group, string Purpose, string Verb)[] _groups =
    [
        (ShippedConfigs.Sweeps, "Sweeps", "run"),
        (ShippedConfigs.Questions, "Which value of a setting is best", "run"),
        (ShippedConfigs.Scripts, "Scripted scenarios", "compare"),
        (ShippedConfigs.Incidents, "Incidents from public reports", "compare"),
        (ShippedConfigs.WeakSpots, "Weak spots of V2 and its successors", "compare"),
    ];

    /// <summary>Every config and scenario has one of these. Many other JSON files have a name or a schema.</summary>
    private static readonly string[] _tellingKeys = ["count", "protocols", "parameters", "weather", "timeline", "fleet"];

    /// <summary>The sweeps to start with.</summary>
    private static readonly string[] _first = ["regions", "boundaries", ShippedConfigs.Starter];

    public override Command Build(Streams streams)
    {
        var name = OptionalArgument("NAME", "The config to print, or a group to list. [default: lists the sweeps]");
        SweepArguments.RequireWords(name, "the name of a config");
        name.Suggest(() => ShippedConfigs.All().Select(config => config.Name).Concat(_groups[1..].Select(one => one.Group)));
        var folder = SweepArguments.Out("Copies it into this folder instead, so that you can edit it.");
        var command = new Command(Name, "Lists, prints or copies the shipped configs.") { name, folder };
        command.SetAction(result =>
        {
            string word = result.GetValue(name) ?? ShippedConfigs.Sweeps;
            if (Array.Exists(_groups, one => one.Group == word))
            {
                return result.GetValue(folder) is null
                    ? List(word, streams)
                    : throw new UsageException($"--out: name the config to copy. For example: {CommandText.OfExample(Example)}");
            }

            string path = Find(word);
            if (result.GetValue(folder) is { } target)
            {
                Copy(path, target, streams);
            }
            else
            {
                streams.Output.Write(SharedFile.ReadAllText(path));
            }

            return ExitCode.Done;
        });
        return command;
    }

    private static int List(string group, Streams streams)
    {
        var all = ShippedConfigs.All()
            .OrderBy(config => _first.TakeWhile(name => name != config.Name).Count()).ToLookup(config => config.Group);
        var (_, purpose, verb) = Array.Find(_groups, one => one.Group == group);
        streams.Give($"{purpose}: {CommandText.Of(verb, "NAME")}");
        streams.Give([.. streams.Fit(all[group].Select(config => ($"  {config.Name}", config.Title())))]);
        if (group == ShippedConfigs.Sweeps)
        {
            streams.Give(["", $"To edit a copy: {CommandText.Of("configs", ShippedConfigs.Starter, "--out", ".")}", ""]);
            streams.Give(_groups[1..].Select(one => $"{one.Purpose} ({all[one.Group].Count()}): {CommandText.Of("configs", one.Group)}"));
            streams.Give($"A year of a whole fleet: {CommandText.Of("fleet", ShippedConfigs.Fleet)}");
            streams.Give($"A server with many volumes: {CommandText.Of("server", ShippedConfigs.Server)}");
        }

        return ExitCode.Done;
    }

    private static string Find(string word)
    {
        if (ShippedConfigs.FindFilled(word) is { } path)
        {
            return path;
        }

        string suggestion = ShippedConfigs.Nearest(word) is { } nearest ? $" Did you mean {nearest}?" : "";
        throw new UsageException($"No config has the name {word}.{suggestion}\nTo list them: {CommandText.Of("configs")}");
    }

    /// <summary>Also copies the schema, for completion in editors.</summary>
    private static void Copy(string path, string folder, Streams streams)
    {
        string copy = Path.Combine(folder, Path.GetFileName(path)), text = SharedFile.ReadAllText(path);
        OutputFile.Require(copy);
        if (File.Exists(copy))
        {
            throw new UsageException($"{copy} exists already. Choose another folder with --out, or delete it first.");
        }

        var json = LocatedJson.Read(LocatedJson.ReadFile(path), path);
        if (Array.TrueForAll(_tellingKeys, key => json.Find(key) is null))
        {
            throw new UsageException($"{path} is not a config: it has none of the keys {DisplayText.Listed(_tellingKeys)}.\n"
                + $"To list the shipped ones: {CommandText.Of("configs")}");
        }

        if (json.Find(ConfigKeys.Schema)?.Text is { } schema)
        {
            string source = Path.Combine(Path.GetDirectoryName(path)!, schema);
            if (File.Exists(source))
            {
                string beside = Path.GetFileName(schema);
                text = text.Replace($"\"{schema}\"", $"\"{beside}\"", StringComparison.Ordinal);
                AnswerFolder.Reserve(folder, beside);
                new AnswerFolder(folder, streams).Write(beside, SharedFile.ReadAllBytes(source));
            }
        }

        OutputFile.Write(copy, Encoding.UTF8.GetBytes(text), streams);
        streams.Say($"To use it: {CommandText.Of(PathSuggestion.CommandFor(copy)!)}");
    }
}
