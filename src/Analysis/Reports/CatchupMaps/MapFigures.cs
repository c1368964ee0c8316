using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>The words around a map of stored counts.</summary>
internal static class MapFigures
{
    /// <summary>The hover texts of a version's map.</summary>
    internal static CellGrid HoverTexts(SweepFindings findings, MapCounts map, ProtocolVersion version)
    {
        var index = findings.IndexOf(version);
        var notes = new CellNotes(
            [new("median recovery"), findings.ReplayField(index)],
            (x, y) => [Recovery(map, index, x, y), findings.ReplayValue(map, index, x, y)]);
        return RegionWords.Texts(version.Label, map.Kinds, index, notes);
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
