using SkiaSharp;
using WalSweep.Analysis.Server;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>Time until all volumes are in sync: a column per version, a bar per schedule.</summary>
internal static class ServerSlide
{
    private const int _mostColumns = 4;
    private const int _mostRows = 5;
    private const float _gapPx = 40;

    private static readonly SlideText _bold = SlideTheme.Text with { IsBold = true };
    private static readonly SlideText _small = SlideTheme.Text with { SizePx = 28 };

    public static byte[] Draw(ServerStudy study)
    {
        var main = study.MainGroup;
        var groups = study.MainLinkGroups;
        var fastest = groups.MinBy(group => ServerStudy.BestOf(group).MedianS);

        // If there are too many versions, the oldest are left out.
        groups = [.. groups.Intersect(groups.OrderBy(group => group[0] == main[0] || group == fastest).TakeLast(_mostColumns))];
        var shown = groups.Select(ServerStudy.BestOf).Append(ServerStudy.WorstOf(main)).Concat(main.OrderBy(result => result.MedianS))
            .Select(result => result.Name).Distinct().Take(_mostRows);
        var names = main.Select(result => result.Name).Intersect(shown).ToList();
        var longestS = groups.SelectMany(group => group).Select(result => result.MedianS).Where(double.IsFinite).Append(1e-3).Max();
        var (lostDisk, reserves) = (ServerAssumptions.LostDisk(study.Config), ServerText.ReservesMore(groups.Select(group => group[0])));
        var origin = lostDisk.Length > 0 ? $"Bars: median time. Green: recommended.{lostDisk}{reserves}"
            : reserves.Length > 0 ? $"Median time until all {study.VolumeCount} volumes are in sync. Green: recommended.{reserves}"
            : $"Median time until every volume is in sync, and how many of {study.VolumeCount} are copied. "
                + "Green: within 5 % of the fastest, and degraded for the shortest time.";
        return new Slide(ServerText.Title(study), origin, (canvas, box) =>
        {
            var (namesPx, topPx) = (names.Max(SlideTheme.Text.WidthPx) + _gapPx, box.Top + 90);
            var (columnPx, rowPx) = ((box.Width - namesPx + _gapPx) / groups.Count, Math.Min(150, (box.Bottom - topPx) / names.Count));
            foreach (var (row, name) in names.Index())
            {
                SlideTheme.Text.Draw(canvas, name, box.Left, topPx + (row * rowPx) + 60);
            }

            foreach (var (column, group) in groups.Index())
            {
                var (left, best) = (box.Left + namesPx + (column * columnPx), ServerStudy.BestOf(group).Name);
                _bold.Draw(canvas, _bold.Fitting(ServerText.NameOf(study, group[0]), columnPx - _gapPx), left, topPx - 30);
                foreach (var (row, name) in names.Index())
                {
                    var area = SKRect.Create(left, topPx + (row * rowPx), columnPx - _gapPx, rowPx);
                    DrawBar(canvas, area, group.First(result => result.Name == name), longestS, name == best);
                }
            }
        }).ToPng();
    }

    private static void DrawBar(SKCanvas canvas, SKRect area, ServerResult result, double longestS, bool isBest)
    {
        var colour = double.IsInfinity(result.MedianS) ? SlideTheme.ColourOf(0) : isBest ? SlideTheme.ColourOf(2) : SlideTheme.Frame;
        using var paint = new SKPaint { Color = colour };
        var widthPx = Math.Max(3, area.Width * (float)Math.Min(1, result.MedianS / longestS));
        canvas.DrawRect(area.Left, area.Top + 38, widthPx, 36, paint);
        var (detail, degraded) = (_small with { SizePx = 24 }, NumberText.Duration(result.DegradedS));
        detail.Draw(canvas, $"degraded for {degraded}", area.Left, area.Top + 100);
        if (result.BlockedS > 0)
        {
            detail.Draw(canvas, $"writes held back {NumberText.Duration(result.BlockedS)}", area.Left, area.Top + 125);
        }

        var text = $"{NumberText.DurationOrNever(result.MedianS)}, {ServerText.Volumes(result.Copied)} copied";
        (_small with { IsBold = isBest && double.IsFinite(result.MedianS) }).Draw(canvas, text, area.Left, area.Top + 28);
    }
}
