using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>The share of one outcome in steps of one colour, with a contour between each two.</summary>
internal sealed class ShareScale
{
    /// <summary>A multiple of the usual numbers of cells, so that the edges of listed values stay where they are.</summary>
    private const int _cells = 288;

    private readonly double[] _contours;

    private ShareScale(Fate outcome, params double[] contours)
    {
        // Wide areas often have exactly a round share, because configs have round probabilities. A contour just above it avoids them.
        (Outcome, _contours) = (outcome, Array.ConvertAll(contours, share => share + Math.Min(0.004, share / 20)));
        string Colour(int step, bool isDark) =>
            Theme.OnGround(Theme.ColourOf(outcome, Theme.ShadeCount - 1, isDark), 4 + (88 * step / contours.Length), isDark);
        double[] ends = [0, .. contours, 1];
        RegionLook LookOf(int step)
        {
            var label = $"{NumberText.Plain(100 * ends[step])}–{NumberText.ExactPercent(ends[step + 1])}";
            return new(FormattableString.Invariant($"share{(int)outcome}{step}"), label, Colour(step, false), Colour(step, true))
            {
                Names = step == 0 || step == contours.Length ? [label] : [],
            };
        }

        Looks =
        [
            .. Enumerable.Range(0, contours.Length + 1).Select(LookOf),
            new("no-share", RegionWords.NoScenarios, Palette.Sand(isDark: false), Palette.Sand(isDark: true)),
        ];
    }

    internal static ShareScale CaughtUp { get; } = new(Fate.CaughtUp, 0.15, 0.3, 0.5, 0.7, 0.85);

    internal static ShareScale NotRecovered { get; } = new(Fate.NotRecovered, 0.01, 0.05, 0.2, 0.5, 0.9);

    internal Fate Outcome { get; }

    internal string Label => $"share {Fates.Label(Outcome)}";

    /// <summary>The steps from the lowest, and then the look of a place without scenarios.</summary>
    internal IReadOnlyList<RegionLook> Looks { get; }

    internal MapPanel PanelOf(MapShares shares, ProtocolVersion? version, string heading)
    {
        var shareAt = shares.Of(Outcome, _contours);
        var outlines = Outlines.Trace(_cells, (x, y) => StepOf(shareAt(x, y)));

        // Bands are named, not contours: where contours crowd, a number beside one would seem to belong to the next band.
        List<EdgeName> names = [];
        foreach (var edge in outlines.Edges.Where(edge => edge.Right <= _contours.Length))
        {
            foreach (var band in (int[])[edge.Left, edge.Right])
            {
                if (Looks[band].Names.Count == 0)
                {
                    names.Add(new(Looks[band].Label, edge.Points) { Band = band });
                }
            }
        }

        return new(version, heading, outlines, names);
    }

    private int StepOf(double share)
    {
        var step = double.IsNaN(share) ? _contours.Length + 1 : 0;
        while (step < _contours.Length && share >= _contours[step])
        {
            step++;
        }

        return step;
    }
}
