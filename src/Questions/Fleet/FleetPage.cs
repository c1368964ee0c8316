using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Questions.Chains;

namespace WalSweep.Questions.Fleet;

/// <summary>A fleet's page, its slide, and its experiments as a table and as configs.</summary>
/// <param name="study">What to show.</param>
/// <param name="commandFor">Gives the command that runs one of <see cref="Configs"/>, by its name.</param>
/// <param name="replayOf">Gives the command that replays one of <see cref="Chains"/>.</param>
internal sealed class FleetPage(FleetStudy study, Func<string, string> commandFor, Func<ChainScenario, string> replayOf)
{
    public const string Name = "fleet";

    /// <summary>A slide with more rows could not be read from the back of a room.</summary>
    private const int _mostSlideRows = 8;

    private const string _onWhole = "A node is whole once all its volumes are in sync. The time counts from the end of its outage. "
        + "A rolling incident takes one node at a time, so its time adds up each node's outage and the wait until it is whole.";

    /// <summary>The measures of an experiment, each with its name in the file.</summary>
    private static readonly (string Name, Measure Measure, bool IsOnPage)[] _measures =
    [
        ("no_rebuild", Measure.NoRebuild, true), ("not_recovered", Measure.NotRecovered, false), ("lost_writes", Measure.Lost, false),
        ("writes_stuck", Measure.Stuck, false), ("sent_bytes_mean", Measure.MeanSent, false),
        ("slowest_s_mean", Measure.MeanRecovery, true), ("recovered_s_mean", Measure.CompletedRecovery, false),
        ("slowest_s_p99", Measure.RecoveryP99, true), ("without_writes_s_mean", Measure.MeanStall, true),
        ("wal_bytes_max", Measure.PeakWal, true),
    ];

    /// <summary>The same for an incident's nodes, so all its rows have the same values.</summary>
    private static readonly (string Name, Measure Measure)[] _ofNodes =
        [("whole_mean_s", Measure.MeanWhole), ("whole_p99_s", Measure.WholeP99), ("rolling_s", Measure.RollingTime)];

    private readonly List<Line> _lines = [.. study.Years.SelectMany(year => year.Parts, (year, part) => new Line(year, part))];

    /// <summary>Each experiment as a sweep, by the name of its file.</summary>
    public IEnumerable<(string Name, byte[] Content)> Configs =>
        _lines.DistinctBy(line => line.FileName).Select(line => (line.FileName, ConfigLock.WriteBriefly(line.AsSweep())));

    public ReportTable Experiments => field ??= ExperimentTable();

    /// <summary>Those of a rolling incident, of the rebuilds and of the losses, as far as the fleet has them.</summary>
    public List<DeckSlide> Slides => field ??=
        [.. new[] { RollingText.Of(study)?.Slide(SlideYears), DrawSlide(), RiskText.Of(study)?.Slide(SlideYears) }.OfType<DeckSlide>()];

    /// <summary>An example of each chain that the answer names, with the sentence that names it.</summary>
    public List<(string Sentence, ChainScenario Scenario)> Chains => field ??=
    [
        .. from one in RiskText.Of(study)?.Explained ?? []
           let words = new[] { one.Year.Version.Name, one.Harm.Measure.Key, one.Year.Condition.Length > 0 ? one.Year.FileTag : "" }
           let fileName = $"{string.Join('-', words.Where(word => word.Length > 0).Distinct())}.json"
           let scenario = ChainScenario.Of(one.Year.Chains!.Commonest[one.Harm], one.Year.Parts[0].OwnVersion, fileName)
           where scenario is not null
           select (RiskText.OnChain(one.Year, one.Harm), scenario),
    ];

    /// <summary>That of the first of <see cref="Chains"/>; null if there is none.</summary>
    public Figure? Timeline => field ??= Chains is [var first, ..] ? first.Scenario.Timeline : null;

    private FleetYear MainYear => study.Years.FindLast(one => one.Version.Equals(study.Main))!;

    /// <summary>Where most of the main version's rebuilds come from, unless the opening says that.</summary>
    private string[] MainCause => ReferenceEquals(MainYear, FleetText.Explained(study)) ? [] : FleetText.CauseOfRebuilds(MainYear);

    private List<FleetYear> SlideYears => [.. study.Years.Intersect(FleetText.Featured(study).Union(study.Years).Take(_mostSlideRows))];

    public ReportPage ToPage()
    {
        var (common, hasGoal) = (study.Fleet.Common, study.HasGoal);
        static ReportTable Stacked(ReportTable table) => table with { IsStackedOnPhones = true };
        var goal = !hasGoal ? null : new ReportSection("goal", study.Goals.Count > 0 ? "Each class's value" : "Each version's value")
        {
            Display = SectionDisplay.AsAnswer,
            Tables = [FleetTables.Goals(study)],
            Remarks = FleetText.GoalNotes(study),
        };
        var year = new ReportSection("year", study.Question is { IsAboutLoad: false } ? "A year with these values" : "A year")
        {
            Display = SectionDisplay.AsAnswer,
            Tables = [Stacked(FleetTables.Year(study))],
            Remarks = [FleetTables.Footnote, .. MainCause, .. FleetNotes.Of(study), .. FleetNotes.General(study)],
            Commands = [.. CauseCommands()],
        };
        var risk = RiskText.Of(study) is not { } risks ? null : new ReportSection("risk", "How often writes are lost")
        {
            Display = SectionDisplay.AsAnswer,
            Tables = [Stacked(risks.Table()), Stacked(risks.Details())],
            Remarks = risks.Notes,
            Commands = [.. Chains.Select(one => new ReportCommand($"{one.Sentence} To replay one", replayOf(one.Scenario)))],
        };
        var chain = Timeline is null ? null : new ReportSection("chain", "The timeline of a chain") { Figures = [new(Timeline)] };
        var incidents = new ReportSection("incidents", "Each incident")
        {
            Display = SectionDisplay.AsAnswer,
            Tables = [Stacked(FleetTables.Incidents(study, hasAll: true))],
            Remarks = [_onWhole, .. FleetTables.OnMarks(study)],
        };
        var classes = new ReportSection("classes", "Each class under each version")
        {
            Tables = [FleetTables.Year(study, hasAllClasses: true), FleetTables.RebuildsOfClasses(study)],
        };
        var commands = _lines.DistinctBy(line => line.FileName).Select(line => new ReportCommand(line.Title, commandFor(line.FileName)));
        var experiments = new ReportSection("experiments", "Each experiment, and the command for its report")
        {
            Paragraphs = ["A command simulates one volume, without the others on its node. So its recoveries can be faster."],
            Tables = [Experiments],
            Commands = [.. commands],
        };
        var slides = Slides.Select(slide => ReportSection.Of(slide.Name == Name ? "rebuilds" : slide.Name, slide));
        ReportSection?[] sections = [goal, year, risk, incidents, .. slides, chain, classes, experiments];
        var title = hasGoal ? FleetText.GoalTitle(study) : common.Title;
        var scenarios = NumberText.Counted(_lines.Min(line => line.Part.Result.Scenarios), "scenario");
        var nodes = NumberText.Counted(_lines.Min(line => line.Part.Nodes!.Outcomes.Length), "whole node");
        var origin = $"Each class, incident and role has at least {scenarios}, and each incident at least {nodes}.";
        return new(title, common.Note, origin, Opening: [], common.Protocols, [.. sections.OfType<ReportSection>()])
        {
            Finding = hasGoal ? FleetText.GoalAnswer(study) : FleetText.Headline(study),
            Cautions = hasGoal ? [FleetText.Headline(study), .. FleetText.Opening(study)] : FleetText.Opening(study),
        };
    }

    /// <summary>For the explained version and the main one: where most rebuilds come from, and the command that shows why.</summary>
    private IEnumerable<ReportCommand> CauseCommands()
    {
        foreach (var year in new[] { FleetText.Explained(study), MainYear }.Distinct())
        {
            if (FleetText.LargestCause(year, Measure.MeanRebuilds, namesClass: false) is { } cause)
            {
                var line = new Line(year, cause.Parts.MaxBy(part => part.Sum(Measure.MeanRebuilds))!);
                var purpose = $"{FleetText.CauseOfRebuilds(year)[0]} To see why in {line.Experiment.Class.Name}";
                yield return new(purpose, commandFor(line.FileName));
            }
        }
    }

    /// <summary>All bars have one scale. The WAL stands beside them, because that is what fewer rebuilds cost.</summary>
    private DeckSlide DrawSlide()
    {
        var years = SlideYears;
        var incidents = FleetTables.IncidentsOf(study);
        string[] stranded = FleetTables.HasStranded(study) ? [FleetTables.StrandedHeading] : [];
        var most = years.Max(year => incidents.Max(incident => incident.Rebuilds(year).Value));
        CellLine[] Bar(Measured rebuilds) => !FleetYear.IsPrecise(rebuilds)
            ? [new(FleetText.Count(rebuilds), TextStyle.Detail)]
            : [new(FleetText.Count(rebuilds), TextStyle.Detail), CellLine.Bar(rebuilds.Value / most, DeckStyles.Rebuilds)];
        BarRow RowOf(FleetYear year) => new(
        [
            [new(year.Name, TextStyle.Strong)],
            .. incidents.Select(incident => Bar(incident.Rebuilds(year))),
            [new(FleetText.Count(year.Rebuilds), TextStyle.Strong)],
            .. stranded.Select(_ => new CellLine[] { new(FleetTables.Stranded(year), TextStyle.Detail) }),
            [new(NumberText.RoughBytes(year.WalBytes), TextStyle.Detail)],
        ]);
        List<string> headings = ["rebuilds after", .. incidents.Select(one => one.Heading), "in all", .. stranded, FleetTables.WalHeading];
        var tuned = study.AsConfigured is null ? "" : $", with each class's {study.Question!.Setting.Key} set for the goal";
        string[] line = [$"A year of {NumberText.Counted(years[0].Volumes, "volume")}{tuned}.", .. FleetText.BesideRebuilds(study)];
        return new(Name, FleetText.OnRebuilds(study), new BarTable(headings, years.ConvertAll(RowOf)), string.Join(' ', line));
    }

    private ReportTable ExperimentTable()
    {
        static ReportColumn Words(string name, string? heading) => new(name, heading, IsNumber: false);
        static ReportCell Count(double count) => TableCells.Number(count, FleetText.Count(count));
        static ReportCell Rebuilds(Measured count) => TableCells.Number(count.Value, FleetText.Count(count));
        var columns = new TableColumns<Line>
        {
            { Words("protocol", "version"), line => TableCells.Version(line.Part.Version) },
            { Words("class", "class"), line => ReportCell.Of(line.Experiment.Class.Name) },
            { Words("incident", "incident"), line => ReportCell.Of(line.Experiment.Incident.Name) },
            { Words("role", "on"), line => ReportCell.Of(Spelling.Of(line.Experiment.Role)) },
            { Words("values", "with"), line => ReportCell.Of(Change.Describe(line.Part.Values)) },
            { "volumes", null, line => TableCells.Count(line.Experiment.Class.Volumes) },
            { "cases_per_year", "cases a year", line => Count(line.Experiment.PerYear) },
            { "rebuilds_per_year", "rebuilds a year", line => Rebuilds(new FleetYear([line.Part]).Rebuilds) },
            { "scenarios", null, line => TableCells.Count(line.Part.Result.Scenarios) },
        };
        foreach (var (name, measure, isOnPage) in _measures)
        {
            columns.Add(name, isOnPage ? measure.Heading : null, line =>
                TableCells.Number(line.Part.Result.Shown(measure).Value, line.Part.Result.TextOf(measure)));
        }

        columns.Add(Words("command", null), line => ReportCell.Of(commandFor(line.FileName)));
        void AddEnds(string name, Func<FleetPart, Measured> of)
        {
            columns.Add($"{name}_low", null, line => TableCells.Number(of(line.Part).Interval.Low, ""));
            columns.Add($"{name}_high", null, line => TableCells.Number(of(line.Part).Interval.High, ""));
        }

        AddEnds("rebuilds_per_year", part => new FleetYear([part]).Rebuilds);
        foreach (var (name, measure, _) in _measures.Where(one => one.Measure.Statistic != Statistic.Peak))
        {
            AddEnds(name, part => part.Result.Shown(measure));
        }

        columns.Add("nodes_simulated", null, line => TableCells.Count(line.Part.Nodes!.Outcomes.Length));
        foreach (var (name, measure) in _ofNodes)
        {
            Measured TimeOf(FleetPart part) => part.Nodes!.TotalOf(measure, part.RollingNodes).Estimate;
            columns.Add(name, null, line => TableCells.Number(TimeOf(line.Part).Value, ""));
            AddEnds(name, TimeOf);
        }

        foreach (var (name, harm) in new[] { ("losses_per_year", Measure.Lost), ("operator_calls_per_year", Measure.NeedsOperator) })
        {
            Measured RateOf(FleetPart part) => new FleetYear([part]).Yearly(harm);
            columns.Add(name, null, line => TableCells.Number(RateOf(line.Part).Value, ""));
            AddEnds(name, RateOf);
        }

        return columns.Of(Name, "Every experiment", _lines, line => line.Part.Version.Name);
    }

    private sealed record Line(FleetYear Year, FleetPart Part)
    {
        public FleetExperiment Experiment => Part.Experiment;

        /// <summary>Names have no dots, so no two experiments share a file.</summary>
        public string FileName => $"{string.Join('.', Words.Append(Year.FileTag).Where(word => word.Length > 0))}.json";

        public string Title
        {
            get
            {
                var version = Year.FileTag == Part.Version.Name ? $", under {Part.Version.Label}" : "";
                var values = Part.Values.Length == 0 ? "" : $", with {Change.Describe(Part.Values)}";
                return $"{Experiment.Class.Name}: {Experiment.Incident.Name} on {Experiment.Node}{version}{values}";
            }
        }

        private string[] Words => [Experiment.Class.Name, Experiment.Incident.Name, Spelling.Of(Experiment.Role)];

        /// <summary>Its name ends in a digest, so that a changed fleet does not meet the results folder of the old one.</summary>
        public SweepConfig AsSweep()
        {
            var config = Experiment.Config;
            var digest = $"-{ConfigLock.ShortDigest(config)[..8]}";
            var words = string.Join('-', Words);
            var name = words[..Math.Min(words.Length, FieldRules.LongestName - digest.Length)] + digest;
            return config.Named(name, Title, config.Count, config.Protocols);
        }
    }
}
