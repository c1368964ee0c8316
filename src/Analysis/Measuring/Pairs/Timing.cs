using System.Runtime.CompilerServices;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Pairs;

/// <summary>The recovery times that <see cref="Margins"/> compares.</summary>
internal static class Timings
{
    /// <summary>The time of a first recovery: +∞ if it never ended, and 0 if the trial needed none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double TimeOf(double recoveryS, OutcomeKind kind) =>
        !double.IsNaN(recoveryS) ? recoveryS : kind == OutcomeKind.NotRecovered ? double.PositiveInfinity : 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double TimeOf(TrialBatch batch, int row) => TimeOf(batch.RecoveryS[row], TrialKind.OutcomeOf(batch.Kinds[row]));
}
