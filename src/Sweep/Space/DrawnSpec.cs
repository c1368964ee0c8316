using WalSweep.Sweep.Sampling;

namespace WalSweep.Sweep.Space;

/// <summary>Drawn anew in every scenario.</summary>
internal abstract class DrawnSpec(Distribution distribution, bool whole) : ParameterSpec
{
    /// <summary>The distribution; of whole numbers if the parameter is whole.</summary>
    public Distribution Distribution { get; } = whole ? distribution.ToWhole() : distribution;
}

/// <summary>Drawn from a parametric distribution.</summary>
/// <exception cref="ArgumentException">The arguments describe no distribution.</exception>
internal sealed class FamilySpec(DistributionFamily family, double[] arguments, bool whole) : DrawnSpec(family.Create(arguments), whole)
{
    public DistributionFamily Family { get; } = family;

    /// <summary>Its arguments, in base units.</summary>
    public IReadOnlyList<double> Arguments { get; } = arguments;
}

/// <summary>One of a few values.</summary>
/// <exception cref="ArgumentException">A value occurs twice, or a weight is not positive.</exception>
internal sealed class ChoiceSpec(double[] values, double[] weights, bool whole) : DrawnSpec(Distribution.Choice(values, weights), whole)
{
    /// <summary>In base units, and in the order in which they were written.</summary>
    public IReadOnlyList<double> Values { get; } = values;

    /// <summary>Empty for equal weights.</summary>
    public IReadOnlyList<double> Weights { get; } = weights;
}

/// <summary>One of a list of observations, each equally likely.</summary>
/// <exception cref="ArgumentException">There is no value, or a whole parameter has a fraction.</exception>
internal sealed class EmpiricalSpec(double[] values, string? sourceSha256, bool whole) : DrawnSpec(Distribution.Empirical(values), whole)
{
    /// <summary>The observations in base units, in the order of the file.</summary>
    public IReadOnlyList<double> Values { get; } = values;

    /// <summary>The source file's SHA-256, in lower-case hex; null for inline values.</summary>
    public string? SourceSha256 { get; } = sourceSha256;
}
