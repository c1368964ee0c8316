using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>Makes the report of a sweep: a page with figures and tables.</summary>
/// <param name="config">The sweep.</param>
/// <param name="scenarios">Scenarios simulated so far.</param>
/// <param name="counts">Their counts, as from <see cref="SweepTally.CountsOf"/>.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class SweepReport(SweepConfig config, long scenarios, SweepAccumulator counts)
{
    private SweepFindings? _findings;
    private SweepAnswer? _answer;
    private object? _answerLock;

    /// <summary>Cancels the trials that the report simulates itself.</summary>
    internal CancellationToken Stop { get; init; }

    internal HeadStart Start { get; init; } = new();

    /// <summary>The table of totals: a row for each protocol.</summary>
    public ReportTable Totals() => SummarySection.Table(Summarize(), config.Durability.Modes, counts.Find<BoundaryCounts>()?.Failures);

    /// <summary>The totals. Omits V2 on the older control plane if the report's opening covers it.</summary>
    public ReportTable PrintedTotals()
    {
        var findings = Findings();
        var totals = Totals();
        bool IsPrinted(ProtocolVersion version) => config.Shown.Contains(version) && !ControlPlaneShare.IsInOpening(findings, version);
        return totals with
        {
            Rows = [.. totals.Rows.Where((_, index) => IsPrinted(config.Protocols[index]))],
        };
    }

    private string Origin => $"{config.Name} · {NumberText.Counted(config.Count, "scenario")}, "
        + (config.Protocols.Count == 1 ? $"under {config.Protocols[0].Label}" : "each under every version")
        + $" · seed {config.Seed} · config {ConfigLock.ShortDigest(config)}";

    /// <summary>Totals for each protocol.</summary>
    public SweepSummary Summarize() => counts.Summarize(config.Protocols, SweepTally.CanLosePrimary(config));

    /// <summary>The page. If the sweep is unfinished, it says so.</summary>
    public ReportPage Page()
    {
        var findings = Findings();
        var answering = InParallel.Begin(Answer);
        var others = Sections();
        var answer = answering.GetAwaiter().GetResult();
        ReportSection?[] story = [StepSection.Of(findings, answer), PromiseSection.Of(findings, Safety()), ChangeSection.Of(findings)];
        var sections = ReportSections.Arrange([.. story.OfType<ReportSection>(), .. others], answer.OwnSection);
        var hasFailures = findings.Summary.Protocols.Any(line => line.Fates.NotRecovered > 0);
        var note = string.Join('\n', VariantText.Definitions(config).Append(config.Note));
        var cautions = Cautions(answer, findings);
        return new ReportPage(config.Title, note, Origin, [.. cautions, .. answer.Notes], config.Protocols, sections)
        {
            Finding = answer.Sentences[0],
            Cautions = cautions,
            Numbers = answer.Table,
            Recommendations = answer.Recommendations.ConvertAll(advice => advice.OnPage(findings.Commands)),
            Verdict = answer.Json(),
            Advice = hasFailures ? UnworkableClusters.Warnings(config) : [],
            Warning = string.Join(' ', Warnings(findings, hasFailures)) is { Length: > 0 } warnings ? warnings : null,
        };
    }

    internal SweepAnswer Answer() => LazyInitializer.EnsureInitialized(ref _answer, ref _answerLock, () => SweepAnswer.For(Findings()));

    /// <summary>The shallow check, which the page and the slides share; null without results.</summary>
    internal SafetyCase? Safety() => scenarios == 0 ? null : Findings().Safety;

    /// <summary>The sections that need no shallow check.</summary>
    internal IReadOnlyList<ReportSection> Sections() => ReportSections.Build(Findings());

    internal SweepFindings Findings() => LazyInitializer.EnsureInitialized(
        ref _findings, () => new(config, scenarios, Summarize(), counts) { Extra = new(config, counts, Start, Stop) });

    /// <summary>The paragraph under the page's heading. Stopped writes come first, because they make versions look alike.</summary>
    private static List<string> Cautions(SweepAnswer answer, SweepFindings findings)
    {
        var stoppedWrites = findings.Scenarios == 0 ? null : findings.Extra.WriteStops.Value?.Text;
        var cautions = answer.Sentences.Skip(1).Concat(answer.Warnings).OrderBy(sentence => sentence != stoppedWrites);
        string[] onMix = answer.Mixed is null ? [] : [answer.Mixed.Notice];
        return [.. cautions, .. onMix, .. answer.TableNotes];
    }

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
            yield return "An earlier release counted this sweep, so the report lacks V2's boundaries, the causes of \"not recovered\", "
                + $"the time without a primary, the finer maps and the recovery limit.{choices}{times} "
                + "To get all of it, run the sweep again with another --out.";
        }
        else if (scenarios > 0 && counts.Find<BoundaryCounts>() is not null && counts.Find<RecoveryLimitCounts>() is null)
        {
            yield return "An earlier release counted this sweep, so the report lacks the recovery limit and the counts of "
                + "clearly faster recoveries.";
        }
    }
}
