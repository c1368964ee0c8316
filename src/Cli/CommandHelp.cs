using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using WalSweep.Analysis.Text;

namespace WalSweep.Cli;

/// <summary>Prints <c>--help</c>: all commands by purpose, or System.CommandLine's text for one.</summary>
internal sealed class CommandHelp(HelpAction help, Streams streams) : SynchronousCommandLineAction
{
    /// <summary>Longer lines are hard to read.</summary>
    private const int _mostColumns = 100;

    private static readonly (int Code, string Meaning)[] _exitCodes =
    [
        (ExitCode.Done, "Done."),
        (ExitCode.Internal, "The program has a bug."),
        (ExitCode.Usage, "Bad command line, config or folder."),
        (ExitCode.Incomplete, "The sweep is unfinished. Run it again to resume."),
        (ExitCode.Unequal, "A check failed, no version meets the goal, or a file is damaged."),
        (ExitCode.OtherSweep, "The results folder contains another sweep."),
        (ExitCode.Interrupted, "Interrupted. Run the same command again to resume."),
    ];

    public override int Invoke(ParseResult parseResult)
    {
        var command = parseResult.CommandResult.Command;
        int width = Math.Min(streams.Width, _mostColumns);
        if (command is RootCommand)
        {
            ListCommands(command, width);
        }
        else
        {
            // By default, help lists all values of an argument instead of its name.
            foreach (var argument in command.Arguments)
            {
                argument.HelpName ??= argument.Name;
            }

            var groups = OptionGroup.Of(command);
            foreach (var option in groups.SelectMany(group => group.Options))
            {
                option.Hidden = true;
            }

            help.MaxWidth = width;
            help.Invoke(parseResult);
            foreach (var group in groups)
            {
                Write($"{group.Heading}:", group.Lines(width - 2));
                streams.Give("");
            }

            Write("Example:", CommandLine.Verbs.Where(verb => verb.Name == command.Name).Select(verb => verb.Example));
        }

        if (CommandText.IsClone)
        {
            streams.Give("");
            Write("In this clone, replace walsweep with:", [CommandText.Program]);
        }

        return ExitCode.Done;
    }

    private void ListCommands(Command root, int width)
    {
        streams.Give([.. TerminalLayout.Wrap(root.Description!, width), ""]);
        streams.Give("Usage: walsweep <command> [options], or walsweep --version");
        int nameWidth = CommandLine.Verbs.Max(verb => verb.Name.Length);
        string Summary(Verb verb) => root.Subcommands.Single(one => one.Name == verb.Name).Description!.Split(". ")[0].TrimEnd('.') + ".";
        foreach (var (heading, verbs) in CommandLine.Groups)
        {
            streams.Give("");
            Write($"{heading}:", TerminalLayout.List(verbs.Select(verb => (verb.Name.PadRight(nameWidth), Summary(verb))), width - 2));
        }

        streams.Give("");
        Write("Examples:", CommandLine.Verbs.Select(verb => verb.Example));
        streams.Give("");
        Write("Exit codes:", _exitCodes.Select(exit => FormattableString.Invariant($"{exit.Code,-4}{exit.Meaning}")));
    }

    private void Write(string heading, IEnumerable<string> lines)
    {
        streams.Give(heading);
        streams.Give(lines.Select(line => $"  {line}"));
    }
}
