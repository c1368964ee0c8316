using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// Simulates each scenario with the values of a limit, from the smallest up. Once a trial does not reach the limit, larger values would
/// give the same trial, so they need none. Only their WAL grows with the retention. Each thread needs its own.
/// </summary>
internal sealed class CurveTrials
{
    private const int _blockLength = 256;

    private readonly V2Limit _limit;
    private readonly List<Measure> _measures;
    private readonly VersionTrials _trials;
    private readonly TriedValue[] _values, _ascending;

    /// <summary>The places in <see cref="_measures"/> of those that need more than one trial.</summary>
    private readonly int _late, _tooSoon, _tooLong, _wal;

    /// <summary>False if other settings follow the limit, or other hooks read it. A larger value can then change any trial.</summary>
    private readonly bool _canSkip;

    public CurveTrials(SweepConfig config, V2Limit limit, List<Variant> variants, List<Measure> measures, Lab lab)
    {
        int PlaceOf(Measure measure) => measures.FindIndex(one => one.Key == measure.Key);
        (_limit, _measures) = (limit, measures);
        (_late, _tooSoon, _tooLong) = (PlaceOf(LimitCurve.Late), PlaceOf(LimitCurve.TooSoon), PlaceOf(LimitCurve.TooLong));
        _wal = PlaceOf(Measure.MeanPeakWal);

        var first = variants[0];
        var (setting, specs) = (limit.Setting!, config.Specs.For(first));
        Variant OnlyLimitOf(Variant variant) => variant.WithSettings(variant.Settings.Where(one => one.Key == setting).ToDictionary());
        _trials = lab.TrialsOf(config, first);
        _values = [.. variants.Select(variant => new TriedValue(config, specs, OnlyLimitOf(variant), measures.Count))];
        _ascending = [.. _values];
        _canSkip = first.Base == ProtocolVersion.V2 && OnlyLimitOf(first).ChangesIn(specs).Count == 1;
    }

    /// <summary>A tally for each variant.</summary>
    public Tally[] Simulate(int start, int count)
    {
        var tallies = Array.ConvertAll(_values, _ => new Tally(_measures));
        for (var done = 0; done < count; done += _blockLength)
        {
            var length = Math.Min(_blockLength, count - done);
            for (var place = 0; place < length; place++)
            {
                Draw(start + done + place);
                SimulateValues(place);
                JudgeTimes(place);
            }

            foreach (var (value, tally) in _values.Zip(tallies))
            {
                foreach (var (measure, column) in _measures.Zip(value.Columns))
                {
                    tally[measure].Add(column.AsSpan(0, length), group: 0);
                }
            }
        }

        return tallies;
    }

    /// <summary>The order of the values differs between scenarios, but little. So an insertion sort is the fastest.</summary>
    private void Draw(long scenario)
    {
        var drawn = _trials.Drawn.Draw(scenario);
        var field = _limit.Setting!.Field!.Value;
        for (var next = 0; next < _ascending.Length; next++)
        {
            var value = _ascending[next];
            value.SetParameters(drawn, scenario);
            value.Number = field.Get(ref value.Parameters);
            var place = next;
            for (; place > 0 && _ascending[place - 1].Number > value.Number; place--)
            {
                _ascending[place] = _ascending[place - 1];
            }

            _ascending[place] = value;
        }
    }

    private void SimulateValues(int place)
    {
        TriedValue? simulated = null;
        var decidesLarger = false;
        foreach (var value in _ascending)
        {
            if (simulated is not null && (decidesLarger || value.Number == simulated.Number))
            {
                Copy(simulated, value, place);
                continue;
            }

            _trials.Drawn.Parameters = value.Parameters;
            var trial = _trials.FinishDrawn();
            Keep(trial, value, place);
            simulated = value;
            decidesLarger = _canSkip && IsUnreached(trial);
        }
    }

    /// <summary>The retention also moves an "auto" horizon, and the point from which writes are slowed.</summary>
    private bool IsUnreached(FinishedTrial trial)
    {
        var hasNoOtherEffect = _limit != V2Limit.Retention
            || (trial.Outcome.Ended == Ending.Completed && double.IsInfinity(_trials.Parameters.WalSlowBytes));
        return hasNoOtherEffect && !_limit.IsAmong(trial.CausesSeen);
    }

    private void Keep(FinishedTrial trial, TriedValue value, int place)
    {
        for (var index = 0; index < _measures.Count; index++)
        {
            value.Columns[index][place] = _measures[index].Value?.In(trial) ?? 0;
        }

        value.SlowestS = TrialValues.SlowestS.In(trial);
    }

    private void Copy(TriedValue from, TriedValue to, int place)
    {
        for (var index = 0; index < _measures.Count; index++)
        {
            to.Columns[index][place] = from.Columns[index][place];
        }

        to.Columns[_wal][place] = Math.Max(from.Columns[_wal][place], RetainedWal.Bytes(in to.Parameters));
        to.SlowestS = from.SlowestS;
    }

    private void JudgeTimes(int place)
    {
        var bestS = double.PositiveInfinity;
        foreach (var value in _ascending)
        {
            bestS = Math.Min(bestS, value.SlowestS);
        }

        // Equal values have equal times, so the order among them does not matter.
        var isCuredByLarger = false;
        for (var index = _ascending.Length - 1; index >= 0; index--)
        {
            var value = _ascending[index];
            var isLate = Margins.IsLonger(value.SlowestS, bestS);
            value.Columns[_late][place] = isLate ? 1 : 0;
            value.Columns[_tooSoon][place] = isLate && isCuredByLarger ? 1 : 0;
            value.Columns[_tooLong][place] = isLate && !isCuredByLarger ? 1 : 0;
            isCuredByLarger |= !isLate;
        }
    }

    /// <summary>One value: what it means in the present scenario, and its measures in the present block.</summary>
    private sealed class TriedValue
    {
        public ScenarioParameters Parameters;

        /// <summary>A value that needs random numbers has no adjustment, and is drawn instead.</summary>
        private readonly VariantAdjustment? _adjustment;

        private readonly ScenarioBuffer? _drawnAgain;

        public TriedValue(SweepConfig config, SpaceSpecs specs, Variant variant, int measures)
        {
            var isAsDrawn = variant.Settings.All(setting => specs[setting.Key] == setting.Value);
            _adjustment = isAsDrawn ? null : VariantAdjustment.Of(specs, variant);
            _drawnAgain = isAsDrawn || _adjustment is not null ? null : new(config.SourceOf(specs.For(variant)));
            Columns = [.. Enumerable.Range(0, measures).Select(_ => new double[_blockLength])];
        }

        public double Number { get; set; }

        public double SlowestS { get; set; }

        /// <summary>By measure and by place in the block.</summary>
        public double[][] Columns { get; }

        public void SetParameters(ScenarioBuffer drawn, long scenario)
        {
            Parameters = (_drawnAgain?.Draw(scenario) ?? drawn).Parameters;
            _adjustment?.Apply(ref Parameters, drawn.Extent);
        }
    }
}
