namespace WalSweep.Readers;

/// <summary>Reads a write history with each choice. Choices that differ only in what the values mean share their rows.</summary>
internal sealed class WriteHistoryReader(string path)
{
    private (string Key, WriteRows Rows)? _last;

    public OrDoubt<WriteHistory> Read(ColumnChoice choice) => RowsFor(choice).Then(rows => HistoryOf(rows, choice));

    private static OrDoubt<WriteHistory> HistoryOf(WriteRows rows, ColumnChoice choice)
    {
        var evidence = new WriteEvidence(rows, choice);
        if (!evidence.FindMeaning().TryGet(out var meaning, out var doubt)
            || !AddsUp(rows, meaning.Kind, choice).TryGet(out var adds, out doubt))
        {
            return doubt;
        }

        var (samples, bytesEach) = (rows.Samples, evidence.Unit?.Bytes ?? 1);
        if (meaning.Kind == SampleKind.Segments)
        {
            samples = samples.Counted();
            bytesEach = choice.Unit is null ? choice.SegmentBytes : bytesEach;
        }

        // Rates in cells are per second already, but bare numbers beside them are not.
        samples = samples.Joined(bytesEach / (rows.Cells.HasRates ? evidence.Unit?.PerS ?? 1 : 1), adds, meaning.PerS);
        var resolutionBytes = Math.Max(rows.Resolution.Bare * bytesEach, rows.Resolution.Bytes);
        var curve = new HistoryBuilder(samples, meaning.Kind, choice).Build(rows, resolutionBytes);
        // CloudWatch leaves idle periods out, so no rate lasts through its gaps.
        curve.GapLine = meaning.Kind == SampleKind.Bytes && rows.Source.IsOfCloudWatch ? null : curve.GapLine;
        curve.SettleGaps(meaning.Kind, choice.Gaps);

        var history = curve.ToHistory(rows.Spell);
        if (evidence.CheckUnit(meaning, history.Peak.BytesPerS) is { } unclear)
        {
            return unclear;
        }

        var name = QuotedText.Of(rows.Source.Name);
        var (used, joined) = (rows.Samples.Count - curve.LeftOut, rows.Samples.Count - samples.Count);
        history.Notes = [.. rows.Notes, .. curve.Notes, .. curve.GapNotes];
        history.Doubts = [.. evidence.Doubts, .. rows.Doubts, .. curve.Doubts, .. DoubtsOnRepeats(rows, meaning.Kind, choice)];
        history.Source = rows.Columns;
        history.Reading = $"{name} {evidence.Describe(meaning, bytesEach)}";
        history.Rows = FormattableString.Invariant($"{used:N0} rows of {rows.Source.TimeName} and {name} used")
            + (joined > 0 ? FormattableString.Invariant($"; {joined:N0} joined with a row of the same time") : "");
        return history.MeanPerS > 0 ? history : Doubt.RuleOut($"no writes found in column {name}");
    }

    /// <summary>Whether samples with the same time add up. A repeated row may come from two exports that overlap, or be a write.</summary>
    private static OrDoubt<bool> AddsUp(WriteRows rows, SampleKind kind, ColumnChoice choice)
    {
        if (kind is SampleKind.Files or SampleKind.Segments)
        {
            return true;
        }

        if (choice.Repeats is { } given)
        {
            return given == ColumnChoice.Keep;
        }

        if (!rows.Samples.ShareManyTimes && !(kind == SampleKind.Bytes && rows.Samples.Repeated > 0))
        {
            return kind == SampleKind.Bytes;
        }

        return kind == SampleKind.Counter
            ? Doubt.RuleOut("many rows share a time, and no column tells their series apart")
            : AskForRepeats(rows, OneForEachTime, WriteRows.AddedUp);
    }

    private static Alternative OneForEachTime => Alternative.Repeats(ColumnChoice.Skip, "with one row for each time");

    private static Doubt AskForRepeats(WriteRows rows, params Alternative[] both) =>
        Doubt.Ask(0, $"{rows.Samples.Shared} of the rows have the time of another", both);

    /// <summary>A few different values with the same time were joined in one of two ways.</summary>
    private static Doubt[] DoubtsOnRepeats(WriteRows rows, SampleKind kind, ColumnChoice choice) => kind switch
    {
        _ when choice.Repeats is not null || rows.Samples.Shared == rows.Samples.Repeated => [],
        SampleKind.Rate => [AskForRepeats(rows, OneForEachTime, WriteRows.AddedUp)],
        SampleKind.Bytes => [AskForRepeats(rows, WriteRows.AddedUp, OneForEachTime)],
        _ => [],
    };

    private OrDoubt<WriteRows> RowsFor(ColumnChoice choice)
    {
        // Some files need the unit or the rule for repeats to read their rows.
        var meaningless = choice with { Are = null, Gaps = null, Jumps = null, Rounding = null };
        string KeyFor(WriteRows rows) => (meaningless with
        {
            Unit = rows.Cells.UnclearUnit is null && rows.Source.Units is null ? null : choice.Unit,
            Repeats = rows.Source.ListsFiles ? choice.Repeats : null,
        }).Key;
        if (_last is var (key, last) && key == KeyFor(last))
        {
            return last;
        }

        _last = null;
        var read = TableFile.Read(path, choice, WriteRows.Read, mayBeServerLog: choice.Column is null);
        if (read.TryGet(out var rows, out _))
        {
            _last = (KeyFor(rows), rows);
        }

        return read;
    }
}
