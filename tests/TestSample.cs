namespace WalSweep.Tests;

/// <summary>The size and seeds of a property test. They are small and fixed, unless <c>WALSWEEP_SEED</c> is set.</summary>
internal static class TestSample
{
    private static readonly string? _seed = Environment.GetEnvironmentVariable("WALSWEEP_SEED");

    /// <summary>Whether to go far beyond the full size, which takes all night.</summary>
    public static bool IsLong { get; } = Environment.GetEnvironmentVariable("WALSWEEP_LONG") == "1";

    public static bool IsFull { get; } = IsLong || !string.IsNullOrEmpty(_seed);

    /// <summary>Tests add this to their own seeds. So 0 gives the full size on the fixed seeds.</summary>
    public static int Seed { get; } = string.IsNullOrEmpty(_seed) ? 0 : int.Parse(_seed, CultureInfo.InvariantCulture);

    /// <summary>Only then may a test expect a share or a rare event. On new seeds, that would sometimes fail by chance.</summary>
    public static bool HasFixedSeeds => Seed == 0;

    public static int Size(int small, int full) => IsFull ? full : small;

    /// <summary>All cases at full size, and otherwise only those that pass the filter.</summary>
    public static IEnumerable<T> Cases<T>(IEnumerable<T> all, Func<T, bool> isInSmall) => IsFull ? all : all.Where(isInSmall);

    public static int Size(int small, int full, int longest) => IsLong ? longest : Size(small, full);
}
