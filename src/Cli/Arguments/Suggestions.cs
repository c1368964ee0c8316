using System.CommandLine;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>Values for tab completion.</summary>
internal static class Suggestions
{
    /// <summary>Adds completions to an argument without listing them in the help.</summary>
    public static void Suggest(this Argument argument, Func<IEnumerable<string>> values)
    {
        argument.HelpName = argument.Name;
        argument.CompletionSources.Add(_ => values().Select(value => new System.CommandLine.Completions.CompletionItem(value)));
    }

    public static string[] Versions { get; } = [.. Variant.Named.Select(version => version.Name)];
}
