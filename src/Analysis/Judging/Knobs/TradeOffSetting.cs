using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Knobs;

/// <summary>Finds the setting that moves a trade-off between two versions, by trying lower and higher values on a sample.</summary>
internal static class TradeOffSetting
{
    private const int _scenarios = 1_000;

    /// <summary>A setting must remove at least this part of one side's advantage.</summary>
    private const double _leastEffect = 0.5;

    /// <summary>Each setting is tried at four times its value, and then at a quarter of it.</summary>
    private static readonly double[] _factors = [4, 0.25];

    /// <summary>The protocols' own settings come first, then those that need other hardware. The first that works is named.</summary>
    private static readonly ParameterDefinition[] _candidates =
    [
        MinWriteShare, RetentionBytes, RetentionTime, ReservationTtl, ReservationBytes, MaxRounds, PromotionHold, ControlCycle,
        LeaseTimeout, WalCapacityBytes, CatchupRate, RebuildRate, VolumeParameters.Replicas,
    ];

    /// <summary>Null if no single setting moves it, or this program cannot simulate both versions.</summary>
    /// <param name="version">The version that the contrasts speak of.</param>
    /// <param name="rival">Its rival.</param>
    /// <param name="sides">What is traded, each with the scenarios that it was measured in.</param>
    /// <param name="stop">Cancels the search.</param>
    internal static ParameterDefinition? Find(
        ProtocolVersion version, ProtocolVersion rival, IReadOnlyList<(Contrast Contrast, SweepConfig Sweep)> sides, CancellationToken stop)
    {
        if (!sides.All(side => side.Sweep.CanRepeat(version) && side.Sweep.CanRepeat(rival)))
        {
            return null;
        }

        List<Gap> gaps = [];
        foreach (var (contrast, sweep) in sides)
        {
            var (worse, better) = contrast.IsGain ? (rival, version) : (version, rival);
            var gap = SimulateGap(contrast.Measure, sweep, worse, better, stop);
            if (gap is not null)
            {
                gaps.Add(gap);
            }
        }

        return FirstThatCloses(gaps, stop);
    }

    /// <summary>Null if the sample does not show the difference. Any setting could then halve it by chance.</summary>
    private static Gap? SimulateGap(
        Measure measure, SweepConfig sweep, ProtocolVersion worse, ProtocolVersion better, CancellationToken stop)
    {
        // With a factor of 1, any setting stays as it is.
        ProtocolVersion[] versions = [worse, better];
        var samples = InParallel.Map(versions, version => Simulate(sweep, version, MinWriteShare, factor: 1, stop), stop);
        var worseTrials = samples[0];
        var betterTrials = samples[1];
        if (worseTrials is null || betterTrials is null)
        {
            return null;
        }

        var contrast = worseTrials.Against(betterTrials, measure);
        var matters = measure.Weigh(contrast.RivalValue, contrast.Value) > Weight.None;
        return matters ? new(measure, sweep, worse, better, worseTrials, betterTrials) : null;
    }

    private static ParameterDefinition? FirstThatCloses(List<Gap> gaps, CancellationToken stop)
    {
        foreach (var setting in _candidates)
        {
            foreach (var gap in gaps)
            {
                foreach (var factor in _factors)
                {
                    var closes = TryToClose(gap, setting, factor, stop);
                    if (closes)
                    {
                        return setting;
                    }
                }
            }
        }

        return null;
    }

    /// <summary>
    /// Whether a setting lets the version that is behind make up half the gap. It does not count if the gap closes only because the
    /// other version gets worse, which nobody would choose.
    /// </summary>
    private static bool TryToClose(Gap gap, ParameterDefinition setting, double factor, CancellationToken stop)
    {
        double GapBetween(ExperimentResult worse, ExperimentResult better)
        {
            var contrast = worse.Against(better, gap.Measure);
            return contrast.Value - contrast.RivalValue;
        }

        var mostLeft = (1 - _leastEffect) * GapBetween(gap.WorseTrials, gap.BetterTrials);
        var changedWorse = Simulate(gap.Sweep, gap.Worse, setting, factor, stop);
        if (changedWorse is null)
        {
            return false;
        }

        var improvesEnough = GapBetween(changedWorse, gap.BetterTrials) <= mostLeft;
        if (!improvesEnough)
        {
            return false;
        }

        // The better version may gain from the setting too, and keep its lead.
        var changedBetter = Simulate(gap.Sweep, gap.Better, setting, factor, stop);
        return changedBetter is not null && GapBetween(changedWorse, changedBetter) <= mostLeft;
    }

    /// <summary>The first scenarios with one setting multiplied; null if that makes one of them invalid.</summary>
    private static ExperimentResult? Simulate(
        SweepConfig sweep, ProtocolVersion version, ParameterDefinition setting, double factor, CancellationToken stop)
    {
        var trials = new VersionTrials(sweep, version, stop);
        var field = setting.Field!.Value;
        var count = (int)Math.Min(sweep.Count, _scenarios);
        var scenarios = new ScenarioSet(sweep, count) { SkipsBestEffort = sweep.Durability.Modes.Count > 1 };
        var tally = new TrialTally(new Experiment(version, scenarios, Measure.WithFileForms([.. Measure.OfTrials])).Paired());
        for (var index = 0; index < count; index++)
        {
            ref var parameters = ref trials.Drawn.Draw(index).Parameters;
            var changed = Multiplied(setting, field.Get(ref parameters), factor);
            field.Set(ref parameters, changed);
            if (trials.Drawn.Scenario.Validate().Count > 0)
            {
                return null;
            }

            tally.Add(trials.FinishDrawn());
        }

        return tally.Finish();
    }

    /// <summary>The result stays within the setting's range. The share of writes is tried at the ends of its range instead.</summary>
    private static double Multiplied(ParameterDefinition setting, double value, double factor)
    {
        if (setting == MinWriteShare && factor != 1)
        {
            return factor > 1 ? setting.Max : setting.Min;
        }

        var changed = double.IsFinite(value) ? Math.Clamp(value * factor, setting.Min, setting.Max) : value;
        return setting.IsWhole ? Math.Round(changed) : changed;
    }

    /// <summary>One side of a trade-off, with the trials of both versions at the sweep's own settings.</summary>
    private sealed record Gap(
        Measure Measure, SweepConfig Sweep, ProtocolVersion Worse, ProtocolVersion Better,
        ExperimentResult WorseTrials, ExperimentResult BetterTrials);
}
