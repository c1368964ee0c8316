using System.CommandLine;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Cli;

/// <summary><c>diff</c>: compares two versions or two sweeps, as a whole or in one scenario.</summary>
internal sealed class DiffVerb : Verb
{
    // Generous, so that our own message reports a wrong number of arguments.
    private const int _mostWords = 100;

    public override string Name => "diff";

    public override string Example => "walsweep diff results/regions --scenario 4711 v1_5 v2";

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
        var strict = new Option<bool>("--strict")
        {
            Description = "Exits with 4 if a scenario newly loses writes, lets discarded writes return, or fails to recover.",
        };
        const string Purpose = "Shows which scenarios a change made worse. \"diff DIR OLD NEW\" compares two versions of one sweep, and "
            + "\"diff BEFORE AFTER\" two sweeps. For one scenario, it shows where the two trials diverge.";
        var command = new Command(Name, Purpose) { source, versions, scenario, csv, strict };
        command.SetAction(result =>
        {
            var (path, words, number) = (result.GetRequiredValue(source), result.GetRequiredValue(versions), result.GetValue(scenario));
            var (csvPath, isStrict) = (result.GetValue(csv), result.GetValue(strict));
            var needsSweep = isStrict || csvPath is not null;
            if (number is not null && needsSweep)
            {
                throw new UsageException($"{(isStrict ? strict.Name : csv.Name)}: compares whole sweeps, so leave {scenario.Name} out");
            }

            var hasFolder = Directory.Exists(ShippedConfigs.PathOf(path)) || DiffSubject.HasSecondFolder(path, words);
            if (number is not null || !(hasFolder || needsSweep))
            {
                CompareScenario(path, words, number, streams);
                return ExitCode.Done;
            }

            OutputFile.Require(csvPath);
            return Interruption.Run(
                stop => new SweepDiff(DiffSubject.Find(path, words, streams, stop), streams, stop).Show(csvPath, isStrict));
        });
        return command;
    }

    private static void CompareScenario(string source, string[] words, string? number, Streams streams)
    {
        if (number is not null && (DiffSubject.HasSecondFolder(source, words) || NamesOwnProtocol(source, words)))
        {
            ScenarioDiff.Show(DiffSubject.Find(source, words, streams, CancellationToken.None), number, streams);
            return;
        }

        var path = ShippedConfigs.PathOf(source);
        if (number is null && File.Exists(path) && !ScenarioReader.IsScenario(path))
        {
            throw new UsageException($"{source} is a config: run it and name its results folder, or choose one scenario with --scenario");
        }

        var subject = ReplayArguments.Find(source, number);
        streams.Warn(subject.Warnings);
        var versions = Array.ConvertAll(words, name => ReplayArguments.VersionOf(name, subject, "VERSION"));
        ScenarioDiff.Show(subject.Source, versions[0], versions[1], streams);
        subject.WarnOfOtherModel(streams);
    }

    /// <summary>Whether another program defines one of the versions, so that only its stored rows can be compared.</summary>
    private static bool NamesOwnProtocol(string source, string[] words) => Directory.Exists(ShippedConfigs.PathOf(source))
        && StoredSweep.ConfigOf(new(source)).Protocols.Any(version => !version.IsBuiltIn && words.Any(version.IsCalled));
}
