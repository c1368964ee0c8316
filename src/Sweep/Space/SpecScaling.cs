namespace WalSweep.Sweep.Space;

internal static class SpecScaling
{
    /// <summary>A setting's value, multiplied in every scenario. Null for measured values, and for most "auto" values.</summary>
    public static ParameterSpec? Times(ParameterSpec spec, double factor, ParameterDefinition setting)
    {
        if (spec is AutoSpec auto)
        {
            return auto.Multiplied(factor, setting);
        }

        var scaled = Times(spec, factor, setting.Max, setting.IsWhole);
        return spec.IsGivenInBytes ? scaled?.GivenInBytes(entryBytes => Times(spec.ForEntrySize(entryBytes), factor, setting)!) : scaled;
    }

    /// <summary>A distribution's optional cut-off stays within <paramref name="most"/>.</summary>
    private static ParameterSpec? Times(ParameterSpec spec, double factor, double most, bool isWhole)
    {
        // A tenth of 0.2 s is 0.02 s only if it is computed by division.
        double Product(double value) => factor < 1 ? value / (1 / factor) : value * factor;
        double Scaled(FamilyArgument argument, double value) => argument switch
        {
            { IsPure: true } => value,
            { IsOptional: true } => Math.Min(Product(value), Math.Max(value, most)),
            _ => Product(value),
        };
        return spec switch
        {
            ConstantSpec constant => new ConstantSpec(Product(constant.Value)),
            RelativeSpec tied when Times(tied.Ratio, factor, most, isWhole: false) is { } ratio =>
                new RelativeSpec(tied.BaseParameter, ratio) { Least = Product(tied.Least) },
            ChoiceSpec choice => new ChoiceSpec([.. choice.Values.Select(Product)], [.. choice.Weights], isWhole),
            FamilySpec drawn => new FamilySpec(drawn.Family, [.. drawn.Family.Arguments.Zip(drawn.Arguments, Scaled)], isWhole),
            _ => null,
        };
    }
}
