using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// A map for each pair of versions. A cell takes the colour of the change that it shows, if any, shaded by the net share of its scenarios.
/// The changes are those of recovery time where the counts have them, and otherwise those of outcome.
/// </summary>
internal sealed class DifferenceFigure : Figure
{
    private const string _neutral = "little net change";

    /// <summary>All kinds of change, and none, in the order of legends.</summary>
    private static readonly int[] _kinds = [.. Enumerable.Range(0, Changes.None + 1)];

    private readonly DifferenceFigureContent _content;

    /// <summary>Lays the figure out.</summary>
    public DifferenceFigure(DifferenceFigureContent content, FigureShape shape)
        : base(content.Name, string.IsNullOrWhiteSpace(content.Title) ? TitleOf(content) : content.Title, content.Subtitle, shape)
    {
        _content = content;
        var layout = CellMap.LayOut([.. content.Pairs.Select(MapOf)], TopPx, WidthPx);
        Show(layout.Panels, layout.BottomPx, Legend());
    }

    /// <inheritdoc/>
    public override string Description =>
        $"{NumberText.Counted(_content.Pairs.Count, "map")} over {AxisText.Span(_content.Map.Kinds.X)} and "
        + $"{AxisText.Span(_content.Map.Kinds.Y)}."
        + string.Concat(_content.Pairs.Select(pair => $" {string.Join(' ', HeadingOf(pair))}."));

    /// <inheritdoc/>
    public override string StyleRules(bool isDark) => DifferenceTheme.Rules(isDark);

    /// <summary>The default title.</summary>
    internal static string TitleOf(DifferenceFigureContent content)
    {
        // A longer list would be clipped on a phone.
        const int LongestList = 45;
        var (version, rivals) = (content.Pairs[0].Second.Label, DisplayText.Listed(content.Pairs.Select(pair => pair.First.Label)));
        var what = content.Pairs.Any(pair => pair.First.IsVariant || ProtocolVersion.Generations.Contains(pair.First))
            ? $"{version} against {(rivals.Length <= LongestList ? rivals : "the other versions")}: what changes"
            : $"What each rule of {version} changes";
        return $"{what}, by {RegionWords.Axes(content.Map.Kinds)}";
    }

    private static string NameOf(DifferencePair pair) => $"{pair.Second.Label} against {pair.First.Label}";

    /// <summary>Outcomes do not tell whether a rebuild in place of a catch-up is worse, so it is left out.</summary>
    private static string[] HeadingOf(DifferencePair pair)
    {
        var totals = pair.Changes;
        var (losses, word) = totals.AreOfTimes ? (totals.Losses, "later") : (totals.Counts[(int)OutcomeChange.FaresWorse], "worse");
        var gains = $"{Share(totals.Gains, totals.Total)} {(totals.AreOfTimes ? "clearly sooner" : "better")}";
        string[] verdict = losses > 0 ? [$"{gains},", $"{Share(losses, totals.Total)} {word}"] : [gains];
        return [pair.Second.Label, $"against {pair.First.Label}:", .. verdict];
    }

    private static CellLook? LookOf(Changes cell, DifferencePair pair)
    {
        if (cell.Total == 0)
        {
            return null;
        }

        var (kind, net) = cell.Shown;
        var style = DifferenceTheme.StyleOf(kind, DifferenceTheme.ShadeOf(net, cell.Total));
        var name = kind == Changes.None ? _neutral : pair.Changes.Label(kind);
        return new(style, name, (canvas, box) => DifferenceTheme.CrossOut(canvas, kind, box));
    }

    private CellMap MapOf(DifferencePair pair, int index)
    {
        var kinds = _content.Map.Kinds;
        var cells = kinds.Cells.Each((x, y) => _content.ChangesAt(pair.PairIndex, x, y));
        var looks = kinds.Cells.Each((x, y) => LookOf(cells[x, y], pair));
        var texts = RegionWords.Texts(
            NameOf(pair), kinds, _kinds.Select(pair.Changes.Label), (x, y) => [.. cells[x, y].Counts], _content.Notes, index);
        var shares = _kinds.Select(kind =>
            new ColourShare(DifferenceTheme.StyleOf(kind, Theme.ShadeCount - 1), pair.Changes.Label(kind), pair.Changes.Counts[kind]));
        return new($"{pair.First.Name} {pair.Second.Name}", HeadingOf(pair), texts, looks) { Shares = [.. shares] };
    }

    private static string Share(long count, long total) => NumberText.Percent((double)count / total);

    private IReadOnlyList<IReadOnlyList<LegendItem>> Legend()
    {
        var kinds = _content.Map.Kinds;
        var hasEmptyCells = PlotArea.CellsOf(kinds.X, kinds.Y).Any(cell => kinds.CellAt(0, cell.X, cell.Y).Total == 0);
        return
        [
            [
                .. _kinds[..^1].Select(kind => LegendItem.OfAreas(
                    _content.Pairs[0].Changes.Meaning(kind), [.. Theme.Shades.Select(shade => DifferenceTheme.StyleOf(kind, shade))],
                    mark: (canvas, sample) => DifferenceTheme.CrossOut(canvas, kind, sample))),
            ],
            [
                LegendItem.OfArea($"{_neutral}: under {Margins.InPicture.LeastNetPercent}\u00a0%, or chance", DifferenceTheme.NeutralStyle),
                .. hasEmptyCells ? [LegendItem.OfArea(RegionWords.NoScenarios, Theme.NoDataStyle)] : (LegendItem[])[],
                LegendItem.Note("stronger colour: larger net change"),
            ],
        ];
    }
}

/// <summary>The content of a figure of differences. Title and subtitle may be any text.</summary>
/// <param name="Name">Names the file: lower-case letters, digits, hyphens.</param>
/// <param name="Title">The title; empty for the default.</param>
/// <param name="Subtitle">The origin of the data: sweep, scenarios, seed, config.</param>
/// <param name="Map">The counts.</param>
/// <param name="Pairs">The pairs to show, at least one.</param>
internal sealed record DifferenceFigureContent(
    string Name, string Title, string Subtitle, MapCounts Map, IReadOnlyList<DifferencePair> Pairs)
{
    /// <summary>More lines about cells, by the index of their pair; null if none.</summary>
    public CellNotes? Notes { get; init; }

    /// <summary>The clear differences of the same sweep; null if its counts lack them.</summary>
    internal TimingCounts? Timings { get; init; }

    internal Changes ChangesAt(int pairIndex, int x, int y) =>
        Changes.Of((first, second) => Map.PairAt(pairIndex, x, y, first, second), Timings?.CellOf(Map.Map, pairIndex, x, y));
}

/// <summary>A pair of versions in a difference figure.</summary>
/// <param name="First">The version to compare with.</param>
/// <param name="Second">The version in question.</param>
/// <param name="Totals">The changes of all scenarios.</param>
/// <param name="PairIndex">The index of the pair in the counts.</param>
internal sealed record DifferencePair(ProtocolVersion First, ProtocolVersion Second, ChangeCounts Totals, int PairIndex)
{
    /// <summary>The changes of all scenarios by time; null if the counts lack them.</summary>
    internal Changes? OfTimes { get; init; }

    internal Changes Changes => OfTimes ?? Totals.Changes;
}
