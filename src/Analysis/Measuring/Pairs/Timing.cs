using System.Runtime.CompilerServices;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Pairs;

/// <summary>When the first recovery ends under the second version of a pair, compared with the first.</summary>
internal enum Timing : byte
{
    AboutTheSame = 0,
    ClearlySooner = 1,
    ClearlyLater = 2,
}

/// <summary>Compares two recoveries by the rule of <see cref="Margins"/>.</summary>
internal static class Timings
{
    /// <summary>Compares two trials of a batch.</summary>
    internal static Timing Of(TrialBatch batch, int firstRow, int secondRow) => Of(TimeOf(batch, firstRow), TimeOf(batch, secondRow));

    /// <summary>Compares two times from <see cref="TimeOf(double, OutcomeKind)"/>, without a branch.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Timing Of(double firstS, double secondS) =>
        (Timing)((Margins.IsLonger(firstS, secondS) ? 1 : 0) + (2 * (Margins.IsLonger(secondS, firstS) ? 1 : 0)));

    /// <summary>The time of a first recovery: +∞ if it never ended, and 0 if the trial needed none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double TimeOf(double recoveryS, OutcomeKind kind) =>
        !double.IsNaN(recoveryS) ? recoveryS : kind == OutcomeKind.NotRecovered ? double.PositiveInfinity : 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double TimeOf(TrialBatch batch, int row) => TimeOf(batch.RecoveryS[row], TrialKind.OutcomeOf(batch.Kinds[row]));
}
