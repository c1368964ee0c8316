using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Steps;

namespace WalSweep.Tests.Analysis;

/// <summary>Runs only those of a report's studies that a test needs.</summary>
internal static class Studied
{
    /// <summary>Tests with the same config share their results, as two reports on one folder do.</summary>
    private static readonly SavedTrials _shared = new();

    public static ReportStudies Studies(this SweepFindings findings) => new(findings, _shared, default);

    public static SweepFindings WithMaps(this SweepFindings findings) => findings with { RegionMap = findings.Studies().Map() };

    public static SweepFindings WithCluster(this SweepFindings findings) =>
        findings with { ClusterView = findings.Studies().MapOfCluster() };

    public static SweepFindings WithSafetyTest(this SweepFindings findings) => findings.Studies().Sample();

    public static SweepFindings WithSafety(this SweepFindings findings)
    {
        var (sampled, studies) = (findings.WithSafetyTest(), findings.Studies());
        return sampled with { Safety = studies.Safety(sampled), WithLagLimit = studies.WithLagLimit(sampled.Failovers) };
    }

    public static SweepFindings WithLimits(this SweepFindings findings)
    {
        var limits = findings.Studies().Limits();
        return findings.WithSafetyTest() with { LimitStudy = limits, LimitEvidence = findings.Studies().ChartsOf(limits) };
    }

    public static SweepFindings WithChoices(this SweepFindings findings) => findings.WithSafety().WithChoicesForItsSafety();

    /// <summary>The findings must have their samples.</summary>
    public static SweepFindings WithChoicesForItsSafety(this SweepFindings findings)
    {
        var limits = findings.Studies().Limits();
        return findings with { LimitStudy = limits, Choices = findings.Studies().Choices(findings, findings.Safety) };
    }

    /// <summary>With the answer's table. The counts must be those of the config's own scenarios.</summary>
    public static SweepFindings WithRows(this SweepFindings findings)
    {
        var sampled = findings.WithSafetyTest();
        return sampled with { Deciding = ReportStudies.Rows(sampled, AnswerStudy.Run(sampled.First.Config, _shared, default)) };
    }

    /// <inheritdoc cref="WithRows"/>
    public static SweepAnswer AnswerWithRows(this SweepFindings findings) => findings.WithRows().Answer();

    /// <summary>The answer from the counts alone, which may be made up.</summary>
    public static SweepAnswer Answer(this SweepFindings findings) => SweepAnswer.For(findings.WithChoices());

    /// <summary>All that a terminal without colour shows.</summary>
    public static List<string> Lines(this TerminalAnswer answer, string command = "") =>
        [.. answer.Headline, .. answer.Map(hasColour: false), .. answer.Table(command)];

    /// <summary>What the verdict decides, such as "V2 over V1.5 for clearly_later, at the price of wal_peak_bytes_mean".</summary>
    public static string Decision(this SweepFindings findings)
    {
        var verdict = VersionVerdict.For(findings)!;
        var (choice, rival) = (verdict.Choice, verdict.RunnerUp);
        var (gains, costs) = verdict.Between(choice, rival);
        var gain = verdict.IsSafer(choice, rival) ? "safety" : gains.FirstOrDefault()?.Measure.Name ?? "no gain";
        var prices = string.Join(" and ", costs.Select(price => price.Measure.Name));
        var decision = $"{choice.Label} over {rival.Label} for {gain}";
        return prices.Length == 0 ? decision : $"{decision}, at the price of {prices}";
    }

    /// <summary>The steps from V1.5 to V2.</summary>
    public static StepTable StepsOf(SweepConfig config)
    {
        var first = ScenarioSet.FirstOf(config, default);
        var plan = StepPlan.Between(config, ProtocolVersion.V15, ProtocolVersion.V2)!;
        return StepTable.Simulate(plan, first, first.WithFailingPrimary(), new(default), before: [], after: []);
    }
}
