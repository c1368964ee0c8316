using ScottPlot;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Plotting;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Results;

namespace WalSweep.Slides;

/// <summary>Plots a sweep's rows, as <c>walsweep plot</c> does.</summary>
public static class SweepPlot
{
    /// <summary>Counts the rows of the finished parts, and returns a figure that you can restyle and save.</summary>
    /// <param name="folder">A results folder.</param>
    /// <param name="request">What to plot.</param>
    /// <param name="widthPx">The width at which you will save the figure, from 400 to 8,000. The size of its text follows.</param>
    /// <param name="heightPx">Its height, from 300 to 8,000.</param>
    /// <param name="stop">Stops the scan.</param>
    /// <returns>
    /// Plot 0 has the background, the title, the footer, and the colour bar or legend. The panels follow row by row, with axes from 0 to 1.
    /// </returns>
    /// <exception cref="ConfigException">The folder has no rows, or the request does not fit them. The message says why.</exception>
    /// <exception cref="ParquetFormatException">A file of rows is damaged.</exception>
    /// <exception cref="StorageException">A file cannot be read.</exception>
    /// <exception cref="OperationCanceledException"><paramref name="stop"/> was cancelled.</exception>
    public static Multiplot Draw(
        string folder, PlotRequest request, int widthPx = 1600, int heightPx = 900, CancellationToken stop = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(folder);
        ArgumentNullException.ThrowIfNull(request);
        var size = PlotSize.Of(widthPx, heightPx) ?? throw new ArgumentException($"expected {PlotSize.Limits}, found {widthPx}x{heightPx}");
        var layout = new ResultsLayout(folder);
        var config = SweepFolder.ReadLocked(layout) ?? throw PlotRequest.Refusal(folder, "this is not a results folder.");
        var audit = SweepTally.Audit(layout, config, visit: null, stop);
        return audit.FinishedRows == 0
            ? throw PlotRequest.Refusal(folder, "this sweep has no rows yet. Run it first.")
            : PlotFigure.Of(PlotCounts.Of(layout, config, audit, request, progress: null, stop), size).Multiplot;
    }
}
