using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>The figure of a <see cref="MapRow"/>.</summary>
internal static class MapRowFigure
{
    internal static Figure Of(MapRow row)
    {
        HeadedMap MapOf(MapPanel map) =>
            new([.. map.HeadingParts], (box, key) => new TracedMap(map.Outlines, row.Looks, map.EdgeNames, box, key, row.Marks))
            {
                // cluster-map.js keeps a shared map until all its versions are switched off.
                Versions = string.Join('|', map.WithTwins.Select(one => one.Version.Name)),
            };
        var maps = new MapGroup(new(row.X) { Title = row.X.Label }, new(row.Y) { Title = row.Y.Label }, [.. row.Panels.Select(MapOf)]);
        var description = $"{NumberText.Counted(row.Panels.Count, "map")} over {AxisText.Span(row.X)} and {AxisText.Span(row.Y)}. "
            + string.Join(' ', row.Panels.Select(Describe).Concat(row.Notes));

        // The page shrinks the wide figure by a sixth, and a map should still be 260 px wide.
        var picture = new MapPicture(description, [maps], Wide: new(310, 260), Narrow: new(132, 170))
        {
            Colours = [.. row.Legend.Select(look => LegendItem.OfArea(look.Label, look.Style)), .. row.Notes.Select(LegendItem.Note)],
        };
        return new(row.Name, row.Title, picture) { Subtitle = row.Subtitle, WidthPx = 1264 };
    }

    private static string Describe(MapPanel map)
    {
        var edges = DisplayText.Listed(map.EdgeNames.Select(name => name.Text).Distinct());
        return $"{string.Join(' ', map.HeadingParts)}{(edges.Length == 0 ? "" : $", with edges at {edges}")}.";
    }
}
