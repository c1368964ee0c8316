namespace WalSweep.Readers;

/// <summary>The steps between each host's consecutive rows in the sample, which reveal the kind of log.</summary>
internal sealed class SampleSteps
{
    private const double _tolerance = 0.2;

    /// <summary>Outages do not follow each other this closely and regularly.</summary>
    private const double _longestCheckStepS = 15 * 60;

    private const int _leastRegularSteps = 3;

    private readonly List<(Row From, Row To)> _steps = [];
    private bool _areAllUpAtTimes = true;

    /// <summary>Only checks report repeatedly that a host is up.</summary>
    public bool RepeatUp => _steps.Count(step => step.From.MayBeUp && step.To.MayBeUp && step.From.State == step.To.State) >= 2;

    public int Changes => _steps.Count(step => step.From.IsEnd != step.To.IsEnd);

    /// <summary>Whether the state changes from row to row, as between down and up events.</summary>
    public bool Alternate => _steps.Count > 0 && 3 * Changes >= 2 * _steps.Count;

    /// <summary>Whether nearly all steps are equally long. Retries before an event are equally long too, but fewer.</summary>
    public bool AreRegular
    {
        get
        {
            if (_steps.Count < _leastRegularSteps)
            {
                return false;
            }

            var medianS = MedianS;
            var alike = _steps.Count(step => AreAlike(LengthOf(step), medianS));
            return alike >= LogTable.Most * _steps.Count;
        }
    }

    /// <summary>Whether so many steps are regular that it is no chance.</summary>
    public bool AreChecks => _steps.Count > 2 * _leastRegularSteps && AreRegular && MedianS > 0;

    public bool AreFrequentChecks => AreChecks && MedianS <= _longestCheckStepS;

    /// <summary>Whether each host's rows make sense alone: some say up, and they are regular checks or alternating events.</summary>
    public bool AreOrderly => _steps.Exists(step => LengthOf(step) > 0) && _areAllUpAtTimes && (AreRegular || Changes == _steps.Count);

    /// <summary>Whether durations mostly match the time to the next or previous row. Possibly only the down rows have one.</summary>
    public bool AgreeWithDurations =>
        (RepeatUp ? 2 : 3) * _steps.Count(step => AreAlike(step.From.LengthS, LengthOf(step)) || AreAlike(step.To.LengthS, LengthOf(step)))
            > _steps.Count;

    private double MedianS => _steps.Select(LengthOf).Order().ElementAt(_steps.Count / 2);

    /// <summary><paramref name="splitBy"/> is one more column that tells hosts apart.</summary>
    public static SampleSteps Of(LogTable table, StateColumn? state, TimeColumn time, int? length, int? splitBy = null)
    {
        var hosts = new HostColumns(table, [.. time.Columns, length ?? -1, state?.Column ?? -1]);
        var reader = TimeFinder.ReaderOfSample(table, [time], null) ?? TimeFinder.ReaderOfSample(table, [time], new("s"));
        var unit = table.TimeUnitOf(length ?? 0) ?? UnitWord.OfOption(table.Choice.Unit) ?? new("s");
        var format = length is { } lengths ? FormatOf(table, lengths) : CellFormat.Any;
        var rows = new List<((int, string) Source, Row Row)>();
        foreach (var row in table.OpenSample())
        {
            string CellIn(int? column) => column is { } known ? row[known].ToString() : "";
            if (reader is not null && reader.TryRead(row, time, reader.IsDayFirst ?? true, out var ticks))
            {
                var cell = CellIn(state?.Column);
                var lengthS = DurationText.TryParse(CellIn(length), format, unit, out var seconds) ? seconds : double.NaN;
                var isEnd = StateWords.BitOf(cell) ?? StateWords.Of(cell) is StateWord.Up or StateWord.Closed;
                rows.Add(((hosts.SourceOf(row), CellIn(splitBy)), new(ticks, cell, state?.MayBeUp(row) == true, isEnd, lengthS)));
            }
        }

        var found = new SampleSteps();
        foreach (var sorted in rows.GroupBy(one => one.Source, one => one.Row).Select(source => source.OrderBy(one => one.Ticks).ToList()))
        {
            found._steps.AddRange(sorted.Zip(sorted.Skip(1)));
            found._areAllUpAtTimes &= sorted.Exists(row => row.MayBeUp || row.IsEnd);
        }

        return found;
    }

    /// <summary>Under the wrong decimal mark, a check that took 0,283 s would seem to last until the next one.</summary>
    private static CellFormat FormatOf(LogTable table, int column)
    {
        var formats = new FormatFinder(table.NameOf(column));
        table.OpenSample().ToList().ForEach(row => formats.LookAt(row[column], row.LineNumber));
        return formats.FindDecimalMark(table).TryGet(out var mark, out _) ? CellFormat.Any with { DecimalMark = mark } : CellFormat.Any;
    }

    private static double LengthOf((Row From, Row To) step) => Period.SecondsOf(step.To.Ticks - step.From.Ticks);

    private static bool AreAlike(double lengthS, double stepS) => Math.Abs(lengthS - stepS) <= _tolerance * stepS;

    private sealed record Row(long Ticks, string State, bool MayBeUp, bool IsEnd, double LengthS);
}
