using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The slide of the <see cref="Scorecard"/>. Its title names V2's main gain over V1.5, and its main cost.</summary>
internal static class OutcomeSection
{
    internal const string Id = "outcomes";

    private const int _mostColumns = 5;

    /// <summary>The rows from which a title picks, the most important first.</summary>
    private static readonly Measure[] _byImportance =
    [
        Measure.Lost, Measure.NotRecovered, Measure.WriteStall, Measure.WithoutPrimary, Measure.NoRebuild, Measure.CaughtUp,
        Measure.PeakWal,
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
        ProtocolVersion?[] first = [main, rival, findings.ToBuild, findings.Patched, findings.Choices?.Recommended];
        var onSlide = all.Intersect(first.OfType<ProtocolVersion>().Union(all).Intersect(all).Take(_mostColumns)).ToList();
        var slide = new DeckSlide(Id, TitleOf(findings, card, rival), card.PictureOf(onSlide), LineOf(findings));
        return ReportSection.Of(Id, slide with { Picture = card.PictureOf(all) }) with
        {
            Slide = slide,
            Remarks = [.. Remarks(findings)],
            Tables = [FileOf(card, all)],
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

        var rows = card.Rows.Where(row => row.Noun.Length > 0).OrderBy(row => Array.IndexOf(_byImportance, row.Measure)).ToList();
        string? Say(ScoreRow? row, string ofHarm, string ofGoodShare) => row is null ? null
            : $"{(row.Measure!.IsMoreBetter ? ofGoodShare : ofHarm)} {row.Noun} from {row.TextOf(rival)} to {row.TextOf(main)}";

        var gain = Say(rows.Find(row => card.IsWorse(row, rival, main)), "cuts", "lifts");
        var cost = Say(rows.Find(row => card.IsWorse(row, main, rival)), "raises", "lowers");
        return (gain, cost) switch
        {
            (null, null) => $"{main.Label} and {rival.Label} differ clearly in none of these numbers",
            (null, _) => $"Against {rival.Label}, {main.Label} gains nothing clear, and {cost}",
            (_, null) => $"Against {rival.Label}, {main.Label} {gain}, at no clear cost here",
            _ => $"Against {rival.Label}, {main.Label} {gain}, but {cost}",
        };
    }

    /// <summary>The picture has the config's settings, so the line gives the main version and V1.5 with better ones.</summary>
    private static string LineOf(SweepFindings findings)
    {
        List<string> sentences = findings.Patched is null ? [] : ["Patched: safe failover, streaming, no timer."];
        if (findings.Deciding is { } deciding && deciding.Tuned(findings.MainVersion) is { Changes: [_, ..] changes } tuned)
        {
            var isRetention = changes is [{ Spec: ConstantSpec } only] && only.Parameter == VolumeParameters.RetentionBytes;
            var subject = isRetention ? $"With {SpecText.Spaced(changes[0])} of retention, {tuned.Version.Label}" : deciding.NameOf(tuned);
            sentences.Add($"{subject} needs no rebuild in {tuned.Result.TextOf(Measure.NoRebuild)}.");
            var hasOlder = findings.MainVersion != ProtocolVersion.V15 && deciding.ResultOf(ProtocolVersion.V15) is not null;
            if (hasOlder && deciding.Tuned(ProtocolVersion.V15) is { Changes: [_, ..] } older)
            {
                sentences.Add($"V1.5 reaches {older.Result.TextOf(Measure.NoRebuild)} with its best settings.");
            }
        }

        sentences.AddRange(findings.Deciding?.BeyondSample.Count > 0 ? ["†\u00a0Too rare for the sample."] : []);
        return sentences.Count > 0 ? string.Join(' ', sentences) : "A replica catches up by replaying WAL. A rebuild copies the volume.";
    }

    private static IEnumerable<string> Remarks(SweepFindings findings)
    {
        var source = findings.Deciding is { } table ? $"{DisplayText.Capital(table.Scenarios.Name)}, as in the table" : "The whole sweep";
        yield return $"{source}. A row marks its best and its worst only if they clearly differ.";
        foreach (var remark in findings.BeyondSample)
        {
            yield return remark;
        }

        if (findings.Scores is not { } scores)
        {
            yield break;
        }

        yield return $"\"The primary restarts\" is a crash of {NumberText.Duration(scores.RestartS)}, with no other fault.";
        if (findings.Patched is not null)
        {
            var window = VolumeParameters.CheckpointWindow.Key;
            var numbers = scores.WithWindow is not var (bytes, patched, ofV2) ? ""
                : $" With {NumberText.Bytes(bytes)} for both, V1.5 patched needs no rebuild in {patched.TextOf(Measure.NoRebuild)}, "
                    + $"and {findings.Deciding!.Advised.Label} in {ofV2.TextOf(Measure.NoRebuild)}.";
            yield return $"V1.5's primary catches up too if {window} is as large as the retention.{numbers}";
        }

        var stuck = from column in scores.ByVersion
                    let share = column.Value.InFailovers[Measure.LeftWithoutPrimary]
                    where share > 0
                    select $"{NumberText.RarePercent(share)} under {column.Key.Label}";
        var forGood = stuck.Any() ? $" A volume stays without a primary for good in {DisplayText.Listed(stuck)}." : "";
        yield return $"Failovers are under {VersionMeasure.ModesText(findings)}. Their mean leaves out endless trials.{forGood}";
        yield return "\"Safe\" means that neither these failovers nor the search of \"Is it safe?\" lost an acknowledged write.";
    }

    private static ReportTable FileOf(Scorecard card, List<ProtocolVersion> versions)
    {
        var columns = new TableColumns<ProtocolVersion>();
        columns.Add(new ReportColumn("protocol", "version", IsNumber: false), TableCells.Version);
        foreach (var row in card.Rows)
        {
            double ValueOf(ProtocolVersion version) => row.Measure?.Shown(row.Of(version).Value) ?? 1 - row.Of(version).Value;
            var heading = row.Group.Length > 0 ? $"{row.Group}: {row.Label}" : row.Label;
            columns.Add(row.Name, heading, version => TableCells.Number(ValueOf(version), row.TextOf(version)));
        }

        return columns.Of("scorecard", "The scorecard", versions, version => version.Name) with { IsFileOnly = true, IsTurned = true };
    }
}
