using System.CommandLine;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Cli;

/// <summary><c>diff</c>: compares two versions or two sweeps, as a whole or in one scenario.</summary>
internal sealed class DiffVerb() : Verb("diff", "walsweep diff results/regions --scenario 4711 v1_5 v2")
{
    // Generous, so that our own message reports a wrong number of arguments.
    private const int _mostWords = 100;
    private const string _fullName = "--full";

    public override string? Hint(Exception failure) => StoredSweep.Hint(failure, "compare");

    public override Command Build(Streams streams)
    {
        var source = ReplayArguments.Source();
        source.Description = "A results folder, a scripted scenario, or a config with --scenario.";
        var scenario = ReplayArguments.Scenario();
        var versions = new Argument<string[]>("VERSION")
        {
            Description = "Two versions, such as v1_5 v2, or a second results folder, or that folder and two versions.",
            Arity = new ArgumentArity(1, _mostWords),
        };
        versions.Suggest(() => Suggestions.Versions);
        versions.Validators.Add(result =>
        {
            List<string> words = [.. result.Tokens.Select(token => token.Value)];
            if (words.Count != 2 && !DiffSubject.HasSecondFolder(result.GetValue(source), words))
            {
                result.AddError($"VERSION: expected two versions, such as v1_5 v2, found {string.Join(' ', result.Tokens)}");
            }
        });
        SweepArguments.RequireWords(versions, "a version of the protocol");
        var csv = CommandSyntax.OutputOption("--csv", "Also lists the changed scenarios in this file.");
        var strict = CommandSyntax.Flag(
            DiffGate.StrictName,
            "Exits with 4 if a scenario newly loses writes, lets discarded writes return, or fails to recover. "
            + "With sampled rows, it also checks their totals.");
        var failOn = DiffGate.FailOnOption();
        var full = CommandSyntax.Flag(_fullName, "With --scenario, prints every event and every column that differs.");
        const string Purpose = "Shows which scenarios a change made worse. \"diff DIR OLD NEW\" compares two versions of one sweep, and "
            + "\"diff BEFORE AFTER\" two sweeps. For one scenario, it shows where the two trials diverge.";
        var threads = SweepArguments.Threads();
        var command = new Command(Name, Purpose) { source, versions, scenario, full, csv, strict, failOn, threads };
        command.SetAction(result =>
        {
            var (path, words, number) = (result.GetRequiredValue(source), result.GetRequiredValue(versions), result.GetValue(scenario));
            var (csvPath, isFull) = (result.GetValue(csv), result.GetValue(full));
            var gate = new DiffGate(result.GetValue(strict), result.GetValue(failOn));
            var sweepOption = gate.OptionName ?? (csvPath is null ? null : csv.Name);
            var hasFolder = Directory.Exists(ShippedConfigs.PathOf(path)) || DiffSubject.HasSecondFolder(path, words);
            if (sweepOption is not null)
            {
                RefuseOneScenario(sweepOption, path, number, hasFolder);
            }
            else if (number is not null || !hasFolder)
            {
                CompareScenario(path, words, number, isFull, streams);
                return ExitCode.Done;
            }

            if (isFull)
            {
                throw new UsageException($"{_fullName}: prints one scenario, so choose it with {scenario.Name}");
            }

            OutputFile.Require(csvPath);
            return Interruption.Run(stop => InParallel.Within(
                SweepArguments.OrAllProcessors(result.GetValue(threads)),
                () => new SweepDiff(DiffSubject.Find(path, words, streams, stop), streams, stop).Show(csvPath, gate)));
        });
        return command;
    }

    private static void RefuseOneScenario(string option, string source, string? number, bool hasFolder)
    {
        if (number is not null)
        {
            throw new UsageException($"{option}: compares whole sweeps, so leave --scenario out");
        }

        var isScript = File.Exists(source) ? ScenarioReader.IsScenario(source) : ShippedConfigs.ScenarioNames().Contains(source);
        if (isScript && !hasFolder)
        {
            throw new UsageException($"{option}: {source} is a scripted scenario, not a results folder. "
                + $"To check its expectations: {CommandText.Of(["compare", source])}");
        }
    }

    private static void CompareScenario(string source, string[] words, string? number, bool isFull, Streams streams)
    {
        // A script is always printed in full.
        var fullCommand = isFull || number is null ? null : CommandText.Of(["diff", source, .. words, "--scenario", number, _fullName]);
        var diff = new ScenarioDiff(streams, fullCommand);
        if (number is not null && (DiffSubject.HasSecondFolder(source, words) || NamesOwnProtocol(source, words)))
        {
            diff.Show(DiffSubject.Find(source, words, streams, CancellationToken.None), number);
            return;
        }

        var path = ShippedConfigs.PathOf(source);
        if (number is null && File.Exists(path) && !ScenarioReader.IsScenario(path))
        {
            throw new UsageException($"{source} is a config: run it and name its results folder, or choose one scenario with --scenario");
        }

        // A file name with an extension means a config or a script, which has its own suggestions.
        if (!Path.Exists(path) && !Path.HasExtension(path) && PathSuggestion.ForResults(source) is { } suggestion)
        {
            throw new UsageException($"{source} does not exist.\n{suggestion}");
        }

        var subject = ReplayArguments.Find(source, number);
        streams.Warn(subject.Warnings);
        var versions = Array.ConvertAll(words, name => ReplayArguments.VersionOf(name, subject, "VERSION"));
        diff.Show(subject.Source, versions[0], versions[1]);
        subject.WarnOfOtherModel(streams);
    }

    /// <summary>Whether another program defines one of the versions, so that only its stored rows can be compared.</summary>
    private static bool NamesOwnProtocol(string source, string[] words) => Directory.Exists(ShippedConfigs.PathOf(source))
        && StoredSweep.ConfigOf(new(source)).Protocols.Any(version => !version.IsBuiltIn && words.Any(version.IsCalled));
}
