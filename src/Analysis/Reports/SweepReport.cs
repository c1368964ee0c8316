using WalSweep.Analysis.Boundaries;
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
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class SweepReport(SweepConfig config, long scenarios, SweepAccumulator counts)
{
    private ExtraTrials? _extra;

    /// <summary>Cancels the trials that the report simulates itself.</summary>
    internal CancellationToken Stop { get; init; }

    /// <summary>The table of totals: a row for each protocol.</summary>
    public ReportTable Totals() => SummarySection.Table(Summarize(), counts.Find<BoundaryCounts>()?.Failures);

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

    private string Hidden => config.Protocols.Except(config.Shown).Select(version => version.Label).ToList() is [_, ..] labels
        ? $"Only the later sections show {DisplayText.Listed(labels)}. To see all versions here, run with --set superseded=show."
        : "";

    /// <summary>Totals for each protocol.</summary>
    public SweepSummary Summarize() => counts.Summarize(config.Protocols, SweepTally.CanLosePrimary(config));

    /// <summary>The page. If the sweep is unfinished, it says so.</summary>
    public ReportPage Page()
    {
        var findings = Findings();
        var typical = Task.Run(findings.PrepareTypical);
        var opening = Opening.Of(findings);
        var sections = ReportSections.Arrange(ReportSections.Build(findings, opening.NextSection), opening);
        typical.GetAwaiter().GetResult();
        string each = config.Protocols.Count == 1 ? $"under {config.Protocols[0].Label}" : "each under every version";
        string origin = $"{config.Name} · {NumberText.Counted(config.Count, "scenario")}, {each} · seed {config.Seed} · config "
            + $"{ConfigLock.ShortDigest(config)}";
        var hasFailures = findings.Summary.Protocols.Any(line => line.Fates.NotRecovered > 0);
        var showsAccidents = findings.Summary.Protocols.Any(line => line.Fates.RebuiltByAccident > 0)
            || opening.Numbers?.Columns.Any(column => column.Fate == Fate.RebuiltByAccident) == true;
        var note = string.Join(
            '\n', config.Protocols.OfType<Variant>().Select(Definition).Append(config.Note).Append(Hidden).Where(line => line.Length > 0));
        return new ReportPage(config.Title, note, origin, [.. opening.Cautions, .. opening.Findings], config.Protocols, sections)
        {
            Question = opening.Question,
            Cautions = opening.Cautions,
            Advice = hasFailures ? UnworkableClusters.Warnings(config) : [],
            Definition = showsAccidents
                ? "By accident: no rule chose the rebuild. WAL or time ran out, or nobody checked the backlog."
                : null,
            Finding = opening.Heading,
            Numbers = opening.Numbers,
            Verdict = opening.Json(),
            Warning = string.Join(' ', Warnings(findings, hasFailures)) is { Length: > 0 } warnings ? warnings : null,
        };
    }

    /// <summary>The sections, for callers that need only their tables.</summary>
    internal IReadOnlyList<ReportSection> Sections()
    {
        var findings = Findings();
        return ReportSections.Build(findings, Opening.Of(findings).NextSection);
    }

    internal SweepFindings Findings() => new(config, scenarios, Summarize(), counts)
    {
        Extra = LazyInitializer.EnsureInitialized(ref _extra, () => new(config, counts, Stop)),
    };

    /// <summary>Says what a variant is, because its label can be anything.</summary>
    private static string Definition(Variant variant)
    {
        var settings = ParameterSpace.All.Where(variant.Settings.ContainsKey)
            .Select(one => $"{one.Key} = {variant.Settings[one].Text(one.Unit)}");
        var changes = variant.OwnRules.Select(own => $"the {own.Rule} rule {(own.Word[0] == 'v' ? "of " : "")}{own.Word}").Concat(settings);
        return $"{variant.Label} is {variant.Origin.Label} with {DisplayText.Listed(changes.DefaultIfEmpty("the same settings"))}.";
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
