using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>Makes the figures of a map: outcomes, the catch-up limit, the calculated limits, and notes on the cells.</summary>
internal static class MapFigures
{
    /// <summary>The file with the map of replicas that do not recover; none if all of them recover.</summary>
    internal static ReportFigure[] NotRecovered(SweepFindings findings, MapCounts map, string name) =>
        FineMaps.OnOverviews(findings.Config).Any(index => findings.Summary.Protocols[index].Outcomes.NotRecovered > 0)
            ? [OverviewMaps.Of(findings, map, OutcomeKind.NotRecovered).AsFile($"{name}-not-recovered")]
            : [];

    /// <summary>The hover texts of a version's detailed map.</summary>
    internal static CellGrid HoverTexts(SweepFindings findings, MapCounts map, ProtocolVersion version)
    {
        var index = findings.IndexOf(version);
        return RegionWords.Texts(version.Label, map.Kinds, index, Notes(findings, map, [index]), panel: 0);
    }

    /// <summary>The detailed map. The page only links to it.</summary>
    internal static ReportFigure Detailed(SweepFindings findings, MapCounts map, string name)
    {
        var content = ContentOf(findings, map, name);
        return ReportFigure.Of(shape => new RegionFigure(content, shape)) with { IsFolded = true };
    }

    private static RegionFigureContent ContentOf(SweepFindings findings, MapCounts map, string name)
    {
        var catchupLimit = findings.CatchupLimitOf(map);
        List<int> shown = [.. VersionsShown(findings).Except(VariantsOff(findings, map))];
        var summary = findings.Summary with { Protocols = [.. shown.Select(index => findings.Summary.Protocols[index])] };
        var curves = Curves([.. summary.Protocols.Select(line => line.Protocol)], map.Map, catchupLimit?.Limits ?? []);
        return new RegionFigureContent(name, "", Subtitle(findings), map.Kinds.Of(shown), summary, curves)
        {
            Bands = [.. catchupLimit is null ? [] : shown.Select(index => catchupLimit.Bands[index])],
            Compared = [.. catchupLimit is null ? [] : shown.Select(index => catchupLimit.Comparisons[index])],
            Notes = Notes(findings, map, shown),
        };
    }

    /// <summary>The indexes of the versions that detailed maps of outcomes show.</summary>
    internal static IReadOnlyList<int> VersionsShown(SweepFindings findings) => FineMaps.VersionsShown(findings.Config);

    /// <summary>The indexes of the variants whose own values all lie beyond a map's axes. None if no other version would be left.</summary>
    internal static List<int> VariantsOff(SweepFindings findings, MapCounts map)
    {
        var shown = VersionsShown(findings);
        List<int> off =
            [.. shown.Where(index => findings.Config.Protocols[index].IsVariant && map.Kinds.OutsideCount(index) == findings.Scenarios)];
        return off.Count < shown.Count ? off : [];
    }

    /// <summary>What to say instead of drawing maps if every scenario has the same outcome under every version; otherwise null.</summary>
    internal static string? OnlyOutcome(SweepFindings findings) =>
        OutcomeKinds.All.Where(outcome => FineMaps.OnOverviews(findings.Config)
            .Any(at => findings.Summary.Protocols[at].Outcomes[outcome] > 0))
            .ToList() is [var only]
            ? $"There is nothing to draw, because every scenario has the same outcome: {OutcomeKinds.Label(only)}."
            : null;

    /// <summary>Whether a map has enough scenarios to be drawn.</summary>
    internal static bool HasTrials(MapCounts map, SweepSummary summary) =>
        Enumerable.Range(0, map.Kinds.ProtocolCount)
            .Any(protocolIndex => summary.Protocols[protocolIndex].TrialCount - map.Kinds.OutsideCount(protocolIndex) >= Sample.Least);

    internal static string TooFew => $"A map of where replicas catch up: it needs {Sample.Least} scenarios, and this sweep has fewer";

    internal static string Subtitle(SweepFindings findings) => Subtitle(findings.Config, findings.Scenarios);

    internal static string Subtitle(SweepConfig config, long finished)
    {
        var all = NumberText.Counted(config.Count, "scenario");
        var counted = finished == config.Count ? all : $"{NumberText.Count(finished)} of {all}";
        return $"{config.Name}: {counted}, seed {config.Seed}, config {ConfigLock.ShortDigest(config)}";
    }

    private static List<ReferenceCurve> Curves(IReadOnlyList<ProtocolVersion> protocols, SweepMap map, IReadOnlyList<AnalyticLimit> limits)
    {
        var versions = protocols.ToList();
        return
        [
            .. from limit in limits
               where limit.IsOn(map) && limit.Versions.Any(versions.Contains)
               let curve = double.IsNaN(limit.LevelAt)
                   ? ReferenceCurve.ForInverse(limit.Label, limit.Meaning, map.Y.Axis, limit.XOf)
                   : ReferenceCurve.Level(limit.Label, limit.Meaning, map.X.Axis, limit.LevelAt)
               select curve with
               {
                   Dashes = limit.Number,
                   Panels = [.. limit.Versions.Where(versions.Contains).Select(version => versions.IndexOf(version))],
               },
        ];
    }

    private static CellNotes Notes(SweepFindings findings, MapCounts map, List<int> shown) => new(
        panelIndex => [new("median recovery"), findings.ReplayField(shown[panelIndex])],
        (panelIndex, x, y) => [Recovery(map, shown[panelIndex], x, y), findings.ReplayValue(map, shown[panelIndex], x, y)]);

    /// <summary>The median recovery time of a cell. A replica that never recovers is slower than any that does.</summary>
    private static string Recovery(MapCounts map, int protocolIndex, int xIndex, int yIndex)
    {
        var (cell, outcomes) = (map.Cells.Of(protocolIndex, xIndex, yIndex), map.Kinds.CellAt(protocolIndex, xIndex, yIndex));
        var recoveries = map.RecoveryS.CountIn(cell);
        var untimed = Math.Min(outcomes.NotRecovered, outcomes.Total - recoveries);
        var count = recoveries + untimed;
        if (count == 0 || QuantileRanks.Nearest(count, 500) > count - outcomes.NotRecovered)
        {
            return count == 0 ? "" : NumberText.Never;
        }

        var medianS = map.RecoveryS.Quantile([cell], 500, untimed);
        return medianS == 0 || double.IsInfinity(medianS) ? CellTimeText.Of(medianS)
            : $"{CellTimeText.Of(medianS)} (within {NumberText.Percent(CellTimes.RelativeError)})";
    }
}
