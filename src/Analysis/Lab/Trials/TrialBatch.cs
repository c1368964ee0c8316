using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Trials;

/// <summary>
/// Scenarios and their trials, stored by column. Counting a column at a time is twice as fast as a trial at a time.
/// <para>Protocol p of scenario s is at index s × protocols + p. Filling allocates nothing.</para>
/// </summary>
internal sealed class TrialBatch
{
    /// <summary>Scenarios per batch. A running sweep uses larger batches.</summary>
    public const int Capacity = 512;

    private static readonly byte[] _fates = OutcomesByColumns();

    // Only measures read these columns.
    private readonly double[] _walPeakBytes, _rebuilds, _promotions, _worstRecoveryS, _sentBytes;
    private readonly byte[] _paths;
    private readonly bool[] _areExplicit;

    /// <summary>False while the failover columns are known to be all zeros. Never reset, because clearing keeps old values.</summary>
    private bool _writesFailover;

    /// <summary><paramref name="variedCount"/> values vary between scenarios, including a drawn durability mode.</summary>
    internal TrialBatch(int protocolCount, int variedCount, int capacity = Capacity, int ownCount = 0)
    {
        ProtocolCount = protocolCount;
        (FirstOutageS, Modes) = (new double[capacity], new Durability[capacity]);
        Ordinals = new long[capacity];
        Varied = [.. Enumerable.Range(0, variedCount).Select(_ => new double[capacity])];
        double[] Numbers() => new double[protocolCount * capacity];
        Own = [.. Enumerable.Range(0, ownCount).Select(_ => Numbers())];
        (Kinds, Causes) = (new byte[protocolCount * capacity], new byte[protocolCount * capacity]);
        (_paths, _areExplicit) = (new byte[protocolCount * capacity], new bool[protocolCount * capacity]);
        Endings = new Ending[protocolCount * capacity];
        Columns = new()
        {
            [RowColumns.BacklogEntries] = BacklogEntries = Numbers(),
            [RowColumns.RecoveryS] = RecoveryS = Numbers(),
            [RowColumns.BlockedS] = BlockedS = Numbers(),
            [RowColumns.UnavailableS] = UnavailableS = Numbers(),
            [RowColumns.ExposedS] = ExposedS = Numbers(),
            [RowColumns.WalPinnedByteS] = PinnedByteS = Numbers(),
            [RowColumns.LostEntries] = LostEntries = Numbers(),
            [RowColumns.LeakedEntries] = LeakedEntries = Numbers(),
            [RowColumns.WalPeakBytes] = _walPeakBytes = Numbers(),
            [RowColumns.Rebuilds] = _rebuilds = Numbers(),
            [RowColumns.Promotions] = _promotions = Numbers(),
            [RowColumns.WorstRecoveryS] = _worstRecoveryS = Numbers(),
            [RowColumns.TransferredBytes] = _sentBytes = Numbers(),
        };
    }

    internal TrialBatch(SweepConfig config, int capacity = Capacity)
        : this(config.Protocols.Count, config.Specs.VariedCount(config.Durability), capacity, config.OwnParameters.Count)
    {
    }

    public int ProtocolCount { get; }

    /// <summary>How many scenarios are in the batch, 0…<see cref="Capacity"/>.</summary>
    public int ScenarioCount { get; set; }

    public int TrialCount => ScenarioCount * ProtocolCount;

    /// <summary>Length of the first outage in seconds, by scenario.</summary>
    public double[] FirstOutageS { get; }

    /// <summary>Durability mode, by scenario.</summary>
    public Durability[] Modes { get; }

    /// <summary>The values of each varying parameter, by scenario.</summary>
    public double[][] Varied { get; }

    /// <summary>Each trial's outcome and flags, packed by <see cref="TrialKind"/>.</summary>
    public byte[] Kinds { get; }

    /// <summary>The <see cref="Cause"/> that decided the first recovery.</summary>
    public byte[] Causes { get; }

    public double[] BacklogEntries { get; }

    public double[] RecoveryS { get; }

    public double[] BlockedS { get; }

    public double[] ExposedS { get; }

    public double[] PinnedByteS { get; }

    public double[] LostEntries { get; }

    public double[] LeakedEntries { get; }

    /// <summary>The values of each of <see cref="SweepConfig.OwnParameters"/>, by trial.</summary>
    internal double[][] Own { get; }

    internal double[] UnavailableS { get; }

    /// <summary><see cref="Outcome.Ended"/>.</summary>
    internal Ending[] Endings { get; }

    /// <summary>By scenario: <see cref="WeatherSummary.Ordinal"/>.</summary>
    internal long[] Ordinals { get; }

    /// <summary>The numeric row columns, with their values by trial.</summary>
    internal Dictionary<RowColumn, double[]> Columns { get; }

    /// <summary>The <see cref="Columns"/> that only measures read.</summary>
    internal static RowColumn[] OfMeasures { get; } =
        [RowColumns.WalPeakBytes, RowColumns.Rebuilds, RowColumns.Promotions, RowColumns.WorstRecoveryS, RowColumns.TransferredBytes];

    /// <summary>A row column that holds names or flags, with its codes by trial.</summary>
    internal ReadOnlySpan<byte> CodesOf(RowColumn column) => column switch
    {
        _ when column == RowColumns.Ended => MemoryMarshal.AsBytes(Endings.AsSpan()),
        _ when column == RowColumns.Explicit => MemoryMarshal.AsBytes(_areExplicit.AsSpan()),
        _ when column == RowColumns.Path => _paths,
        _ when column == RowColumns.Reason => Causes,
        _ => throw new ArgumentException($"a batch lacks the column {column.Name}", nameof(column)),
    };

    public void Clear() => ScenarioCount = 0;

    internal int ScenarioCapacity => Modes.Length;

    internal bool HasRoomFor(int scenarios) => ScenarioCount + scenarios < Modes.Length;

    /// <summary>Adds scenarios with all their trials. Of <see cref="Varied"/>, it fills only <paramref name="variedIndexes"/>.</summary>
    internal void AddScenarios(in SimulatedScenarios scenarios, ModeOfScenario mode, ReadOnlySpan<int> variedIndexes)
    {
        SetTrials(TrialCount, scenarios.Outcomes);
        new Fields<WeatherSummary>(scenarios.Weather, ScenarioCount).Copy(in scenarios.Weather[0].FirstOutageS, FirstOutageS);
        foreach (var index in variedIndexes)
        {
            scenarios.CopyVaried(index, Varied[index].AsSpan(ScenarioCount));
        }

        for (var index = 0; index < Own.Length; index++)
        {
            scenarios.CopyOwn(index, Own[index].AsSpan(TrialCount));
        }

        for (var index = 0; index < scenarios.Count; index++)
        {
            Modes[ScenarioCount + index] = mode.Of(scenarios.VariedOf(index));
            Ordinals[ScenarioCount + index] = scenarios.Weather[index].Ordinal;
        }

        ScenarioCount += scenarios.Count;
    }

    internal void SetTrials(int row, ReadOnlySpan<Outcome> outcomes)
    {
        CopyNumbers(row, outcomes);
        DeriveColumns(row, outcomes);
        if (_writesFailover)
        {
            var fields = new Fields<Outcome>(outcomes, row);
            ref readonly var first = ref outcomes[0];
            fields.Copy(in first.UnavailableS, UnavailableS);
            fields.Copy(in first.LostEntries, LostEntries);
            fields.Copy(in first.LeakedEntries, LeakedEntries);
            for (var index = 0; index < outcomes.Length; index++)
            {
                _promotions[row + index] = outcomes[index].Promotions;
            }
        }
    }

    /// <summary>For so few columns, one pass over the outcomes is faster than one for each.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void CopyNumbers(int row, ReadOnlySpan<Outcome> outcomes)
    {
        var count = outcomes.Length;
        Span<double> backlogs = RowsOf(BacklogEntries), recoveryS = RowsOf(RecoveryS), blockedS = RowsOf(BlockedS);
        Span<double> exposedS = RowsOf(ExposedS), pinned = RowsOf(PinnedByteS), walBytes = RowsOf(_walPeakBytes);
        Span<double> rebuilds = RowsOf(_rebuilds), worstS = RowsOf(_worstRecoveryS), sentBytes = RowsOf(_sentBytes);
        for (var index = 0; index < count; index++)
        {
            ref readonly var outcome = ref outcomes[index];
            (backlogs[index], recoveryS[index], blockedS[index]) = (outcome.BacklogEntries, outcome.RecoveryS, outcome.BlockedS);
            (exposedS[index], pinned[index], walBytes[index]) = (outcome.ExposedS, outcome.WalPinnedByteS, outcome.WalPeakBytes);
            (rebuilds[index], worstS[index], sentBytes[index]) = (outcome.Rebuilds, outcome.WorstRecoveryS, outcome.TransferredBytes);
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        Span<double> RowsOf(double[] column)
        {
            var rows = column.AsSpan(row, count);
            Prefetch.NextBlock<double>(rows);
            return rows;
        }
    }

    private void DeriveColumns(int row, ReadOnlySpan<Outcome> outcomes)
    {
        var count = outcomes.Length;
        Span<byte> kinds = Kinds.AsSpan(row, count), causes = Causes.AsSpan(row, count), paths = _paths.AsSpan(row, count);
        var endings = Endings.AsSpan(row, count);
        var areExplicit = _areExplicit.AsSpan(row, count);
        for (var index = 0; index < count; index++)
        {
            ref readonly var outcome = ref outcomes[index];
            var isUnsafe = false;
            if (outcome.ShowsFailover)
            {
                (_writesFailover, isUnsafe) = (true, outcome.LostEntries > 0 || outcome.LeakedEntries > 0);
            }

            var outcomeKind = (OutcomeKind)_fates[PlaceOf((byte)outcome.Ended, (byte)outcome.Path, outcome.Explicit)];
            kinds[index] = TrialKind.Of(outcomeKind, outcome.Explicit, outcome.NeedlessRebuild, outcome.Aborts > 0, isUnsafe);
            (causes[index], paths[index]) = ((byte)Engine.Causes.NumberOf(outcome.Reason), (byte)outcome.Path);
            (endings[index], areExplicit[index]) = (outcome.Ended, outcome.Explicit);
        }
    }

    /// <summary>Sets the kind, path and ending of a trial that was read from a row. Its numbers must already be set.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void SetKind(int row, byte ended, byte path, bool isExplicit, bool isNeedlessRebuild, bool isAborted)
    {
        var outcomeKind = (OutcomeKind)_fates[PlaceOf(ended, path, isExplicit)];
        Kinds[row] = TrialKind.Of(outcomeKind, isExplicit, isNeedlessRebuild, isAborted, LostEntries[row] > 0 || LeakedEntries[row] > 0);
        (_paths[row], Endings[row], _areExplicit[row]) = (path, (Ending)ended, isExplicit);
    }

    private static int PlaceOf(byte ended, byte path, bool isExplicit) => (((ended << 3) | path) << 1) | (isExplicit ? 1 : 0);

    /// <summary>A lookup table for <see cref="OutcomeKinds.Of(Ending, RecoveryPath, bool)"/>.</summary>
    private static byte[] OutcomesByColumns()
    {
        var outcomeKinds = new byte[8 * 8 * 2];
        foreach (var (ended, path) in Enum.GetValues<Ending>()
            .SelectMany(ended => Enum.GetValues<RecoveryPath>().Select(path => (ended, path))))
        {
            outcomeKinds[PlaceOf((byte)ended, (byte)path, false)] = (byte)OutcomeKinds.Of(ended, path, isExplicit: false);
            outcomeKinds[PlaceOf((byte)ended, (byte)path, true)] = (byte)OutcomeKinds.Of(ended, path, isExplicit: true);
        }

        return outcomeKinds;
    }
}

/// <summary>Packs a trial's outcome and four flags into one byte, so that one counter per value counts all five at once.</summary>
internal static class TrialKind
{
    public const int Count = 1 << 6;

    /// <summary>Number of values that maps count: the outcome, <see cref="NeedlessRebuild"/> and <see cref="Aborted"/>.</summary>
    public const int CountInCells = 1 << 4;

    public const int OutcomeMask = OutcomeKinds.Count - 1;

    /// <summary>The first recovery was a rebuild although catching up was faster.</summary>
    public const int NeedlessRebuild = 1 << 2;

    /// <summary>A catch-up or a rebuild was given up, and not because of a fault.</summary>
    public const int Aborted = 1 << 3;

    /// <summary>Every step followed a rule.</summary>
    public const int Explicit = 1 << 4;

    /// <summary>Acknowledged entries were lost, or excluded ones came back.</summary>
    public const int Unsafe = 1 << 5;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static byte Of(OutcomeKind outcomeKind, bool isExplicit, bool isNeedlessRebuild, bool isAborted, bool isUnsafe) =>
        (byte)((int)outcomeKind
        | If(isExplicit, Explicit) | If(isNeedlessRebuild, NeedlessRebuild) | If(isAborted, Aborted) | If(isUnsafe, Unsafe));

    public static OutcomeKind OutcomeOf(int kind) => (OutcomeKind)(kind & OutcomeMask);

    /// <summary>Multiplies to avoid a branch.</summary>
    private static int If(bool isSet, int bit) => (isSet ? 1 : 0) * bit;
}

internal sealed class ModeOfScenario(SweepConfig config)
{
    /// <summary>A drawn mode is the last varying value; −1 if the mode is constant.</summary>
    private readonly int _index = config.Durability.IsDrawn ? config.Specs.VariedCount(config.Durability) - 1 : -1;
    private readonly Durability _mode = config.Durability.Modes[0];

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Durability Of(ReadOnlySpan<double> varied) => _index < 0 ? _mode : (Durability)varied[_index];

    internal void Find(TrialBatch batch)
    {
        for (var scenario = 0; scenario < batch.ScenarioCount; scenario++)
        {
            batch.Modes[scenario] = _index < 0 ? _mode : (Durability)batch.Varied[_index][scenario];
        }
    }
}
