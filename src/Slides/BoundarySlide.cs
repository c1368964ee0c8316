using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>One of V2's boundaries: two charts, and below them the evidence.</summary>
internal static class BoundarySlide
{
    private const float _linePx = 1.35f * SlideTheme.TextSizePx;

    internal static string FileOf(BoundaryKind kind) => $"slide-boundary-{BoundaryVerdict.NameOf(kind).Replace('_', '-')}.png";

    /// <summary>Null if the sweep does not cross this boundary.</summary>
    internal static Slide? Of(SweepFindings findings, BoundaryKind kind)
    {
        if (BoundarySection.Rows(findings).FindAll(found => found.Kind == kind) is not [var row, .. var others])
        {
            return null;
        }

        var charts = new SlideCharts(row.Charts) { Names = [.. row.Named.Select(curve => new CurveName(curve))] };
        var text = row.Text + string.Concat(others.Select(other => $" {other.Title}."));
        return new Slide(row.Title, $"{row.Origin.TrimEnd('.')}. Shaded: 95 % interval.", (canvas, box) =>
        {
            var lines = SlideTheme.Text.Wrap(DisplayText.Clean(text, 700), box.Width, 6);
            var bottom = box.Bottom - (lines.Count * _linePx);
            charts.Draw(canvas, box with { Bottom = bottom });
            foreach (var (index, line) in lines.Index())
            {
                SlideTheme.Text.Draw(canvas, line, box.Left, bottom + (index * _linePx) + SlideTheme.TextSizePx);
            }
        })
        { IsBlank = !row.IsOfLimit && findings.Limits is { Limits.Count: > 0 } };
    }
}
