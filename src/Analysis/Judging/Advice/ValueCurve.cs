using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>A config's lowest and highest value of a setting.</summary>
internal sealed record OwnRange(double Min, double Max);

/// <summary>The same scenarios with several retentions, while the other limits are as advised.</summary>
/// <param name="Setting">What varies.</param>
/// <param name="Own">The config's lowest and highest value.</param>
/// <param name="Value">The advised value, or the config's highest if that stays.</param>
/// <param name="Points">By ascending value.</param>
/// <param name="Flaws">For each point, the first measure in which it is worse than the advised one; null for none.</param>
internal sealed record ValueCurve(
    ParameterDefinition Setting, OwnRange Own, double Value, List<ExperimentResult> Points, List<Measure?> Flaws)
{
    /// <summary>Unlike the search, a curve also counts the WAL that a value keeps.</summary>
    private static readonly List<Measure> _judged = [.. LimitCost.Measures, Measure.WalKept];

    /// <summary>The points within the config's values.</summary>
    internal List<ExperimentResult> OwnPoints => Points.FindAll(point => point.At >= Own.Min && point.At <= Own.Max);

    internal ExperimentResult Advised => Points.Find(point => point.At == Value)!;

    /// <summary>The value that shows why less will not do: the config's own, or else the nearest. Null if there is none.</summary>
    internal ExperimentResult? TooLow => OwnPoints.Find(IsTooLow) ?? Points.FindLast(IsTooLow);

    /// <summary>The value that shows why more is not better, chosen in the same way.</summary>
    internal ExperimentResult? TooHigh => OwnPoints.FindLast(IsTooHigh) ?? Points.Find(IsTooHigh);

    /// <summary>The config's own value with the most important flaw; null if none has one.</summary>
    internal ExperimentResult? Worst => OwnPoints.Where(HasFlaw).MinBy(point => _judged.IndexOf(FlawOf(point)!));

    public static ValueCurve Simulate(Tuning trials, List<SettingChange> advice)
    {
        var setting = VolumeParameters.RetentionBytes;
        var configured = trials.Specs.Support(setting);
        var advised = advice.Find(change => change.Setting == setting);
        var advisedValue = advised?.Value ?? configured.Max;
        List<double> values = [.. trials.Retentions().Union([advisedValue]).Order()];

        var designs = values.ConvertAll(value => trials.DesignWith([.. advice, new(setting, value)]));
        var samples = trials.Runner.SimulateAll(designs.ConvertAll(design => Tuning.ExperimentOn(trials.Scenarios, design))).ToList();

        var atAdvised = samples[values.IndexOf(advisedValue)];
        var flaws = samples.ConvertAll(sample => FindFlaw(sample, atAdvised));
        List<ExperimentResult> points = [.. samples.Zip(values, (sample, value) => sample.AsPoint(value))];
        return new(setting, new(configured.Min, configured.Max), advisedValue, points, flaws);
    }

    public Measure? FlawOf(ExperimentResult? point) => point is null ? null : Flaws[Points.IndexOf(point)];

    private static Measure? FindFlaw(ExperimentResult sample, ExperimentResult advised) =>
        _judged.Find(measure => LimitCost.IsWorse(sample, advised, measure, Margins.InAdvice.Allowance));

    private bool HasFlaw(ExperimentResult point) => FlawOf(point) is not null;

    private bool IsTooLow(ExperimentResult point) => point.At < Value && HasFlaw(point);

    private bool IsTooHigh(ExperimentResult point) => point.At > Value && HasFlaw(point);
}
