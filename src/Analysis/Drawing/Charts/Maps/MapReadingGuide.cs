using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>Explains a map of outcomes beyond its legend.</summary>
internal static class MapReadingGuide
{
    /// <summary>The lines that apply to a map, which may have no catch-up limit.</summary>
    internal static IReadOnlyList<string> Of(MapCounts map, MapBoundary? catchupLimit) =>
        [.. Cells(map.Kinds), .. catchupLimit is null ? [] : (string[])[.. Bars(catchupLimit), .. Limits(catchupLimit)]];

    private static IEnumerable<string> Cells(CellKinds cells)
    {
        yield return "By a rule: every step followed a rule that was checked in time. By accident: "
            + "the WAL was lost unnoticed, or nobody looked at the backlog.";
        yield return "Colour: the most frequent outcome in a cell. Its shade changes at a share of 50 %, 75 % and 95 %.";
        if (cells.AllCells().Any(cell => cell.Total is > 0 and < CellLook.FewScenarios))
        {
            yield return $"Cells with fewer than {CellLook.FewScenarios} scenarios are palest.";
        }

        if (cells.AllCells().Any(cell => CellLook.Of(cell) is { Name: CellLook.Mixed }))
        {
            yield return FormattableString.Invariant(
                $"Mixed: chance may decide which of two outcomes leads (exact test, p ≥ {ChangeCounts.Significance}).");
        }

        var outside = Enumerable.Range(0, cells.ProtocolCount).Sum(cells.OutsideCount);
        if (outside > 0)
        {
            yield return $"The percentages include {NumberText.Count(outside)} trials outside the maps.";
        }
    }

    private static IEnumerable<string> Bars(MapBoundary catchupLimit)
    {
        if (catchupLimit.Bands.Any(band => band.Rows.Any(row => row.IsOnMap)))
        {
            yield return $"Bar: where most replicas stop catching up. "
                + $"All intervals of a map hold together with {NumberText.Percent(catchupLimit.Bands[0].Confidence)} confidence.";
        }
    }

    private static IEnumerable<string> Limits(MapBoundary catchupLimit)
    {
        List<AnalyticLimit> limits = [.. catchupLimit.Limits.Where(limit => limit.IsOn(catchupLimit.Map.Map))];
        if (limits.Count == 0)
        {
            yield break;
        }

        yield return "Dashed lines: limits that follow from the settings. Beyond them a replica does not catch up:";
        foreach (AnalyticLimit limit in limits)
        {
            yield return $"{DisplayText.Capital(limit.Label)}: {limit.Meaning}.";
        }

        foreach (string assumption in catchupLimit.Assumptions)
        {
            yield return assumption;
        }

        if (limits.Exists(limit => !limit.IsExact))
        {
            yield return "Limits use the median of what varies.";
        }

        yield return "Limits leave out bursts, new addresses and a slow control plane.";
        if (catchupLimit.Comparisons.Any(compared => compared.Disagreeing.Count > 0))
        {
            yield return "Hollow squares: most replicas clearly do otherwise than the limits say.";
        }
    }
}
