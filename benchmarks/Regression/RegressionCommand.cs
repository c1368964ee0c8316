using System.CommandLine;
using System.Globalization;
using System.Numerics;
using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>The command line of the check, and the one place where what went wrong becomes a message and an exit code.</summary>
internal static class RegressionCommand
{
    private const string _purpose =
        """
        Checks whether a revision of WalSweep is slower than another, or allocates memory in a trial.

        Builds the core of both in a temporary folder, each with the SDK and for the runtime that it names. They take turns at
        drawing scenarios, trials under each version and a short sweep. Prints the ratios of their times in about six minutes.
        Exits with 4 if the newer revision is slower, or allocates.

        Examples, each after "dotnet run -c Release --project benchmarks/Regression --":
          main                    is what I just wrote slower than main?
          v0.1 main --pairs 20    two revisions, with narrower intervals
          main --full             the installed command, with its report and on two threads
          main --save             keep the result with this processor's baselines
        """;

    private const int _mostPairs = 1000;
    private const long _leastScenarios = 1000;
    private const long _mostScenarios = 1_000_000_000;

    private static readonly int _leastPairs = PairedRatios.LeastPairs(Comparison.Confidence);

    /// <summary>Runs the program.</summary>
    /// <param name="arguments">The command line.</param>
    /// <param name="streams">Where its words go.</param>
    /// <param name="folder">A folder of the repository.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public static int Run(string[] arguments, Streams streams, string folder)
    {
        try
        {
            var call = CommandCall.Read(Build(streams, folder), arguments);
            return CommandCall.CarryOut(call, "dotnet run -c Release --project benchmarks/Regression -- --help", streams);
        }
#pragma warning disable CA1031 // The last resort: what nobody expected is printed whole and ends the process as an internal error.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            return Explain(failure, streams);
        }
    }

    private static int Explain(Exception failure, Streams streams)
    {
        var (code, message) = failure switch
        {
            UsageException => (ExitCode.Usage, failure.Message),
            OperationCanceledException => (ExitCode.Interrupted, "Interrupted. Nothing is kept; run the same command again."),
            IOException or UnauthorizedAccessException => (ExitCode.Incomplete, failure.Message),
            _ => (ExitCode.Internal, $"internal error: {failure}"),
        };
        streams.Say(message);
        return code;
    }

    private static RootCommand Build(Streams streams, string folder)
    {
        var old = new Argument<string>("OLD") { Description = "The revision to compare with, as git understands it." };
        var current = new Argument<string?>("NEW")
        {
            Description = "The revision to judge. [default: the working tree as it stands]",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var full = new Option<bool>("--full") { Description = "Time the installed command. Takes half an hour and 5 to 15 GB of disk." };
        var pairs = Number<int>(
            "--pairs", $"Pairs of runs. More give narrower intervals. [default: as needed; {FullCheck.DefaultPairs} with --full]",
            "n", _leastPairs, _mostPairs);
        var scenarios = Number<long>(
            "--scenarios", $"Number of scenarios to sweep. [default: {QuickCheck.DefaultScenarios}; with --full, the count in sweep.json]",
            "n", _leastScenarios, _mostScenarios);
        var tolerance = Number<double>(
            "--tolerance",
            "The largest slowdown that passes, as a share: 0.01 is 1 %. "
                + FormattableString.Invariant($"[default: {QuickCheck.DefaultTolerance}; {FullCheck.DefaultTolerance} with --full]"),
            "share", 0, 1);
        var dotnet = new Option<string[]>("--dotnet")
        {
            Description = "A folder with another installation of .NET, searched before the one on the PATH. May be repeated.",
            HelpName = "folder",
        };
        var save = new Option<bool>("--save") { Description = "Write the report to benchmarks/baselines/PROCESSOR/regression.md." };
        var command = new RootCommand(_purpose) { old, current, full, pairs, scenarios, tolerance, dotnet, save };
        command.SetAction(result => Check(
            new CheckOptions(
                result.GetRequiredValue(old),
                result.GetValue(current),
                result.GetValue(full),
                result.GetValue(pairs),
                result.GetValue(scenarios),
                result.GetValue(tolerance) ?? (result.GetValue(full) ? FullCheck.DefaultTolerance : QuickCheck.DefaultTolerance))
            {
                DotnetFolders = result.GetValue(dotnet) ?? [],
            },
            result.GetValue(save),
            streams,
            folder));
        return command;
    }

    private static int Check(CheckOptions options, bool save, Streams streams, string folder)
    {
        using var interruption = new Interruption();
        var git = Git.Find(folder, interruption.Token);
        if (!File.Exists(Path.Combine(git.Root, ConfigCopy.FixedSweep)))
        {
            throw new UsageException($"{git.Root}: expected a checkout of WalSweep, found no {ConfigCopy.FixedSweep}");
        }

        var result = Compare(git, options, streams, interruption.Token);
        var processor = Processor.OfThisMachine();
        var report = RegressionReport.Of(result, processor, DateOnly.FromDateTime(DateTime.UtcNow));
        streams.Give(report.TrimEnd());
        if (save)
        {
            var path = Path.Combine(git.Root, "benchmarks", "baselines", processor.Folder, "regression.md");
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, report);
            streams.Say($"wrote {path}");
        }

        return result.IsRegression ? ExitCode.Unequal : ExitCode.Done;
    }

    /// <summary>Builds nothing until both revisions have their SDK and runtime. Leaves nothing behind, even if it is stopped.</summary>
    private static CheckResult Compare(Git git, CheckOptions options, Streams streams, CancellationToken stop)
    {
        var hosts = DotnetHost.Find(options.DotnetFolders, stop);
        var (old, current) = (git.Resolve(options.Old), git.Resolve(options.New));
        using var workspace = new Workspace();
        var older = Checkout.Create(git, old, workspace["old"], hosts);
        var newer = Checkout.Create(git, current, workspace["new"], hosts);
        return options.IsFull
            ? FullCheck.Run(git, workspace, older, newer, options, streams, stop)
            : QuickCheck.Run(git, workspace, older, newer, options, streams, stop);
    }

    /// <summary>An option with a number in a range.</summary>
    private static Option<T?> Number<T>(string name, string description, string unit, T least, T most)
        where T : struct, INumber<T> => new(name)
        {
            Description = description,
            HelpName = unit,
            CustomParser = result =>
            {
                var text = result.Tokens[0].Value;
                if (T.TryParse(text, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most)
                {
                    return number;
                }

                result.AddError(FormattableString.Invariant($"{name}: expected a number from {least} to {most}, found \"{text}\""));
                return null;
            },
        };
}
