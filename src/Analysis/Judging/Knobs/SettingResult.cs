using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Knobs;

/// <summary>The result of one version with one value for each setting, over all scenarios of a study.</summary>
internal sealed class SettingResult
{
    /// <summary>More values would take too long to compare in pairs.</summary>
    internal const int MostValues = 40;

    private const double _longQuantile = 0.99;
    private const int _longQuantilePerMille = 990;
    private const double _leastDifferenceS = 1e-6;

    private static readonly Measure _copied =
        Measure.Unweighed("copied", trial => trial.Outcome.Path is RecoveryPath.Rebuild or RecoveryPath.CatchupThenRebuild ? 1 : 0);

    private static readonly Measure _neverBack =
        Measure.Unweighed("never_back", trial => double.IsNaN(trial.Outcome.RecoveryS) && trial.Outcome.Path != RecoveryPath.NoGap ? 1 : 0);

    private static readonly Measure _backlogBytes =
        OfBacklog("backlog_bytes", trial => trial.Outcome.BacklogEntries * trial.Scenario.Parameters.EntryBytes);

    private static readonly Measure _replayTakesLongerS = OfBacklog("replay_takes_longer_s", ReplayMinusCopyS);
    private static readonly Measure _lostS = OfBacklog("lost_s", LostByWrongPathS);

    private static readonly Measure[] _measures = Measure.WithFileForms(
        [.. Measure.OfTrials, Measure.WithoutPrimary, _copied, _neverBack, _backlogBytes, _replayTakesLongerS, _lostS]);

    /// <summary>The experiment must be from <see cref="ExperimentFor"/>.</summary>
    internal SettingResult(IReadOnlyList<double> values, Experiment experiment, ExperimentResult result, CancellationToken stop)
    {
        Sample = result;
        Version = experiment.Version;
        Values = values;
        if (NotRecoveredShare >= CutOffTrials.LeastShare)
        {
            CutOff = CutOffTrials.Of(experiment.Scenarios.Config.CreateSource(Version), Version, result.Scenarios, stop);
        }

        double[] ascendingS = [.. RecoveryS.Where(timeS => !double.IsNaN(timeS)).Order()];
        double TimeAtRank(long rank) => ascendingS[rank - 1];

        var longRank = (int)Math.Ceiling(_longQuantile * ascendingS.Length);
        var all = new AllRecoveries(ascendingS.Length, (long)result.SumsOf(_neverBack).Sum, result.Scenarios);
        LongRecoveryS = ascendingS.Length == 0 ? double.NaN : TimeAtRank(longRank);
        LongOrNeverS = all.Quantile(_longQuantilePerMille, TimeAtRank);
    }

    internal ExperimentResult Sample { get; }

    internal ProtocolVersion Version { get; }

    /// <summary>A value for each setting of the study.</summary>
    internal IReadOnlyList<double> Values { get; }

    /// <summary>Mean time of completed first recoveries.</summary>
    internal double MeanRecoveryS => Sample[Measure.Mean];

    /// <summary>99th percentile of completed first recoveries.</summary>
    internal double LongRecoveryS { get; }

    /// <summary>99th percentile including unrecovered scenarios; ∞ means never.</summary>
    internal double LongOrNeverS { get; }

    /// <summary>Shares of scenarios that recover sooner and later than the baseline, by any amount.</summary>
    internal (double Sooner, double Later) HowOften { get; private set; }

    /// <summary>Shares of scenarios that recover clearly sooner and clearly later than the baseline.</summary>
    internal (double Sooner, double Later) HowOftenClearly { get; private set; }

    /// <summary>Mean extra recovery time over the baseline, on the same scenarios.</summary>
    internal double SlowerS { get; private set; }

    internal Interval SlowerIntervalS { get; private set; }

    /// <summary>Share of the scenarios in which the volume was copied.</summary>
    internal double CopiedShare => Sample[_copied];

    internal double NotRecoveredShare => Sample[Measure.NotRecovered];

    /// <summary>Mean time with writes blocked.</summary>
    internal double BlockedS => Sample[Measure.Blocked];

    /// <summary>Mean backlog when the replica came back.</summary>
    internal double BacklogBytes => Sample[_backlogBytes];

    /// <summary>Mean calculated replay time minus copy time.</summary>
    internal double ReplayTakesLongerS => Sample[_replayTakesLongerS];

    /// <summary>Mean calculated time lost by not taking the faster path.</summary>
    internal double LostS => Sample[_lostS];

    /// <summary>The share of scenarios that break a promise.</summary>
    internal double ShareOf(Promise promise) => Sample[Measure.For(promise)!];

    internal bool LosesPrimary => Sample.LosesPrimary;

    internal CutOffTrials CutOff { get; }

    private List<double> RecoveryS => Sample.Trials!.ValuesOf(Measure.Mean)!;

    internal static Experiment ExperimentFor(ProtocolVersion version, ScenarioSet scenarios, params Measure[] further) =>
        new Experiment(version, scenarios, [.. _measures.Union(further)]).Paired();

    /// <summary>The rule by which both <c>settings</c> and the report choose among listed values.</summary>
    /// <param name="settings">What the values are for. Among sizes that do equally well, the smallest wins.</param>
    /// <param name="ascending">Each value with its result on the same scenarios.</param>
    /// <param name="usual">The default, if there is one.</param>
    /// <param name="modes">The durability modes of those scenarios, in words.</param>
    internal static Verdict Choose(
        List<ParameterDefinition> settings, List<(Alternative Value, SettingResult Result)> ascending, Alternative? usual, string modes)
    {
        var resultOf = ascending.ToDictionary();
        IEnumerable<Contrast> Compare(Alternative value, Alternative rival) => resultOf[value].Against(resultOf[rival], modes);

        var hasSize = settings.Exists(setting => setting.Unit == UnitKind.Size);
        var verdict = new Verdict(ascending.ConvertAll(listed => listed.Value), Compare, cheapestFirst: hasSize, usual);
        if (hasSize)
        {
            verdict = verdict.ExplainingSize();
        }

        return verdict.AgainstOneRival();
    }

    /// <summary>Compares with the baseline: the result for the first value of the first setting.</summary>
    internal void Compare(SettingResult baseline)
    {
        (SlowerS, SlowerIntervalS) = Sample.InPairs(baseline.Sample, Measure.Mean)!.Excess;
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
    internal bool IsSameAs(SettingResult other) => CopiedShare == other.CopiedShare && Sample.IsSameAs(other.Sample);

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
        var sooner = RecoveryS.Zip(other.RecoveryS).Count(times => IsSooner(times.First, times.Second));
        return (double)sooner / Sample.Scenarios;
    }

    /// <summary>A trial without a backlog counts as 0.</summary>
    private static Measure OfBacklog(string name, Func<FinishedTrial, double> inTrial) =>
        Measure.Unweighed(name, trial => double.IsNaN(trial.Outcome.BacklogEntries) ? 0 : inTrial(trial));

    private static double LostByWrongPathS(FinishedTrial trial)
    {
        var replayTakesLongerS = ReplayMinusCopyS(trial);
        return trial.Outcome.Path switch
        {
            RecoveryPath.Catchup => Math.Max(0, replayTakesLongerS),
            RecoveryPath.Rebuild => Math.Max(0, -replayTakesLongerS),

            // The replay before the copy was wasted.
            RecoveryPath.CatchupThenRebuild => Math.Max(0, -replayTakesLongerS) + trial.Outcome.CatchupTimeS,
            _ => 0,
        };
    }

    /// <summary>
    /// Replay time minus copy time, by formula: at the scenario's write rate, without waiting, and independent of the version.
    /// </summary>
    private static double ReplayMinusCopyS(FinishedTrial trial)
    {
        ref readonly var parameters = ref trial.Scenario.Parameters;
        var backlogEntries = trial.Outcome.BacklogEntries;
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
