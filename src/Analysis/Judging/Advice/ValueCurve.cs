using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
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
    internal static Measure[] Measures { get; } = [Measure.NoRebuild, Measure.NotRecovered, Measure.CompletedRecovery, Measure.WalKept];

    /// <summary>A point that is also a row of the answer is simulated only once.</summary>
    public static ValueCurve Simulate(ProtocolVersion version, List<SettingChange> advice, ScenarioSet scenarios, ExperimentRunner runner)
    {
        var (setting, specs) = (VolumeParameters.RetentionBytes, scenarios.Config.Specs);
        var (least, most) = specs.For(version).Support(setting);
        var advisedValue = advice.Find(change => change.Setting == setting)?.Number ?? most;
        var others = Design.Of(version).With(advice.Where(change => change.Setting != setting));
        Design With(double value) => value == least && value == most ? others : others.With(new SettingChange(setting, value));
        ExperimentResult PointAt(double value) => runner.Run(new(With(value).AsVariant(), scenarios, Measure.OfReport)).AsPoint(value);

        var valid = RetentionSteps.Of(specs.For(version)).Where(value => With(value).Suits(specs));
        List<double> values = [.. valid.Union([advisedValue]).Order()];
        return new(new(least, most), advisedValue, [.. InParallel.Map(values, PointAt, runner.Stop)]);
    }
}
