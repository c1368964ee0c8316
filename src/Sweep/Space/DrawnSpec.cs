using WalSweep.Sweep.Sampling;

namespace WalSweep.Sweep.Space;

/// <summary>Drawn anew in every scenario.</summary>
internal abstract class DrawnSpec : ParameterSpec
{
    private protected DrawnSpec(Distribution distribution, bool whole) => Distribution = whole ? distribution.ToWhole() : distribution;

    /// <summary>The distribution; of whole numbers if the parameter is whole.</summary>
    public Distribution Distribution { get; }
}

/// <summary>Drawn from a parametric distribution.</summary>
internal sealed class FamilySpec : DrawnSpec
{
    /// <summary>Takes the arguments in base units.</summary>
    /// <exception cref="ArgumentException">The arguments describe no distribution.</exception>
    public FamilySpec(DistributionFamily family, double[] arguments, bool whole)
        : base(family.Create(arguments), whole) => (Family, Arguments) = (family, arguments);

    /// <summary>The kind of distribution.</summary>
    public DistributionFamily Family { get; }

    /// <summary>Its arguments, in base units.</summary>
    public IReadOnlyList<double> Arguments { get; }
}

/// <summary>One of a few values.</summary>
internal sealed class ChoiceSpec : DrawnSpec
{
    /// <summary>Takes the values in base units. Empty weights mean equal ones.</summary>
    /// <exception cref="ArgumentException">A value occurs twice, or a weight is not positive.</exception>
    public ChoiceSpec(double[] values, double[] weights, bool whole)
        : base(Distribution.Choice(values, weights), whole) => (Values, Weights) = (values, weights);

    /// <summary>The values, as written.</summary>
    public IReadOnlyList<double> Values { get; }

    /// <summary>Their weights, or none.</summary>
    public IReadOnlyList<double> Weights { get; }
}

/// <summary>One of a list of observations, each equally likely.</summary>
internal sealed class EmpiricalSpec : DrawnSpec
{
    /// <summary>Takes the observations in base units.</summary>
    /// <exception cref="ArgumentException">There is no value, or a whole parameter has a fraction.</exception>
    public EmpiricalSpec(double[] values, string? sourceSha256, bool whole)
        : base(Distribution.Empirical(values), whole) => (Values, SourceSha256) = (values, sourceSha256);

    /// <summary>The observations, in the order of the file.</summary>
    public IReadOnlyList<double> Values { get; }

    /// <summary>The source file's SHA-256, in lower-case hex; null for inline values.</summary>
    public string? SourceSha256 { get; }
}
