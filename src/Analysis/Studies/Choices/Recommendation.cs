using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>A design to build, why, and what it costs.</summary>
internal sealed record Recommendation(ProtocolVersion Design, string Text)
{
    /// <summary>The verdict's choice, or else V2 recommended. Null unless one is safer or clearly better here, and does no harm.</summary>
    internal static Recommendation? ToBuild(SweepFindings findings, VersionVerdict? verdict, HeadlinePair? pair)
    {
        if (findings.Deciding is not { } deciding)
        {
            return null;
        }

        List<ProtocolVersion> sound = [];
        if (verdict is not null && Promises.In(Promises.OfSafety).All(promise => findings.Keeps(verdict.Choice, promise) == Kept.Yes))
        {
            sound.Add(verdict.Choice);
        }

        // If the sweep has V2 recommended, the verdict has judged it. V2 amended is only its fallback.
        if (findings.Choices is { IsSound: true, Recommended: var recommended } && !findings.Versions.Contains(recommended))
        {
            sound.Insert(sound.Exists(VariantText.IsAmended) ? 0 : sound.Count, recommended);
        }

        Recommendation? Judge(ProtocolVersion design) =>
            (design.Equals(deciding.Advised) ? pair?.Rival : deciding.Advised) is { } today ? Compare(findings, design, today) : null;
        return sound.Select(Judge).FirstOrDefault(found => found is not null);
    }

    /// <summary>Null unless a shared link strands clearly more replicas than the link of its own that streaming assumes.</summary>
    internal static string? NameLink(DecidingFindings deciding) => deciding.SharedLink switch
    {
        null => null,
        "" => $"If the copy shares a link with the writes, no rebuild_rate is enough for {deciding.Advised.Label}.",
        var rate => $"If the copy shares a link with the writes, {deciding.Advised.Label} needs rebuild_rate={rate}. "
            + "On a slower link, more replicas never recover.",
    };

    /// <summary>Null unless the advice gives up sync_all. No column shows that cost, because the model does not know sites.</summary>
    internal static string? NameWeakerPromise(DecidingFindings deciding)
    {
        var changesMode = deciding.Advice?.Changes.Exists(change => change is DurabilityChange) == true;
        return changesMode && deciding.Scenarios.Config.Durability.Modes.Contains(Durability.SyncAll)
            ? "Under sync_quorum, a replica may lack acknowledged writes. "
                + "If it is your only copy at another site, losing this site loses them."
            : null;
    }

    /// <summary>A setting is cheaper than a new design, so its gains and costs are those against the tuned version.</summary>
    private static Recommendation? Compare(SweepFindings findings, ProtocolVersion design, ProtocolVersion today)
    {
        var deciding = findings.Deciding!;
        if (deciding.ResultOf(design) is not { } result || deciding.ResultOf(today) is not { } asConfigured)
        {
            return null;
        }

        var tuned = deciding.Tuned(today);
        var isSafer = Promises.In(Promises.OfSafety).Any(promise => findings.Keeps(today, promise) is Kept.No or Kept.UnlessDiskDies);
        var isBetter = RowRules.Helps(result, tuned.Result) && !RowRules.DoesHarm(result, tuned.Result);
        var doesHarm = RowRules.SevereHarms.Any(harm => RowRules.IsWorse(result, asConfigured, harm));
        if (doesHarm || !(isSafer || isBetter))
        {
            return null;
        }

        var reason = (isSafer, isBetter) switch
        {
            (true, true) => $"safer than {today.Label}, and clearly better here",
            (true, false) => $"safer than {today.Label}",
            _ => $"clearly better than {today.Label} here",
        };
        var worse = Array.Find(Harm.In(findings), harm => RowRules.IsWorse(result, tuned.Result, harm.Measure));
        var slower = RowRules.IsWorse(result, tuned.Result, RowRules.Time) ? " Its slowest recoveries take longer." : "";
        var cost = worse is null ? slower : $" {worse.SayBeside(result, tuned.Result, deciding.NameOf(tuned))}{slower}";
        var numbers = SayTimeAndWal(result, tuned.Result, deciding.NameOf(tuned));
        var isNextStep = today.Base == ProtocolVersion.V2 && findings.IsNextStep(design);
        var step = isNextStep ? $"The step after {deciding.NameOf(tuned)}:" : "To change the design: build";
        return new(design, $"{step} {design.Label}, which is {reason}.{cost}{numbers}");
    }

    /// <summary>Empty if the two read the same, or if one has no recovery to time.</summary>
    private static string SayTimeAndWal(ExperimentResult design, ExperimentResult tuned, string nameOfTuned)
    {
        static (string Time, string Wal) TextsOf(ExperimentResult result) =>
            (CheapCopies.MeanIn(result), result.TextOf(Measure.PeakWal));

        var own = TextsOf(design);
        var other = TextsOf(tuned);
        var areTimed = double.IsFinite(design[Measure.CompletedRecovery]) && double.IsFinite(tuned[Measure.CompletedRecovery]);
        return areTimed && own != other
            ? $" In this sample it recovers in a mean of {own.Time} with up to {own.Wal} of WAL; "
                + $"{nameOfTuned} takes {other.Time} and {other.Wal}."
            : "";
    }
}
