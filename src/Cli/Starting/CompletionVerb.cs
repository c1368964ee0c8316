using System.CommandLine;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary>
/// <c>completion</c>: prints a shell completion script. The script lists every word, because starting walsweep on each Tab would be too
/// slow.
/// </summary>
internal sealed class CompletionVerb() : Verb("completion", "walsweep completion bash")
{
    private static readonly Dictionary<string, Func<IReadOnlyList<CompletedCommand>, IEnumerable<string>>> _shells = new()
    {
        ["bash"] = BashCompletion.Lines,
        ["zsh"] = ZshCompletion.Lines,
        ["fish"] = FishCompletion.Lines,
        ["powershell"] = PowerShellCompletion.Lines,
    };

    public override Command Build(Streams streams)
    {
        var shell = SweepArguments.Required("SHELL", $"The shell: {string.Join(", ", _shells.Keys)}.", "the name of a shell");
        shell.Suggest(() => _shells.Keys);
        shell.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value.Length: > 0 } given] && !_shells.ContainsKey(given.Value))
            {
                result.AddError(NotOneOf("SHELL", _shells.Keys, given.Value));
            }
        });
        var command = new Command(Name, "Prints a tab completion script. Load it in your shell's startup file.") { shell };
        command.SetAction(result =>
        {
            var commands = result.RootCommandResult.Command.Subcommands.Select(CompletedCommand.Of).ToList();
            streams.Give(_shells[result.GetRequiredValue(shell)](commands));
            return ExitCode.Done;
        });
        return command;
    }
}

/// <summary>A command to complete. <paramref name="Argument"/> combines all its positional arguments.</summary>
internal sealed record CompletedCommand(string Name, string Description, IReadOnlyList<CompletedWord> Options, CompletedWord Argument)
{
    private static readonly CompletedWord _help = new("--help", "Shows this help", "", []);

    public static CompletedCommand Of(Command command)
    {
        CompletedWord[] arguments =
            [.. command.Arguments.Select(argument => Word(argument.Name, argument.Description, argument.Name, argument))];
        return new(
            command.Name,
            FirstSentence(command.Description),
            [
                .. command.Options.Select(option =>
                    Word(option.Name, option.Description, option.Arity.MinimumNumberOfValues > 0 ? option.HelpName ?? "" : "", option)),
                _help,
            ],
            new("", "", string.Join('|', arguments.Select(argument => argument.ValueName)),
                [.. arguments.SelectMany(argument => argument.Values)]));
    }

    private static CompletedWord Word(string name, string? description, string valueName, Symbol symbol) =>
        new(name, FirstSentence(description), valueName, valueName.Length == 0
            ? []
            : [.. symbol.GetCompletions(System.CommandLine.Completions.CompletionContext.Empty).Select(value => value.Label)]);

    private static string FirstSentence(string? text) => (text ?? "").Split([". ", ": "], StringSplitOptions.None)[0].TrimEnd('.');
}

/// <summary>An option to complete, or an argument if <paramref name="Name"/> is empty.</summary>
internal sealed record CompletedWord(string Name, string Description, string ValueName, IReadOnlyList<string> Values)
{
    private static readonly string[] _files = ["FILE", "CONFIG", "SCENARIO", "SCRIPT"];

    public bool TakesValue => ValueName.Length > 0;

    public bool TakesFile => ValueName.Split('|').Intersect(_files).Any();

    public bool TakesFolder => !TakesFile && ValueName.Split('|').Contains("DIR");
}
