using WalSweep.Analysis.Counting;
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

    private int _copied;
    private int _neverBack;
    private double _unavailableS;
    private double _backlogBytes;
    private double _replayTakesLongerS;
    private double _lostS;

    internal TrialSample Sample { get; } = new(scenarios, skipsBestEffort: false);

    internal ProtocolVersion Version => version;

    /// <summary>A value for each setting of the study.</summary>
    internal IReadOnlyList<double> Values => values;

    /// <summary>Mean time of completed first recoveries.</summary>
    internal double MeanRecoveryS => Sample[Measure.Mean].Value;

    internal Interval RecoveryIntervalS => Sample[Measure.Mean].Interval;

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

    internal double NotRecoveredShare => Sample[Measure.NotRecovered].Value;

    /// <summary>Mean time with writes blocked.</summary>
    internal double BlockedS => Sample[Measure.Blocked].Value;

    /// <summary>Mean backlog when the replica came back.</summary>
    internal double BacklogBytes => _backlogBytes / scenarios;

    /// <summary>Mean calculated replay time minus copy time.</summary>
    internal double ReplayTakesLongerS => _replayTakesLongerS / scenarios;

    /// <summary>Mean calculated time lost by not taking the faster path.</summary>
    internal double LostS => _lostS / scenarios;

    /// <summary>The share of scenarios that break a promise.</summary>
    internal double ShareOf(Promise promise) => Sample[Measure.Of(promise)!].Value;

    internal double UnavailableS => _unavailableS / scenarios;

    internal CutOffTrials CutOff { get; private set; }

    internal void Run(ScenarioSource source, CancellationToken stop)
    {
        var trials = new VersionTrials(source, version, stop);
        for (var index = 0; index < scenarios; index++)
        {
            ref readonly var trial = ref trials.Run(index);
            Sample.Add(in trial);
            Add(in trial.Result, in trials.Parameters);
        }

        CutOff = NotRecoveredShare < CutOffTrials.LeastShare ? default : CutOffTrials.Of(source, version, scenarios, stop);
        double[] recovered = [.. Sample.RecoveryS.Where(time => !double.IsNaN(time)).Order()];
        LongRecoveryS = recovered.Length == 0 ? double.NaN : recovered[(int)Math.Ceiling(_longQuantile * recovered.Length) - 1];
        LongOrNeverS = new AllRecoveries(recovered.Length, _neverBack, scenarios).Quantile(990, rank => recovered[rank - 1]);
    }

    /// <summary>Compares with the baseline: the result for the first value of the first setting.</summary>
    internal void Compare(SettingResult first)
    {
        var pairs = Sample.RecoveryS.Zip(first.Sample.RecoveryS);
        (SlowerS, SlowerIntervalS) = Sample.ExcessOver(first.Sample, Measure.Mean);
        static bool IsSooner(double one, double other) => !double.IsNaN(one) && !(other <= one + _leastDifferenceS);
        HowOften = (
            (double)pairs.Count(pair => IsSooner(pair.First, pair.Second)) / scenarios,
            (double)pairs.Count(pair => IsSooner(pair.Second, pair.First)) / scenarios);
        var later = Sample.Against(first.Sample, Measure.Later);
        HowOftenClearly = (later.RivalValue, later.Value);
    }

    /// <summary>Every measure against another value's result, on the same scenarios.</summary>
    internal IEnumerable<Contrast> Against(SettingResult rival, string modes)
    {
        // Only the mean stands for recovery times. The WAL is no price here, because the smallest size wins among equals.
        Measure[] unused = [Measure.TwoPrimariesPossible, Measure.Median, Measure.Later, Measure.Tail, Measure.CaughtUp, Measure.WalKept];
        var twin = _unavailableS + rival._unavailableS > 0 ? Measure.Blocked : Measure.WithoutWrites;
        return Measure.All.Except([.. unused, twin]).Where(measure => !measure.IsOfSafetyTest)
            .Select(measure => Sample.Against(rival.Sample, measure) with { Modes = measure.Topic == Topic.Safety ? modes : "" });
    }

    /// <summary>Whether every scenario went the same way with another value.</summary>
    internal bool IsSameAs(SettingResult other) => _copied == other._copied && Sample.IsSameAs(other.Sample);

    private void Add(in Outcome outcome, in ScenarioParameters parameters)
    {
        _copied += outcome.Path is RecoveryPath.Rebuild or RecoveryPath.CatchupThenRebuild ? 1 : 0;
        _neverBack += double.IsNaN(outcome.RecoveryS) && outcome.Path != RecoveryPath.NoGap ? 1 : 0;
        _unavailableS += outcome.UnavailableS;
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
}
