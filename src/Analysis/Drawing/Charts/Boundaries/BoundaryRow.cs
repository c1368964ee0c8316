using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>Charts side by side, with their finding above and a caption below. The page and the slides both draw it.</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Title">The finding.</param>
/// <param name="Text">The caption. Its numbers can be read off the charts.</param>
/// <param name="Plotted">The numbers behind the charts.</param>
/// <param name="Charts">What is drawn.</param>
internal sealed record BoundaryRow(string Name, string Title, string Text, List<BoundaryChart> Plotted, List<Chart> Charts)
{
    internal string FigureName => Name == V2Limit.Retention.Name ? "boundary-retention" : $"boundary-{Name.Replace('_', '-')}";

    /// <summary>Whether its curves are shaded with their intervals.</summary>
    internal bool HasBands { get; init; }

    /// <summary>Which scenarios it shows, and what was changed for all its curves.</summary>
    internal string Origin { get; init; } = "";

    /// <summary>Those changes, as in a config.</summary>
    internal string Setup { get; init; } = "";

    /// <summary>What the colours of its bars mean.</summary>
    internal IReadOnlyList<(string Label, string Style)> Legend { get; init; } = [];

    /// <summary>The height of its charts on the page.</summary>
    internal double PlotHeightPx { get; init; } = 150;

    /// <summary>One curve for each name; none if there is only one name.</summary>
    internal List<Series> Named =>
        Charts.SelectMany(chart => chart.Series).DistinctBy(curve => curve.Label).ToList() is [_, _, ..] several ? several : [];

    /// <summary>Whether the designs that it compares do about equally well, even though its lines are not level.</summary>
    internal bool IsTie { get; init; }

    /// <summary>The report leaves out a tie, and a row whose charts are each one level line.</summary>
    internal bool IsBlank => IsTie || Charts.TrueForAll(IsLevel);

    private static bool IsLevel(Chart chart)
    {
        var heights = chart.Series.SelectMany(curve => curve.Points).Select(point => chart.Y.Axis.DrawnAt(point.Y)).ToList();
        return heights.Count > 0 && heights.Max() - heights.Min() < Margins.InPicture.LeastChange;
    }
}
