using System.CommandLine;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Text;
using WalSweep.Questions.Timeline;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Scenarios;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>check</c>: tries every short sequence of faults and random long ones, and shows what breaks.</summary>
internal sealed class CheckVerb() : Verb("check", "walsweep check --protocols v2,v2_recommended --durability sync_all --out found")
{
    /// <summary>A search that is expected to take longer says so first.</summary>
    private const double _longS = 60;

    private static readonly string[] _endings = [ScenarioReader.Ending, ".svg"];

    public override bool TakesSweepId => true;

    public override Command Build(Streams streams)
    {
        var path = SweepArguments.Required(
            "CONFIG", "A config with the versions, clusters and scenarios to try. [default: V1, V1.5, V2 and V2 recommended]", "a config");
        path.Arity = ArgumentArity.ZeroOrOne;
        path.Suggest(() => ShippedConfigs.Names(ShippedConfigs.Sweeps));
        var config = new ConfigArguments(path) { HasCount = false };
        var faults = SweepArguments.Number("--faults", "n",
            $"Try every sequence of up to N steps. A step starts or ends a fault. [default: {CheckPlan.DefaultFaults}]",
            $"a whole number from 1 to {SequenceSpace.MostSteps}", 1, SequenceSpace.MostSteps);
        var disks = SweepArguments.Number(
            "--lost-disks", "n", $"The most lost disks in a sequence. [default: {CheckPlan.DefaultLostDisks}]",
            $"a whole number from 0 to {SequenceSpace.MostSteps}", 0, SequenceSpace.MostSteps);
        var kinds = ListOption("--kinds", "k,k", "The kinds of fault", "all", [.. CheckJson.KindsIn(StepKinds.All)]);
        var modes = ListOption("--durability", "m,m", "The modes", "the config's, or sync_quorum", Enum.GetValues<Durability>());
        var random = ParsedOption<long>(
            "--random", "n", "Random sequences to try for each version, such as 10M. [default: a fifth of the search's time]",
            "a whole number from 0 to 1e12, such as 200k or 10M", ConfigArguments.ParseCount);
        var folder = SweepArguments.Out("Writes each example into this folder, as a scenario file and a picture.");
        var json = Flag("--json", "Prints the result as JSON.");
        var strict = Flag("--strict", "Exits with 4 unless all five promises hold. [default: only if a safety promise is broken]");
        var threads = SweepArguments.Threads();
        const string Purpose = "Tries every short sequence of faults and random long ones, and shows what breaks.";
        var command = new Command(Name, Purpose) { faults, random, disks, kinds, modes, folder, json, strict, threads };
        config.AddTo(command);
        command.SetAction(call =>
        {
            using var interruption = new Interruption();
            var sweep = config.ReadWithoutSweep(call, CheckPlan.DefaultConfig);
            streams.Warn(sweep.Warnings);
            var hasOwnScenarios = call.GetValue(path) is not null || Array.Exists(config.ChangesIn(call), IsOfScenarios);
            var plan = CheckPlan.Of(sweep);
            plan = plan with
            {
                Sweep = hasOwnScenarios ? sweep : null,
                Faults = call.GetValue(faults) ?? plan.Faults,
                Random = call.GetValue(random),
                LostDisks = call.GetValue(disks) ?? plan.LostDisks,
                LostDisksInSweep = call.GetValue(disks) ?? plan.LostDisksInSweep,
                Kinds = call.GetValue(kinds) is [_, ..] chosen ? chosen.Aggregate((some, more) => some | more) : plan.Kinds,
                Modes = call.GetValue(modes) is [_, ..] given ? given : plan.Modes,
            };
            Require(plan, call.GetValue(folder));
            var result = Search(plan, SweepArguments.OrAllProcessors(call.GetValue(threads)), streams, interruption.Token);
            streams.Give(call.GetValue(json) ? [CheckJson.Text(result)] : CheckText.Lines(result, streams.Width));
            Write(result, call.GetValue(folder), streams);
            return ExitCodeOf(result, call.GetValue(strict), streams);
        });
        return command;
    }

    public override string? Hint(Exception failure) => failure is ConfigException refusal ? PathSuggestion.ForConfig(refusal) : null;

    private static bool IsOfScenarios(ConfigChange change) => change.Path.Split('.')[0] is ConfigKeys.Parameters or ConfigKeys.Weather;

    private static void Require(CheckPlan plan, string? folder)
    {
        if (plan.TriedKinds == 0)
        {
            throw new UsageException(
                "--kinds leaves no fault to try. \"disk\" needs --lost-disks above 0, and \"payload\" an extent_fraction above 0. "
                + "\"burst\", \"slow\" and \"payload\" need --random above 0.");
        }

        var longest = plan.Versions.FirstOrDefault(version => !FieldRules.IsName(Counterexample.NameOf(version, Promise.NotRecovered)));
        if (folder is not null && longest is not null)
        {
            throw new UsageException($"--out: the name {longest.Name} is too long for the name of a scenario file. Shorten it.");
        }

        AnswerFolder.Require(folder, FilesOf(plan));
    }

    private static CheckResult Search(CheckPlan plan, int threads, Streams streams, CancellationToken stop)
    {
        using var awake = new Awake();
        try
        {
            return ProgressDisplay.Show(streams.Errors, streams.ErrorsAreTerminal, progress =>
            {
                var judge = new SafetyJudge(plan, new() { MaxDegreeOfParallelism = threads, CancellationToken = stop })
                {
                    Progress = progress,
                    Announce = seconds => streams.Say(
                        seconds < _longS || streams.ErrorsAreTerminal ? [] : [$"This will take about {SafetyJudge.Roughly(seconds)}."]),
                };
                using var verdicts = new EarlyVerdicts(progress.Say, () => CheckText.VerdictsSoFar(judge.ResultsSoFar()));
                return judge.Run();
            });
        }
        catch (SearchTooLongException refusal)
        {
            throw new UsageException($"--faults: {refusal.Message} To go deeper, narrow the search with --kinds or --protocols.");
        }
    }

    /// <summary>With several modes, each has a folder of its own.</summary>
    private static string PlaceOf(CheckPlan plan, Durability mode, ProtocolVersion version, Promise promise) =>
        Path.Combine(plan.Modes.Count > 1 ? Spelling.Of(mode) : "", Counterexample.NameOf(version, promise));

    private static IEnumerable<string> FilesOf(CheckPlan plan) =>
        from mode in plan.Modes
        from version in plan.Versions
        from promise in Enum.GetValues<Promise>()
        from ending in _endings
        select PlaceOf(plan, mode, version, promise) + ending;

    private static void Write(CheckResult result, string? folder, Streams streams)
    {
        if (folder is null)
        {
            return;
        }

        var (files, written, replay) = (new AnswerFolder(folder, streams), new HashSet<string>(), "");
        foreach (var found in result.Counterexamples)
        {
            var place = PlaceOf(result.Plan, found.Space.Parameters.Durability, found.Version, found.Promise);
            var (file, picture, json) = (place + _endings[0], place + _endings[1], found.ToJson());
            files.Write(file, json);
            var scenario = ScenarioReader.Parse(json, file);
            var (source, version) = (ScriptReplay.Of(scenario), scenario.Versions.First(found.Version.Equals));
            var figure = TimelinePicture.FigureOf(source, source.Record(version), source.Row(version));
            files.Write(picture, SvgWriter.ToBytes(figure));
            written.UnionWith([file, picture]);
            replay = CommandText.Of("replay", Path.Combine(folder, file), "--protocol", found.Version.Name);
        }

        var ofAnyMode = FilesOf(result.Plan with { Modes = Enum.GetValues<Durability>() })
            .Concat(FilesOf(result.Plan with { Modes = [default] }));
        List<string> earlier = [.. ofAnyMode.Except(written).Where(files.IsOurs)];
        streams.Say(written.Count == 0 ? $"No promise was broken, so {folder} got no files." : $"To follow one event by event: {replay}");
        streams.Say(earlier.Count > 0 ? [$"Note: these files in {folder} belong to an earlier answer: {string.Join(", ", earlier)}"] : []);
    }

    internal static int ExitCodeOf(CheckResult result, bool isStrict, Streams streams)
    {
        var isUnsafe = result.Versions.Any(found => (found.Broken & Promises.OfSafety) != 0);
        if (result.IsInterrupted)
        {
            streams.Say($"Interrupted. The result covers every sequence of up to {NumberText.Counted(result.Faults, "step")}.");
            return isUnsafe ? ExitCode.Unequal : ExitCode.Interrupted;
        }

        var failsStrictly = isStrict && !result.Versions.All(found => found.KeepsAll);
        return isUnsafe || failsStrictly ? ExitCode.Unequal : ExitCode.Done;
    }
}
