namespace WalSweep.Sweep.Space;

/// <summary>Turns a scenario of the sweep into that of a variant, which is much faster than drawing it again.</summary>
internal sealed class VariantAdjustment
{
    /// <summary>The faults, or the phase of the control plane, are computed from these.</summary>
    private static readonly ParameterDefinition[] _needNewDraw =
        [VolumeParameters.Replicas, VolumeParameters.WriteRate, RecoveryParameters.ControlCycle, .. WeatherParameters.All];

    private readonly Step[] _steps;
    private readonly AutoRule[] _autoRules;

    private VariantAdjustment(Step[] steps, AutoRule[] autoRules) => (_steps, _autoRules) = (steps, autoRules);

    /// <summary>Null if the variant needs random numbers or values of the weather, which a drawn scenario does not keep.</summary>
    public static VariantAdjustment? Of(SpaceSpecs sweep, Variant variant)
    {
        var specs = sweep.For(variant);
        var changed = variant.ChangesIn(sweep);
        if (changed.Overlaps(_needNewDraw))
        {
            return null;
        }

        List<Step> steps = [];
        foreach (var parameter in specs.EvaluationOrder(out _).Where(changed.Contains))
        {
            switch (specs[parameter])
            {
                case ConstantSpec constant:
                    steps.Add(new(parameter.Field!.Value, constant.Value, Source: null, parameter.IsWhole));
                    break;
                case RelativeSpec { Ratio: ConstantSpec ratio, BaseParameter.Field: { } source, Least: 0 }:
                    steps.Add(new(parameter.Field!.Value, ratio.Value, source, parameter.IsWhole));
                    break;
                case not AutoSpec:
                    return null;
            }
        }

        return new([.. steps], ScenarioSource.AutoRulesOf(specs));
    }

    public void Apply(ref ScenarioParameters parameters, in WeatherExtent extent)
    {
        foreach (ref readonly var step in _steps.AsSpan())
        {
            var value = step.Source is { } source ? SpaceSpecs.Multiple(source.Get(ref parameters), step.Value, step.IsWhole) : step.Value;
            step.Target.Set(ref parameters, value);
        }

        foreach (var rule in _autoRules)
        {
            rule.Compute(ref parameters, in extent);
        }
    }

    /// <summary>Sets a field to a value, or to that multiple of its source.</summary>
    private readonly record struct Step(EngineField Target, double Value, EngineField? Source, bool IsWhole);
}
