namespace WalSweep.Readers;

/// <summary>Adds up samples with different times, once their kind is known.</summary>
internal sealed class HistoryBuilder(WriteSamples samples, SampleKind kind, ColumnChoice choice)
{
    private readonly List<WriteSample> _all = samples.All;
    private readonly (long Usual, long Longest, bool AreRegular) _steps = samples.Steps(kind);

    /// <summary>The resolution is what the last digit of a value stands for.</summary>
    public WriteCurve Build(WriteRows rows, double resolutionBytes) => kind switch
    {
        SampleKind.Counter => CounterCurve.Of(samples, _steps.Usual, choice, resolutionBytes),
        SampleKind.Files or SampleKind.Segments => OfFiles(),
        _ => OfPeriods(rows),
    };

    private WriteCurve OfFiles()
    {
        var curve = new WriteCurve(_all, Math.Max(0, _all[0].Ticks - _steps.Usual), _steps.Usual);
        foreach (var file in _all.Where(file => file.Ticks > curve.FirstTicks))
        {
            curve.AddUntil(file.Ticks, samples.Scale * file.Value);
        }

        return curve;
    }

    /// <summary>The rows of sysstat describe the period before their time. A column of intervals shows that for other files too.</summary>
    private WriteCurve OfPeriods(WriteRows rows)
    {
        var looksBack = ByteUnit.IsOfSysstat(rows.Source.Name);
        if (rows.Intervals is not { } intervals)
        {
            return AddPeriods(null, looksBack);
        }

        var (before, after) = intervals.AgreementWith(_all);
        if (choice.Interval is not null || Math.Max(before, after) >= 0.5)
        {
            return AddPeriods(intervals, looksBack || before > after);
        }

        var curve = AddPeriods(null, looksBack);
        var name = QuotedText.Of(intervals.Key);
        Alternative[] both =
        [
            new($"without column {name}", other => other with { Interval = ColumnChoice.None }),
            new($"with each row measured over the time in {name}",
                other => other with { Interval = intervals.Key, Gaps = other.Gaps ?? ColumnChoice.Held }),
        ];
        curve.Doubts.Add(Doubt.Ask(0, $"column {name} is not the time between the rows", both));
        return curve;
    }

    /// <summary>A sample lasts until the next one. Beside a gap it lasts its usual time, and the gap is idle unless it is held.</summary>
    private WriteCurve AddPeriods(RowIntervals? intervals, bool looksBack)
    {
        var firstLength = LengthOf(0, intervals);
        var curve = new WriteCurve(_all, looksBack ? Math.Max(0, _all[0].Ticks - firstLength) : _all[0].Ticks, _steps.Usual);
        var (gaps, gapTicks) = (0, 0L);
        for (var at = 0; at < _all.Count; at++)
        {
            var (ticks, length, neighbour) = (_all[at].Ticks, LengthOf(at, intervals), looksBack ? at - 1 : at);
            var apart = HasNext(neighbour) ? TicksAfter(neighbour) : length;
            var isGap = intervals is null ? IsGap(neighbour, apart) : IsClearlyLonger(apart, length);
            var idle = 0L;
            if (isGap)
            {
                (gaps, gapTicks) = (gaps + 1, gapTicks + apart - length);
                curve.GapLine ??= _all[neighbour].Line;
                idle = choice.Gaps == ColumnChoice.Held ? 0 : apart - length;
            }

            var perS = samples.Scale * _all[at].Value;
            if (kind == SampleKind.Bytes)
            {
                // An amount belongs to the time between two rows, unless the row's own period is clearly another.
                var hasOwnPeriod = isGap || (intervals is not null && IsClearlyLonger(length, apart));
                perS /= Period.SecondsOf(hasOwnPeriod ? length : apart);
            }

            var written = perS * Period.SecondsOf(apart - idle);
            if (looksBack)
            {
                curve.AddIdle(ticks - apart, idle);
                curve.AddUntil(ticks, written);
            }
            else
            {
                curve.AddUntil(ticks + apart - idle, written);
                curve.AddIdle(ticks + apart - idle, idle);
            }
        }

        ReportGaps(curve, gaps, gapTicks);
        return curve;
    }

    private static bool IsClearlyLonger(long ticks, long otherTicks) => ticks > 1.5 * otherTicks;

    private void ReportGaps(WriteCurve curve, int gaps, long gapTicks)
    {
        if (gaps == 0)
        {
            return;
        }

        var share = 100.0 * gapTicks / (_all[^1].Ticks + _steps.Usual - _all[0].Ticks);
        var subject = gaps == 1 ? "gap counts" : "gaps count";
        var counted = choice.Gaps == ColumnChoice.Held ? "at the rate of the adjacent row" : "as idle";
        curve.GapNotes = [FormattableString.Invariant($"{gaps:N0} {subject} {counted}: {share:0.#} % of the history.")];
    }

    private long LengthOf(int at, RowIntervals? intervals)
    {
        var ticks = intervals?.TicksOf(_all[at].Line) ?? 0;
        return ticks > 0 ? ticks : _steps.Usual;
    }

    private bool HasNext(int at) => at >= 0 && at + 1 < _all.Count;

    private long TicksAfter(int at) => _all[at + 1].Ticks - _all[at].Ticks;

    /// <summary>Dashboards may downsample older rates. Such longer steps repeat, unlike gaps.</summary>
    private bool IsGap(int at, long apart)
    {
        bool IsLike(int other) => HasNext(other) && TicksAfter(other) == apart;
        return apart > _steps.Longest && !(kind == SampleKind.Rate && (IsLike(at - 1) || IsLike(at + 1)));
    }
}
