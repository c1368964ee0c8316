using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Studies;

namespace WalSweep.Analysis.Reports;

/// <summary>Makes the report of a sweep: a page with figures and tables.</summary>
/// <param name="config">The sweep.</param>
/// <param name="scenarios">Scenarios simulated so far.</param>
/// <param name="counts">Their counts, as from <see cref="SweepTally.CountsOf"/>.</param>
/// <param name="lab">Runs the studies, and may know their results already.</param>
internal sealed class SweepReport(SweepConfig config, long scenarios, SweepAccumulator counts, Lab lab)
{
    internal SweepFindings Findings { get; } =
        new(config, scenarios, counts.Summarize(config.Protocols, config.CanLosePrimary), counts, lab);

    /// <summary>What the counts cannot show about the folder that they come from.</summary>
    internal IReadOnlyList<string> FolderWarnings { get; init; } = [];

    private string Origin => $"{config.Name} · {NumberText.Counted(config.Count, "scenario")}, "
        + (config.Protocols.Count == 1 ? $"under {config.Protocols[0].Label}" : "each under every version")
        + $" · seed {config.Seed} · config {ConfigLock.ShortDigest(config)}";

    /// <summary>The page. If the sweep is unfinished, it says so.</summary>
    public ReportPage Page()
    {
        var findings = Findings;
        var answer = Answer();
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

    /// <summary>The studies that need no counts, and take longest. They can begin while the sweep still runs.</summary>
    internal static IStudy<object?>[] HeadStart(SweepConfig sweep) =>
    [
        SequenceStudy.ExpectedFor(sweep), new SafetyTestStudy(sweep), new TableStudy(sweep), new AdvisedCurvesStudy(sweep),
        new ClusterStudy(sweep),
    ];

    /// <summary>
    /// Roughly how long a report takes, given the speed of one thread. Long trials get smaller samples, so a very low speed does not count.
    /// </summary>
    internal static double EstimateS(SweepConfig sweep, double trialsPerS, int threads)
    {
        const double DrawingS = 3, TrialsOfSearches = 900_000, LeastTrialsPerS = 50_000;

        // About how many designs run on the sample as it is, and with a failing primary, which takes three times as long.
        const int AsSwept = 80, InFailovers = 12, FailoverCost = 3;
        var tested = sweep.CanLosePrimary ? 0 : InFailovers + sweep.Protocols.Count;
        var onSample = (double)ReportSample.WantedFor(sweep.Count) * (AsSwept + (FailoverCost * tested));
        return DrawingS + ((TrialsOfSearches + (onSample / threads)) / Math.Max(trialsPerS, LeastTrialsPerS));
    }

    internal SweepAnswer Answer() => lab.Get(new AnswerStudy(Findings));

    /// <summary>The page and the slides share them.</summary>
    internal List<ReportSection> Sections() => lab.Get(new AllSections(Findings));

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

    private sealed record AllSections(SweepFindings Findings) : IStudy<List<ReportSection>>
    {
        public List<ReportSection> Run(Lab lab)
        {
            // People wait for the answer, so its studies get the processors first.
            lab.Get(new AnswerStudy(Findings));
            return ReportSections.Build(Findings);
        }
    }
}
