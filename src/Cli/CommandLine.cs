using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Cli;

/// <summary>The entry point. Turns every failure into a message and an exit code.</summary>
internal static class CommandLine
{
    /// <summary>All verbs, grouped as in the help.</summary>
    internal static readonly (string Heading, Verb[] Verbs)[] Groups =
    [
        ("Run a sweep", [new RunVerb(), new PlanVerb(), new StatusVerb(), new MergeVerb(), new VerifyVerb()]),
        ("Read its results", [new ReportVerb(), new PlotVerb(), new AnalyzeVerb()]),
        ("Answer a question",
            [new CheckVerb(), new RulesVerb(), new SizeVerb(), new WhyVerb(), new FleetVerb(), new ServerVerb(), new ExploreVerb()]),
        ("Inspect a scenario", [new ReplayVerb(), new DiffVerb(), new CompareVerb()]),
        ("Get started", [new ConfigsVerb(), new CompletionVerb(), new HelpVerb()]),
    ];

    internal static readonly Verb[] Verbs = [.. Groups.SelectMany(group => group.Verbs)];

    /// <summary>Runs the program.</summary>
    /// <param name="arguments">The command line.</param>
    /// <param name="streams">Standard output and error.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public static int Run(string[] arguments, Streams streams)
    {
        int code = RunCommand(arguments, streams);
        if (code == ExitCode.Usage && OperatingSystem.IsWindows() && arguments.Any(word => word.Count(letter => letter == '"') == 1))
        {
            // The Tab key of Windows PowerShell 5.1 produces this: '.\my results\'.
            streams.Say(@"If a quoted path ends with \, leave out that \. Windows takes it for part of the quote.");
        }

        return code;
    }

    private static int RunCommand(string[] arguments, Streams streams)
    {
        Verb? verb = null;
        ParseResult? call = null;
        try
        {
            call = CommandCall.Read(Build(streams, VerbsFor(arguments)), arguments);
            var command = call.CommandResult.Command;
            verb = Array.Find(Verbs, candidate => candidate.Name == command.Name);
            string help = command is RootCommand ? CommandText.Of("--help") : CommandText.Of(command.Name, "--help");
            string example = CommandText.OfExample((verb ?? Verbs[0]).Example);
            return NameSkipped(() => CommandFiles.Watch(() => CommandCall.CarryOut(call, help, streams, example)), streams);
        }
#pragma warning disable CA1031 // The last resort: an unexpected exception is printed whole and reported as an internal error.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            return Explain(failure, verb, streams.Messages, call);
        }
    }

    /// <summary>Runs a command. It fails if it had to skip a file that is open in another program.</summary>
    internal static int NameSkipped(Func<int> command, Streams streams)
    {
        var (code, skipped) = SkippedFiles.Collect(command);
        foreach (string path in skipped)
        {
            streams.Say($"{path} was not updated: it is open in another program, or protected. Close it and run the command again.");
        }

        return skipped.Length > 0 && code == ExitCode.Done ? ExitCode.Incomplete : code;
    }

    /// <summary>Prints a failure and a hint, and returns the exit code.</summary>
    internal static int Explain(Exception failure, Verb? verb, TextWriter errors, ParseResult? call = null)
    {
        // Parallel loops wrap what their threads throw.
        failure = failure is AggregateException { InnerExceptions.Count: > 0 } several ? several.Flatten().InnerExceptions[0] : failure;
        int code = failure switch
        {
            OtherSweepException => ExitCode.OtherSweep,
            ConfigException or ResultsFolderException or UsageException or OutputException => ExitCode.Usage,
            StorageException { IsOutOfSpace: true } => ExitCode.Incomplete,
            StorageException => verb?.StorageFailureCode ?? ExitCode.Usage,
            ParquetFormatException or DamagedResultsException => ExitCode.Unequal,
            OperationCanceledException => ExitCode.Interrupted,
            _ => ExitCode.Internal,
        };
        if (code == ExitCode.Internal ? MemoryLimit.IsCauseOf(failure) : failure.GetBaseException() is OutOfMemoryException)
        {
            return MemoryLimit.Explain(failure, errors);
        }

        errors.WriteLine(Words(failure, code));
        if (Hint(failure, verb, call) is { } hint)
        {
            errors.WriteLine(hint);
        }

        return code;
    }

    /// <summary>Unexpected exceptions include their stack trace.</summary>
    private static string Words(Exception failure, int code) => failure switch
    {
        OperationCanceledException => "Interrupted.",
        TrialFailedException or ScenarioFailedException => failure.Message,
        _ => code == ExitCode.Internal ? $"internal error: {failure}" : failure.Message,
    };

    private static string? Hint(Exception failure, Verb? verb, ParseResult? call)
    {
        string? command = failure switch
        {
            TrialFailedException trial => CommandText.Of(
                "replay", trial.Origin, "--scenario", FormattableString.Invariant($"{trial.Scenario}"), "--protocol", trial.Protocol),
            ScenarioFailedException scripted => CommandText.Of("replay", scripted.File, "--protocol", $"{scripted.Version}"),
            _ => null,
        };
        return command is null ? verb?.Hint(failure, call) : $"To see it again: {command}";
    }

    internal static RootCommand Build(Streams streams) => Build(streams, Verbs);

    /// <summary>Building a command takes milliseconds, so the others are left out unless they may be listed.</summary>
    private static Verb[] VerbsFor(string[] arguments) =>
        Array.Find(Verbs, verb => verb.Name == arguments.FirstOrDefault()) is { } named and not (HelpVerb or CompletionVerb)
            ? [named]
            : Verbs;

    private static RootCommand Build(Streams streams, Verb[] verbs)
    {
        string versions = DisplayText.Listed(ProtocolVersion.Generations.Append(ProtocolVersion.V2Recommended).Select(one => one.Label));
        var root = new RootCommand($"Simulates how WAL replicas recover from outages, and compares the protocol versions {versions}.");
        foreach (var verb in verbs)
        {
            var command = verb.Build(streams);
            if (verb.TakesSweepId)
            {
                SweepIdOption.AddTo(command, streams);
            }

            root.Add(command);
        }

        var help = root.Options.OfType<HelpOption>().Single();
        help.Description = "Shows this help.";
        help.Action = new CommandHelp((HelpAction)help.Action!, streams);
        var version = root.Options.OfType<VersionOption>().Single();
        (version.Description, version.Action) = ("Shows the version of the program.", new ProgramVersion(streams));
        return root;
    }
}

/// <summary>Parses and runs a command line. Shared by all programs in the repository.</summary>
internal static class CommandCall
{
    // Disables @file arguments.
    private static readonly ParserConfiguration _parsing = new() { ResponseFileTokenReplacer = null };

    /// <summary>Parses with System.CommandLine's directives disabled.</summary>
    public static ParseResult Read(RootCommand root, string[] arguments)
    {
        root.Directives.Clear();
        return root.Parse(arguments, _parsing);
    }

    /// <summary>
    /// Runs the command or prints its usage errors, and returns the exit code. <paramref name="help"/> and <paramref name="example"/>
    /// are command lines to suggest.
    /// </summary>
    public static int CarryOut(ParseResult call, string help, Streams streams, string? example = null)
    {
        if (call.Errors.Count > 0 && call.Action is ParseErrorAction)
        {
            streams.Say(CommandMistakes.In(call, example));
            streams.Say($"Help: {help}");
            return ExitCode.Usage;
        }

        return call.Invoke(new InvocationConfiguration
        {
            Output = streams.Output,
            Error = streams.Messages,
            EnableDefaultExceptionHandler = false,
            ProcessTerminationTimeout = null,
        });
    }
}
