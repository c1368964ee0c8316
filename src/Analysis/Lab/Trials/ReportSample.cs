using System.Numerics;

namespace WalSweep.Analysis.Trials;

/// <summary>
/// How many of a sweep's first scenarios every experiment of its report uses. The sizes are powers of two, because so many scenarios are
/// spread most evenly.
/// </summary>
internal static class ReportSample
{
    /// <summary>Enough to know a share of 3 % to within a tenth of itself, even with random sampling.</summary>
    internal const int Usual = 1 << 14;

    /// <summary>A search finds its way on this many.</summary>
    internal const int Glanced = 1 << 11;

    /// <summary>A long sweep gets one scenario for this many of its own, up to the most.</summary>
    private const int _sweptPerSampled = 100, _most = 1 << 18;

    /// <summary>Under all shown versions together. A report runs over a hundred experiments, which take a minute at this length.</summary>
    private const long _mostEventsPerScenario = 2_000;

    internal static int WantedFor(long swept) => (int)Math.Min(swept, PowerOfTwoWithin(Math.Clamp(swept / _sweptPerSampled, Usual, _most)));

    /// <summary>The sweep must end where it has got to. Very long trials shrink the sample.</summary>
    internal static int SizeOf(SweepConfig sweep, CancellationToken stop) => Affordable(sweep, WantedFor(sweep.Count), stop);

    internal static int Affordable(SweepConfig config, int wanted, CancellationToken stop)
    {
        var affordable = WorkBudget.ScenariosOf(config, wanted, _mostEventsPerScenario * Math.Max(wanted, Usual), stop);
        return affordable < wanted ? PowerOfTwoWithin(affordable) : wanted;
    }

    private static int PowerOfTwoWithin(long count) => 1 << BitOperations.Log2((ulong)count);
}
