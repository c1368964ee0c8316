using System.Runtime.CompilerServices;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>A sweep keeps the numbers of such scenarios, because it may not store their rows. Receipts depend on this order.</summary>
internal enum RareFailure
{
    /// <summary>Its size is the number of entries.</summary>
    LostWrites,

    /// <summary>Discarded writes come back. Its size is the number of entries.</summary>
    ReturnedWrites,

    /// <summary>Acknowledged data is on fewer disks than promised. Its size is for how many seconds.</summary>
    TooFewCopies,

    /// <summary>The trial ends without a primary. Its size is the seconds without one.</summary>
    NoPrimary,

    /// <summary>The outcome is <see cref="OutcomeKind.NotRecovered"/>. Its size is the seconds without writes.</summary>
    NoRecovery,
}

/// <summary>The cases of each <see cref="RareFailure"/> in some trials of one version.</summary>
internal sealed class VersionFailures : CountGroup
{
    private readonly FailureCases[] _cases = Array.ConvertAll(Enum.GetValues<RareFailure>(), _ => new FailureCases());

    protected override IReadOnlyList<ICounts> Parts => _cases;

    internal FailureCases this[RareFailure failure] => _cases[(int)failure];

    /// <summary>A quick test, which most trials fail. Only the others need <see cref="Add"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static bool HasAny(int kind, double exposedS) =>
        ((kind & TrialKind.Unsafe) != 0) | (TrialKind.OutcomeOf(kind) == OutcomeKind.NotRecovered) | (exposedS > 0);

    internal void Add(TrialBatch batch, int row, long ordinal)
    {
        var kind = batch.Kinds[row];
        if ((kind & TrialKind.Unsafe) != 0)
        {
            AddIf(Measure.Lost.Value!.In(batch, row) > 0, RareFailure.LostWrites, batch.LostEntries[row]);
            AddIf(Measure.Leaked.Value!.In(batch, row) > 0, RareFailure.ReturnedWrites, batch.LeakedEntries[row]);
        }

        AddIf(batch.ExposedS[row] > 0, RareFailure.TooFewCopies, batch.ExposedS[row]);
        AddIf(batch.Endings[row] == Ending.Unavailable, RareFailure.NoPrimary, batch.UnavailableS[row]);
        if (TrialKind.OutcomeOf(kind) == OutcomeKind.NotRecovered)
        {
            this[RareFailure.NoRecovery].Add(ordinal, TrialValues.WithoutWritesS.In(batch, row));
        }

        void AddIf(bool hasFailed, RareFailure failure, double size)
        {
            if (hasFailed)
            {
                this[failure].Add(ordinal, size);
            }
        }
    }
}

/// <summary>A sweep's <see cref="VersionFailures"/>. Each durability mode has its own, or best effort would hide the others.</summary>
internal sealed class RareCounts(int protocolCount) : CountGroup, IBatchCounts
{
    private static readonly int _modeCount = Enum.GetValues<Durability>().Length;

    private readonly VersionFailures[] _failures = [.. Enumerable.Range(0, protocolCount * _modeCount).Select(_ => new VersionFailures())];

    protected override IReadOnlyList<ICounts> Parts => _failures;

    internal VersionFailures FailuresOf(int version, IEnumerable<Durability> modes)
    {
        var sum = new VersionFailures();
        foreach (var mode in modes)
        {
            sum.AddSaved(_failures[(version * _modeCount) + (int)mode].Save());
        }

        return sum;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialBatch batch)
    {
        var kinds = batch.Kinds.AsSpan(0, batch.TrialCount);
        var exposedS = batch.ExposedS.AsSpan(0, kinds.Length);
        for (var row = 0; row < kinds.Length; row++)
        {
            if (VersionFailures.HasAny(kinds[row], exposedS[row]))
            {
                var (scenario, version) = Math.DivRem(row, protocolCount);
                _failures[(version * _modeCount) + (int)batch.Modes[scenario]].Add(batch, row, batch.Ordinals[scenario]);
            }
        }
    }
}
