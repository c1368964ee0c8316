using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>The figure of a <see cref="RightChoice"/> map.</summary>
internal static class RightChoiceFigure
{
    /// <summary>A little wider than other figures, so that the headings of three maps each fit on one line.</summary>
    private const double _pageWidthPx = 1000;

    /// <summary>The outages over volumes span few decades, and would get crowded, uneven ticks.</summary>
    private const double _sparseTicks = 1.6;

    private static readonly CellField[] _fields =
        [new("centre"), new("takes") { JoinsLine = true }, new("forced replay"), new("forced copy") { JoinsLine = true }];

    internal static Figure Of(RightChoice map)
    {
        var text = new RightChoiceText(map);
        MapGroup GroupOf(ChoiceMaps row)
        {
            var spacing = row.Plane.IsOverVolumes ? _sparseTicks : 1;
            var across = new ChartAxis(row.Plane.Across.Axis) { Title = "outage", LabelSpacing = spacing };
            var up = new ChartAxis(row.Plane.Up.Axis) { Title = TitleUp(row.Plane) };
            return new(across, up, row.Panels.ConvertAll(panel => MapOf(text, row.Plane, panel))) { SharesTitle = row != map.Rows[^1] };
        }

        var size = new MapSize(LeastWidthPx: 200, HeightPx: 200);
        var picture = new MapPicture(string.Join(' ', map.Rows.Select(row => Describe(map, row))), map.Rows.ConvertAll(GroupOf), size, size)
        {
            Colours = map.Kinds.ConvertAll(LegendOf),
            Notes = [.. Notes(map)],
        };
        return new(RightChoice.Name, text.Title, picture)
        {
            Subtitle = text.Verdict,
            Note = $"{text.Cluster} {RightChoiceText.Method}",
            WidthPx = _pageWidthPx,
        };
    }

    private static string TitleUp(ChoicePlane plane) => plane.IsOverVolumes
        ? $"volume (writes {plane.TextOf(VolumeParameters.WriteRate)})"
        : $"writes ({plane.TextOf(RecoveryParameters.VolumeBytes)} volume)";

    private static LegendItem LegendOf(int kind)
    {
        var meaning = kind switch
        {
            ChoiceKind.RebuildsTooSoon => ": a replay is faster",
            ChoiceKind.ReplaysTooLong => ": a copy is faster",
            _ => "",
        };
        return LegendItem.OfArea(ClusterLooks.OfChoices[kind].Label + meaning, ClusterLooks.OfChoices[kind].Style);
    }

    private static void DrawLineSample(ICanvas canvas, BoxPx sample) =>
        TracedMap.DrawMark(canvas, new(sample.X, sample.Middle.Y), new(sample.Right, sample.Middle.Y));

    private static string[] HoverTexts(ChoicePoint point)
    {
        static string Forced(double timeS) => timeS switch
        {
            double.NaN => "unknown",
            double.PositiveInfinity => "fails",
            _ => NumberText.Duration(timeS),
        };
        var own = double.IsFinite(point.OwnS) ? NumberText.Duration(point.OwnS) : "";
        return [ClusterLooks.OfChoices[point.Kind].Label, own, Forced(point.ReplayS), Forced(point.CopyS)];
    }

    private static IEnumerable<LegendItem> Notes(RightChoice map)
    {
        if (map.Panels.Any(panel => panel.BreakEven.Count > 0))
        {
            yield return new($"break-even: missed WAL = {RecommendedChanges.Formula}", LegendItem.LineWidthPx, DrawLineSample);
        }

        if (map.Rows.Exists(row => row.Plane.Across.Axis.Max > map.LongestSweptOutageS))
        {
            yield return LegendItem.Note($"The config's longest outage is {NumberText.Duration(map.LongestSweptOutageS)}.");
        }
    }

    private static HeadedMap MapOf(RightChoiceText text, ChoicePlane plane, ChoicePanel panel)
    {
        // Over write rates the line cuts off a corner, which needs the room for its own name.
        var namedLines = plane.IsOverVolumes ? panel.BreakEven : [];
        List<EdgeName> names =
        [
            .. panel.FullDevice.Select(edge => new EdgeName("WAL device full", edge) { PrefersArrow = true }),
            .. namedLines.Select(line => new EdgeName("break-even", line)),
        ];
        var lines = panel.BreakEven.ConvertAll(line => line.ToArray());
        var heading = text.HeadingOf(plane, panel);
        var (across, up) = (plane.Across.Axis.CutEvenly(ChoicePlane.Columns), plane.Up.Axis.CutEvenly(ChoicePlane.Rows));
        string[] TextsAt(int column, int row) => HoverTexts(panel.Centres[(row * ChoicePlane.Columns) + column]);
        return new(heading, (box, key) => new TracedMap(panel.Outlines, ClusterLooks.OfChoices, names, box, key, lines))
        {
            Texts = new(string.Join(' ', heading), across, up, _fields, TextsAt, NothingToTell: ""),
        };
    }

    private static string Describe(RightChoice map, ChoiceMaps row)
    {
        string Regions(ChoicePanel panel)
        {
            var kinds = panel.Outlines.Regions.Select(region => region.Kind).Distinct().Order();
            return $"{map.VersionOf(panel).Label}: {DisplayText.Listed(kinds.Select(kind => ClusterLooks.OfChoices[kind].Label))}.";
        }

        var axes = $"{AxisText.Span(row.Plane.Across.Axis)} and {AxisText.Span(row.Plane.Up.Axis)}";
        return $"Maps over {axes}. {string.Join(' ', row.Panels.Select(Regions))}";
    }
}
