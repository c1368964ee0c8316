using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Verdicts;

/// <summary>Finds the setting that moves a trade-off between two versions, by trying lower and higher values on a sample.</summary>
internal static class TradeOffSetting
{
    private const int _scenarios = 1_000;
    private const double _factor = 4;

    /// <summary>A setting must remove at least this part of one side's advantage.</summary>
    private const double _leastEffect = 0.5;

    /// <summary>The protocols' own settings come first, then those that need other hardware. The first that works is named.</summary>
    private static readonly ParameterDefinition[] _candidates =
    [
        MinWriteShare, RetentionBytes, RetentionTime, ReservationTtl, ReservationBytes, MaxRounds, PromotionHold, ControlCycle,
        LeaseTimeout, WalCapacityBytes, CatchupRate, RebuildRate, VolumeParameters.Replicas,
    ];

    /// <summary>Null if no single setting moves it, or this program cannot simulate both versions.</summary>
    /// <param name="one">A version.</param>
    /// <param name="other">Its rival.</param>
    /// <param name="sides">What is traded, each with the scenarios that it was measured in.</param>
    /// <param name="stop">Cancels the search.</param>
    internal static ParameterDefinition? Find(
        ProtocolVersion one, ProtocolVersion other, IReadOnlyList<(Contrast Contrast, SweepConfig Sweep)> sides, CancellationToken stop)
    {
        if (one.Record is not null || other.Record is not null || sides.Any(side => side.Sweep.ModelVersion != Simulation.ModelVersion))
        {
            return null;
        }

        var gaps = new List<Gap>();
        foreach (var (contrast, sweep) in sides)
        {
            ProtocolVersion[] versions = contrast.IsGain ? [other, one] : [one, other];
            var trials = InParallel.Map(versions, version => Run(sweep, version, MinWriteShare, 1, stop), stop);

            // In a sample that does not show the difference, any setting could halve it by chance.
            if (trials is [{ } worse, { } better] && Matters(contrast.Measure, worse, better))
            {
                gaps.Add(new(contrast.Measure, sweep, versions[0], versions[1], worse, better));
            }
        }

        return _candidates.FirstOrDefault(setting =>
            gaps.Exists(gap => Closes(gap, setting, _factor, stop) || Closes(gap, setting, 1 / _factor, stop)));
    }

    /// <summary>
    /// Whether a setting lets the version that is behind make up half the gap. It does not count if the gap closes only because the
    /// other version gets worse, which nobody would choose.
    /// </summary>
    private static bool Closes(Gap gap, ParameterDefinition setting, double factor, CancellationToken stop)
    {
        double Between(TrialSample worse, TrialSample better)
        {
            var contrast = worse.Against(better, gap.Measure);
            return contrast.Value - contrast.RivalValue;
        }

        var most = (1 - _leastEffect) * Between(gap.WorseTrials, gap.BetterTrials);
        return Run(gap.Sweep, gap.Worse, setting, factor, stop) is { } worse && Between(worse, gap.BetterTrials) <= most
            && Run(gap.Sweep, gap.Better, setting, factor, stop) is { } better && Between(worse, better) <= most;
    }

    private static bool Matters(Measure measure, TrialSample worse, TrialSample better) =>
        worse.Against(better, measure) is var contrast && measure.Weigh(contrast.RivalValue, contrast.Value) > Weight.None;

    /// <summary>The first scenarios with one setting multiplied; null if that makes one of them invalid.</summary>
    private static TrialSample? Run(
        SweepConfig sweep, ProtocolVersion version, ParameterDefinition setting, double factor, CancellationToken stop)
    {
        var (trials, field) = (new VersionTrials(sweep, version, stop), setting.Field!.Value);
        var count = (int)Math.Min(sweep.Count, _scenarios);
        var sample = new TrialSample(count, skipsBestEffort: sweep.Durability.Modes.Count > 1);
        for (var index = 0; index < count; index++)
        {
            ref var parameters = ref trials.Drawn.Draw(index).Parameters;
            field.Set(ref parameters, Multiplied(setting, field.Get(ref parameters), factor));
            if (trials.Drawn.Scenario.Validate().Count > 0)
            {
                return null;
            }

            sample.Add(in trials.RunDrawn());
        }

        return sample;
    }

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
        TrialSample WorseTrials, TrialSample BetterTrials);
}
