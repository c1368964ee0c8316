using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Alternatives;

/// <summary>The table of a comparison. People see the measures that move, and the file has them all.</summary>
internal sealed class ValueTable
{
    public const string Name = "comparison", ReasonHeading = "stated reason";

    public const string NothingMoves = "No measure differs between the rows.";

    private const int _widestTable = 100;

    private readonly ValueComparison _comparison;

    public ValueTable(ValueComparison comparison)
    {
        _comparison = comparison;
        ShowsReason = Moves(ReasonOf);
        Moving = [.. ComparedMeasure.All.Where(measure => Moves(measure.TextOf))];
    }

    /// <summary>The measures that do not read the same in every row. A single row keeps them all.</summary>
    public List<ComparedMeasure> Moving { get; }

    public bool ShowsReason { get; }

    private IReadOnlyList<ComparedRow> Rows => _comparison.Rows;

    /// <summary>The sentence for the measures that do not move; null if all do.</summary>
    public string? InEveryRow()
    {
        var clauses = ComparedMeasure.All.Except(Moving).Select(measure => measure.ClauseOf(Rows[0])).OfType<string>().ToList();
        if (!ShowsReason && Rows[0].Result.CommonestReason is not null)
        {
            clauses.Add($"the stated reason is \"{ReasonOf(Rows[0])}\"");
        }

        return clauses switch
        {
            [] => null,
            [var only] => $"In every row, {only}.",
            _ => $"In every row, {string.Join(", ", clauses[..^1])}, and {clauses[^1]}.",
        };
    }

    /// <summary>For the page and comparison.csv.</summary>
    public ReportTable ForFiles()
    {
        TableColumns<ComparedRow> columns = [];
        columns.Add(new ReportColumn("protocol", "version", IsNumber: false), row => TableCells.Version(row.Version));
        foreach (var (index, key) in _comparison.Question.Keys.Index())
        {
            columns.Add(new ReportColumn(key.Name, key.Name, IsNumber: false), row => ReportCell.Of(row.Values[index].Text));
        }

        columns.Add("scenarios", null, row => TableCells.Count(row.Result.Scenarios));
        foreach (var measure in ComparedMeasure.All)
        {
            var heading = Moving.Contains(measure) ? measure.Heading : null;
            columns.Add(measure.Name, heading, row => TableCells.Number(measure.Of(row).Value, measure.TextOf(row)));
        }

        var reason = new ReportColumn("reason", ShowsReason ? ReasonHeading : null, IsNumber: false);
        columns.Add(reason, row => new(ReasonOf(row), ReasonInFile(row)));
        columns.Add(Measure.Stuck.Name, null, row => TableCells.Percent(row.Result[Measure.Stuck]));
        columns.Add("lost_writes_scenarios", null, row => TableCells.Count(row.WithFailingPrimary?.Scenarios ?? 0));
        foreach (var measure in ComparedMeasure.All.Except([ComparedMeasure.MostWal]))
        {
            columns.Add($"{measure.Name}_low", null, row => TableCells.Number(Math.Max(0, measure.Of(row).Interval.Low), ""));
            columns.Add($"{measure.Name}_high", null, row => TableCells.Number(measure.Of(row).Interval.High, ""));
        }

        return columns.Of(Name, ComparisonNotes.Origin(_comparison), Rows);
    }

    /// <summary>For a terminal. If the table is too wide, versions get lines of their own, and then reasons become footnotes.</summary>
    public List<string> Lines(int terminalWidth)
    {
        var width = Math.Min(terminalWidth, _widestTable);
        var hasKeys = _comparison.Question.Keys.Count > 0;
        var footnotes = Rows.Select(ReasonOf).Except([""]).ToList();
        var lines = Layout(isGrouped: false, footnotes: null).InOneBlock(width)
            ?? Layout(isGrouped: hasKeys, footnotes: null).InOneBlock(width);
        if (lines is not null)
        {
            return Moving.Count == 0 && !ShowsReason ? [.. lines, "", NothingMoves] : lines;
        }

        lines = Layout(isGrouped: hasKeys, footnotes).InOneBlock(width);
        return lines is null
            ? [.. Layout(isGrouped: false, footnotes: null, repeatsNames: true).Lines(width)]
            : [.. lines, "", .. footnotes.Select((reason, index) => $"{MarkOf(index)} {reason}")];
    }

    private static string MarkOf(int footnote) => footnote < 0 ? "" : $"({(char)('a' + footnote)})";

    /// <summary>The rows' reason is that of the first recovery. If that one caught up, a later one went wrong.</summary>
    public static string ReasonOf(ComparedRow row) => row.Result.CommonestReason switch
    {
        null => "",
        Cause.Recovered => "a later recovery",
        var cause => CauseWords.Briefly(cause.Value),
    };

    private static string ReasonInFile(ComparedRow row) => row.Result.CommonestReason switch
    {
        null => "",
        Cause.Recovered => CauseWords.Of(FailureCause.LaterFault).Name,
        var cause => Spelling.Of(cause.Value),
    };

    private bool Moves(Func<ComparedRow, string> textOf) => Rows.Count == 1 || Rows.Any(row => textOf(row) != textOf(Rows[0]));

    private TerminalLayout Layout(bool isGrouped, List<string>? footnotes, bool repeatsNames = false)
    {
        string[] Line(string version, IEnumerable<string> values, IEnumerable<string> numbers, string reason) =>
            [.. isGrouped ? values : values.Prepend(version), .. ShowsReason ? numbers.Append(reason) : numbers];

        var keys = _comparison.Question.Keys;
        var headings = Line("", keys.Select(key => key.Name), Moving.Select(measure => measure.Heading), ReasonHeading);
        List<string[]> lines = [];
        foreach (var (index, row) in Rows.Index())
        {
            var beginsVersion = index == 0 || Rows[index - 1].Version != row.Version;
            if (isGrouped && beginsVersion)
            {
                lines.Add([row.Version.Label, .. headings[1..].Select(_ => "")]);
            }

            var version = beginsVersion || repeatsNames ? row.Version.Label : "";
            var values = row.Values.Select((value, place) => isGrouped && place == 0 ? $"  {value.Text}" : value.Text);
            var reason = footnotes is null ? ReasonOf(row) : MarkOf(footnotes.IndexOf(ReasonOf(row)));
            lines.Add(Line(version, values, Moving.Select(measure => measure.TextOf(row)), reason));
        }

        var firstNumber = keys.Count + (isGrouped ? 0 : 1);
        return new(headings, lines, [.. headings.Select((_, column) => column >= firstNumber && column < firstNumber + Moving.Count)]);
    }
}
