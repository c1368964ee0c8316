using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The <see cref="Scorecard"/> on the page. Its title names V2's main gain over V1.5, and its main cost.</summary>
internal static class OutcomeSection
{
    internal const string Id = "outcomes";

    /// <summary>The rows from which a title picks, the most important first. Of two with one measure, the wider gap wins.</summary>
    private static readonly Measure[] _byImportance =
    [
        Measure.Lost, Measure.NotRecovered, Measure.WriteStall, Measure.WithoutPrimary, Measure.WithoutWrites, Measure.NoRebuild,
        Measure.CaughtUp, Measure.PeakWal, Measure.Leaked,
    ];

    /// <summary>Null if no replica ever falls behind.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.Versions.TrueForAll(version => findings.IsCalm(version)))
        {
            return null;
        }

        var (card, all, main) = (new Scorecard(findings), findings.Compared, findings.MainVersion);
        var rival = all.Where(version => !version.Equals(main)).OrderBy(version => version != ProtocolVersion.V15).FirstOrDefault();
        var slide = new DeckSlide(Id, TitleOf(findings, card, rival), card.PictureOf(all), LineOf(findings));
        return ReportSection.Of(Id, slide) with
        {
            IsOfPageOnly = true,
            Remarks = [.. Remarks(findings)],
            Tables = [Scorecard.FileOf("scorecard", "The scorecard", card.Rows, all)],
            Commands = [findings.Commands.Of("Print the totals and their causes", "analyze", findings.Commands.Folder)],
        };
    }

    private static string TitleOf(SweepFindings findings, Scorecard card, ProtocolVersion? rival)
    {
        var main = findings.MainVersion;
        if (rival is null)
        {
            return $"{main.Label} {card.Rows[0].Label} in {card.Rows[0].TextOf(main)} of {findings.Noun}s";
        }

        // The rules decide the control plane's row, not the config. So it comes last, or it would be the main cost of every sweep.
        var rows = card.Rows.Where(row => row.Noun.Length > 0)
            .OrderBy(row => row.Name == Scorecard.ControlPlaneRow)
            .ThenBy(row => Array.IndexOf(_byImportance, row.Measure))
            .ThenByDescending(row => Math.Abs(row.Of(main).Value - row.Of(rival).Value))
            .ToList();
        string? Say(ScoreRow? row, string ofHarm, string ofGoodShare) => row is null ? null
            : $"{(row.Measure!.IsMoreBetter ? ofGoodShare : ofHarm)} {row.Noun} {SayChange(row, rival, main)}";

        var gaining = rows.Find(row => card.IsWorse(row, rival, main));
        var endsLosses = gaining?.Measure == Measure.Lost && gaining.Of(main).Value == 0;
        var gain = endsLosses ? $"{Say(gaining, "cuts", "lifts")}{SayExceptions(findings)}" : Say(gaining, "cuts", "lifts");
        var costing = rows.Find(row => card.IsWorse(row, main, rival));

        // The two downtimes can move apart, and then the one that rises would mislead alone.
        var downtimes = rows.FindAll(row => row.Measure == Measure.WithoutPrimary || row.Measure == Measure.WithoutWrites);
        var falling = downtimes.Find(row => row != gaining && card.IsWorse(row, rival, main));
        if (falling is not null && costing is not null && downtimes.Contains(costing))
        {
            var (rise, fall) = (SayDowntime(costing, rival, main), SayDowntime(falling, rival, main));
            var downtime = gaining!.Whole == Scorecard.Failovers ? "Mean downtime" : "Mean failover downtime";
            return $"Against {rival.Label}, {main.Label} {gain}. {downtime} rises {rise}, and falls {fall}";
        }

        var cost = Say(costing, "raises", "lowers");
        return (gain, cost) switch
        {
            (null, null) => $"{main.Label} and {rival.Label} differ clearly in none of these numbers",
            (null, _) => $"Against {rival.Label}, {main.Label} gains nothing clear, and {cost}",
            (_, null) => $"Against {rival.Label}, {main.Label} {gain}, at no clear cost here",
            _ => $"Against {rival.Label}, {main.Label} {gain}, but {cost}",
        };
    }

    /// <summary>Such as "from 3.3 % of failovers to none".</summary>
    private static string SayChange(ScoreRow row, ProtocolVersion from, ProtocolVersion to)
    {
        var whole = row.Measure!.IsShare && row.Whole.Length > 0 ? $" of {row.Whole}" : "";
        var (before, after) = (row.TextOf(from), row.TextOf(to));
        var endsInNone = row.Of(to).Value == 0 && !row.Measure.IsMoreBetter;
        return endsInNone ? $"from {before}{whole} to {after}" : $"from {before} to {after}{whole}";
    }

    /// <summary>Such as "for writes (13 → 10 min)". A volume without a primary serves no reads.</summary>
    private static string SayDowntime(ScoreRow row, ProtocolVersion from, ProtocolVersion to)
    {
        var requests = row.Measure == Measure.WithoutPrimary ? "reads" : "writes";
        return $"for {requests} ({NumberText.FromTo(row.TextOf(from), row.TextOf(to))})";
    }

    /// <summary>"None" must not read as "safe" if the search for faults found a loss.</summary>
    private static string SayExceptions(SweepFindings findings) => findings.Keeps(findings.MainVersion, Promise.Lost) switch
    {
        Kept.Yes => "",
        Kept.UnlessDiskDies => " unless a disk dies",
        _ => " in this sample",
    };

    private static string LineOf(SweepFindings findings)
    {
        var bestEffort = VersionMeasure.LeavesOutBestEffort(findings) ? "; the last five rows omit best effort" : "";
        var dagger = findings.Deciding?.BeyondSample.Count > 0 ? "; †\u00a0is too rare for the sample" : "";
        var ofVariants = Scorecard.HaveOwnSettings(findings, findings.Versions) ? ", except for each variant's own" : "";
        return $"Every version has the config's settings{ofVariants}{bestEffort}{dagger}.";
    }

    private static IEnumerable<string> Remarks(SweepFindings findings)
    {
        var source = findings.Deciding is { } table ? $"{DisplayText.Capital(table.Scenarios.Name)}, as in the table" : "The whole sweep";
        yield return $"{source}. A row marks its best and its worst only if they clearly differ.";
        foreach (var remark in findings.BeyondSample)
        {
            yield return remark;
        }

        var scores = findings.Scores;
        yield return $"The control plane is down for {NumberText.Duration(scores.ControlOutageS)}, with no other fault. "
            + "A primary that obeys its lease stops serving when nobody renews it.";
        yield return $"The primary's restart is a crash of {NumberText.Duration(scores.RestartS)}, with no other fault.";
        if (findings.Patched is { } patched)
        {
            var streaming = findings.Config.Specs.Streams(patched) ? "streaming, " : "";
            yield return $"Patched: safe failover, {streaming}retention always kept.";
            yield return "Under V1.5, a new primary has not kept the retention for the old one. Under V1.5 patched, it has.";
        }

        var stuck = from column in scores.ByVersion
                    let share = column.Value.InFailovers[Measure.LeftWithoutPrimary]
                    where share > 0
                    select $"{NumberText.RarePercent(share)} under {column.Key.Label}";
        var forGood = stuck.Any() ? $" A volume stays without a primary for good in {DisplayText.Listed(stuck)}." : "";
        yield return $"Failovers are under {VersionMeasure.ModesText(findings)}. Their means leave out endless trials.{forGood}";
        yield return "\"Not found\" means that neither these failovers nor the search of \"Is it safe?\" lost an acknowledged write.";
    }
}
