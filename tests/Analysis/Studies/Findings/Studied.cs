using System.Collections.Immutable;

namespace WalSweep.Tests.Analysis;

/// <summary>Runs only those of a report's studies that a test needs.</summary>
internal static class Studied
{
    /// <summary>Tests with the same config share their results, as two reports on one folder do.</summary>
    public static Lab Lab { get; } = Lab.OfReport(folder: null, CancellationToken.None);

    /// <summary>Findings in which the long studies have no result, until a test asks for them.</summary>
    public static SweepFindings CountsOnly(this SweepFindings findings) => findings
        .Given<SafetyTestStudy>(null).Given<WriteStopStudy>(null).Given<SafetyStudy>(new SafetyCase()).Given<LagLimitStudy>(null)
        .Given<DecidingStudy>(null).Given<FirstMap>(null).Given<AdvisedLimitsStudy>(null).Given<AdvisedCurvesStudy>(null)
        .Given<ChoiceStudy>(null);

    /// <summary>The same counts, but this stands in for the result of a study.</summary>
    public static SweepFindings Given<TStudy>(this SweepFindings findings, object? result) =>
        new PartlyStudied(findings, GivenIn(findings).SetItem(typeof(TStudy), result));

    /// <summary>The same counts, with the real result of a study.</summary>
    public static SweepFindings With<TStudy>(this SweepFindings findings) =>
        new PartlyStudied(findings, GivenIn(findings).Remove(typeof(TStudy)));

    public static SweepFindings WithAllStudies(this SweepFindings findings) => new PartlyStudied(findings, []);

    public static SweepFindings WithMaps(this SweepFindings findings) => findings.With<FirstMap>();

    public static SweepFindings WithSafetyTest(this SweepFindings findings) => findings.With<SafetyTestStudy>().With<WriteStopStudy>();

    public static SweepFindings WithSafety(this SweepFindings findings) =>
        findings.WithSafetyTest().With<SafetyStudy>().With<LagLimitStudy>();

    public static SweepFindings WithLimits(this SweepFindings findings) =>
        findings.WithSafetyTest().With<AdvisedLimitsStudy>().With<AdvisedCurvesStudy>();

    public static SweepFindings WithChoices(this SweepFindings findings) => findings.WithSafety().WithChoicesForItsSafety();

    /// <summary>The findings must have their samples.</summary>
    public static SweepFindings WithChoicesForItsSafety(this SweepFindings findings) =>
        findings.With<AdvisedLimitsStudy>().With<ChoiceStudy>();

    /// <summary>With the answer's table. The counts must be those of the config's own scenarios.</summary>
    public static SweepFindings WithRows(this SweepFindings findings) => findings.WithSafetyTest().With<DecidingStudy>();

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
        var first = new Lab(default).Get(new SampleStudy(config));
        var plan = StepPlan.Between(config, ProtocolVersion.V15, ProtocolVersion.V2)!;
        return StepTable.Simulate(plan, first, first.WithFailingPrimary(), new(default), before: [], after: []);
    }

    private static ImmutableDictionary<Type, object?> GivenIn(SweepFindings findings) => (findings as PartlyStudied)?.Results ?? [];

    private sealed class PartlyStudied(SweepFindings counted, ImmutableDictionary<Type, object?> results)
        : SweepFindings(counted.Config, counted.Scenarios, counted.Summary, counted.Counts, Lab)
    {
        public ImmutableDictionary<Type, object?> Results => results;

        internal override TResult Get<TResult>(IStudy<TResult> study) =>
            results.TryGetValue(study.GetType(), out var result) ? (TResult)result! : base.Get(study);
    }
}
