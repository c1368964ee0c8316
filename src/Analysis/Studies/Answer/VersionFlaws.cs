using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>What each version promises, and what is wrong with it whatever its rivals do.</summary>
internal static class VersionFlaws
{
    /// <summary>Which of the sweep's versions can lose acknowledged writes, and when. Each item is about one thing.</summary>
    internal static List<string> SaySafety(SweepFindings findings)
    {
        Kept KeptBy(ProtocolVersion version) => findings.HasOnlyKnownLoss(version) ? Kept.No : findings.Keeps(version, Promise.Lost);

        var labels = findings.Versions.ToLookup(KeptBy, version => version.Label);
        var allLose = findings.Versions.TrueForAll(version => KeptBy(version) == Kept.No);
        string?[] items =
        [
            allLose && VersionMeasure.ModesOf(findings) is [Durability.BestEffort]
                ? "Under best_effort, every version can lose acknowledged writes."
                : SayLosses(labels, findings.Summary.HasFailover ? "If the primary fails" : "If the primary fails too"),
            labels.Contains(Kept.Undecided) ? $"Safety is undecided for {DisplayText.Listed(labels[Kept.Undecided])}." : null,
            VersionMeasure.LeavesOutBestEffort(findings)
                ? $"That is for {VersionMeasure.ModesText(findings)}. Under best_effort, every version can lose writes."
                : null,
            .. Say(findings, version => [LostVolume(findings, version)]),
        ];
        return [.. items.OfType<string>()];
    }

    /// <summary>The same for V2 recommended, if the report adds it to the sweep's versions. Otherwise null.</summary>
    internal static string? SaySafetyOfAdded(SweepFindings findings)
    {
        if (findings.Choices is not { Recommended: var added } choices || findings.Versions.Contains(added))
        {
            return null;
        }

        return choices.KeepsWrites switch
        {
            Kept.Yes => $"{added.Label} keeps acknowledged writes if at most one disk dies.",
            Kept.UnlessDiskDies => $"{added.Label} keeps acknowledged writes unless a disk dies.",
            Kept.No => $"{added.Label} does not always keep acknowledged writes here.",
            _ => $"Safety is undecided for {added.Label}.",
        };
    }

    /// <summary>A sentence for each broken promise and for writes that never resume, for readers without the page's tables.</summary>
    internal static IEnumerable<string> SayRowsOnSafety(SweepFindings findings)
    {
        var ofPromises = Say(findings, version =>
        [
            .. BrokenPromises(findings, version, Kept.No),
            findings.HasOnlyKnownLoss(version) ? $"can {CheckText.Harm(Promise.Lost)}" : null,
            .. BrokenPromises(findings, version, Kept.UnlessDiskDies),
        ]);
        var ofStuckWrites =
            from version in findings.Versions
            let share = findings.Sampled[version][Measure.NeverResumes]
            where share > 0
            select $"Under {version.Label}, writes never resume in {NumberText.Percent(share)} of failovers.";
        return ofPromises.Concat(ofStuckWrites);
    }

    /// <summary>From the least safe versions to the safest. Null if safety is undecided for all.</summary>
    private static string? SayLosses(ILookup<Kept, string> labels, string condition)
    {
        List<string> sentences = [];
        void Add(Kept kept, string ifFirst, string ifLater)
        {
            if (labels.Contains(kept))
            {
                var versions = DisplayText.Listed(labels[kept]);
                sentences.Add(sentences.Count == 0 ? $"{condition}, {versions} {ifFirst}." : $"{versions} {ifLater}.");
            }
        }

        var keep = labels[Kept.Yes].Count() == 1 ? "keeps" : "keep";
        Add(Kept.No, "can lose acknowledged writes", "");
        Add(Kept.UnlessDiskDies, "can lose acknowledged writes, but only if a disk dies", "can only if a disk dies");
        Add(Kept.Yes, $"{keep} acknowledged writes, as long as at most one disk dies", $"{keep} them if at most one disk dies");
        return sentences.Count == 0 ? null : string.Join(' ', sentences);
    }

    private static string? LostVolume(SweepFindings findings, ProtocolVersion version)
    {
        var losesVolume = findings.Safety.KnownLossesOf(version).Exists(loss => loss.LosesVolume);
        return losesVolume ? "can overwrite the last replica and lose the volume" : null;
    }

    /// <summary>Versions with the same flaw share a sentence.</summary>
    private static IEnumerable<string> Say(SweepFindings findings, Func<ProtocolVersion, string?[]> flawsOf) =>
        from version in findings.Versions
        from flaw in flawsOf(version).OfType<string>()
        group version.Label by flaw into same
        select $"{DisplayText.Listed(same)} {same.Key}.";

    private static IEnumerable<string> BrokenPromises(SweepFindings findings, ProtocolVersion version, Kept how)
    {
        var broken = Promises.In(Promises.OfSafety).Where(promise => findings.Keeps(version, promise) == how);
        return broken.Select(promise => $"can {CheckText.Harm(promise)}{(how == Kept.No ? "" : " if a disk dies")}");
    }
}
