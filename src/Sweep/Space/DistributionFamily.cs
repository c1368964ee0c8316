using WalSweep.Sweep.Sampling;

namespace WalSweep.Sweep.Space;

/// <summary>A parametric family of distributions. To add one, extend <see cref="All"/>.</summary>
internal sealed class DistributionFamily
{
    private static readonly FamilyArgument[] _bounds = [new("min", Otherwise: RangeEnd.Least), new("max", Otherwise: RangeEnd.Greatest)];

    private readonly Func<double[], Distribution> _create;

    private DistributionFamily(string name, bool isPair, FamilyArgument[] arguments, Func<double[], Distribution> create, string meaning) =>
        (Name, IsPair, Arguments, _create, Meaning) = (name, isPair, arguments, create, meaning);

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

    /// <summary>Its key in a config.</summary>
    public string Name { get; }

    /// <summary>Whether it is written as [min, max] rather than with named arguments.</summary>
    public bool IsPair { get; }

    /// <summary>Its arguments, in the order of <see cref="Create"/>.</summary>
    public IReadOnlyList<FamilyArgument> Arguments { get; }

    /// <summary>One sentence on its shape.</summary>
    public string Meaning { get; }

    /// <summary>Creates the distribution from its <see cref="Arguments"/>, in base units.</summary>
    /// <exception cref="ArgumentException">The arguments are invalid.</exception>
    public Distribution Create(double[] arguments) => _create(arguments);
}

/// <summary>
/// An argument of a distribution: unitless, or in the parameter's unit. An optional one defaults to an end of the parameter's range.
/// </summary>
internal sealed record FamilyArgument(string Name, bool IsPure = false, RangeEnd? Otherwise = null)
{
    /// <summary>May be left out.</summary>
    public bool IsOptional => Otherwise is not null;
}

/// <summary>An end of a parameter's own range.</summary>
internal enum RangeEnd
{
    /// <summary>The minimum.</summary>
    Least,

    /// <summary>The maximum.</summary>
    Greatest,
}
