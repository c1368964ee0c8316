using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The opening of a sweep of ablations: which rule of V2 matters most, and how scenarios end without each.</summary>
internal static class RulesOpening
{
    /// <summary>Whether a version is V2 without one of its rules.</summary>
    internal static bool IsAblation(ProtocolVersion version) =>
        version.ComparedWith is null && !ProtocolVersion.Generations.Contains(version);

    internal static bool IsOfRules(SweepFindings findings) => ComparedPair.Ablations(findings).Count > 0
        && findings.Config.Protocols.Count(one => one.IsVariant || ProtocolVersion.Generations.Contains(one)) == 1;

    /// <summary>Null for a sweep that compares generations or has no ablation.</summary>
    internal static Opening? Of(SweepFindings findings)
    {
        if (!IsOfRules(findings))
        {
            return null;
        }

        List<Rule> rules =
        [
            .. ComparedPair.Ablations(findings).Select(pair =>
                new Rule(pair.First, new ChangeCounts(pair.Counts.FatesOf), pair.Counts.SafeOf(first: false, second: true))),
        ];
        var question = rules.Count == 1 ? "What is this rule of V2 worth?" : "Which rule of V2 matters most?";

        // Safety comes first, as for versions.
        var unsafest = rules.MaxBy(rule => rule.Unsafe)!;
        string[] answers = Contrast.OfCounts(Measure.Lost, unsafest.Unsafe, 0, findings.Scenarios).Weight == Weight.Safety
            ? [.. new[] { ForSafety(findings, unsafest), Heading(findings, rules) }.Distinct()]
            : [Heading(findings, rules)];
        string[] remarks = answers.Length > 1 ? [] : [.. Unsafe(findings, rules)];
        return new Opening(question, answers[0], Numbers(findings, rules), remarks, AblationSection.Id)
        {
            Picture = "ablation-questions",
            Cautions = [.. answers.Skip(1).Select(answer => $"For recovery, {answer}"), .. UnsafeInTest(findings, rules)],
        };
    }

    private static string Heading(SweepFindings findings, List<Rule> rules)
    {
        List<Rule> needed = [.. rules.Where(IsNeeded)];
        if (needed.Count == 0)
        {
            return HeadingIfNoneNeeded(findings, rules);
        }

        // The intervals are simultaneous, because the worst rule is picked after the fact.
        Interval IntervalOf(Rule rule) =>
            Proportion.Of(rule.Changes.Better, findings.Scenarios, 1 - ((1 - Interval.DefaultConfidence) / rules.Count));
        var worst = needed.MaxBy(rule => rule.Changes.Better)!;
        List<string> names =
            [NameOf(worst), .. needed.Where(rule => rule != worst && IntervalOf(rule).High >= IntervalOf(worst).Low).Select(NameOf)];
        return $"V2 needs {DisplayText.Listed(names)}{(rules.Count == 1 ? "" : " most")}: without "
            + $"{(names.Count == 1 ? "it" : "one of them, up to")} {Share(findings, worst.Changes.Better)} of the scenarios end worse.";
    }

    /// <summary>Whether more scenarios end worse without a rule than better.</summary>
    private static bool IsNeeded(Rule rule) => rule.Changes.Better > rule.Changes.Worse;

    /// <summary>
    /// The heading if no rule improves outcomes: what is unsafe without one, what ends better without one, or that nothing changes.
    /// </summary>
    private static string HeadingIfNoneNeeded(SweepFindings findings, List<Rule> rules)
    {
        if (rules.MaxBy(rule => rule.Unsafe) is { Unsafe: > 0 } unsafest)
        {
            return ForSafety(findings, unsafest);
        }

        var best = rules.MaxBy(rule => rule.Changes.Worse)!;
        return best.Changes.Worse > 0
            ? $"Without {NameOf(best)}, {Share(findings, best.Changes.Worse)} of the scenarios end better and "
                + $"{(best.Changes.Better == 0 ? "none" : Share(findings, best.Changes.Better))} end worse."
            : $"Every scenario has the same outcome with or without {(rules.Count == 1 ? NameOf(best) : "any one of these rules")}.";
    }

    private static string ForSafety(SweepFindings findings, Rule rule) =>
        $"V2 needs {NameOf(rule)} for safety: without it {Share(findings, rule.Unsafe)} of the scenarios lose writes or bring discarded "
        + $"ones back under {AllModes(findings)}.";

    /// <summary>The counts of a pair do not tell the modes apart.</summary>
    private static string AllModes(SweepFindings findings) => SafetyRemarks.Modes(findings.Config.Durability.Modes);

    private static string Share(SweepFindings findings, long count) => NumberText.Percent((double)count / findings.Scenarios);

    /// <summary>Plain words for the rule that an ablation such as v2_no_reservation lacks.</summary>
    private static string NameOf(Rule rule) => rule.Version.Name["v2_no_".Length..] switch
    {
        "reservation" => "its reservations of WAL",
        "convergence_budget" => "its budget for catching up",
        "explicit_reassignment" => "the registration of new addresses",
        "lineage_promotion" => "promotion by lineage",
        "promotion_hold" => "PromotionHold",
        var name => name.Replace('_', ' '),
    };

    private static ReportTable Numbers(SweepFindings findings, List<Rule> rules)
    {
        ReportCell Cell(long count) => TableCells.Share(count, findings.Scenarios);
        var harm = $"loses writes that V2 keeps, or brings discarded ones back ({AllModes(findings)})";
        return new ReportTable(
            Opening.TableName, "The answer in numbers",
            [
                new("protocol", "", IsNumber: false), new("worse", "ends worse than under V2"), new("better", "ends better than under V2"),
                new("unsafe", findings.Summary.TellsSafety ? harm : null),
            ],
            [
                .. rules.Select(rule =>
                    new ReportRow(
                        [TableCells.Version(rule.Version), Cell(rule.Changes.Better), Cell(rule.Changes.Worse), Cell(rule.Unsafe)],
                        rule.Version.Name)),
            ])
        { IsTurned = true, IsOfPageOnly = true };
    }

    private static IEnumerable<string> UnsafeInTest(SweepFindings findings, List<Rule> rules)
    {
        var lost = Measure.LostInTest;
        return from rule in rules
               let share = VersionMeasure.Compare(findings, lost, rule.Version, ProtocolVersion.V2)
               where share is { IsGain: false, Weight: > Weight.None }
               select $"For safety it needs {NameOf(rule)}: without it, {lost.Text(share.Value)} of the scenarios lose acknowledged writes "
                   + $"under {share.Modes} if the primary fails too.";
    }

    private static IEnumerable<string> Unsafe(SweepFindings findings, List<Rule> rules)
    {
        if (rules.Exists(IsNeeded) && rules.MaxBy(rule => rule.Unsafe) is { Unsafe: > 0 } worst)
        {
            yield return $"For safety it needs {NameOf(worst)} most, under {AllModes(findings)}.";
        }
    }

    /// <summary>
    /// An ablation. <c>Changes</c> leads from it to V2, and <c>Unsafe</c> counts the scenarios that are safe only under V2.
    /// </summary>
    private sealed record Rule(ProtocolVersion Version, ChangeCounts Changes, long Unsafe);
}
