using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The table on what V2's limits save and cost, with its caveats and its file.</summary>
internal static class LimitSection
{
    internal const string Id = "v2-boundaries";

    private static readonly string[] _guide =
    [
        "A limit affects an outage if lifting it changes the ending, the rebuilds or the aborts, or a time or the traffic by over 10 %.",
        "\"Abort a slow replay\" is five budgets together: rounds, the progress check, sessions, and the reservation's size and time.",
        "The step \"count replay rounds\" is only one of them. It gains less, because the reservation already ends a hopeless replay.",
    ];

    internal static ReportSection Of(SweepFindings findings)
    {
        const string Question = "What do V2's limits save and cost?";
        var limits = JudgedLimit.Of(findings);
        if (limits.Count == 0)
        {
            return new(Id, Question) { Missing = new MissingData(Question, "boundaries") };
        }

        var advice = findings.Limits!;
        string[] lifts = [.. V2Limit.Abort.Lift.SelectMany(lift => new[] { "--set", lift.ToString() })];
        var withoutAbort = findings.Commands.RunChanged("unlimited", [.. lifts, "--count", $"{advice.Scenarios}"]);
        return ReportSection.Of(Id, new LimitSlide(findings, limits).Build()) with
        {
            IsOfPageOnly = true,
            Tables = [LimitFile.Of(advice, findings.LimitEffects)],
            Remarks = [.. limits.SelectMany(CaveatsOf), .. CaveatsOf(advice)],
            Guide = _guide,
            Commands = findings.CanRunAgain ? [new("Sweep without aborting slow replays", SweepCommands.LineOf(withoutAbort))] : [],
        };
    }

    private static IEnumerable<string> CaveatsOf(JudgedLimit limit)
    {
        foreach (var cost in limit.Effect.Costs.Where(cost => cost.Impact == Impact.NotComparable))
        {
            var row = CostWords.Of(cost.Measure).Label;
            yield return $"For {limit.Noun}, the {row} is {LimitSlide.NotComparable}: {WhyNotComparable(cost)}.";
        }

        if (limit.Verdict == LimitVerdict.NotJudged)
        {
            yield return $"This config does not allow lifting {limit.Noun} alone, for example because its device depends on the retention.";
        }
    }

    private static IEnumerable<string> CaveatsOf(AdvisedLimits advice)
    {
        if (TableCaveats.For(advice.Config.Specs) is { } caveats)
        {
            yield return caveats;
        }

        if (advice.Config.ModelVersion != Simulation.ModelVersion)
        {
            yield return "These experiments ran with today's model.";
        }
    }

    private static string WhyNotComparable(PairedCost cost) => cost switch
    {
        _ when cost.With.IsEndless || cost.Without.IsEndless => "it often has no end on both sides",
        _ when cost.Measure == Measure.CompletedRecovery => $"over {NumberText.Percent(LimitEffect.MostStrandedShare)} do not recover",
        _ => "the two sides refuse different copies",
    };
}
