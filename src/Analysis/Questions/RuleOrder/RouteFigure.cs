using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.RuleOrder;

/// <summary>
/// The way as a table of bars: a row for each step, and a column for each measure. All bars of a column have one scale. A bar is
/// coloured where its step changes it, so the eye finds the row in which a measure falls.
/// </summary>
internal sealed class RouteFigure : Figure
{
    private const double _labelPx = 216, _columnPx = 96, _rowPx = 50;

    /// <summary>A bar that moves by less is drawn as unchanged.</summary>
    private const double _clearly = 1.1;

    private readonly RulesAnswer _answer;

    public RouteFigure(RulesAnswer answer)
        : base("rules", TitleOf(answer), SubtitleOf(answer), (2 * MarginPx) + _labelPx + (RouteColumn.All.Count * _columnPx))
    {
        _answer = answer;
        var rows = Enumerable.Range(0, answer.Rows.Count).Select(RowOf);
        var table = new BarTable([.. RouteColumn.All.Select(column => column.Heading)], [.. rows])
        {
            LabelPx = _labelPx,
            ColumnPx = _columnPx,
            RowPx = _rowPx,
        };
        Description = string.Join("; ", answer.Rows.Select((row, index) => $"{RulesText.NameOf(answer, index)}: "
            + string.Join(", ", RouteColumn.All.Select(column => $"{column.Heading} {column.CellOf(row).Text}"))));
        LegendItem[] legend =
        [
            LegendItem.OfArea("better than the row above", "route-better"), LegendItem.OfArea("worse", "route-worse"),
            LegendItem.OfArea("within 10 %", "route-same"),
        ];
        var evidence = answer.Question.CanBeSafe ? $" {RulesText.Evidence(answer)}" : "";
        var note = RulesText.SafetyColumns(answer.Question) + evidence;
        Show([canvas => table.Draw(canvas, TopPx)], TopPx + table.HeightPx + 10, [legend], note);
    }

    public override string Description { get; }

    public override string StyleRules(bool isDark) => $$"""
        .ws .route-better{fill:{{Palette.BlueLine(isDark)}}}
        .ws .route-worse{fill:{{Palette.Vermillion}}}
        .ws .route-same{fill:{{Palette.Frame(isDark)}}}
        .ws .route-safe{fill:{{Theme.OnGround(Palette.GreenLine(isDark), 14, isDark)}}}
        .ws .route-mark{fill:{{Palette.GreenLine(isDark)}}}

        """;

    /// <summary>The picture travels without its text, and other configs can need other rules.</summary>
    private static string TitleOf(RulesAnswer answer) =>
        RulesText.Headline(answer) + (answer.SafetySteps > 0 ? $", on the clusters of {answer.Question.Config.Name}" : "");

    private static string SubtitleOf(RulesAnswer answer) =>
        $"Each row adds one step to the row above, on the same {NumberText.Counted(answer.Question.Scenarios, "scenario")} of "
        + $"{answer.Question.Config.Name}. Shorter bars are better.";

    private List<(string Text, string Style)> LabelOf(int index)
    {
        var row = _answer.Rows[index];
        var name = index == 0 ? $"{_answer.Question.From.Label}, as it is" : $"{index}. {RulesText.NameOf(_answer, index)}";
        var lines = DisplayText.Wrap(name, _labelPx - 24, Theme.DetailSizePx * DisplayText.BoldFactor, 6)
            .ConvertAll(line => (line, "strong"));
        lines.AddRange(row.Changes switch
        {
            [{ Kind: ChangeKind.Tuning }] => [("a setting: no code", "note")],
            [{ Kind: ChangeKind.Assumption }] => [("rests on assumed delays", "note")],
            _ => [],
        });

        // A gain in a minority of the scenarios moves no bar.
        var sooner = row.Effect?.Gains.Find(gain => gain.Measure == Measure.Later);
        lines.AddRange(sooner is null ? [] : [($"clearly sooner in {NumberText.Percent(sooner.RivalValue)}", "note")]);
        lines.AddRange(index == _answer.Rows.FindIndex(one => one.IsSafe) ? [("safe from here on", "strong route-mark")] : []);
        return lines;
    }

    private BarRow RowOf(int index)
    {
        void MarkAsSafe(ICanvas canvas, BoxPx box)
        {
            canvas.Rectangle(index == _answer.Rows.FindIndex(one => one.IsSafe) ? box : box with { Width = 4 }, "route-safe");
            canvas.Rectangle(box with { Width = 4 }, "route-mark");
        }

        return new(LabelOf(index), [.. RouteColumn.All.Select(column => CellOf(index, column))])
        {
            DrawBehind = _answer.Rows[index].IsSafe ? MarkAsSafe : null,
        };
    }

    private BarCell CellOf(int index, RouteColumn column)
    {
        var row = _answer.Rows[index];
        var (value, before) = (column.Of(row.Sample), column.Of(_answer.Rows[Math.Max(0, index - 1)].Sample));
        var most = _answer.Rows.Select(one => column.Of(one.Sample)).Where(double.IsFinite).Append(0).Max();
        var isSame = column.Text(value) == column.Text(before) || Math.Max(value, before) <= _clearly * Math.Min(value, before);
        var style = isSame ? "route-same" : value < before ? "route-better" : "route-worse";
        return new(column.CellOf(row).Text, isSame ? "detail" : "strong", value / most, style);
    }
}
