using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Settings;

/// <summary>The result of one version with one value for each setting, over all scenarios of a study.</summary>
internal sealed class SettingResult(ProtocolVersion version, IReadOnlyList<double> values, int scenarios)
{
    private const double _longQuantile = 0.99;
    private const double _leastDifferenceS = 1e-6;
    private const int _stopCheckEvery = 1024;

    /// <summary>Each scenario's first recovery time, or NaN.</summary>
    private readonly double[] _recoveryS = new double[scenarios];

    /// <summary>The same times as <see cref="Timings"/> compares them.</summary>
    private readonly double[] _comparedS = new double[scenarios];
    private int _copied;
    private int _notRecovered;
    private int _neverBack;
    private double _blockedS;
    private double _blockedSquares;
    private double _unavailableS;
    private double _withoutWritesSquares;
    private SequenceCounts _judged;
    private double _backlogBytes;
    private double _replayTakesLongerS;
    private double _lostS;

    internal ProtocolVersion Version => version;

    /// <summary>A value for each setting of the study.</summary>
    internal IReadOnlyList<double> Values => values;

    /// <summary>Mean time of completed first recoveries.</summary>
    internal double MeanRecoveryS { get; private set; }

    internal Interval RecoveryIntervalS { get; private set; }

    /// <summary>99th percentile of completed first recoveries.</summary>
    internal double LongRecoveryS { get; private set; }

    /// <summary>99th percentile including unrecovered scenarios; ∞ means never.</summary>
    internal double LongOrNeverS { get; private set; }

    /// <summary>Shares of scenarios that recover sooner and later than the baseline, by any amount.</summary>
    internal (double Sooner, double Later) HowOften { get; private set; }

    /// <summary>Shares of scenarios that recover clearly sooner and clearly later than the baseline.</summary>
    internal (double Sooner, double Later) HowOftenClearly { get; private set; }

    /// <summary>Mean extra recovery time over the baseline, on the same scenarios.</summary>
    internal double SlowerS { get; private set; }

    internal Interval SlowerIntervalS { get; private set; }

    /// <summary>Share of the scenarios in which the volume was copied.</summary>
    internal double CopiedShare => (double)_copied / scenarios;

    internal double NotRecoveredShare => (double)_notRecovered / scenarios;

    /// <summary>Mean time with writes blocked.</summary>
    internal double BlockedS => _blockedS / scenarios;

    /// <summary>Mean backlog when the replica came back.</summary>
    internal double BacklogBytes => _backlogBytes / scenarios;

    /// <summary>Mean calculated replay time minus copy time.</summary>
    internal double ReplayTakesLongerS => _replayTakesLongerS / scenarios;

    /// <summary>Mean calculated time lost by not taking the faster path.</summary>
    internal double LostS => _lostS / scenarios;

    /// <summary>The share of scenarios that break a promise.</summary>
    internal double ShareOf(Promise promise) => (double)_judged.Broken[(int)promise] / scenarios;

    internal double UnavailableS => _unavailableS / scenarios;

    internal CutOffTrials CutOff { get; private set; }

    private Measured Blocked => MeanOf(_blockedS, _blockedSquares);

    private Measured WithoutWrites => MeanOf(_unavailableS + _blockedS, _withoutWritesSquares);

    internal void Run(ScenarioSource source, CancellationToken stop)
    {
        var timeline = new Fault[ScenarioSource.TimelineCapacity];
        var varied = new double[source.VariedCount];
        var state = default(TrialState);
        for (var index = 0; index < scenarios; index++)
        {
            if (index % _stopCheckEvery == 0)
            {
                stop.ThrowIfCancellationRequested();
            }

            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            ref readonly var outcome = ref Simulation.Run(version.Base, new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state);
            _recoveryS[index] = outcome.RecoveryS;
            _comparedS[index] = Timings.TimeOf(outcome.RecoveryS, Fates.Of(outcome.Ended, outcome.Path, outcome.Explicit));
            Add(in outcome, in parameters);
            _judged.Add(Promises.BrokenIn(in state));
        }

        CutOff = NotRecoveredShare < CutOffTrials.LeastShare ? default : CutOffTrials.Of(source, version, scenarios, stop);
        double[] recovered = [.. _recoveryS.Where(time => !double.IsNaN(time)).Order()];
        (MeanRecoveryS, RecoveryIntervalS) = MeanOf(recovered);
        LongRecoveryS = recovered.Length == 0 ? double.NaN : recovered[(int)Math.Ceiling(_longQuantile * recovered.Length) - 1];
        LongOrNeverS = new AllRecoveries(recovered.Length, _neverBack, scenarios).Quantile(990, rank => recovered[rank - 1]);
    }

    /// <summary>Compares with the baseline: the result for the first value of the first setting.</summary>
    internal void Compare(SettingResult first)
    {
        var pairs = _recoveryS.Zip(first._recoveryS);
        (SlowerS, SlowerIntervalS) = MeanOf([.. pairs.Select(pair => pair.First - pair.Second).Where(time => !double.IsNaN(time))]);
        static bool IsSooner(double one, double other) => !double.IsNaN(one) && !(other <= one + _leastDifferenceS);
        HowOften = (
            (double)pairs.Count(pair => IsSooner(pair.First, pair.Second)) / scenarios,
            (double)pairs.Count(pair => IsSooner(pair.Second, pair.First)) / scenarios);
        double ShareOf(Timing timing) => (double)first._comparedS.Zip(_comparedS, Timings.Of).Count(found => found == timing) / scenarios;
        HowOftenClearly = (ShareOf(Timing.ClearlySooner), ShareOf(Timing.ClearlyLater));
    }

    /// <summary>Every measure against another value's result, on the same scenarios.</summary>
    internal IEnumerable<Contrast> Against(SettingResult rival, string modes)
    {
        var paired = MeanOf([.. _recoveryS.Zip(rival._recoveryS, (one, other) => one - other).Where(time => !double.IsNaN(time))]).Interval;
        foreach (var promise in Promises.In(Promises.OfData))
        {
            var (own, other) = (_judged.Broken[(int)promise], rival._judged.Broken[(int)promise]);
            yield return Contrast.OfCounts(Measure.Of(promise)!, own, other, scenarios) with { Modes = modes };
        }

        yield return Contrast.OfCounts(Measure.NotRecovered, _notRecovered, rival._notRecovered, scenarios);

        // A mean leaves out what does not recover. So it counts only if the scenarios that recover under both agree with it.
        yield return Contrast.OfEstimates(Measure.Mean, new(MeanRecoveryS, RecoveryIntervalS), new(rival.MeanRecoveryS, default), paired);
        yield return _unavailableS + rival._unavailableS > 0
            ? Contrast.OfEstimates(Measure.WithoutWrites, WithoutWrites, rival.WithoutWrites)
            : Contrast.OfEstimates(Measure.Blocked, Blocked, rival.Blocked);
    }

    /// <summary>Whether every scenario went the same way with another value.</summary>
    internal bool IsSameAs(SettingResult other) => _recoveryS.SequenceEqual(other._recoveryS)
        && (_copied, _notRecovered, _blockedS) == (other._copied, other._notRecovered, other._blockedS)
        && _unavailableS == other._unavailableS && Promises.In(Promises.OfData).All(one => ShareOf(one) == other.ShareOf(one));

    private Measured MeanOf(double sum, double squares)
    {
        var mean = sum / scenarios;
        var error = Math.Sqrt(Math.Max(0, (squares / scenarios) - (mean * mean)) / scenarios);
        var half = Interval.StandardErrors(Interval.DefaultConfidence) * error;
        return new(mean, new(mean - half, mean + half));
    }

    private void Add(in Outcome outcome, in ScenarioParameters parameters)
    {
        _copied += outcome.Path is RecoveryPath.Rebuild or RecoveryPath.CatchupThenRebuild ? 1 : 0;

        // A replica that is back from its first outage may still be lost in a later one.
        _notRecovered += Fates.Of(outcome.Ended, outcome.Path, outcome.Explicit) == Fate.NotRecovered ? 1 : 0;
        _neverBack += double.IsNaN(outcome.RecoveryS) && outcome.Path != RecoveryPath.NoGap ? 1 : 0;
        _blockedS += outcome.BlockedS;
        _blockedSquares += outcome.BlockedS * outcome.BlockedS;
        _unavailableS += outcome.UnavailableS;
        _withoutWritesSquares += (outcome.UnavailableS + outcome.BlockedS) * (outcome.UnavailableS + outcome.BlockedS);
        if (!double.IsNaN(outcome.BacklogEntries))
        {
            _backlogBytes += outcome.BacklogEntries * parameters.EntryBytes;
            var replayTakesLongerS = ReplayMinusCopyS(outcome.BacklogEntries, in parameters);
            _replayTakesLongerS += replayTakesLongerS;
            _lostS += outcome.Path switch
            {
                RecoveryPath.Catchup => Math.Max(0, replayTakesLongerS),
                RecoveryPath.Rebuild => Math.Max(0, -replayTakesLongerS),

                // The replay before the copy was wasted.
                RecoveryPath.CatchupThenRebuild => Math.Max(0, -replayTakesLongerS) + outcome.CatchupTimeS,
                _ => 0,
            };
        }
    }

    /// <summary>
    /// Replay time minus copy time, by formula: at the scenario's write rate, without waiting, and independent of the version.
    /// </summary>
    private static double ReplayMinusCopyS(double backlogEntries, in ScenarioParameters p)
    {
        var gainsPerS = p.CatchupRatePerS - p.WriteRatePerS;
        if (gainsPerS <= 0)
        {
            // Replay never ends, and a copy ends only if live WAL is streamed alongside.
            return p.StreamsBesideCopy ? double.PositiveInfinity : 0;
        }

        var copyS = Math.Min(p.VolumeBytes, p.ChangedFraction * backlogEntries * p.EntryBytes) / p.CopyBytesPerS;
        copyS = double.IsNaN(copyS) ? p.VolumeBytes / p.CopyBytesPerS : copyS;
        var tailEntries = p.StreamsBesideCopy ? 0 : (p.SnapshotLagBytes / p.EntryBytes) + (p.WriteRatePerS * copyS);
        return (backlogEntries / gainsPerS) - copyS - (tailEntries / gainsPerS);
    }

    private static (double Mean, Interval Interval) MeanOf(double[] numbers)
    {
        if (numbers.Length < 2)
        {
            return (numbers.Length == 0 ? double.NaN : numbers[0], Interval.Unbounded);
        }

        var mean = numbers.Average();
        var error = Math.Sqrt(numbers.Sum(number => (number - mean) * (number - mean)) / (numbers.Length - 1) / numbers.Length);
        var half = Interval.StandardErrors(Interval.DefaultConfidence) * error;
        return (mean, new(mean - half, mean + half));
    }
}
