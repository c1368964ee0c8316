using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;

namespace WalSweep.Questions.RuleOrder;

/// <summary>
/// The way as a table of bars: a row for each step, and a column for each measure. All bars of a column have one scale. A bar is
/// coloured where its step changes it, so the eye finds the row in which a measure falls.
/// </summary>
internal static class RouteFigure
{
    private const double _labelPx = 216, _columnPx = 96, _markPx = 4;
    private const string _better = DeckStyles.Blue;

    internal static Figure Of(RulesAnswer answer)
    {
        var rows = Enumerable.Range(0, answer.Rows.Count).Select(index => RowOf(answer, index));
        var table = new BarTable(["", .. RouteColumn.All.Select(column => column.Measure.Heading)], [.. rows]);
        var legend = new Legend(
            LegendItem.OfArea("better than the row above", _better), LegendItem.OfArea("worse", Theme.Worse),
            LegendItem.OfArea("within 10 %", Theme.Plain));
        var evidence = answer.Question.CanBeSafe ? $" {RulesText.Evidence(answer)}" : "";
        return new("rules", TitleOf(answer), new PictureRow([table], legend))
        {
            Subtitle = SubtitleOf(answer),
            Note = RulesText.SafetyColumns(answer.Question) + evidence,
            WidthPx = (2 * Figure.MarginPx) + Math.Ceiling(Math.Max(table.LeastWidthPx, _labelPx + (RouteColumn.All.Count * _columnPx))),
        };
    }

    /// <summary>The picture travels without its text, and other configs can need other rules.</summary>
    private static string TitleOf(RulesAnswer answer) =>
        RulesText.Headline(answer) + (answer.SafetySteps > 0 ? $", on the clusters of {answer.Question.Config.Name}" : "");

    private static string SubtitleOf(RulesAnswer answer) =>
        $"Each row adds one step to the row above, on the same {NumberText.Counted(answer.Question.Scenarios, "scenario")} of "
        + $"{answer.Question.Config.Name}. Shorter bars are better.";

    private static CellLine[] LabelOf(RulesAnswer answer, int index)
    {
        var row = answer.Rows[index];
        var name = index == 0 ? $"{answer.Question.From.Label}, as it is" : $"{index}. {RulesText.NameOf(answer, index)}";
        var kind = row.Changes switch
        {
            [{ Kind: ChangeKind.Tuning }] => "a setting: no code",
            [{ Kind: ChangeKind.Assumption }] => "rests on assumed delays",
            _ => "",
        };

        // A gain in a minority of the scenarios moves no bar.
        var sooner = row.Effect?.Gains.Find(gain => gain.Measure == Measure.Later);
        return
        [
            new(name, TextStyle.Strong),
            new(kind, TextStyle.Note),
            new(sooner is null ? "" : $"clearly sooner in {NumberText.Percent(sooner.RivalValue)}", TextStyle.Note),
            new(index == answer.Rows.FindIndex(one => one.IsSafe) ? "safe from here on" : "", TextStyle.Strong.In(Theme.Better)),
        ];
    }

    private static BarRow RowOf(RulesAnswer answer, int index)
    {
        void MarkAsSafe(ICanvas canvas, BoxPx box)
        {
            var mark = box with { X = box.X - (3 * _markPx), Width = _markPx };
            var isFirst = index == answer.Rows.FindIndex(one => one.IsSafe);
            canvas.Rectangle(isFirst ? mark with { Width = box.Right - mark.X } : mark, $"{Theme.Better}-ground");
            canvas.Rectangle(mark, Theme.Better);
        }

        return new([LabelOf(answer, index), .. RouteColumn.All.Select(column => CellOf(answer, index, column))])
        {
            DrawBehind = answer.Rows[index].IsSafe ? MarkAsSafe : null,
        };
    }

    private static CellLine[] CellOf(RulesAnswer answer, int index, RouteColumn column)
    {
        var (row, measure) = (answer.Rows[index], column.Measure);
        var (value, before) = (row.Sample[measure], answer.Rows[Math.Max(0, index - 1)].Sample[measure]);
        var most = answer.Rows.Select(one => one.Sample[measure]).Where(double.IsFinite).Append(0).Max();
        var isSame = new Contrast(measure, value, before, IsSignificant: true).Standing == Standing.Same;
        var fill = isSame ? Theme.Plain : value < before ? _better : Theme.Worse;
        return [new(column.CellOf(row).Text, isSame ? TextStyle.Detail : TextStyle.Strong), CellLine.Bar(value / most, fill)];
    }
}
