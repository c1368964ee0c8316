using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Slides;

/// <summary>The page's maps, laid out for a projector.</summary>
internal static class MapSlide
{
    private const int _mostMaps = 5;

    /// <summary>Text is enlarged this much, unless the maps would then not fit in one row, or have no room for their names.</summary>
    private const float _scale = 2.3f, _crowdedScale = 1.9f;

    internal static Slide? OfCluster(SweepFindings findings)
    {
        if (findings.Scenarios <= 0)
        {
            return null;
        }

        var maps = findings.Extra.ClusterMaps.Value;
        return Of(maps.First, maps.IsFlat);
    }

    /// <summary>The page's first picture.</summary>
    internal static Slide? OfSweep(SweepFindings findings)
    {
        if (findings.Regions?.ForSlide() is { } chart)
        {
            return new(chart.Text.Title, chart.Text.Footer, (canvas, box) => Draw(chart, canvas, box))
            {
                Caption = chart.Text.Summary,
                IsBlank = MapFigures.OnlyOutcome(findings) is not null,
            };
        }

        if (RegionSection.FirstMap(findings) is not { } map)
        {
            return null;
        }

        var row = OverviewMaps.Of(findings, map, "regions", ShareScale.CaughtUp);
        return Of(row.WithoutFlatMaps().Merged(), row.IsFlat)! with { Caption = Ranges(findings, map.Map) };
    }

    internal static Slide? ByRetention(SweepFindings findings) => Of(OverviewMaps.ByRetention(findings));

    /// <summary>The main ranges that each point of the map averages over.</summary>
    private static string Ranges(SweepFindings findings, SweepMap map)
    {
        var specs = findings.Config.Specs;
        var others = specs.Varied.Where((_, index) => !map.X.Reads(index) && !map.Y.Reads(index)).ToList();
        ParameterDefinition[] main = [RetentionBytes, RecoveryParameters.VolumeBytes, CatchupRate, WalCapacityBytes];
        string Range(ParameterDefinition one) =>
            $"{SettingNames.Of(one)} {Value(one, specs.Support(one).Min)} to {Value(one, specs.Support(one).Max)}";
        static string Value(ParameterDefinition of, double value) => NumberText.Value(value, MapPlan.UnitOf(of.Unit));
        List<string> named = [.. main.Intersect(others).Select(Range)];
        var more = others.Count > named.Count ? $", and {others.Count - named.Count} more" : "";
        return named.Count == 0 ? "" : $"Also swept: {string.Join(", ", named)}{more}.";
    }

    private static Slide? Of(MapRow? row, bool isFlat = false) => row is null
        ? null
        : new(row.Title, row.Subtitle, (canvas, box) => Draw(row.AtMost(_mostMaps * row.GroupSize), canvas, box)) { IsBlank = isFlat };

    private static void Draw(RegionChart chart, SKCanvas canvas, SKRect box)
    {
        // The figure's own margins may overlap the slide's.
        const float Scale = 2, MarginPx = (float)Figure.MarginPx;
        box.Inflate(Scale * MarginPx, 0);
        box.Top -= 1.4f * Scale * MarginPx;
        DiagramPlot.Draw(chart.LayOut(RegionText.None, new("regions", box.Width / Scale, box.Height / Scale)), canvas, box.Location, Scale);
    }

    private static void Draw(MapRow row, SKCanvas canvas, SKRect box)
    {
        var scale = _scale;
        while (true)
        {
            using var maps = new SlideMaps(row, box, scale);
            var fits = maps.Fits || scale <= 1;
            if (fits && maps.TryDraw(canvas, mayNumberEdges: scale <= _crowdedScale))
            {
                return;
            }

            scale = fits ? _crowdedScale : scale - 0.1f;
        }
    }
}
