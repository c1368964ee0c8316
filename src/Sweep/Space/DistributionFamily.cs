using WalSweep.Sweep.Sampling;

namespace WalSweep.Sweep.Space;

/// <summary>A parametric family of distributions. To add one, extend <see cref="All"/>.</summary>
/// <param name="Name">Its key in a config.</param>
/// <param name="IsPair">Whether it is written as [min, max] rather than with named arguments.</param>
/// <param name="Arguments">In the order in which <paramref name="Create"/> takes them.</param>
/// <param name="Create">Takes the arguments in base units. Throws <see cref="ArgumentException"/> if they are invalid.</param>
/// <param name="Meaning">One sentence on its shape.</param>
internal sealed record DistributionFamily(
    string Name, bool IsPair, IReadOnlyList<FamilyArgument> Arguments, Func<double[], Distribution> Create, string Meaning)
{
    private static readonly FamilyArgument[] _bounds = [new("min", Otherwise: RangeEnd.Least), new("max", Otherwise: RangeEnd.Greatest)];

    /// <summary>Every family, in documentation order.</summary>
    public static IReadOnlyList<DistributionFamily> All { get; } =
    [
        new("uniform", true, [new("min"), new("max")], a => Distribution.Uniform(a[0], a[1]),
            "Every value between the bounds is equally likely."),
        new("log_uniform", true, [new("min"), new("max")], a => Distribution.LogUniform(a[0], a[1]),
            "Every order of magnitude between the bounds is equally likely. Both bounds are above 0."),
        new("exponential", false, [new("mean"), .. _bounds], a => Distribution.Exponential(a[0], a[1], a[2]),
            "Many small values and few large ones, with this mean."),
        new("weibull", false, [new("scale"), new("shape", IsPure: true), .. _bounds], a => Distribution.Weibull(a[0], a[1], a[2], a[3]),
            "F(x) = 1 − exp(−(x/scale)^shape). A shape below 1 gives a few very large values."),
        new("lognormal", false, [new("median"), new("sigma", IsPure: true), .. _bounds], a =>
            Distribution.LogNormal(a[0], a[1], a[2], a[3]),
            "Half of the values lie below the median. sigma is the standard deviation of their natural logarithm."),
    ];
}

/// <summary>
/// An argument of a distribution: unitless, or in the parameter's unit. An optional one defaults to an end of the parameter's range.
/// </summary>
internal sealed record FamilyArgument(string Name, bool IsPure = false, RangeEnd? Otherwise = null)
{
    public bool IsOptional => Otherwise is not null;
}

/// <summary>An end of a parameter's own range.</summary>
internal enum RangeEnd
{
    Least,

    Greatest,
}
