using System.CommandLine;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>help</c>: an alias for <c>--help</c>.</summary>
internal sealed class HelpVerb() : Verb("help", "walsweep help run")
{
    public override Command Build(Streams streams)
    {
        var verb = OptionalArgument("COMMAND", "The command to explain. [default: lists all]");
        string[] names = [.. CommandLine.Verbs.Select(other => other.Name).Except([Name])];
        verb.Suggest(() => names);
        var command = new Command(Name, "Explains a command.") { verb };
        command.SetAction(result => CommandLine.Run(
            result.GetValue(verb) is not { } name ? ["--help"] : names.Contains(name) ? [name, "--help"] : [name], streams));
        return command;
    }
}
