using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>What each version promises, and what is wrong with it whatever its rivals do.</summary>
internal static class VersionFlaws
{
    /// <summary>Under which of the table's versions acknowledged writes are safe, and which can lose them.</summary>
    internal static List<string> SaySafety(SweepFindings findings)
    {
        Kept KeptBy(ProtocolVersion version) => HasOnlyKnownLoss(findings, version) ? Kept.No : findings.Keeps(version, Promise.Lost);

        var versions = findings.Versions.ConvertAll(version => (version.Label, Kept: KeptBy(version)));
        if (findings.Choices is { } choices && !findings.Versions.Contains(choices.Recommended))
        {
            versions.Add((choices.Recommended.Label, choices.KeepsWrites));
        }

        string? Those(Kept kept) =>
            versions.FindAll(one => one.Kept == kept) is [_, ..] some ? DisplayText.Listed(some.Select(one => one.Label)) : null;

        string?[] conditions =
        [
            Those(Kept.Yes) is { } safe ? $"under {safe} if at most one disk is lost" : null,
            Those(Kept.UnlessDiskDies) is { } withDisks ? $"under {withDisks} unless a disk dies" : null,
        ];
        var ofSafe = string.Join(", and ", conditions.OfType<string>());
        var isBestEffort = VersionMeasure.ModesOf(findings) is [Durability.BestEffort] && versions.TrueForAll(one => one.Kept == Kept.No);
        var lossy = isBestEffort ? "Under best_effort, every version" : Those(Kept.No);
        string?[] sentences =
        [
            ofSafe.Length > 0 ? $"Acknowledged writes are safe {ofSafe}." : null,
            lossy is null ? null : $"{lossy} can lose {(ofSafe.Length > 0 ? "them" : "acknowledged writes")}.",
            Those(Kept.Undecided) is { } undecided ? $"Safety is undecided for {undecided}." : null,
            VersionMeasure.LeavesOutBestEffort(findings)
                ? $"Safety is for {VersionMeasure.ModesText(findings)}. Under best_effort, every version can lose writes."
                : null,
            .. Say(findings, version => [LostVolume(findings, version)]),
        ];
        return [.. sentences.OfType<string>()];
    }

    /// <summary>A sentence for each broken promise and for writes that never resume, for readers without the page's tables.</summary>
    internal static IEnumerable<string> SayRowsOnSafety(SweepFindings findings)
    {
        var ofPromises = Say(findings, version =>
        [
            .. BrokenPromises(findings, version, Kept.No),
            HasOnlyKnownLoss(findings, version) ? $"can {CheckText.Harm(Promise.Lost)}" : null,
            .. BrokenPromises(findings, version, Kept.UnlessDiskDies),
        ]);
        var ofStuckWrites =
            from version in findings.Versions
            let share = findings.Sampled[version][Measure.NeverResumes]
            where share > 0
            select $"Under {version.Label}, writes never resume in {NumberText.Percent(share)} of failovers.";
        return ofPromises.Concat(ofStuckWrites);
    }

    /// <summary>Whether a version is known to lose writes, although no search could tell whether it needs a dead disk for that.</summary>
    internal static bool HasOnlyKnownLoss(SweepFindings findings, ProtocolVersion version) =>
        findings.Keeps(version, Promise.Lost) == Kept.Undecided && findings.Safety.KnownLossesOf(version).Count > 0;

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
