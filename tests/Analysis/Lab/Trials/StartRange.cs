namespace WalSweep.Tests.Analysis.Trials;

/// <summary>A time or a WAL position as a linear function of the moment at which a recovery starts.</summary>
internal readonly record struct Linear(double AtZero, double Slope)
{
    /// <summary>The start itself.</summary>
    internal static Linear Start => new(0, 1);

    public static implicit operator Linear(double constant) => new(constant, 0);

    public static Linear operator +(Linear left, Linear right) => new(left.AtZero + right.AtZero, left.Slope + right.Slope);

    public static Linear operator -(Linear left, Linear right) => new(left.AtZero - right.AtZero, left.Slope - right.Slope);

    public static Linear operator *(double factor, Linear line) => new(factor * line.AtZero, factor * line.Slope);

    internal double At(double startS) => AtZero + (Slope * startS);
}

/// <summary>The moments at which a recovery can start, ends included.</summary>
internal readonly record struct StartRange(double FromS, double ToS)
{
    internal bool IsEmpty => FromS > ToS;

    /// <summary>The starts at which <paramref name="value"/> is at most <paramref name="atMost"/>.</summary>
    internal StartRange Where(Linear value, Linear atMost)
    {
        var (excess, slope) = value - atMost;
        return slope > 0 ? this with { ToS = Math.Min(ToS, -excess / slope) }
            : slope < 0 ? this with { FromS = Math.Max(FromS, -excess / slope) }
            : excess > 0 ? this with { ToS = double.NegativeInfinity }
            : this;
    }

    /// <summary>The least value in the range; +∞ if the range is empty.</summary>
    internal double Least(Linear value) => IsEmpty ? double.PositiveInfinity : value.At(value.Slope < 0 ? ToS : FromS);
}
