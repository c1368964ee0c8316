using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The slide on lost writes: a bar for each version, and for V1.5 with a lag limit and patched.</summary>
internal static class LossSection
{
    internal const string Id = "losses";

    private const string _aboutLagLimit = "V1.5 with a lag limit is SeaweedFS's failover of 28 March 2026. It also has a lease, and "
        + "promotes no replica that lags far. SeaweedFS dropped that limit for a dead primary on 2 April.";

    /// <summary>Null if no version loses a write.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        var main = findings.MainVersion;
        var versions = OnSlide(findings).FindAll(version => !double.IsNaN(ShareOf(findings, version)));

        // A second "none" would add nothing.
        versions.RemoveAll(version => version != main && version == ProtocolVersion.V2Recommended && ShareOf(findings, main) == 0);
        if (!versions.Contains(main) || versions.TrueForAll(version => ShareOf(findings, version) == 0))
        {
            return null;
        }

        var shares = SharesOf(findings, versions);
        var bars = shares.ConvertAll(one => new HarmBar(one.Version.Label, one.Share, ShareText(one.Share)));
        var picture = new HarmBars("loses acknowledged writes", bars);
        var slide = new DeckSlide("lost-writes", TitleOf(findings, versions), picture, LineOf(findings)) { FigureName = Id };
        var commands = findings.Commands;
        return ReportSection.Of(Id, slide) with
        {
            Remarks =
            [
                $"{DisplayText.Capital(findings.Failovers.Name)}, under {VersionMeasure.ModesText(findings)}.",
                .. findings.SafetyTest is null ? findings.BeyondSample : [],
                .. findings.WithLagLimit is null ? Array.Empty<string>() : [_aboutLagLimit],
                "\"None\" covers only these scenarios. \"Is it safe?\" below searches for worse faults, and shows how a write is lost.",
            ],
            Tables = [FileOf(shares)],
            Commands = [commands.Of("Try every sequence of up to four steps", "check", commands.Lock, "--out", commands.Beside("found"))],
        };
    }

    /// <summary>The versions that the slide has room for, in their order: the main one, what to build, and the oldest.</summary>
    private static List<ProtocolVersion> OnSlide(SweepFindings findings)
    {
        const int Most = 4;
        var main = findings.MainVersion;
        var toBuild = findings.ToBuild;
        var byImportance = findings.Versions.OrderBy(version => version != main).ThenBy(version => !version.Equals(toBuild));
        return [.. findings.Versions.Intersect(byImportance.Take(Most))];
    }

    private static double ShareOf(SweepFindings findings, ProtocolVersion version) => findings.SafetyTest is null
        ? findings.Deciding?.ShareOf(version, Measure.Lost) ?? VersionMeasure.Of(findings, Measure.Lost, version).Value
        : VersionMeasure.Of(findings, Measure.LostInTest, version).Value;

    private static string ShareText(double share) => Measure.Lost.Format(share);

    private static ReportTable FileOf(List<Loss> shares)
    {
        var columns = new TableColumns<Loss>();
        columns.Add(new ReportColumn("protocol", "version", IsNumber: false), one => TableCells.Version(one.Version));
        columns.Add(Measure.Lost.Key, Measure.Lost.Heading, one => TableCells.Number(one.Share, ShareText(one.Share)));
        return columns.Of(Id, "Lost writes", shares, one => one.Version.Name) with { IsFileOnly = true };
    }

    private static List<Loss> SharesOf(SweepFindings findings, List<ProtocolVersion> versions)
    {
        var bars = versions.ConvertAll(version => new Loss(version, ShareOf(findings, version)));
        var hasOwnBar = versions.Exists(version => version.IsBuiltIn && Design.Of(version) == Design.Of(Variant.V15WithLagLimit));
        var next = versions.IndexOf(ProtocolVersion.V15) + 1;
        if (findings.WithLagLimit is { } result && !hasOwnBar)
        {
            bars.Insert(next++, new(Variant.V15WithLagLimit, result[Measure.Lost]));
        }

        // Without this bar, only V2 would seem to cure the losses.
        if (findings is { WithLagLimit: not null, Patched: { } patched } && !versions.Contains(patched))
        {
            bars.Insert(next, new(patched, findings.Scores.ByVersion[patched].InFailovers[Measure.Lost]));
        }

        return bars;
    }

    private static string TitleOf(SweepFindings findings, List<ProtocolVersion> versions)
    {
        var main = findings.MainVersion;
        var failovers = findings.SafetyTest?.CountsOf(main, VersionMeasure.ModesOf(findings)).Scenarios;
        var all = failovers is { } count
            ? $"of {NumberText.Counted(count, "failover")} soon after a replica drops out"
            : $"of {findings.Noun}s";
        string Share(ProtocolVersion version) => ShareText(ShareOf(findings, version));
        var losers = versions.FindAll(version => version != main && ShareOf(findings, version) > 0);
        var rival = losers.Find(version => version == ProtocolVersion.V15) ?? losers.MaxBy(version => ShareOf(findings, version));
        if (rival is null || main == ProtocolVersion.V15)
        {
            var named = ShareOf(findings, main) > 0 ? main : rival!;
            return $"{named.Label} loses writes in {Share(named)} {all}";
        }

        var ofMain = findings.Keeps(main, Promise.Lost) switch
        {
            _ when ShareOf(findings, main) > 0 => $"loses them in {Share(main)}",
            Kept.UnlessDiskDies => "loses none, unless a disk dies",
            Kept.No => "loses none here, but can with other faults",
            Kept.Yes => "loses none",
            _ => "loses none here",
        };
        return $"{rival.Label} loses writes in {Share(rival)} {all}; {main.Label} {ofMain}";
    }

    private static string LineOf(SweepFindings findings)
    {
        var main = findings.MainVersion;
        var scenarios = findings switch
        {
            { WithLagLimit: { } result } => SayLagLimit(result),
            { SafetyTest: null } => "The primary fails in this sweep.",
            _ => "Outages in which the primary fails too.",
        };
        var remark = VersionMeasure.ModesOf(findings) switch
        {
            [Durability.BestEffort] => " Under best effort, every version can lose writes.",
            _ when VersionMeasure.LeavesOutBestEffort(findings) => $" Best effort is left out{SayBestEffort(findings)}.",
            _ when findings.WithLagLimit is not null => "",
            _ when main == ProtocolVersion.V2 && ShareOf(findings, main) == 0 => " V2 waits for a replica that has the writes.",
            _ => "",
        };
        return scenarios + remark + SayTooFewCopies(findings);
    }

    private static string SayBestEffort(SweepFindings findings)
    {
        var main = findings.MainVersion;
        Durability[] modes = [Durability.BestEffort];
        var lost = findings.SafetyTest?.CountsOf(main, modes)[Measure.Lost]
            ?? findings.Counts.TotalOf(Measure.Lost, findings.IndexOf(main), modes);
        return lost is { Count: > 0, Estimate.Value: var share } ? $"; there {main.Label} loses writes in {ShareText(share)}" : "";
    }

    /// <summary>It comes close to a loss. It can be too rare for the sample of the bars, so it names its own scenarios.</summary>
    private static string SayTooFewCopies(SweepFindings findings)
    {
        var (main, older) = (findings.MainVersion, ProtocolVersion.V15);
        var lines = new RareFailures(findings).Lines.FindAll(one => one.Failure == RareFailure.TooFewCopies);
        if (lines.Find(one => one.Version == main) is not { Cases.Count: > 0 } ofMain)
        {
            return "";
        }

        var ofOlder = lines.Find(one => one.Version == older)?.Cases.Count ?? 0;
        var count = ofOlder > 0 ? NumberText.Count(ofOlder) : "none";
        var beside = main != older && findings.Versions.Contains(older) ? $", {older.Label} in {count}" : "";
        var where = findings.SafetyTest is null ? "In the whole sweep" : "Without a failover";
        var cases = $"{NumberText.Count(ofMain.Cases.Count)} of {NumberText.SpokenCount(ofMain.Scenarios)} {findings.Noun}s";
        return $" {where}, {main.Label} had too few durable copies in {cases}{beside}.";
    }

    /// <summary>A version that promotes nobody loses nothing, so the bar comes with its cost, on the same scenarios.</summary>
    private static string SayLagLimit(ExperimentResult result)
    {
        var neverResume = (double)result.TotalOf(Measure.NeverResumes).Count / result.TotalOf(Measure.Lost).Trials;
        var cost = neverResume > 0 ? $" With it, writes never resume in {ShareText(neverResume)}." : "";
        return $"SeaweedFS dropped the lag limit on 2 April 2026.{cost}";
    }

    private sealed record Loss(ProtocolVersion Version, double Share);
}
