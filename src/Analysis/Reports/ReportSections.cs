using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The sections of the report. To add one, write a class like the others in this folder and list it here. A section without data has
/// <see cref="ReportSection.Missing"/> and neither figures nor tables.
/// </summary>
internal static class ReportSections
{
    internal const string ExamplesId = "examples";

    private const string _reproduceId = "reproduce";

    /// <summary>No file has all that these sections show, so they always stay on the page.</summary>
    private static readonly string[] _alwaysOnPage =
        [RegionSection.Id, ClusterSection.Id, PromiseSection.Id, BoundarySection.Id, _reproduceId];

    internal static IReadOnlyList<Func<SweepFindings, ReportSection?>> All { get; } =
    [
        DecidingSection.Of, StepSection.Of, PromiseSection.Of, ChangeSection.Of,
        ClusterSection.Build, RegionSection.Build, BoundarySection.Build, RecoverySection.Build, SafetySection.Build,
        SafetyTestSection.Build, RareSection.Build, AblationSection.Build,
        PairSection.Build, PlaneSection.Build, CauseSection.Build, SummarySection.Build, CostSection.Build, RightChoiceSection.Build,
    ];

    /// <summary>
    /// All sections. Questions that this sweep cannot answer share one section,
    /// which names sweeps that can. Without results there is only the section on running the sweep.
    /// </summary>
    internal static IReadOnlyList<ReportSection> Build(SweepFindings findings)
    {
        if (findings.Scenarios == 0)
        {
            return [Reproduce(findings)];
        }

        List<ReportSection> sections = [.. InParallel.Map(All, build => build(findings)).OfType<ReportSection>()];
        List<MissingData> missing =
            [.. RegionSection.MissingMaps(findings), .. sections.Select(section => section.Missing).OfType<MissingData>()];
        return
        [
            .. sections.Where(section => section.Missing is null),
            .. missing.Count == 0 ? Array.Empty<ReportSection>() : [Others(missing)],
            Reproduce(findings),
        ];
    }

    /// <summary>
    /// The sections that have tables in files, in any order. It stops once it has the <paramref name="wanted"/> table, and so runs only the
    /// studies up to that one.
    /// </summary>
    internal static List<ReportSection> ForTables(SweepReport report, bool hasMap, string? wanted)
    {
        var (findings, studies) = (report.Counted, report.Studies);
        List<ReportSection> sections = [Reproduce(findings)];
        void Add(Action? study, params Func<SweepFindings, ReportSection?>[] builds)
        {
            if (findings.Scenarios > 0 && !sections.Exists(section => section.Tables.Any(table => table.Name == wanted)))
            {
                study?.Invoke();
                var built = InParallel.Map(builds, build => build(findings)).OfType<ReportSection>();
                sections.AddRange(built.Where(section => section.Missing is null));
            }
        }

        Add(study: null, CostSection.Build, SummarySection.Build, CauseSection.Build, SafetySection.Build, RecoverySection.Build);
        Add(study: null, PairSection.Build, AblationSection.Build);
        Add(studies.Maps, PlaneSection.Build, RegionSection.Build);
        Add(studies.Versions, SafetyTestSection.Build);
        Add(() => studies.RunAll(withClusterMaps: false), BoundarySection.Build, RareSection.Build, StepSection.Of, DecidingSection.Of);
        if (hasMap)
        {
            Add(studies.MapOfCluster, ClusterSection.Build);
            Add(studies.MapOfChoices, RightChoiceSection.Build);
        }

        return sections;
    }

    /// <summary>
    /// Follows the order of the slides. A sweep about rules has its <paramref name="own"/> section instead. The first
    /// picture moves up below the headline. The other sections come last, and most are only links to their files.
    /// </summary>
    internal static IReadOnlyList<ReportSection> Arrange(IReadOnlyList<ReportSection> sections, string? own)
    {
        ReportSection? Drawn(string? id) => sections.FirstOrDefault(section => section.Id == id && section.Figures.Count > 0);
        var map = Drawn(RegionSection.Id) ?? Drawn(ClusterSection.Id);
        var lead = Drawn(own)?.Figures.FirstOrDefault(figure => figure.Wide.Name is "ablation-questions") ?? map?.Figures[0];
        var rare = sections.FirstOrDefault(section => section.Id == RareSection.Id && section.Remarks.Count > 0);
        List<string?> story = own is null
            ? [ExamplesId, PromiseSection.Id, StepSection.Id, BoundarySection.Id, RightChoiceSection.Id, ChangeSection.Id, rare?.Id]
            : [own, map?.Id];

        // The slides have nothing of the map's section but the map.
        if (map is not null && ReferenceEquals(map.Figures[0], lead))
        {
            story.Remove(map.Id);
        }

        ReportSection Placed(ReportSection section) => section with
        {
            Figures = [.. section.Figures.Select(figure => ReferenceEquals(figure, lead) ? figure with { IsLead = true } : figure)],
            Tables = [.. section.Tables.Select(table =>
                section.Id == own && section.Figures.Count > 0 ? table with { IsFolded = true } : table)],
            Display = sections.Count == 1 || story.Contains(section.Id) ? SectionDisplay.Open : DisplayOutsideStory(section),
            FoldsCommands = section.FoldsCommands || story.Contains(section.Id),
        };
        var placed = sections.SelectMany(WithExamplesApart).Select(Placed);
        return [.. placed.OrderBy(section => story.Contains(section.Id) ? story.IndexOf(section.Id) : story.Count)];
    }

    private static SectionDisplay DisplayOutsideStory(ReportSection section)
    {
        if (section.Display == SectionDisplay.BelowNumbers)
        {
            return section.Display;
        }

        var hasFiles = section.Figures.Count > 0 || section.Tables.Any(table => !table.IsOfPageOnly);
        return hasFiles && !_alwaysOnPage.Contains(section.Id) ? SectionDisplay.FilesOnly : SectionDisplay.Folded;
    }

    /// <summary>The examples are charted with V2's limits, but the slides show them earlier.</summary>
    private static ReportSection[] WithExamplesApart(ReportSection section)
    {
        var examples = section.Verdicts.FirstOrDefault(verdict => verdict.Chart.Wide.Name == $"boundary-{ExampleRow.Name}");
        if (examples is null)
        {
            return [section];
        }

        var rest = section with { Verdicts = [.. section.Verdicts.Except([examples])] };
        return [new(ExamplesId, "What happens in a single outage?") { Verdicts = [examples] }, rest];
    }

    private static ReportSection Others(IReadOnlyList<MissingData> missing) => new("others", "What other sweeps answer")
    {
        Commands =
        [
            .. missing.GroupBy(data => data.Config)
                .Select(sweep => new ReportCommand(string.Join(' ', sweep.Select(data => data.Question)), $"walsweep run {sweep.Key}")),
        ],
    };

    private static ReportSection Reproduce(SweepFindings findings)
    {
        var (config, commands) = (findings.Config, findings.Commands);
        (string Name, string Text, string Value)[] facts =
        [
            ("name", config.Name, config.Name),
            ("config_sha256", ConfigLock.Digest(config), ConfigLock.Digest(config)),
            ("seed", $"{config.Seed}", $"{config.Seed}"),
            ("scenarios", NumberText.Count(config.Count), $"{config.Count}"),
            ("model_version", $"{config.ModelVersion}", $"{config.ModelVersion}"),
            ("schema_version", $"{RowColumns.SchemaVersion}", $"{RowColumns.SchemaVersion}"),

            // Another build may write a different page from the same rows.
            ("program_version", HostFacts.ProgramVersion.Replace("+", ", commit ", StringComparison.Ordinal), HostFacts.ProgramVersion),
        ];
        string[] ofOthers = [.. config.Protocols.Where(version => !version.IsBuiltIn).Select(version => version.Label)];
        return new ReportSection(_reproduceId, "Repeat it")
        {
            Paragraphs =
            [
                "The same config and seed give the same rows, byte for byte. In a clone, type dotnet run -c Release --project "
                    + "src/Cli -- for walsweep.",
                .. ofOthers.Length == 0 ? Array.Empty<string>()
                    :
                    [
                        $"The program that ran this sweep defines {DisplayText.Listed([.. ofOthers])} itself. "
                            + "So only that program can run it again or extend it.",
                    ],
            ],
            Tables =
            [
                new TableColumns<(string Name, string Text, string Value)>
                {
                    { new ReportColumn("fact", "fact", IsNumber: false), fact => new(fact.Name.Replace('_', ' '), fact.Name) },
                    { new ReportColumn("value", "value", IsNumber: false), fact => new(fact.Text, fact.Value) },
                }.Of("sweep", "Where these results come from", facts),
            ],
            Commands =
            [
                .. ofOthers.Length > 0
                    ? Array.Empty<ReportCommand>()
                    : [new("Run the sweep again", SweepCommands.LineOf(commands.RunChanged("again")))],
                commands.Of("Write this report again, with all figures as PNG too", "report", commands.Folder, "--png"),
                commands.Of("Print the tables", "analyze", commands.Folder),
                .. config.Protocols.Where(version => version.IsBuiltIn).OrderBy(ProtocolList.ReadingPlaceOf).TakeLast(1)
                    .Select(version => new ReportCommand(
                        "Follow one scenario event by event", $"{commands.Replay} --scenario 0 --protocol {version.Name}")),
            ],
        };
    }
}
