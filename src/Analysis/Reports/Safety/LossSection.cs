using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The slide on lost writes: a bar for each version, and one for V1.5 as SeaweedFS built it.</summary>
internal static class LossSection
{
    internal const string Id = "losses";

    /// <summary>Null if no version loses a write.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        var main = findings.MainVersion;
        var versions = findings.OnSlides(findings.Versions).FindAll(version => !double.IsNaN(ShareOf(findings, version)));

        // A second "none" would add nothing.
        versions.RemoveAll(version => version != main && version == ProtocolVersion.V2Recommended && ShareOf(findings, main) == 0);
        if (!versions.Contains(main) || versions.TrueForAll(version => ShareOf(findings, version) == 0))
        {
            return null;
        }

        var picture = new HarmBars("loses acknowledged writes", [.. versions.SelectMany(version => BarsOf(findings, version))]);
        var slide = new DeckSlide("lost-writes", TitleOf(findings, versions), picture, LineOf(findings)) { FigureName = Id };
        var commands = findings.Commands;
        return ReportSection.Of(Id, slide) with
        {
            Remarks =
            [
                $"{DisplayText.Capital(findings.ForLosses.Name)}, under {VersionMeasure.ModesText(findings)}.",
                .. findings.CaveatOnV15,
                "\"None\" covers only these scenarios. \"Is it safe?\" below searches for worse faults, and shows how a write is lost.",
            ],
            Commands = [commands.Of("Try every sequence of up to four steps", "check", commands.Lock, "--out", commands.Beside("found"))],
        };
    }

    private static double ShareOf(SweepFindings findings, ProtocolVersion version) => findings.SafetyTest is null
        ? findings.Deciding?.ResultOf(version)?[TrialMeasures.Lost] ?? VersionMeasure.Of(findings, Measure.Lost, version).Value
        : VersionMeasure.Of(findings, Measure.LostInTest, version).Value;

    private static HarmBar[] BarsOf(SweepFindings findings, ProtocolVersion version)
    {
        var share = ShareOf(findings, version);
        if (version != ProtocolVersion.V15 || findings.LossesOfV15 is not { } losses)
        {
            return [new(version.Label, share, LossesOfV15.ShareText(share))];
        }

        return
        [
            new("V1.5 without its lag limit", share, LossesOfV15.ShareText(share)),
            new("V1.5 as built", losses.AsBuilt, LossesOfV15.ShareText(losses.AsBuilt)),
        ];
    }

    private static string TitleOf(SweepFindings findings, List<ProtocolVersion> versions)
    {
        var (main, all) = (findings.MainVersion, findings.SafetyTest is null ? $"of {findings.Noun}s" : "of failovers");
        string Share(ProtocolVersion version) => LossesOfV15.ShareText(ShareOf(findings, version));
        var losers = versions.FindAll(version => version != main && ShareOf(findings, version) > 0);
        var rival = losers.Find(version => version == ProtocolVersion.V15) ?? losers.MaxBy(version => ShareOf(findings, version));
        var ofRival = (rival, findings.LossesOfV15) switch
        {
            (_, { AsBuilt: > 0 } losses) => $"V1.5 as built loses writes in {LossesOfV15.ShareText(losses.AsBuilt)} {all}",
            (_, { WithoutGates: > 0 } losses) =>
                $"Without its lag limit, V1.5 loses writes in {LossesOfV15.ShareText(losses.WithoutGates)} {all}",
            ({ } other, _) => $"{other.Label} loses writes in {Share(other)} {all}",
            _ => null,
        };
        if (ofRival is null || main == ProtocolVersion.V15)
        {
            return ofRival ?? $"{main.Label} loses writes in {Share(main)} {all}";
        }

        var ofMain = findings.Keeps(main, Promise.Lost) switch
        {
            _ when ShareOf(findings, main) > 0 => $"loses them in {Share(main)}",
            Kept.UnlessDiskDies => "loses none, unless a disk dies",
            Kept.No => "loses none here, but can with other faults",
            Kept.Yes => "loses none",
            _ => "loses none here",
        };
        return $"{ofRival}; {main.Label} {ofMain}";
    }

    private static string LineOf(SweepFindings findings)
    {
        var main = findings.MainVersion;
        var scenarios = findings switch
        {
            { LossesOfV15: { NeverResumeAsBuilt: > 0 } losses } =>
                $"As built, V1.5 never resumes writes in {LossesOfV15.ShareText(losses.NeverResumeAsBuilt)}.",
            { SafetyTest: null } => "The primary fails in this sweep.",
            _ => "Outages in which the primary fails too.",
        };
        var remark = VersionMeasure.ModesOf(findings) switch
        {
            [Durability.BestEffort] => " Under best effort, every version can lose writes.",
            _ when VersionMeasure.LeavesOutBestEffort(findings) => " Best effort, which promises nothing, is left out.",
            _ when main == ProtocolVersion.V2 && ShareOf(findings, main) == 0 => " V2 waits for a replica that has the writes.",
            _ => "",
        };
        return scenarios + remark;
    }
}
