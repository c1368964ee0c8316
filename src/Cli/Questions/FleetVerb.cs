using System.CommandLine;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Questions.Chains;
using WalSweep.Questions.Fleet;
using WalSweep.Slides;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary><c>fleet</c>: the rebuilds, stalls and WAL of a year, by class of volume and by incident.</summary>
internal sealed class FleetVerb() : Verb(FleetSpec.Key, $"walsweep fleet {ShippedConfigs.Fleet}")
{
    private const string _page = "index.html", _table = $"{FleetPage.Name}.csv", _experiments = "experiments", _chains = "chains";
    private const int _widestLine = 100;

    private static readonly string[] _slideNames = [RollingText.SlideName, FleetPage.Name, RiskText.SlideName];

    private static string[] Pictures =>
        [.. _slideNames.Select(FigureFile), .. _slideNames.Select(SlideFile), FigureFile(ChainScenario.FigureName)];

    public override Command Build(Streams streams)
    {
        var path = SweepArguments.Required("CONFIG", $"A config with a \"fleet\" block: a file, or {ShippedConfigs.Fleet}.", "a config");
        path.Suggest(() => [ShippedConfigs.Fleet]);
        var compare = new CompareOption
        {
            Description = "Gives the year for each value, such as retention_bytes=4GiB,64GiB or bandwidth=10Gbit/s,25Gbit/s. "
                + "With --goal, finds the value of each class, or one for the whole fleet.",
        };
        compare.AllowNodes();
        var config = new ConfigArguments(path) { Compare = compare, SetExample = "nodes=50, db.retention_bytes=46GiB or write_rate=x2" };
        var only = CommandSyntax.TextOption(
            FleetSpec.OnlyOption, "name,name", "Keeps only these classes, incidents or roles, such as db,deploy or primary.");
        var table = CommandSyntax.OutputOption("--csv", "Also writes every experiment into this file.");
        var folder = SweepArguments.Out("The folder for the page, its slide and its experiments. [default: results/<config name>]");
        var (open, threads) = (SweepArguments.Open(), SweepArguments.Threads());
        var command = new Command(Name, "Adds up a year of a whole fleet on its nodes: rolling deploys, rebuilds, stalls, WAL and losses.");
        config.AddTo(command);
        Array.ForEach<Option>([compare.Goals, only, table, folder, open, threads], command.Add);
        command.SetAction(call => Interruption.Run(stop =>
        {
            var names = call.GetValue(only)?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];
            var fleet = FleetReader.Load(config.PathIn(call), config.ChangesIn(call)).Only(names);
            var root = SweepArguments.FolderFor(fleet.Common.Name, call.GetValue(folder));
            OutputFile.Require(call.GetValue(table));
            AnswerFolder.Reserve(root, [_page, _table, .. Pictures]);
            streams.Warn(fleet.Warnings);

            var threadCount = SweepArguments.OrAllProcessors(call.GetValue(threads));
            var study = Run(fleet, sweep => compare.QuestionIn(call, sweep), threadCount, streams, stop);
            stop.ThrowIfCancellationRequested();
            Give(study, streams);
            streams.Give(WholeYearCommand(study, config.WordIn(call), config.ChangesIn(call)));
            Write(study, root, call.GetValue(table), streams);
            if (call.GetValue(open) && !stop.IsCancellationRequested)
            {
                Browser.Open(Path.Combine(root, _page), streams);
            }

            return study.IsMet ? ExitCode.Done : ExitCode.Unequal;
        }));
        return command;
    }

    public override string? Hint(Exception failure) =>
        failure is ConfigException refusal && !File.Exists(refusal.Errors[0].Place.File) ? PathSuggestion.ForConfig(refusal) : null;

    private static FleetStudy Run(
        FleetSpec fleet, Func<SweepConfig, ComparisonQuestion?> questionOf, int threads, Streams streams, CancellationToken stop)
    {
        using var progress = ProgressDisplay.SayWhileWaiting(streams, () => ["the fleet's experiments"]);
        return InParallel.Within(threads, () => FleetStudy.Run(fleet, questionOf, new Lab(stop)));
    }

    private static void Give(FleetStudy study, Streams streams)
    {
        IEnumerable<string> Wrap(string text) => TerminalLayout.Wrap(text, Math.Min(streams.Width, _widestLine));
        IEnumerable<string> Lines(ReportTable table) => streams.Fit(table with { Caption = "" });
        if (study.HasGoal)
        {
            streams.Give([.. Wrap(FleetText.GoalTitle(study)), .. Wrap(FleetText.GoalAnswer(study)), .. Lines(FleetTables.Goals(study))]);
            streams.Give(FleetText.GoalNotes(study) is [_, ..] notes ? ["", .. notes.SelectMany(Wrap), ""] : [""]);
        }

        streams.Give(FleetText.Opening(study).Prepend(FleetText.Headline(study)).SelectMany(Wrap));
        streams.Give([.. Lines(FleetTables.Year(study)), .. Wrap(FleetTables.Footnote)]);
        if (RiskText.Of(study) is { } risks)
        {
            streams.Give([.. Lines(risks.Table()), .. risks.Notes.SelectMany(Wrap)]);
        }

        streams.Give([.. Lines(FleetTables.Incidents(study)), .. FleetTables.OnMarks(study).SelectMany(Wrap)]);
        streams.Give(["", .. FleetNotes.Of(study).SelectMany(Wrap)]);
    }

    /// <summary>A goal is often set for only the common incidents. The rare ones still happen.</summary>
    private static string[] WholeYearCommand(FleetStudy study, string config, ConfigChange[] changes)
    {
        string[] values =
        [
            .. from goal in study.Goals
               where goal.Version.Equals(study.Main)
               from value in goal.Values
               where value is SettingChange { Setting.SectionKey: ConfigKeys.Parameters }
               from word in new[] { "--set", $"{goal.Class.Name}.{value.Key}={value.Text}" }
               select word,
        ];
        var command = CommandText.Of([FleetSpec.Key, config, .. changes.SelectMany(change => change.Arguments), .. values]);
        var isNew = study.Fleet.LeftOut.Count > 0 && values.Length > 0 && !study.Question!.IsAboutFact;
        return isNew ? ["", $"The whole year with the values of {study.Main.Label}:", $"    {command}"] : [];
    }

    /// <summary>The old page goes first, and the new one comes last. So no page ever stands beside the files of another.</summary>
    private static void Write(FleetStudy study, string root, string? tablePath, Streams streams)
    {
        string ReplayOf(ChainScenario chain) =>
            CommandText.Of("replay", Path.Combine(root, _chains, chain.FileName), "--protocol", chain.Version.Name);
        var page = new FleetPage(study, name => CommandText.Of("run", Path.Combine(root, _experiments, name)), ReplayOf);
        var csv = OutputFile.BytesOf(page.Experiments.WriteCsv);
        if (tablePath is not null)
        {
            OutputFile.Write(tablePath, csv, streams);
        }

        (string, byte[]) Png(DeckSlide slide) => (SlideFile(slide.Name), ReportSlides.Of(slide).ToPng());
        var slides = page.Slides;
        var pngs = InParallel.Begin(() => slides.ConvertAll(Png));
        List<(string Name, byte[] Content)> inputs =
        [
            .. page.Configs.Select(config => (Path.Combine(_experiments, config.Name), config.Content)),
            .. page.Chains.Select(chain => (Path.Combine(_chains, chain.Scenario.FileName), chain.Scenario.Json)),
        ];
        var figures = slides.Select(slide => slide.Figure).Append(page.Timeline).OfType<Figure>();
        List<(string Name, byte[] Content)> files =
            [.. inputs, (_table, csv), .. figures.Select(figure => (FigureFile(figure.Name), SvgWriter.ToBytes(figure)))];
        var problem = PngPictures.ProblemOf(() => files.AddRange(pngs.GetAwaiter().GetResult()));
        streams.Say(problem is null ? [] : [$"The fleet has no slide: {problem}"]);
        var html = SlideLinks.AddTo(PageWriter.Write(page.ToPage()), problem is null ? slides.ConvertAll(one => SlideFile(one.Name)) : []);

        IEnumerable<string> FilesIn(string folder) => new DirectoryInfo(Path.Combine(root, folder)) is { Exists: true } found
            ? found.EnumerateFiles().Select(file => Path.Combine(folder, file.Name))
            : [];
        string[] stale = [_page, .. Pictures, .. FilesIn(_experiments).Concat(FilesIn(_chains)).Except(inputs.Select(input => input.Name))];
        new AnswerFolder(root, streams) { ListsFiles = false }.Write([.. files, (_page, Encoding.UTF8.GetBytes(html))], stale);
        var first = page.Chains.Take(1).Select(chain => chain.Scenario);
        streams.Say(first.Select(chain => $"To replay a common chain of {chain.Version.Label}: {ReplayOf(chain)}"));
        FileLink.Say("Each class under each version: ", Path.Combine(root, _page), "", streams);
    }

    private static string FigureFile(string slide) => $"{slide}.svg";

    private static string SlideFile(string slide) => $"slide-{slide}.png";
}
