using System.CommandLine;
using WalSweep.Sweep.Config;

namespace WalSweep.Cli;

/// <summary>
/// The <c>run</c> that the user typed. A report's commands start from the stored config, so they are long. The terminal starts from the
/// user's words instead, if those give the same sweep.
/// </summary>
internal sealed class TypedRun(ParseResult call, ConfigArguments arguments)
{
    /// <summary>Returns the command itself if no shorter one is safe. Neither has the program's name.</summary>
    public string[] Shorten(string[] command)
    {
        // A pipe cannot be read again. It has no length, or is reached through a link such as /dev/stdin.
        if (new FileInfo(arguments.PathIn(call)) is not { Exists: true, LinkTarget: null, Length: > 0 })
        {
            return command;
        }

        try
        {
            return RunAgain(Parse(command)) ?? command;
        }
        catch (Exception refusal) when (refusal is ConfigException or UsageException)
        {
            // The file has changed during the run, or the change does not suit the user's other options.
            return command;
        }
    }

    private static bool AreSame(SweepConfig one, SweepConfig other) =>
        one.Count == other.Count && ConfigLock.Digest(one) == ConfigLock.Digest(other);

    private ParseResult Parse(string[] words) => call.RootCommandResult.Command.Parse(words, call.Configuration);

    /// <summary>Null if the user's words would give other scenarios, or a results folder that exists.</summary>
    private string[]? RunAgain(ParseResult fromStored)
    {
        var words = ConfigArguments.WordsWith(call, arguments.ChangesIn(fromStored));
        var fromTyped = Parse(words);
        if (fromStored.Errors.Count > 0 || fromTyped.Errors.Count > 0)
        {
            return null;
        }

        var sweep = arguments.Read(fromTyped);
        var isFolderTaken = Path.Exists(SweepArguments.FolderFor(sweep.Name, given: null));
        return !isFolderTaken && AreSame(sweep, arguments.Read(fromStored)) ? words : null;
    }
}
