using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>A config's lowest and highest value of a setting.</summary>
internal sealed record OwnRange(double Min, double Max);

/// <summary>The same scenarios with several retentions, while the other limits are as advised.</summary>
/// <param name="Own">The config's lowest and highest retention.</param>
/// <param name="Value">The advised retention, or the config's highest if that stays.</param>
/// <param name="Points">By ascending retention.</param>
internal sealed record ValueCurve(OwnRange Own, double Value, List<ExperimentResult> Points)
{
    /// <summary>The rows of the answer have these too.</summary>
    internal static Measure[] Measures { get; } = [Measure.NoRebuild, Measure.NotRecovered, Measure.CompletedRecovery, Measure.WalKept];

    public static ValueCurve Simulate(Tuning trials, List<SettingChange> advice)
    {
        var setting = VolumeParameters.RetentionBytes;
        var configured = trials.Specs.Support(setting);
        var advisedValue = advice.Find(change => change.Setting == setting)?.Value ?? configured.Max;
        List<double> values = [.. trials.Retentions().Union([advisedValue]).Order()];
        Experiment With(double value) => new(trials.DesignWith([.. advice, new(setting, value)]).AsVariant(), trials.Scenarios, Measures);
        var results = trials.Runner.SimulateAll(values.ConvertAll(With));
        return new(new(configured.Min, configured.Max), advisedValue, [.. results.Zip(values, (result, value) => result.AsPoint(value))]);
    }
}
