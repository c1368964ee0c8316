using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Planning;

/// <summary>
/// One design on consecutive scenarios of a config, measured as a report measures a version. If no primary fails in them, the same
/// scenarios run again as a <see cref="SafetyTest"/>.
/// </summary>
internal sealed class DesignSample
{
    private readonly Marks[] _marks;
    private readonly float[] _recoveryS, _blockedS;
    private readonly bool _isTested;
    private readonly long _first;

    public DesignSample(SweepConfig config, Design design, long first, int count, CancellationToken stop)
    {
        (_marks, _recoveryS, _blockedS, _first) = (new Marks[count], new float[count], new float[count], first);
        _isTested = !SweepTally.CanLosePrimary(config);
        RunSweep(new(config.With([design.AsVariant()]), stop));
        RunSafety(new(SafetyConfigOf(config, design), stop));
    }

    /// <summary>The lowest bits are a set of <see cref="Promises"/>.</summary>
    [Flags]
    private enum Marks : byte
    {
        NotRecovered = 1 << (int)Promise.NotRecovered,
        Rebuilt = 1 << Promises.Count,
        ByAccident = Rebuilt << 1,
        CountsForSafety = ByAccident << 1,
    }

    public int Scenarios => _marks.Length;

    /// <summary>Those under a synchronous mode, or all if the config has none.</summary>
    public int SafetyScenarios => CountOf(Marks.CountsForSafety);

    public double RebuiltShare => (double)CountOf(Marks.Rebuilt) / Scenarios;

    public double AccidentShare => (double)CountOf(Marks.ByAccident) / Scenarios;

    public Measured Median { get; private set; }

    /// <summary>The mean time without a primary or with blocked writes, in the scenarios with a failing primary.</summary>
    public Measured WithoutWrites { get; private set; }

    /// <summary>The mean of each scenario's peak.</summary>
    public double WalBytes { get; private set; }

    private Measured Tail { get; set; }

    private Measured Blocked { get; set; }

    /// <summary>The promises that a design breaks in one scenario with a failing primary.</summary>
    public static int BrokenIn(SweepConfig config, Design design, long scenario)
    {
        var trials = new Trials(SafetyConfigOf(config, design), default);
        trials.Run(scenario);
        return trials.BrokenPromises;
    }

    /// <summary>The scenarios that break a promise: with a failing primary, if it is a promise of safety.</summary>
    public int CountOf(Promise promise) => CountOf((Marks)Promises.Only(promise));

    public double ShareOf(Promise promise) => (double)CountOf(promise) / (promise == Promise.NotRecovered ? Scenarios : SafetyScenarios);

    public long? FirstThatBreaks(Promise promise) =>
        Array.FindIndex(_marks, marks => ((int)marks & Promises.Only(promise)) != 0) is >= 0 and var index ? _first + index : null;

    public Measure? MeasureOf(Promise promise) => Measure.Of(promise, _isTested);

    /// <summary>Whether every scenario went the same way.</summary>
    public bool IsSameAs(DesignSample other) => _marks.AsSpan().SequenceEqual(other._marks) && _recoveryS.SequenceEqual(other._recoveryS)
        && _blockedS.SequenceEqual(other._blockedS) && WithoutWrites.Value.Equals(other.WithoutWrites.Value);

    /// <summary>Every measure of a report's verdict, against a rival on the same scenarios.</summary>
    public IEnumerable<Contrast> Against(DesignSample rival)
    {
        Contrast OfMarks(Measure measure, Marks any, int scenarios) =>
            Contrast.OfCounts(measure, CountOf(any), rival.CountOf(any), scenarios, SharedWith(rival, any));
        foreach (var promise in Promises.In(Promises.OfData))
        {
            yield return OfMarks(MeasureOf(promise)!, (Marks)Promises.Only(promise), SafetyScenarios);
        }

        yield return OfMarks(Measure.NotRecovered, Marks.NotRecovered, Scenarios);
        yield return Contrast.OfEstimates(Measure.Median, Median, rival.Median);
        yield return Contrast.OfCounts(Measure.Later, LaterThan(rival), rival.LaterThan(this), Scenarios);
        yield return Contrast.OfEstimates(Measure.Tail, Tail, rival.Tail);
        if (_isTested)
        {
            yield return Contrast.OfEstimates(Measure.Blocked, Blocked, rival.Blocked, BlockedLongerThan(rival));
        }

        yield return Contrast.OfEstimates(
            _isTested ? Measure.WithoutWritesInTest : Measure.WithoutWrites, WithoutWrites, rival.WithoutWrites);
        yield return OfMarks(Measure.CaughtUp, Marks.Rebuilt | Marks.NotRecovered, Scenarios);
    }

    private static SweepConfig SafetyConfigOf(SweepConfig config, Design design) =>
        config.With([design.AsVariant()]) is var own && SweepTally.CanLosePrimary(own) ? own : SafetyTest.ConfigOf(own);

    private static Measured MeanOf(LogHistogram values) => new(values.Mean, values.MeanInterval());

    private void RunSweep(Trials trials)
    {
        var (times, blocked, withoutTime, walBytes) = (new LogHistogram(), new LogHistogram(), 0, 0.0);
        for (var index = 0; index < Scenarios; index++)
        {
            ref readonly var outcome = ref trials.Run(_first + index);
            var fate = Fates.Of(outcome.Ended, outcome.Path, outcome.Explicit);
            _marks[index] = fate switch
            {
                Fate.NotRecovered => Marks.NotRecovered,
                Fate.RebuiltByAccident => Marks.Rebuilt | Marks.ByAccident,
                Fate.RebuiltByDecision => Marks.Rebuilt,
                _ => default,
            };
            (_recoveryS[index], _blockedS[index]) = ((float)Timings.TimeOf(outcome.RecoveryS, fate), (float)outcome.BlockedS);
            times.AddEvery(1, [outcome.RecoveryS]);
            blocked.AddEvery(1, [outcome.BlockedS]);
            withoutTime += float.IsPositiveInfinity(_recoveryS[index]) ? 1 : 0;
            walBytes += outcome.WalPeakBytes;
        }

        var all = new AllRecoveries(times.Count, CountOf(Marks.NotRecovered), Scenarios) { WithoutTime = withoutTime };
        Measured Quantile(int perMille) => new(all.Quantile(perMille, times), all.QuantileInterval(perMille, times));
        (Median, Tail, Blocked, WalBytes) = (Quantile(500), Quantile(990), MeanOf(blocked), walBytes / Scenarios);
    }

    private void RunSafety(Trials trials)
    {
        var withoutWrites = new LogHistogram();
        for (var index = 0; index < Scenarios; index++)
        {
            ref readonly var outcome = ref trials.Run(_first + index);
            if (trials.CountsForSafety)
            {
                _marks[index] |= Marks.CountsForSafety | (Marks)trials.BrokenPromises;
                withoutWrites.AddEvery(1, [outcome.UnavailableS + outcome.BlockedS]);
            }
        }

        WithoutWrites = MeanOf(withoutWrites);
    }

    private int CountOf(Marks any) => SharedWith(this, any);

    private int SharedWith(DesignSample rival, Marks any)
    {
        var count = 0;
        for (var index = 0; index < Scenarios; index++)
        {
            count += (_marks[index] & any) != 0 & (rival._marks[index] & any) != 0 ? 1 : 0;
        }

        return count;
    }

    private int LaterThan(DesignSample rival)
    {
        var count = 0;
        for (var index = 0; index < Scenarios; index++)
        {
            count += Clearly.IsLonger(_recoveryS[index], rival._recoveryS[index]) ? 1 : 0;
        }

        return count;
    }

    /// <summary>The interval of the mean difference.</summary>
    private Interval BlockedLongerThan(DesignSample rival)
    {
        var (sum, squares) = (0.0, 0.0);
        for (var index = 0; index < Scenarios; index++)
        {
            var longerS = (double)_blockedS[index] - rival._blockedS[index];
            (sum, squares) = (sum + longerS, squares + (longerS * longerS));
        }

        var mean = sum / Scenarios;
        var error = Math.Sqrt(Math.Max(0, (squares / Scenarios) - (mean * mean)) / Scenarios);
        var half = Interval.StandardErrors(Interval.DefaultConfidence) * error;
        return new(mean - half, mean + half);
    }

    /// <summary>Simulates the scenarios of a config with one version, one at a time.</summary>
    private sealed class Trials(SweepConfig config, CancellationToken stop)
    {
        private readonly VersionTrials _trials = new(config, config.Protocols[0], stop);
        private readonly bool _hasOnlyBestEffort = config.Durability.Modes is [Durability.BestEffort];

        public bool CountsForSafety { get; private set; }

        public int BrokenPromises { get; private set; }

        public ref readonly Outcome Run(long scenario)
        {
            ref readonly var trial = ref _trials.Run(scenario);
            CountsForSafety = _hasOnlyBestEffort || _trials.Parameters.Durability != Durability.BestEffort;
            BrokenPromises = CountsForSafety ? Promises.BrokenIn(in trial) & Promises.OfSafety : 0;
            return ref trial.Result;
        }
    }
}
