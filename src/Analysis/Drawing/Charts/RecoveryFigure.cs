namespace WalSweep.Analysis.Charts;

/// <summary>
/// For each version, the share of first recoveries that last longer than a given time, with its band. Both axes are logarithmic, so
/// that rare long recoveries get as much room as usual ones.
/// </summary>
internal sealed class RecoveryFigure : Figure
{
    private readonly RecoveryFigureContent _content;

    /// <summary>Lays the figure out.</summary>
    public RecoveryFigure(RecoveryFigureContent content, FigureShape shape)
        : base(content.Name, content.Title, content.Subtitle, shape)
    {
        _content = content;
        var place = new PanelRows(1, 1, TopPx, WidthPx) { PlotHeightPx = 204, RightPx = 22, BelowPx = 48 };
        Panel[] panels = RecoveryCurve.ChartOf(content.Curves) is { } chart ? [chart.PanelIn(place[0], chart.PlaceNames(place[0]))] : [];
        Show(panels, place.BottomPx, [[.. content.Curves.Select(ItemOf)]],
            "Shaded: 95 % interval. A curve levels off at the share that never recovers.");
    }

    /// <inheritdoc/>
    public override string Description =>
        $"The share of replicas that are still recovering, over time.{string.Concat(_content.Curves.Select(curve => $" {curve.Entry}."))}";

    /// <inheritdoc/>
    public override string StyleRules(bool isDark) => VersionTheme.Rules(isDark);

    private int StyleOf(RecoveryCurve curve) => VersionTheme.IndexOf(curve.Protocol, _content.Curves.Select(one => one.Protocol));

    private LegendItem ItemOf(RecoveryCurve curve) => curve.Points.Count > 0
        ? LegendItem.OfVersion(curve.Brief, curve.Protocol, StyleOf(curve))
        : LegendItem.Note(curve.Entry) with { Version = curve.Protocol.Name };
}

/// <summary>The content of a figure of recovery times. Title and subtitle may be any text.</summary>
/// <param name="Name">Names the file: lower-case letters, digits, hyphens.</param>
/// <param name="Title">Heading.</param>
/// <param name="Subtitle">The origin of the data: sweep, scenarios, seed, config.</param>
/// <param name="Curves">One for each version, in the order of the sweep.</param>
internal sealed record RecoveryFigureContent(string Name, string Title, string Subtitle, IReadOnlyList<RecoveryCurve> Curves);
