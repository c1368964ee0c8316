using System.CommandLine;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Why;
using WalSweep.Questions.Timeline;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Replay;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>why</c>: where something bad happens, which parameters matter, and its smallest examples.</summary>
internal sealed class WhyVerb() : Verb("why", "walsweep why boundaries v1_5 not_recovered --than v2")
{
    private const string _effects = "effects.svg";

    public override bool TakesSweepId => true;

    private static string Events => string.Join(", ", BadEvent.Names);

    public override Command Build(Streams streams)
    {
        var config = new ConfigArguments(SweepArguments.Config()) { HasCount = false, HasProtocols = false };
        var version = OptionalArgument("VERSION", "A version or a variant. [default: v2]");
        var badEvent = OptionalArgument("EVENT", $"One of {Events}, or another share. Without it, the first six are listed briefly.");
        var than = TextOption("--than", "VERSION", "Counts only what this version avoids. [default for slower and the list: v1_5]");
        var (folder, threads) =
            (SweepArguments.Out("Writes the examples, their timelines and a chart of the effects here."), SweepArguments.Threads());
        version.CompletionSources.Add(Suggestions.Versions);
        than.CompletionSources.Add(Suggestions.Versions);
        badEvent.CompletionSources.Add(BadEvent.Names);
        var command =
            new Command(Name, "Finds where a version fails, which parameters matter, and the smallest examples.") { than, folder, threads };
        config.AddTo(command);
        command.Add(version);
        command.Add(badEvent);
        command.SetAction(result => Interruption.Run(stop =>
        {
            var sweep = config.Read(result);
            var question = QuestionOf(sweep, result.GetValue(version), result.GetValue(badEvent), result.GetValue(than));
            if (result.GetValue(folder) is { } path)
            {
                RequireFiles(path, result.GetValue(badEvent) is null
                    ? throw new UsageException($"--out needs a version and an event, one of {Events}.")
                    : question);
            }

            streams.Warn(sweep.Warnings);
            var threadCount = SweepArguments.OrAllProcessors(result.GetValue(threads));
            var options = new ParallelOptions { MaxDegreeOfParallelism = threadCount, CancellationToken = stop };
            var spots = result.GetValue(badEvent) is null
                ? WeakSpot.List(sweep, question.Version, question.Than!, options, streams.Say)
                : [WeakSpot.Find(sweep, question, options, streams.Say)];
            stop.ThrowIfCancellationRequested();
            streams.Give(spots is [var only] ? only.Lines() : spots.SelectMany(spot => spot.ExampleLines().Prepend(spot.HowOften())));
            Write(spots[0], result.GetValue(folder), streams);
            return ExitCode.Done;
        }));
        return command;
    }

    public override string? Hint(Exception failure) => failure is ConfigException refusal ? PathSuggestion.ForConfig(refusal) : null;

    /// <summary>Without an event, builds the question for the list, which needs both versions.</summary>
    private static Question QuestionOf(SweepConfig config, string? versionName, string? eventName, string? thanName)
    {
        var version = versionName is not null && BadEvent.Find(versionName) is not null
            ? throw new UsageException($"VERSION: {versionName} is an event. Put the version first: v2 {versionName}")
            : SizeValues.Version(versionName, "VERSION", config.Protocols);
        var badEvent = eventName is null ? BadEvent.Slower
            : BadEvent.Find(eventName) ?? throw new UsageException($"EVENT: expected one of {Events}, found {QuotedText.Of(eventName)}");
        var usual = version == ProtocolVersion.V15 ? ProtocolVersion.V2 : ProtocolVersion.V15;
        var than = thanName is not null ? SizeValues.Version(thanName, "--than", config.Protocols)
            : badEvent == BadEvent.Slower ? usual : null;
        return than != version ? new(version, badEvent, than) : throw new UsageException($"--than: give another version than {version}.");
    }

    private static string TimelineName(string example, ProtocolVersion version) => $"{example}-{version.Name}.svg";

    /// <summary>The number of examples is not known yet, so this checks all that there can be.</summary>
    private static void RequireFiles(string folder, Question question)
    {
        var names = Enumerable.Range(1, WeakSpot.MostExamples).Select(ExampleSearch.NameOf)
            .SelectMany(example => question.Versions.Select(version => TimelineName(example, version)).Prepend($"{example}.json"));
        AnswerFolder.Reserve(folder, names.Prepend(_effects));
    }

    private static void Write(WeakSpot spot, string? folder, Streams streams)
    {
        if (folder is null)
        {
            return;
        }

        var files = new Dictionary<string, byte[]>();
        foreach (var (_, json, scenario) in spot.FoundExamples)
        {
            files.Add(scenario.File, json);
            var source = ScriptReplay.Of(scenario);
            foreach (var asked in spot.Question.Versions)
            {
                // The example's own variant has the values that were drawn for it.
                var version = scenario.Versions.FirstOrDefault(asked.Equals, asked);
                var figure = TimelinePicture.FigureOf(source, source.Record(version), source.Row(version));
                files.Add(TimelineName(scenario.Name, version), SvgWriter.ToBytes(figure));
            }
        }

        if (spot.Effects.Count > 0)
        {
            files.Add(_effects, SvgWriter.ToBytes(EffectFigure.Of(spot.Question.Text, spot.Effects)));
        }

        var answer = new AnswerFolder(folder, streams);
        foreach (var (name, bytes) in files)
        {
            answer.Write(name, bytes);
        }

        var earlier = (Directory.Exists(folder) ? Directory.GetFiles(folder) : []).Select(path => Path.GetFileName(path))
            .Where(name => Path.GetExtension(name) is ".json" or ".svg")
            .Where(name => name == _effects || name.StartsWith("example-", StringComparison.Ordinal)).Except(files.Keys).ToList();
        if (earlier.Count > 0)
        {
            earlier.Sort(StringComparer.Ordinal);
            streams.Say($"Note: these files in {folder} belong to an earlier answer: {string.Join(", ", earlier)}");
        }
    }
}
