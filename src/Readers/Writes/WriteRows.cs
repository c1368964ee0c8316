namespace WalSweep.Readers;

/// <summary>One series of a write history in the order of time, before the meaning of its values is known.</summary>
internal sealed class WriteRows(LogTable table, WriteSource source, RowSelection selection)
{
    public const int MaxSamples = 20_000_000;

    private readonly TimeReader _times = new(table, [source.Time], UnitWord.OfOption(table.Choice.TimeUnit));
    private TimeZoneInfo? _zone;
    private WriteScan _scan = new(table, source, '.');

    public static Alternative AddedUp => Alternative.Repeats(ColumnChoice.Keep, "with the rows of each time added up");

    public WriteSource Source => source;

    public WriteSamples Samples => _scan.Samples;

    public WriteCells Cells => _scan.Cells;

    public RowIntervals? Intervals => _scan.Intervals;

    /// <summary>What the last digit of a value stands for, as a bare number and as a size.</summary>
    public (double Bare, double Bytes) Resolution { get; private set; }

    public List<Doubt> Doubts { get; } = [];

    /// <summary>Names the columns in an offer and its command. A server log has none that an option could name.</summary>
    public Alternative Columns => table is ListedTable { HeaderLine: 0 } || table.Choice.Column is not null || Source.Values.Length > 1
        ? table.Naming(Source.Values)
        : table.Naming(Source.Values) with { Apply = new WriteColumns(table).From(Source.Values[0]).Apply };

    /// <summary>Hosts that follow each other, as in a failover. Their counters are unrelated.</summary>
    public IReadOnlyList<Alternative> SuccessiveHosts { get; private set; } = [];

    public IEnumerable<string> Notes => _scan.Remarks.Notes.Concat(Source.Renamed.Changes.Select(change => $"As one column: {change}."))
        .Concat(Cells.HasNegatives ? ["The values are negative, as Netdata exports writes, so their signs are ignored."] : []);

    public static OrDoubt<WriteRows> Read(LogTable table)
    {
        NestedListCheck.CheckWrites(table);
        return WriteSource.Of(table).Then(source => RowSelection.Of(table, table.Choice.Where).Then<WriteRows>(selection =>
        {
            var rows = new WriteRows(table, source, selection);
            return (rows.ReadSamples() ?? rows.Order()) is { } doubt ? doubt : rows;
        }));
    }

    /// <summary>Writes the time of a sample as the file does.</summary>
    public string Spell(long ticks) =>
        _times.Spell(_zone is null ? ticks : ticks + _zone.GetUtcOffset(new DateTime(ticks, DateTimeKind.Utc)).Ticks);

    /// <summary>One pass reads the rows in the formats of the sample, and checks these formats. Only wrong ones need a second.</summary>
    private Doubt? ReadSamples()
    {
        var unit = UnitWord.OfOption(table.Choice.TimeUnit);
        var early = TimeFinder.ReaderOfSample(table, [Source.Time], unit) ?? new(table, [Source.Time], unit);
        var numbers = new FormatFinder(Source.Name);
        _scan.Read(selection, early, row =>
        {
            _times.LookAt(row);
            LookAtValues(numbers, row);
        });
        if (Source.Renamed.Changes.FirstOrDefault() is { } change)
        {
            if (table.Choice.Column is null)
            {
                return Doubt.Confirm(0, $"{change}, which may be another measurement", [new WriteColumns(table).From(Source.Values[0])]);
            }

            _scan = new(table, Source, '.');
            _scan.Read(selection, early, row => LookAtValues(numbers, row));
        }

        selection.RequireSome();
        if (FinishTimes() is { } unclear)
        {
            return unclear;
        }

        // The rows of another series may show the decimal mark.
        if (table.Choice.Where.Count > 0 && numbers.FindDecimalMark(table).Doubt is not null)
        {
            foreach (var row in table.OpenSample())
            {
                LookAtValues(numbers, row);
            }
        }

        if (!numbers.FindDecimalMark(table).TryGet(out var mark, out var doubt))
        {
            return doubt;
        }

        if (mark != '.' || _times.IsDayFirst != early.IsDayFirst || _times.RelativeUnit is not null || _times.AreMixed)
        {
            _scan = new(table, Source, mark);
            _scan.Read(selection, _times, look: null);
        }

        _scan.Remarks.ThrowIfRefused();
        Resolution = _scan.ResolutionOfSample();
        Doubts.AddRange(_scan.DoubtOnRepeats is { } repeats ? [repeats] : []);
        return null;
    }

    private void LookAtValues(FormatFinder numbers, LogRows row)
    {
        foreach (var column in Source.Values)
        {
            numbers.LookAt(Source.ValueIn(row, column), row.LineNumber);
        }
    }

    /// <summary>A write history has its own option for the unit of times.</summary>
    private Doubt? FinishTimes()
    {
        var doubt = _times.Finish();
        if (doubt is not { NeedsConsent: true })
        {
            return doubt;
        }

        string[] units = ["s", "d", "min", "ms", "h"];
        return Doubt.Confirm(0, $"the times in column {Source.TimeName} have no unit", units.Select(unit =>
            new Alternative($"with times in {unit}", choice => choice with { TimeUnit = unit })));
    }

    /// <summary>Sorts the samples, once it is clear that they are one series on one clock.</summary>
    private Doubt? Order()
    {
        if (Samples.Count == 0 && table.SampleCount > 0 && !table.Has(Source.Values[0], 0.5, WriteColumns.IsValue))
        {
            throw new LogException(0, WriteColumns.LackOfNumbers(table, Source.Values[0]));
        }

        if (Samples.Count < 2)
        {
            throw new LogException(0, "a history needs at least two samples");
        }

        if (_times.HasNoDates)
        {
            throw new LogException(0, $"the times in column {Source.TimeName} have no dates; write them as 2026-12-31 23:59:59");
        }

        Samples.PutInOrder();
        _zone = _times.AreLocal ? LocalTimes.Find(table.Choice.Zone) : null;
        var (zone, repeats) = _times.AreLocal && _zone is null && !Source.ListsFiles ? Samples.FindClockChange() : default;
        Samples.Sort(_zone);

        // Within one day, the date matters only if the clocks may have changed.
        if (_times.IsDayFirst is null && (!Samples.AreOfOneDay || Samples.WereOutOfOrder || Samples.Shared > 0))
        {
            return TimeReader.AskForOrder(0);
        }

        // An hour that repeats explains disorder and shared times.
        if (AskForSeries(isMixed: !repeats && Samples.WereOutOfOrder, !repeats && Samples.ShareManyTimes) is { } doubt)
        {
            return doubt;
        }

        return zone is null ? null : Doubt.Ask(0, "an hour repeats or is missing, as when the clocks change", [LocalTimes.In(zone)]);
    }

    private string DoubtAbout(SeriesLabel label) => $"column {table.Quote(label.Column)} may tell several series apart";

    private Doubt? AskForSeries(bool isMixed, bool shareTimes)
    {
        if (_scan.Labels.Take(table.Choice.Host.Count).FirstOrDefault(label => label.Count > 1) is { } named)
        {
            return Doubt.Ask(0, $"column {table.Quote(named.Column)} has several series", named.Each);
        }

        var labels = _scan.Labels.Where(label => label.Varies && label.MayNameSeries && (shareTimes || label.Column != Source.Units))
            .OrderBy(label => !label.HasNames).ThenBy(label => !label.IsNamed)
            .ThenBy(label => table.IsNamed(label.Column, ["id"])).ToList();
        SuccessiveHosts = [.. labels.Find(label => label.IsNamed && !label.Overlaps)?.Each ?? []];
        labels.RemoveAll(label => !label.Overlaps);
        var likely = labels.Find(label => shareTimes || label.IsNamed || table.TakesTurns(label.Column)
            || (label.HasNames && (label.Alternates || isMixed)));
        if (likely is not null)
        {
            var each = likely.Each.ToList();
            if (likely.AddsUp || !shareTimes)
            {
                // The reading of all rows together must be among the few offers that are shown.
                var together = shareTimes ? SeriesLabel.OneSeries.And(AddedUp) : SeriesLabel.OneSeries;
                each.Insert(Math.Min(each.Count, FileQuestion.MostOffers - 1), together);
            }

            return Doubt.Ask(0, DoubtAbout(likely), each);
        }

        labels.RemoveAll(label => !label.HasNames && label.Count > Math.Min(64, Samples.Count / 4));
        var isIrregular = labels.Count > 0 && !Samples.Steps(SampleKind.Rate).AreRegular;
        if (labels.Find(label => isIrregular || isMixed || label.Alternates) is { } possible)
        {
            Doubts.Add(Doubt.Ask(0, DoubtAbout(possible), possible.Each.Take(FileQuestion.MostOffers).Prepend(SeriesLabel.OneSeries)));
        }
        return null;
    }
}
