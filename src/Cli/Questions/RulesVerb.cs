using System.CommandLine;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Questions.RuleOrder;
using WalSweep.Slides;
using WalSweep.Sweep.Config;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>rules</c>: which rules to build on the way from one version to another, and in what order.</summary>
internal sealed class RulesVerb() : Verb("rules", "walsweep rules boundaries --from v1_5 --to v2 --out plan")
{
    private const string _svg = "rules.svg", _png = "rules.png", _table = "rules.csv", _design = "design.json", _leftOut = "left-out.json";
    private const string _details = "details.txt";
    private const int _widthOfDetails = 120;

    /// <summary>Two faults pass designs that lose writes. Five take minutes for each design on the way.</summary>
    private const int _fewestFaults = 3, _mostFaults = 5;

    public override bool TakesSweepId => true;

    public override Command Build(Streams streams)
    {
        var config = new ConfigArguments(SweepArguments.Config()) { HasCount = false, HasProtocols = false };
        var from = TextOption("--from", "v", "The version or variant that you have. [default: v1_5]");
        var to = TextOption("--to", "v", "The one to move towards. [default: v2_recommended]");
        from.CompletionSources.Add(Suggestions.Versions);
        to.CompletionSources.Add(Suggestions.Versions);
        var faults = SweepArguments.Number("--faults", "n",
            $"The most faults and repairs in a sequence that a safe design must survive. [default: {CheckPlan.DefaultFaults}]",
            $"a whole number from {_fewestFaults} to {_mostFaults}", _fewestFaults, _mostFaults);
        var folder = SweepArguments.Out("Also writes the details, a picture, the table and a config of the designs into this folder.");
        var json = Flag("--json", "Prints the result as JSON.");
        var threads = SweepArguments.Threads();
        var command = new Command(Name, "Says which rules to build, in what order, and which to leave out.")
        {
            from, to, faults, folder, json, threads,
        };
        config.AddTo(command);
        command.SetAction(call => Interruption.Run(stop =>
        {
            var question = QuestionOf(config.Load(call, streams), call.GetValue(from), call.GetValue(to));
            AnswerFolder.Require(call.GetValue(folder), _svg, _png, _table, _design, _leftOut, _details);
            var answer = Answer(
                question with { Faults = call.GetValue(faults) ?? question.Faults, AsksForLimits = call.GetValue(json) },
                SweepArguments.OrAllProcessors(call.GetValue(threads)),
                streams,
                stop);
            stop.ThrowIfCancellationRequested();
            streams.Give(call.GetValue(json) ? [RulesFiles.Json(answer)] : Lines(answer, call.GetValue(folder), streams));
            streams.Say(call.GetValue(json) ? [] : TableCaveats.OnLeases(question.Config.Specs));
            Write(answer, call.GetValue(folder), streams);
            return ExitCode.Done;
        }));
        return command;
    }

    public override string? Hint(Exception failure) => failure is ConfigException refusal ? PathSuggestion.ForConfig(refusal) : null;

    private static RulesQuestion QuestionOf(SweepConfig config, string? from, string? to)
    {
        var known = config.Protocols.UnionBy([RulesQuestion.V23Established], version => version.Name).ToList();
        var scripted = ShippedConfigs.All().Where(one => one.Group is ShippedConfigs.Scripts or ShippedConfigs.WeakSpots);
        var question = new RulesQuestion(
            config,
            from is null ? ProtocolVersion.V15 : SizeValues.Version(from, "--from", known),
            to is null ? ProtocolVersion.V2Recommended : SizeValues.Version(to, "--to", known))
        {
            Scripted = ShippedConfigs.Scenarios([.. scripted.Select(one => one.Path)]),
            Extremes = ConfigReader.Load(ShippedConfigs.All().First(one => one is { Group: ShippedConfigs.Sweeps, Name: "extremes" }).Path),
        };
        return SafetyTestConfig.ObstacleOf(config.With([.. new[] { question.From, question.To }.Distinct()])) is { } obstacle
            ? throw new UsageException($"{config.Name} cannot be tested for safety: {obstacle}")
            : question;
    }

    private static RulesAnswer Answer(RulesQuestion question, int threads, Streams streams, CancellationToken stop) =>
        ProgressDisplay.Show(streams.Errors, streams.ErrorsAreTerminal, progress =>
        {
            var options = new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = stop };
            var study = new RulesStudy(question, options) { Progress = progress };
            using var verdicts = new EarlyVerdicts(progress.Say, study.VerdictsSoFar);
            return study.Run();
        });

    private static IEnumerable<string> Lines(RulesAnswer answer, string? folder, Streams streams) =>
    [
        .. TextOf(answer, folder, streams.Width).Brief(streams.Fit(RouteColumn.Table(answer))), "",
        $"For the evidence, gains and prices, {(folder is null ? "add --out DIR" : $"see {Path.Combine(folder, _details)}")}.",
    ];

    private static RulesText TextOf(RulesAnswer answer, string? folder, int width)
    {
        string CommandFor(LeftOut one)
        {
            var (scenario, (with, without)) = (one.InScenario!.Scenario.Name, RulesFiles.VariantNamesOf(one));
            return CommandText.Of("compare", scenario, "--config", Path.Combine(folder!, _leftOut), "--protocols", $"{without},{with}");
        }

        return new(answer, width, CommandFor);
    }

    private static void Write(RulesAnswer answer, string? folder, Streams streams)
    {
        if (folder is null)
        {
            return;
        }

        var (files, figure) = (new AnswerFolder(folder, streams), RouteFigure.Of(answer));
        var text = TextOf(answer, folder, _widthOfDetails);
        files.Write(_details, Encoding.UTF8.GetBytes(string.Join('\n', [.. text.Way(), .. text.Rest(), ""]).Replace('\u00a0', ' ')));
        files.Write(_design, RulesFiles.DesignConfig(answer));
        files.Write(_leftOut, RulesFiles.LeftOutConfig(answer));
        files.Write(_table, OutputFile.BytesOf(RouteColumn.Table(answer).WriteCsv));
        files.Write(_svg, SvgWriter.ToBytes(figure));
        files.Write(_png, PngPictures.Draw(Path.Combine(folder, _png), () => Slide.ToPng(figure)));
    }
}
