using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Steps;

namespace WalSweep.Tests.Analysis;

/// <summary>Runs only those of a report's studies that a test needs.</summary>
internal static class Studied
{
    /// <summary>Tests with the same config share their results, as two reports on one folder do.</summary>
    private static readonly HeadStart _shared = new();

    public static SweepFindings With(this SweepFindings findings, Func<ReportStudies, Action[]> studies)
    {
        Array.ForEach(studies(new(findings, _shared, default)), study => study());
        return findings;
    }

    public static SweepFindings WithMaps(this SweepFindings findings) => findings.With(all => [all.Maps]);

    public static SweepFindings WithSafetyTest(this SweepFindings findings) => findings.With(all => [all.Versions]);

    public static SweepFindings WithSafety(this SweepFindings findings) => findings.With(all => [all.Versions, all.Promises]);

    public static SweepFindings WithLimits(this SweepFindings findings) =>
        findings.With(all => [all.Versions, all.Limits, all.LimitCharts]);

    public static SweepFindings WithChoices(this SweepFindings findings) => findings.WithSafety().With(all => [all.Limits, all.Choices]);

    /// <summary>The answer with its table. The counts must be those of the config's own scenarios.</summary>
    public static SweepAnswer AnswerWithRows(this SweepFindings findings) => findings.With(all => [all.Versions, all.Rows]).Answer();

    /// <summary>The answer from the counts alone, which may be made up.</summary>
    public static SweepAnswer Answer(this SweepFindings findings) => new ReportStudies(findings.WithChoices(), _shared, default).Answer();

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
        var first = ScenarioSet.FirstOf(config, config.Count, default);
        var plan = StepPlan.Between(config, ProtocolVersion.V15, ProtocolVersion.V2)!;
        return StepTable.Simulate(plan, first, first.WithFailingPrimary(), new(default), before: [], after: []);
    }
}
