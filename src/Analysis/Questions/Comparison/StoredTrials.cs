using System.Runtime.CompilerServices;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Comparison;

/// <summary>A sweep's finished parts, in ascending order.</summary>
internal sealed record StoredParts(ResultsLayout Layout, SweepConfig Config, IReadOnlyList<PartReceipt> Parts);

/// <summary>
/// The trials of one part of a sweep, by version and stored scenario. Each thread needs its own, and reuses it for one part after another.
/// <paramref name="outcomes"/> are the outcome columns that both sweeps have.
/// </summary>
internal sealed class StoredTrials(StoredParts sweep, RowScan scan, RowColumn[] outcomes) : IRowSink
{
    private static readonly RowColumn[] _columns =
    [
        RowColumns.Ended, RowColumns.Path, RowColumns.Explicit,
        RowColumns.LostEntries, RowColumns.LeakedEntries,
        RowColumns.RecoveryS, RowColumns.WorstRecoveryS,
        RowColumns.BlockedS, RowColumns.UnavailableS,
        RowColumns.TransferredBytes, RowColumns.WalPeakBytes,
        RowColumns.Rebuilds, RowColumns.Promotions,
    ];

    private readonly ScanFile _reader = new(scan, _columns) { ChecksAllColumns = true };
    private readonly ScanFile _hashingReader = new(scan, [.. _columns.Union(outcomes)]) { ChecksAllColumns = true };
    private readonly int _versions = sweep.Config.Protocols.Count;
    private StoredTrial[] _trials = [];
    private ulong[] _hashes = [];
    private bool _hasHashes;
    private int _part = -1, _rows;

    /// <summary>The memory that the sweep's largest part takes.</summary>
    public static long BytesFor(StoredParts sweep) => sweep.Parts.Max(part => part.Rows) * (Unsafe.SizeOf<StoredTrial>() + sizeof(ulong));

    /// <summary>Opens the first part, which every other must match.</summary>
    public static RowScan Open(StoredParts sweep)
    {
        List<string> files = [.. sweep.Parts.Select(part => sweep.Layout.RowsPath(part.Part))];
        var scan = StorageException.Guard(files[0], () => RowScan.Open(files));
        return scan.Schema.Protocols.SequenceEqual(sweep.Config.Protocols.Select(version => version.Name))
            ? scan
            : throw new ParquetFormatException($"{files[0]}: expected the versions of this sweep, found those of another");
    }

    /// <summary>Reads a part, given its place among the finished ones, unless it is the part read last.</summary>
    public void Load(int part, bool needsHashes, CancellationToken stop)
    {
        if (part == _part && (_hasHashes || !needsHashes))
        {
            return;
        }

        var receipt = sweep.Parts[part];
        if (_trials.Length < receipt.Rows)
        {
            (_trials, _hashes) = (new StoredTrial[receipt.Rows], new ulong[receipt.Rows]);
        }

        (_part, _rows, _hasHashes) = (part, 0, needsHashes);
        var reader = needsHashes ? _hashingReader : _reader;
        var found = StorageException.Guard(scan.Files[part], () => reader.Read(part, this, () => !stop.IsCancellationRequested));
        stop.ThrowIfCancellationRequested();
        if (found.Rows != receipt.Rows || found.First < receipt.FirstScenario || found.Last >= receipt.EndScenario)
        {
            throw OtherScenarios();
        }
    }

    /// <summary>One version's trials in a range of the loaded part.</summary>
    public TrialColumn In(SharedRange range, ProtocolVersion version)
    {
        var storedBefore = (range.FirstScenario - sweep.Parts[_part].FirstScenario) / range.Step;
        var row = (int)(storedBefore * _versions) + sweep.Config.Protocols.ToList().IndexOf(version);
        return new(_trials.AsSpan(row), _hasHashes ? _hashes.AsSpan(row) : [], _versions);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Take(RowCursor batch)
    {
        if (batch.RowCount > _trials.Length - _rows)
        {
            throw OtherScenarios();
        }

        var (ended, paths, isExplicit) = (batch[0].Bytes, batch[1].Bytes, batch[2].Bytes);
        var (lost, returned) = (batch[3].Int64s, batch[4].Int64s);
        var (recoveryS, slowestS) = (batch[5].Doubles, batch[6].Doubles);
        var (blockedS, unavailableS) = (batch[7].Doubles, batch[8].Doubles);
        var (sentBytes, walBytes) = (batch[9].Doubles, batch[10].Doubles);
        var (rebuilds, promotions) = (batch[11].Int32s, batch[12].Int32s);
        var trials = _trials.AsSpan(_rows, batch.RowCount);
        for (var row = 0; row < trials.Length; row++)
        {
            ref var trial = ref trials[row];
            trial.RecoveryS = recoveryS[row];
            trial.SlowestS = double.IsNaN(slowestS[row]) ? 0 : slowestS[row];
            trial.WithoutWritesS = unavailableS[row] + blockedS[row];
            trial.SentBytes = sentBytes[row];
            trial.WalPeakBytes = walBytes[row];
            trial.MayBeStuck = StoredTrial.MayBeStuckAfter((Ending)ended[row], trial.WithoutWritesS);
            trial.LostEntries = lost[row];
            trial.ReturnedEntries = returned[row];
            trial.Rebuilds = rebuilds[row];
            trial.HasFailover = promotions[row] > 0;
            trial.Marks = TrialMarks.MarksOf(OutcomeKinds.Of((Ending)ended[row], (RecoveryPath)paths[row], isExplicit: true))
                | (isExplicit[row] == 0 ? Marks.Accidental : Marks.None)
                | (returned[row] > 0 ? Marks.ReturnedWrites : Marks.None)
                | (lost[row] > 0 ? Marks.LostWrites : Marks.None);
        }

        if (_hasHashes)
        {
            OutcomeHash.Fill(_hashes.AsSpan(_rows, batch.RowCount), batch, outcomes.Length);
        }

        _rows += batch.RowCount;
    }

    private ParquetFormatException OtherScenarios() => new($"{scan.Files[_part]}: expected the scenarios of its receipt, found others");
}
