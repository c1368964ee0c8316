using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>For a sweep of ablations: which rule of V2 matters most, and how scenarios end without each.</summary>
internal sealed record RuleWorth(string Sentence, ReportTable Table)
{
    /// <summary>Whether a version is V2 without one of its rules.</summary>
    internal static bool IsAblation(ProtocolVersion version) =>
        version.ComparedWith is null && !ProtocolVersion.Generations.Contains(version);

    /// <summary>Null for a sweep that compares generations or has no ablation.</summary>
    internal static RuleWorth? Of(SweepFindings findings)
    {
        List<Ablation> rules =
        [
            .. ComparedPair.Ablations(findings).Select(pair =>
                new Ablation(pair.First, new ChangeCounts(pair.Counts.FatesOf), pair.Counts.SafeOf(first: false, second: true))),
        ];
        if (rules.Count == 0 || findings.Config.Protocols.Count(one => one.IsVariant || ProtocolVersion.Generations.Contains(one)) > 1)
        {
            return null;
        }

        ReportCell Share(long count) => TableCells.Share(count, findings.Scenarios);
        var columns = new TableColumns<Ablation>
        {
            { new ReportColumn("rule", "V2 without", IsNumber: false), rule => ReportCell.Of(rule.Name) },
            { "worse", "ends worse", rule => Share(rule.Changes.Better) },
            { "better", "ends better", rule => Share(rule.Changes.Worse) },
            { "unsafe", findings.Summary.TellsSafety ? "is less safe" : null, rule => Share(rule.Unsafe) },
        };
        var table = columns.Of("rule-worth", "How scenarios end without each rule", rules, rule => rule.Version.Name);
        return new(SentenceOn(findings, rules), table with { IsOfPageOnly = true });
    }

    private static string SentenceOn(SweepFindings findings, List<Ablation> rules)
    {
        var verdict = VersionVerdict.Of(findings)!;
        bool IsForSafety(Ablation rule) => verdict.IsSafer(ProtocolVersion.V2, rule.Version)
            || Contrast.OfCounts(Measure.Lost, rule.Unsafe, 0, findings.Scenarios).Weight > Weight.None;
        if (rules.Where(IsForSafety).MaxBy(rule => (rule.Unsafe, VersionMeasure.Tested(findings, rule.Version).Losses.Count)) is { } vital)
        {
            return $"V2 needs {vital.Name} for safety.";
        }

        if (rules.Where(rule => rule.Changes.Better > rule.Changes.Worse).MaxBy(rule => rule.Changes.Better) is { } needed)
        {
            return $"V2 recovers worse without {needed.Name}.";
        }

        return rules.Where(rule => rule.Changes.Worse > rule.Changes.Better).MaxBy(rule => rule.Changes.Worse) is { } harmful
            ? $"V2 recovers better without {harmful.Name}."
            : $"V2 recovers as well without {(rules is [var only] ? only.Name : "any one of these rules")}.";
    }

    /// <summary><c>Changes</c> leads from it to V2, and <c>Unsafe</c> counts the scenarios that are safe only under V2.</summary>
    private sealed record Ablation(ProtocolVersion Version, ChangeCounts Changes, long Unsafe)
    {
        /// <summary>Plain words for the rule that it lacks.</summary>
        internal string Name => Version.Name["v2_no_".Length..] switch
        {
            "reservation" => "its reservations of WAL",
            "convergence_budget" => "its budget for catching up",
            "explicit_reassignment" => "the registration of new addresses",
            "lineage_promotion" => "promotion by lineage",
            "promotion_hold" => "its promotion hold",
            var name => name.Replace('_', ' '),
        };
    }
}
