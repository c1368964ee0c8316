using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// A map for each version over the same two axes. A cell has the colour of its most frequent outcome, and its shade is
/// the share of that outcome. A square shows the share that does not recover.
/// </summary>
internal sealed class RegionFigure : Figure
{
    private readonly RegionFigureContent _content;

    /// <summary>Lays the figure out.</summary>
    /// <exception cref="ArgumentException">The summary is not of as many protocols as the counts.</exception>
    public RegionFigure(RegionFigureContent content, FigureShape shape)
        : base(
            content.Name,
            string.IsNullOrWhiteSpace(content.Title) ? $"Catch up or rebuild, by {RegionWords.Axes(content.Regions)}" : content.Title,
            content.Subtitle,
            shape)
    {
        _content = content;
        var versions = content.Summary.Protocols;
        if (versions.Count != content.Regions.ProtocolCount)
        {
            throw new ArgumentException(
                $"Expected a summary of {content.Regions.ProtocolCount} protocols, found {versions.Count}.", nameof(content));
        }

        List<CellMap> maps = [.. versions.Select(MapOf)];
        var layout = CellMap.LayOut(maps, TopPx, WidthPx);
        Show(layout.Panels, layout.BottomPx, Legend(maps));
    }

    /// <inheritdoc/>
    public override string Description => RegionWords.Description(_content);

    /// <inheritdoc/>
    public override string StyleRules(bool isDark) => ".ws .limit{font-style:italic}\n";

    private CellMap MapOf(ProtocolSummary version, int index)
    {
        var cells = _content.Regions;
        var texts = RegionWords.Texts(version.Protocol.Label, cells, index, _content.Notes, index);
        var looks = cells.Cells.Each((x, y) => CellLook.Of(cells.CellAt(index, x, y)));
        var caughtUp = $"{NumberText.Percent(version.ShareOf(OutcomeKind.CaughtUp))} {OutcomeKinds.Label(OutcomeKind.CaughtUp)}";
        ColourShare ShareOf(OutcomeKind kind) =>
            new(Theme.OutcomeStyle(kind, Theme.ShadeCount - 1), OutcomeKinds.Label(kind), version.Outcomes[kind]);
        return new(version.Protocol.Name, [$"{version.Protocol.Label}:", caughtUp], texts, looks)
        {
            Shares = [.. OutcomeKinds.All.Select(ShareOf)],
            Curves = [.. _content.Curves.Where(curve => curve.IsOver(index))],
            Band = _content.Bands.ElementAtOrDefault(index),
            Compared = _content.Compared.ElementAtOrDefault(index),
        };
    }

    private IReadOnlyList<IReadOnlyList<LegendItem>> Legend(List<CellMap> maps)
    {
        List<CellLook> looks = [.. maps.SelectMany(map => map.Looks.OfType<CellLook>())];
        List<LegendItem> marks = [];
        if (_content.Bands.Any(band => band.Rows.Any(row => row.IsOnMap)))
        {
            marks.Add(new($"most caught up to here, with its {NumberText.Percent(_content.Bands[0].Confidence)} interval",
                LegendItem.LineWidthPx, CatchupLimitMarks.DrawBar));
        }

        if (_content.Compared.Any(compared => compared.Disagreeing.Count > 0))
        {
            marks.Add(new("the limits say otherwise", CatchupLimitMarks.FlagSidePx + 2, CatchupLimitMarks.DrawFlag));
        }

        // A cell without scenarios has no look.
        var hasEmptyCells = looks.Count < maps.Sum(map => map.Looks.Length);
        if (hasEmptyCells)
        {
            marks.Add(LegendItem.OfArea(RegionWords.NoScenarios, Theme.NoDataStyle));
        }

        marks.AddRange(StrandedSquare.Legend(looks.Select(look => look.StrandedShare)));

        // "Darker" would be wrong, because strong colours are bright on a dark background.
        List<LegendItem> colours =
        [
            .. OutcomeKinds.All.Select(outcome =>
                LegendItem.OfAreas(OutcomeKinds.Label(outcome), [.. Theme.Shades.Select(shade => Theme.OutcomeStyle(outcome, shade))])),
            LegendItem.Note("stronger colour: larger share"),
        ];
        if (looks.Exists(look => look.Name == CellLook.Mixed))
        {
            colours.Add(new(CellLook.Mixed, 14, (canvas, sample) =>
            {
                canvas.Rectangle(sample, Theme.OutcomeStyle(OutcomeKind.RebuiltByDecision, 1));
                CellLook.FillHalf(canvas, sample, Theme.OutcomeStyle(OutcomeKind.RebuiltByAccident, 1));
                canvas.Outline(sample, "frame");
            }));
        }

        // A variant has curves of its own, often with the same names.
        var curves = _content.Curves.DistinctBy(curve => new { curve.Label, curve.Dashes });
        return [colours, [.. curves.Select(curve => LegendItem.OfLine(curve.Label, Theme.CurveStyle(curve.Dashes)))], marks];
    }
}

/// <summary>The content of a figure of outcomes. Title and subtitle may be any text.</summary>
/// <param name="Name">Names the file: lower-case letters, digits, hyphens.</param>
/// <param name="Title">The title; empty for the default.</param>
/// <param name="Subtitle">The origin of the data: sweep, scenarios, seed, config.</param>
/// <param name="Regions">The counts.</param>
/// <param name="Summary">Totals for the headings, one for each version in the counts.</param>
/// <param name="Curves">Limits to draw on the maps.</param>
internal sealed record RegionFigureContent(
    string Name,
    string Title,
    string Subtitle,
    CellKinds Regions,
    SweepSummary Summary,
    IReadOnlyList<ReferenceCurve> Curves)
{
    /// <summary>The catch-up limit of each version; may be empty.</summary>
    public IReadOnlyList<BoundaryBand> Bands { get; init; } = [];

    /// <summary>The comparison of each version with its limits; may be empty.</summary>
    public IReadOnlyList<BoundaryComparison> Compared { get; init; } = [];

    /// <summary>More lines about cells; null if none.</summary>
    public CellNotes? Notes { get; init; }
}
