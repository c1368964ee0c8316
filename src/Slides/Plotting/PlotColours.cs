using ScottPlot;
using ScottPlot.Colormaps;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Plotting;
using Palette = WalSweep.Analysis.Charts.Palette;

namespace WalSweep.Slides;

/// <summary>The colours of a plot's cells. Blue, sand and red mean only the three outcomes, and white means no rows.</summary>
internal static class PlotColours
{
    internal static readonly Color CaughtUp = Color.FromHex(OutcomeColours.CaughtUp), Rebuilt = Color.FromHex(OutcomeColours.Rebuilt);
    internal static readonly Color NotRecovered = Color.FromHex(OutcomeColours.Harm);
    internal static readonly Color Zero = Color.FromSKColor(SlideTheme.GridLine), Grey = Color.FromHex(Palette.Grey);

    internal static readonly (PlotMeasure Outcome, Swatch Swatch)[] Outcomes =
    [
        (PlotMeasure.CaughtUp, new(CaughtUp, "caught up")),
        (PlotMeasure.Rebuilt, new(Rebuilt, "rebuilt")),
        (PlotMeasure.NotRecovered, new(NotRecovered, "never recovers")),
    ];

    internal static IColormap ScaleOf(PlotPlan plan) => plan.Measure switch
    {
        _ when plan.Baseline is not null => new CustomInterpolated(Color.FromHex(OutcomeColours.Differences)),
        { Measure.IsShare: false } => new CustomInterpolated(Color.FromHex(OutcomeColours.Amounts)),
        _ when plan.Measure.IsFailure => new FailureColours(Color.FromHex(OutcomeColours.Failures)),
        _ when plan.Measure.IsOfRebuilds => new CustomInterpolated([CaughtUp, Rebuilt]),
        _ => new CustomInterpolated([Rebuilt, CaughtUp]),
    };

    /// <summary>Mixes the outcomes' colours by their shares in a cell.</summary>
    internal static Color Blend(PlotCounts counts, int cell)
    {
        var parts = Array.ConvertAll(Outcomes, one => (Share: counts.ShareOf(one.Outcome, [cell]), one.Swatch.Colour));
        byte Mix(Func<Color, byte> channel) => (byte)Math.Round(parts.Sum(part => part.Share * channel(part.Colour)));
        return new(Mix(colour => colour.R), Mix(colour => colour.G), Mix(colour => colour.B));
    }

    /// <summary>Zero has a colour of its own, so that a single failure in a cell shows.</summary>
    private sealed class FailureColours(Color[] colours) : IColormap
    {
        private readonly CustomInterpolated _some = new(colours);

        public string Name => "failures";

        public Color GetColor(double position) => position > 0 ? _some.GetColor(position) : Zero;
    }
}

/// <summary>An entry of the legend below the title. <c>Size</c> is relative to the text.</summary>
internal sealed record Swatch(Color Colour, string Label, float Size = 1);
