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

    /// <summary>Null for a sweep that compares generations or variants, or has no ablation.</summary>
    internal static RuleWorth? For(SweepFindings findings)
    {
        var ablations = ComparedPair.Ablations(findings).ConvertAll(Ablation.From);
        var designs = findings.Config.Protocols.Count(version => version.IsVariant || ProtocolVersion.Generations.Contains(version));
        if (ablations.Count == 0 || designs > 1)
        {
            return null;
        }

        ReportCell Share(long count) => TableCells.Share(count, findings.Scenarios);
        var columns = new TableColumns<Ablation>
        {
            { new ReportColumn("rule", "V2 without", IsNumber: false), ablation => ReportCell.Of(ablation.MissingRule) },
            { "worse", "ends worse", ablation => Share(ablation.EndsWorse) },
            { "better", "ends better", ablation => Share(ablation.EndsBetter) },
            { "unsafe", findings.Summary.TellsSafety ? "is less safe" : null, ablation => Share(ablation.Unsafe) },
        };
        var table = columns.Of("rule-worth", "How scenarios end without each rule", ablations, ablation => ablation.Version.Name);
        return new(SayWhichMattersMost(findings, ablations), table with { IsOfPageOnly = true });
    }

    /// <summary>Names a rule that V2 needs for safety, or else one that helps recovery, or else one that harms it.</summary>
    private static string SayWhichMattersMost(SweepFindings findings, List<Ablation> ablations)
    {
        var leastSafe = FindLeastSafe(findings, ablations);
        if (leastSafe is not null)
        {
            return $"V2 needs {leastSafe.MissingRule} for safety.";
        }

        var worst = ablations.Where(ablation => ablation.EndsWorse > ablation.EndsBetter).MaxBy(ablation => ablation.EndsWorse);
        if (worst is not null)
        {
            return $"V2 recovers worse without {worst.MissingRule}.";
        }

        var best = ablations.Where(ablation => ablation.EndsBetter > ablation.EndsWorse).MaxBy(ablation => ablation.EndsBetter);
        if (best is not null)
        {
            return $"V2 recovers better without {best.MissingRule}.";
        }

        var rule = ablations.Count == 1 ? ablations[0].MissingRule : "any one of these rules";
        return $"V2 recovers as well without {rule}.";
    }

    /// <summary>Null if all are as safe as V2, both in the promises that they keep and in the sweep's scenarios.</summary>
    private static Ablation? FindLeastSafe(SweepFindings findings, List<Ablation> ablations)
    {
        var verdict = VersionVerdict.For(findings)!;
        bool IsLessSafe(Ablation ablation) => verdict.IsSafer(ProtocolVersion.V2, ablation.Version)
            || Contrast.OfCounts(Measure.Lost, ablation.Unsafe, 0, findings.Scenarios).Weight > Weight.None;

        // Losses in the safety test break a tie.
        var lessSafe = ablations.FindAll(IsLessSafe);
        return lessSafe.MaxBy(ablation => (ablation.Unsafe, VersionMeasure.Tested(findings, ablation.Version).Losses.Count));
    }

    /// <summary>V2 without one rule, compared with V2 on the same scenarios.</summary>
    /// <param name="Version">The version that lacks the rule.</param>
    /// <param name="EndsWorse">The scenarios that end worse than under V2.</param>
    /// <param name="EndsBetter">Those that end better.</param>
    /// <param name="Unsafe">Those that are safe only under V2.</param>
    private sealed record Ablation(ProtocolVersion Version, long EndsWorse, long EndsBetter, long Unsafe)
    {
        internal string MissingRule => Version.Name["v2_no_".Length..] switch
        {
            "reservation" => "its reservations of WAL",
            "convergence_budget" => "its budget for catching up",
            "explicit_reassignment" => "the registration of new addresses",
            "lineage_promotion" => "promotion by lineage",
            "promotion_hold" => "its promotion hold",
            var name => name.Replace('_', ' '),
        };

        /// <summary>The pair leads from the ablation to V2, so what it counts as better is worse without the rule.</summary>
        internal static Ablation From(ComparedPair pair)
        {
            var changes = new ChangeCounts(pair.Counts.OutcomesOf);
            var safeOnlyUnderV2 = pair.Counts.SafeOf(first: false, second: true);
            return new(pair.First, EndsWorse: changes.Better, EndsBetter: changes.Worse, safeOnlyUnderV2);
        }
    }
}
