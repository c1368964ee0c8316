namespace WalSweep.Tests.Engine.Naive;

/// <summary>The scenario has a moment that falls between two grid points, or a number that is not a short dyadic one.</summary>
internal sealed class OffGridException(string reason) : Exception(reason);

/// <summary>
/// The time grid: tick i is the time i·dt, dt = 2^-k. Every conversion that would have to round throws <see cref="OffGridException"/>.
/// </summary>
/// <remarks>
/// A grid that <paramref name="rounds"/> takes any scenario: times go to the nearest tick, and an event happens at the first tick after it
/// is due. The outcome is then only near the engine's.
/// </remarks>
internal sealed class Grid(double dtS, bool rounds = false)
{
    /// <summary>A tick that never comes; far enough from the top that sums of two stay ordered.</summary>
    public const long Never = long.MaxValue / 4;

    private const double _finest = 1.0 / (1 << 24);

    public double DtS { get; } = dtS;

    /// <summary>Throws if something is off the grid, unless the grid rounds.</summary>
    public void Require(bool onGrid, string reason)
    {
        if (!onGrid && !rounds)
        {
            throw new OffGridException(reason);
        }
    }

    /// <summary>The quotient, if it is a double.</summary>
    public double Divide(double dividend, double divisor, string what)
    {
        var quotient = dividend / divisor;
        if (double.IsFinite(quotient) && Math.FusedMultiplyAdd(quotient, divisor, -dividend) != 0)
        {
            Require(false, $"{what} is not dyadic");
        }

        return quotient;
    }

    /// <summary>A time in ticks; an infinite one never comes.</summary>
    public long Ticks(double seconds, string what)
    {
        if (double.IsPositiveInfinity(seconds))
        {
            return Never;
        }

        var ticks = seconds / DtS;
        Require(ticks == Math.Floor(ticks) && Math.Abs(ticks) <= 1e9, $"{what} is not on the grid");
        return (long)Math.Round(ticks);
    }

    /// <summary>A rate per second as an amount per tick.</summary>
    public double PerTick(double ratePerS, string what)
    {
        var amount = ratePerS * DtS;
        Require(
            amount / _finest == Math.Floor(amount / _finest) && Math.Abs(amount) <= 1e12,
            $"{what} does not move by a short dyadic amount per tick");
        return amount;
    }

    /// <summary>A tick as a time in seconds, exactly.</summary>
    public double Seconds(long ticks) => ticks * DtS;
}
