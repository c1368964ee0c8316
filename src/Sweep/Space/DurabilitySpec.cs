using WalSweep.Sweep.Sampling;

namespace WalSweep.Sweep.Space;

/// <summary>A sweep's durability mode: fixed, or drawn for each scenario. Immutable.</summary>
public sealed class DurabilitySpec
{
    /// <summary>The column's name, if the mode is drawn.</summary>
    public const string Column = "durability";

    /// <summary>The column's description.</summary>
    public const string Meaning = "Which nodes must hold a write before it is acknowledged.";

    private readonly Distribution? _distribution;

    /// <summary>The same mode in every scenario.</summary>
    public DurabilitySpec(Durability mode) => Modes = [mode];

    /// <summary>One of several modes. Empty weights mean equal ones.</summary>
    /// <exception cref="ArgumentException">There is no mode, one occurs twice, or a weight is not positive.</exception>
    public DurabilitySpec(IReadOnlyList<Durability> modes, IReadOnlyList<double> weights)
    {
        (Modes, Weights) = (modes, weights);
        _distribution = Distribution.Choice([.. modes.Select(mode => (double)mode)], [.. weights]);
    }

    /// <summary>The modes, as written.</summary>
    public IReadOnlyList<Durability> Modes { get; }

    /// <summary>Their weights, or none.</summary>
    public IReadOnlyList<double> Weights { get; } = [];

    /// <summary>Whether each scenario draws its own mode.</summary>
    public bool IsDrawn => _distribution is not null;

    /// <summary>The mode for a uniform draw.</summary>
    public Durability Of(double uniform) => _distribution is null ? Modes[0] : (Durability)_distribution.Sample(uniform);
}
