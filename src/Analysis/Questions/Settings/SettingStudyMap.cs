using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Settings;

/// <summary>
/// Replay or copy: a panel for each version, over the backlog and one other setting. A line marks where copying becomes faster. Where a
/// version takes the slower way, the cell is dark and shows the time lost.
/// </summary>
internal sealed class SettingStudyMap : Figure
{
    private const double _cellHeightPx = 21;
    private const int _pale = 0;
    private const int _dark = 3;

    /// <summary>A difference below this share of the recovery time is a tie.</summary>
    private const double _tieShare = 0.05;

    private readonly ComparedSetting _other;
    private readonly SettingResult[][] _panels;
    private readonly int _columns;

    internal SettingStudyMap(SettingStudy study, FigureShape shape)
        : base(study.Config.Name.Replace('_', '-'), study.Config.Title, study.Origin, shape)
    {
        (_other, _columns) = (study.Settings[1], study.Settings[0].Values.Count);
        _panels = [.. study.Results.Chunk(_columns * _other.Values.Count)];
        var rows = new PanelRows(_panels.Length, 1, TopPx, WidthPx)
        {
            LeftPx = MarginPx + 58,
            AbovePx = 30,
            PlotHeightPx = _other.Values.Count * _cellHeightPx,
            BelowPx = 0,
        };
        LegendItem[] legend =
        [
            LegendItem.OfArea("the replica catches up by replay", Theme.OutcomeStyle(OutcomeKind.CaughtUp, _pale)),
            LegendItem.OfArea("the volume is copied", Theme.OutcomeStyle(OutcomeKind.RebuiltByDecision, _pale)),
            LegendItem.OfArea("dark: the faster way would save the time in the cell", Theme.OutcomeStyle(OutcomeKind.CaughtUp, _dark)),
            .. study.Results.Any(IsLost) ? [LegendItem.OfArea("the replica does not recover", LostStyle)] : (LegendItem[])[],
            .. StrandedSquare.Legend(study.Results.Select(StrandedShare)),
            LegendItem.OfLine("line: both ways take equally long, by arithmetic and without any waiting", "curve"),
        ];
        Show([.. _panels.Select((results, index) => PanelOf(results, rows[index], isLast: index == _panels.Length - 1))],
            rows.BottomPx + 52, [.. legend.Chunk(1)]);
    }

    public override string Description => $"{Subtitle}. {string.Join(". ", _panels.Select(Describe))}";

    private static string LostStyle => Theme.OutcomeStyle(OutcomeKind.NotRecovered, _dark);

    /// <summary>Whether the study varies the outage and exactly one other setting.</summary>
    internal static bool Fits(SettingStudy study) =>
        study.Settings.Count == 2 && study.Settings[0].Definition == WeatherParameters.Outage
        && study.Settings[0].Values.Count is > 1 and <= Axis.MaxCellCount;

    private static string Describe(SettingResult[] results) =>
        $"{results[0].Version.Label} takes the slower way in {results.Count(TakesSlowerWay)} of {results.Length} cells";

    private static bool Copies(SettingResult result) => result.CopiedShare > 0.5;

    private static bool IsLost(SettingResult result) => result.NotRecoveredShare > 0.5;

    private static double StrandedShare(SettingResult result) => IsLost(result) ? 0 : result.NotRecoveredShare;

    /// <summary>Also true if the replica took both ways in turn.</summary>
    private static bool TakesSlowerWay(SettingResult result) => result.LostS > _tieShare * result.MeanRecoveryS;

    private static string StyleOf(SettingResult result) =>
        IsLost(result)
            ? LostStyle
            : Theme.OutcomeStyle(
                Copies(result) ? OutcomeKind.RebuiltByDecision : OutcomeKind.CaughtUp, TakesSlowerWay(result) ? _dark : _pale);

    private Panel PanelOf(SettingResult[] results, BoxPx box, bool isLast)
    {
        var missed = results.Take(_columns).Select(result => NumberText.Bytes(result.BacklogBytes));
        var picture = new MapPicture
        {
            Cells = (x, y) => LookOf(results[(y * _columns) + x]),
            Tooltips = (x, y) => TextOf(results[(y * _columns) + x]),
            Marks = (canvas, area) => DrawBorder(canvas, results, area),
        };
        var chart = new Chart(
            ChartAxis.OfNames("WAL that the replica has missed", missed), ChartAxis.OfNames("", _other.Values.Select(_other.Text)), [])
        { Heading = $"{results[0].Version.Label}, by {_other.Name}", HasGrid = false, Behind = [picture.Draw] };
        return chart.PanelIn(box) with { HasXLabels = isLast };
    }

    /// <summary>A dark cell shows the time lost.</summary>
    private static CellLook LookOf(SettingResult result) => new(StyleOf(result), Mark: (canvas, cell) =>
    {
        if (StrandedSquare.IsDrawn(StrandedShare(result)))
        {
            canvas.Region([StrandedSquare.Outline(cell, result.NotRecoveredShare)], StrandedSquare.Style);
        }

        var lost = NumberText.Duration(result.LostS);
        if (TakesSlowerWay(result) && DisplayText.WidthPx(lost, Theme.LabelSizePx) < cell.Width)
        {
            canvas.Text(cell.Middle with { Y = cell.Middle.Y + 4 }, lost, "region", Anchor.Middle);
        }
    });

    /// <summary>Separates the cells where replay is faster from those where copying is.</summary>
    private void DrawBorder(ICanvas canvas, SettingResult[] results, PlotArea area)
    {
        bool ReplayIsSlower(int x, int y) => results[(y * _columns) + x].ReplayTakesLongerS > 0;
        foreach (var (x, y) in area.Cells)
        {
            var cell = area.CellBox(x, y);
            if (x + 1 < _columns && ReplayIsSlower(x, y) != ReplayIsSlower(x + 1, y))
            {
                canvas.Line([new(cell.Right, cell.Y), new(cell.Right, cell.Bottom)], "curve");
            }

            if (y + 1 < _other.Values.Count && ReplayIsSlower(x, y) != ReplayIsSlower(x, y + 1))
            {
                canvas.Line([new(cell.X, cell.Y), new(cell.Right, cell.Y)], "curve");
            }
        }
    }

    private string TextOf(SettingResult result)
    {
        var faster = result.ReplayTakesLongerS > 0 ? "A copy" : "Replay";
        var way = IsLost(result)
            ? "does not recover"
            : $"{(Copies(result) ? "copied" : "caught up")} in {NumberText.Duration(result.MeanRecoveryS)}";
        return $"{result.Version.Label}, {NumberText.Bytes(result.BacklogBytes)} missed, {_other.Text(result.Values[1])}: "
            + $"{way}. {faster} is {NumberText.Duration(Math.Abs(result.ReplayTakesLongerS))} faster.";
    }
}
