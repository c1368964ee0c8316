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
    private const int _longQuantilePerMille = 990;
    private const double _leastDifferenceS = 1e-6;

    private int _copied;
    private int _neverBack;
    private double _backlogBytes;
    private double _replayTakesLongerS;
    private double _lostS;

    internal TrialSample Sample { get; } = new(scenarios, skipsBestEffort: false, Measure.WithoutPrimary);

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
    internal double ShareOf(Promise promise) => Sample[Measure.For(promise)!].Value;

    internal bool LosesPrimary => Sample[Measure.WithoutPrimary.InFiles].Value > 0;

    internal CutOffTrials CutOff { get; private set; }

    internal void Run(ScenarioSource source, CancellationToken stop)
    {
        var trials = new VersionTrials(source, version, stop);
        for (var index = 0; index < scenarios; index++)
        {
            var trial = trials.Finish(index);
            Sample.Add(trial);
            Add(in trial.Outcome, in trials.Parameters);
        }

        if (NotRecoveredShare >= CutOffTrials.LeastShare)
        {
            CutOff = CutOffTrials.Of(source, version, scenarios, stop);
        }

        double[] ascendingS = [.. Sample.RecoveryS.Where(timeS => !double.IsNaN(timeS)).Order()];
        double TimeAtRank(long rank) => ascendingS[rank - 1];

        var longRank = (int)Math.Ceiling(_longQuantile * ascendingS.Length);
        LongRecoveryS = ascendingS.Length == 0 ? double.NaN : TimeAtRank(longRank);
        LongOrNeverS = new AllRecoveries(ascendingS.Length, _neverBack, scenarios).Quantile(_longQuantilePerMille, TimeAtRank);
    }

    /// <summary>Compares with the baseline: the result for the first value of the first setting.</summary>
    internal void Compare(SettingResult baseline)
    {
        (SlowerS, SlowerIntervalS) = Sample.ExcessOver(baseline.Sample, Measure.Mean);
        HowOften = (Sooner: ShareSoonerThan(baseline), Later: baseline.ShareSoonerThan(this));
        var clearlyLater = Sample.Against(baseline.Sample, Measure.Later);
        HowOftenClearly = (Sooner: clearlyLater.RivalValue, Later: clearlyLater.Value);
    }

    /// <summary>Every measure against another value's result, on the same scenarios.</summary>
    internal IEnumerable<Contrast> Against(SettingResult rival, string modes)
    {
        Contrast ContrastIn(Measure measure)
        {
            var contrast = Sample.Against(rival.Sample, measure);
            return contrast with { Modes = measure.Topic == Topic.Safety ? modes : "" };
        }

        // Only the mean stands for recovery times. The WAL is no price here, because the smallest size wins among equals.
        Measure[] unused = [Measure.TwoPrimariesPossible, Measure.Median, Measure.Later, Measure.Tail, Measure.CaughtUp, Measure.WalKept];

        // Where a primary is ever missing, the time without writes replaces the blocked time.
        var losesPrimary = LosesPrimary || rival.LosesPrimary;
        var unusedForWrites = losesPrimary ? Measure.Blocked : Measure.WithoutWrites;
        var compared = Measure.All.Except([.. unused, unusedForWrites]).Where(measure => !measure.IsOfSafetyTest);
        return compared.Select(ContrastIn);
    }

    /// <summary>Whether every scenario went the same way with another value.</summary>
    internal bool IsSameAs(SettingResult other) => _copied == other._copied && Sample.IsSameAs(other.Sample);

    /// <summary>A time of NaN means no recovery, and any recovery is sooner than none.</summary>
    private static bool IsSooner(double timeS, double thanS)
    {
        if (double.IsNaN(timeS))
        {
            return false;
        }

        return double.IsNaN(thanS) || thanS > timeS + _leastDifferenceS;
    }

    private double ShareSoonerThan(SettingResult other)
    {
        var sooner = Sample.RecoveryS.Zip(other.Sample.RecoveryS).Count(times => IsSooner(times.First, times.Second));
        return (double)sooner / scenarios;
    }

    private void Add(in Outcome outcome, in ScenarioParameters parameters)
    {
        var isCopied = outcome.Path is RecoveryPath.Rebuild or RecoveryPath.CatchupThenRebuild;
        var isNeverBack = double.IsNaN(outcome.RecoveryS) && outcome.Path != RecoveryPath.NoGap;
        _copied += isCopied ? 1 : 0;
        _neverBack += isNeverBack ? 1 : 0;
        if (double.IsNaN(outcome.BacklogEntries))
        {
            return;
        }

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

    /// <summary>
    /// Replay time minus copy time, by formula: at the scenario's write rate, without waiting, and independent of the version.
    /// </summary>
    private static double ReplayMinusCopyS(double backlogEntries, in ScenarioParameters parameters)
    {
        var gainsPerS = parameters.CatchupRatePerS - parameters.WriteRatePerS;
        if (gainsPerS <= 0)
        {
            // Replay never ends, and a copy ends only if live WAL is streamed alongside.
            return parameters.StreamsBesideCopy ? double.PositiveInfinity : 0;
        }

        var changedBytes = parameters.ChangedFraction * backlogEntries * parameters.EntryBytes;
        var copyS = Math.Min(parameters.VolumeBytes, changedBytes) / parameters.CopyBytesPerS;
        if (double.IsNaN(copyS))
        {
            copyS = parameters.VolumeBytes / parameters.CopyBytesPerS;
        }

        // Unless WAL is streamed, a copy is followed by a replay of all that was written since its snapshot.
        var lagEntries = parameters.SnapshotLagBytes / parameters.EntryBytes;
        var tailEntries = parameters.StreamsBesideCopy ? 0 : lagEntries + (parameters.WriteRatePerS * copyS);
        var replayS = backlogEntries / gainsPerS;
        var tailS = tailEntries / gainsPerS;
        return replayS - copyS - tailS;
    }
}
