using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>Makes the report of a sweep: a page with figures and tables.</summary>
/// <param name="config">The sweep.</param>
/// <param name="scenarios">Scenarios simulated so far.</param>
/// <param name="counts">Their counts, as from <see cref="SweepTally.CountsOf"/>.</param>
internal sealed class SweepReport(SweepConfig config, long scenarios, SweepAccumulator counts)
{
    private SweepFindings? _counted;
    private Lazy<(SweepFindings Findings, SweepAnswer Answer)>? _answered;
    private Lazy<SweepFindings>? _studied;
    private Lazy<List<ReportSection>>? _sections;

    /// <summary>Cancels the trials that the report simulates itself.</summary>
    internal CancellationToken Stop { get; init; }

    internal HeadStart Start { get; init; } = new();

    /// <summary>What the counts cannot show about the folder that they come from.</summary>
    internal IReadOnlyList<string> FolderWarnings { get; init; } = [];

    /// <summary>The findings without any study.</summary>
    internal SweepFindings Counted => LazyInitializer.EnsureInitialized(ref _counted, () => new(config, scenarios, Summarize(), counts));

    private ReportStudies Studies => new(Counted, Start.Saved, Stop);

    /// <summary>The first use runs the answer's studies, and other threads wait for it.</summary>
    private (SweepFindings Findings, SweepAnswer Answer) Answered =>
        LazyInitializer.EnsureInitialized(ref _answered, () => new(() => Studies.Answer())).Value;

    private string Origin => $"{config.Name} · {NumberText.Counted(config.Count, "scenario")}, "
        + (config.Protocols.Count == 1 ? $"under {config.Protocols[0].Label}" : "each under every version")
        + $" · seed {config.Seed} · config {ConfigLock.ShortDigest(config)}";

    /// <summary>Totals for each protocol.</summary>
    public SweepSummary Summarize() => counts.Summarize(config.Protocols, SweepTally.CanLosePrimary(config));

    /// <summary>The page. If the sweep is unfinished, it says so.</summary>
    public ReportPage Page()
    {
        var (findings, answer) = (Findings(), Answer());
        var sections = Sections();
        var hasFailures = findings.Summary.Protocols.Any(line => line.Totals.CountOf(OutcomeKind.NotRecovered) > 0);
        var note = string.Join('\n', VariantText.Definitions(config).Append(config.Note));
        var warnings = string.Join(' ', FolderWarnings.Concat(Warnings(findings, hasFailures)));
        var cautions = answer.Cautions;
        return new ReportPage(config.Title, note, Origin, [.. cautions, .. answer.Notes], config.Protocols, sections)
        {
            Finding = answer.Sentences[0],
            Cautions = cautions,
            Numbers = answer.Measures,
            SafetyInWords = answer.Flaws,
            Recommendations = answer.Recommendations(),
            Verdict = answer.Json(FolderWarnings),
            Advice = hasFailures ? UnworkableClusters.Warnings(config, findings.RegionMap is { ShowsReplayEdge: true }) : [],
            Warning = warnings.Length > 0 ? warnings : null,
        };
    }

    /// <inheritdoc cref="Answered"/>
    internal SweepAnswer Answer() => Answered.Answer;

    /// <summary>The page and the slides share them.</summary>
    internal List<ReportSection> Sections() =>
        LazyInitializer.EnsureInitialized(ref _sections, () => new(() => ReportSections.Build(Findings()))).Value;

    /// <summary>The first use runs all studies.</summary>
    internal SweepFindings Findings() =>
        LazyInitializer.EnsureInitialized(ref _studied, () => new(() => Studies.ForPictures(Answered.Findings, Answer().Pair))).Value;

    private IEnumerable<string> Warnings(SweepFindings findings, bool hasFailures)
    {
        if (!findings.IsComplete)
        {
            yield return $"This sweep is not finished. The report covers {NumberText.Count(scenarios)} of "
                + $"{NumberText.Counted(config.Count, "scenario")}. Run the same command again to resume.";
        }

        if (counts.IsOfEarlierRelease)
        {
            var choices = new MapPlan(config).CutsChoices ? " Several values of a choice share one range." : "";
            var isBound = findings.Summary.HasFailover || config.Specs.Support(WeatherParameters.Outages).Min == 0;
            var times = isBound && hasFailures ? " Medians and percentiles of recovery times may be too high." : "";
            yield return "An earlier release counted this sweep, so the report lacks the causes of \"never recovers\", "
                + $"the time without a primary and the finer map.{choices}{times} "
                + "To get all of it, run the sweep again with another --out.";
        }
    }
}
