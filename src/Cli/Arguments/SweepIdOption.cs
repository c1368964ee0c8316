using System.CommandLine;
using System.CommandLine.Invocation;
using WalSweep.Analysis.Reports;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary>
/// <c>--sweep-id</c>, which every command of a report has. The folder that it names may hold another sweep by the time it is pasted.
/// </summary>
internal static class SweepIdOption
{
    private const int _idLength = 12;

    // Limits of the search for the right folder.
    private const int _mostFoldersRead = 200, _mostSuggestions = 3;

    /// <summary>Makes a command check its first argument before it does anything else.</summary>
    public static void AddTo(Command command, Streams streams)
    {
        var option = CommandSyntax
            .TextOption(SweepCommands.IdOption, "ID", "Fails unless the results folder holds this sweep. A report's commands have it.")
            .Expecting($"the {_idLength} hex digits from a report's command", id => id.Length == _idLength && id.All(char.IsAsciiHexDigit));
        var action = (SynchronousCommandLineAction)command.Action!;
        command.Add(option);
        command.SetAction(call =>
        {
            var source = call.GetResult(command.Arguments[0])?.Tokens is [var first, ..] ? first.Value : null;
            var code = call.GetValue(option) is { } id ? Check(call, FolderOf(source), id.ToLowerInvariant(), streams) : ExitCode.Done;
            return code == ExitCode.Done ? action.Invoke(call) : code;
        });
    }

    /// <summary>A report's command names its results folder, that folder's config, or a config beside the page.</summary>
    private static string FolderOf(string? source)
    {
        if (Directory.Exists(source))
        {
            return source;
        }

        var parent = Path.GetDirectoryName(source) ?? "";
        if (Path.GetFileName(source) == ConfigLock.FileName)
        {
            return parent;
        }

        var isConfig = Path.GetExtension(source) == ".json";
        if (isConfig && Path.GetFileName(parent) == "report")
        {
            return Path.GetDirectoryName(parent)!;
        }

        return source is not null && !isConfig && ShippedConfigs.FindFile(source) is null
            ? source
            : throw new UsageException($"{SweepCommands.IdOption}: checks a results folder, but this command names none. Leave it out.");
    }

    private static int Check(ParseResult call, string folder, string id, Streams streams)
    {
        var layout = new ResultsLayout(folder.Length == 0 ? "." : folder);
        var found = IdOf(layout);
        if (found == id)
        {
            return ExitCode.Done;
        }

        var problem = found is not null ? $"holds another sweep ({found})"
            : Path.Exists(layout.Root) ? "is not a results folder"
            : "does not exist";
        streams.Say($"This command is for the sweep {id}, but {layout.Root} {problem}.");
        List<string> commands = folder.Length == 0 ? [] : [.. FoldersWith(id, folder).Select(right => CommandWith(call, folder, right))];
        streams.Say(commands.Count > 0
            ? ["Did you mean this?", .. commands]
            : [$"In the command, replace {layout.Root} with the --out folder of that sweep."]);
        return found is null ? ExitCode.Usage : ExitCode.OtherSweep;
    }

    /// <summary>Null if it is no results folder.</summary>
    private static string? IdOf(ResultsLayout layout) =>
        SweepFolder.ReadLocked(layout) is { } config ? ConfigLock.ShortDigest(config) : null;

    /// <summary>Looks at the current folder, in it, in <c>results</c>, and beside the wrong folder.</summary>
    private static IEnumerable<string> FoldersWith(string id, string wrong)
    {
        string?[] parents = [".", "results", Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(wrong))];
        var children = parents.Where(Directory.Exists)
            .SelectMany(parent => Directory.EnumerateDirectories(parent!, "*", new EnumerationOptions()).Order(StringComparer.Ordinal));
        var folders = children.Prepend(".").Select(Path.GetFullPath).Distinct().Where(PathSuggestion.IsResults);
        return folders.Take(_mostFoldersRead).Where(folder => Holds(folder, id)).Take(_mostSuggestions).Select(AsTyped);
    }

    private static bool Holds(string folder, string id)
    {
        try
        {
            return IdOf(new(folder)) == id;
        }
        catch (Exception failure) when (failure is ConfigException or ResultsFolderException or StorageException)
        {
            // The user did not ask about this folder.
            return false;
        }
    }

    /// <summary>A relative path, unless it begins like an option, or with a dot: a new folder cannot be named after ".".</summary>
    private static string AsTyped(string fullPath)
    {
        var relative = Path.GetRelativePath(".", fullPath);
        return relative[0] is '.' or '-' ? fullPath : relative;
    }

    /// <summary>Changes the first argument, and the name of a new folder that is derived from it.</summary>
    private static string CommandWith(ParseResult call, string wrong, string right)
    {
        var words = call.Tokens.Select(token => token.Value).ToList();
        var source = call.GetResult(call.CommandResult.Command.Arguments[0])!.Tokens[0];
        for (var at = 1; at < words.Count; at++)
        {
            var isDerived = words[at - 1] == "--out" && words[at].StartsWith($"{wrong}-", StringComparison.Ordinal);
            if (isDerived || ReferenceEquals(call.Tokens[at], source))
            {
                words[at] = right + words[at][wrong.Length..];
            }
        }

        return CommandText.Of(words);
    }
}
