using System.CommandLine;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using WalSweep.Analysis.Studies;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary>
/// <c>--sweep-id</c>, which every command of a report has. The folder that it names may hold another sweep by the time it is pasted.
/// </summary>
internal static class SweepIdOption
{
    // Limits of the search for the right folder.
    private const int _mostFoldersRead = 200, _mostSuggestions = 3;

    /// <summary>Makes a command check its first argument before it does anything else.</summary>
    public static void AddTo(Command command, Streams streams)
    {
        var option = CommandSyntax.ParsedOption(
            SweepId.Option, "ID", "Fails unless the results folder holds this sweep. Reports add it to their commands.",
            "the id from a report's command, such as 5e8e292d-1000", SweepId.Parse);
        var action = (SynchronousCommandLineAction)command.Action!;
        command.Add(option);
        command.SetAction(call =>
        {
            var code = call.GetValue(option) is { } id ? Check(call, id, streams) : ExitCode.Done;
            return code == ExitCode.Done ? action.Invoke(call) : code;
        });
    }

    private static int Check(ParseResult call, SweepId id, Streams streams)
    {
        var source = Source.In(call);
        var found = IdOf(source.Folder);
        if (found is { } own && own.Covers(id))
        {
            return ExitCode.Done;
        }

        var problem = found switch
        {
            null => Path.Exists(source.Folder) ? "is not a results folder" : "does not exist",
            { } shorter when shorter.Digits == id.Digits => $"has only {NumberText.Count(shorter.Count)} of its scenarios",
            _ => $"holds another sweep ({found})",
        };
        streams.Say($"This command is for the sweep {id}, but {source.Folder} {problem}.");
        List<string> commands = [.. FoldersWith(id, source).Select(folder => CommandWith(call, source, folder))];
        streams.Say(commands.Count > 0 ? ["Did you mean this?", .. commands] : Advice(source.Folder, holdsSweep: found is not null));
        return found is null ? ExitCode.Usage : ExitCode.OtherSweep;
    }

    /// <summary>The folder may be the right one, with a new map or new boundary charts.</summary>
    private static List<string> Advice(string folder, bool holdsSweep)
    {
        var replace = $"In the command, replace {folder} with the --out folder of that sweep.";
        var renew = $"If you have changed its config, get a report with new commands: {CommandText.Of("report", folder)}";
        return holdsSweep ? [replace, renew] : [replace];
    }

    /// <summary>Null if it is no results folder.</summary>
    private static SweepId? IdOf(string folder) => SweepFolder.ReadLocked(new(folder)) is { } config ? SweepId.Of(config) : null;

    /// <summary>Looks at the current folder and its parent, then in it, in <c>results</c>, and beside the wrong folder.</summary>
    private static IEnumerable<string> FoldersWith(SweepId id, Source wrong)
    {
        string?[] parents = [".", "results", Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(wrong.Folder))];
        var children = parents.Where(Directory.Exists)
            .SelectMany(parent => Directory.EnumerateDirectories(parent!, "*", new EnumerationOptions()).Order(StringComparer.Ordinal));
        var folders = children.Prepend("..").Prepend(".").Select(Path.GetFullPath).Distinct()
            .Where(folder => PathSuggestion.IsResults(folder) && Path.Exists(folder + wrong.File));
        return folders.Take(_mostFoldersRead).Where(folder => Holds(folder, id)).Take(_mostSuggestions).Select(AsTyped);
    }

    private static bool Holds(string folder, SweepId id)
    {
        try
        {
            return IdOf(folder)?.Covers(id) == true;
        }
        catch (Exception failure) when (failure is ConfigException or ResultsFolderException or StorageException)
        {
            // The user did not ask about this folder.
            return false;
        }
    }

    /// <summary>Prefers a relative path. But "-x" would be read as an option, and "." has no name to add a suffix to.</summary>
    private static string AsTyped(string fullPath)
    {
        var relative = Path.GetRelativePath(".", fullPath);
        return relative[0] is '.' or '-' ? fullPath : relative;
    }

    /// <summary>Changes the first argument, and the name of a new folder that is derived from it.</summary>
    private static string CommandWith(ParseResult call, Source wrong, string folder)
    {
        var words = call.Tokens.Select(token => token.Value).ToList();
        words[call.Tokens.Index().First(token => ReferenceEquals(token.Item, wrong.Token)).Index] = folder + wrong.File;
        var output = words.IndexOf("--out") + 1;
        if (output > 0 && words[output].StartsWith($"{wrong.Folder}-", StringComparison.Ordinal))
        {
            words[output] = folder + words[output][wrong.Folder.Length..];
        }

        return CommandText.Of(words);
    }

    /// <summary>
    /// A command's first argument: a results folder, or a config in it. <paramref name="File"/> is the rest of the path, such as
    /// <c>/config.lock.json</c>.
    /// </summary>
    private sealed record Source(Token Token, string Folder, string File)
    {
        /// <exception cref="UsageException">It is neither.</exception>
        public static Source In(ParseResult call)
        {
            if (call.GetResult(call.CommandResult.Command.Arguments[0])?.Tokens is not [{ Value: var typed } token])
            {
                throw NoFolder();
            }

            var isConfig = Path.GetExtension(typed) == ".json" || ShippedConfigs.FindFile(typed) is not null;
            if (Directory.Exists(typed) || !isConfig)
            {
                return new(token, typed, "");
            }

            var name = Path.GetFileName(typed);
            var parent = ParentOf(typed);
            if (name == ConfigLock.FileName)
            {
                return new(token, parent, $"/{name}");
            }

            var isBesidePage = Path.GetExtension(name) == ".json" && Path.GetFileName(Path.GetFullPath(parent)) == "report";
            return isBesidePage ? new(token, ParentOf(parent), $"/report/{name}") : throw NoFolder();
        }

        private static string ParentOf(string path) =>
            Path.GetDirectoryName(Path.GetFileName(path) is "." or ".." ? Path.GetFullPath(path) : path) is [_, ..] parent ? parent : ".";

        private static UsageException NoFolder() =>
            new($"{SweepId.Option}: this command names no results folder to check. Give the folder, or leave the option out.");
    }
}
