using System.Runtime.CompilerServices;
using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;

namespace WalSweep.Questions.Comparison;

/// <summary>A sweep's finished parts, in ascending order.</summary>
internal sealed record StoredParts(ResultsLayout Layout, SweepConfig Config, IReadOnlyList<PartReceipt> Parts);

/// <summary>
/// The trials of one part of a sweep, by version and stored scenario. Each thread needs its own, and reuses it for one part after another.
/// <paramref name="outcomes"/> are the outcome columns that both sweeps have. Only <paramref name="versions"/> are kept.
/// </summary>
internal sealed class StoredTrials(StoredParts sweep, RowScan scan, RowColumn[] outcomes, List<ProtocolVersion> versions) : IRowSink
{
    /// <summary>Few enough for all their columns to stay in the CPU's caches.</summary>
    private const int _scenariosAtOnce = 512;

    /// <summary>A trial that ran out of events does not show whether its writes would have resumed.</summary>
    private static readonly TrialValue _mayBeStuck = TrialValues.IsStuck | Measure.OutOfEvents.Value!;

    private static readonly RowColumn[] _columns =
    [
        .. ComparedTotals.Measures.SelectMany(measure => measure.Value!.Columns).Union(
        [
            RowColumns.Ended, RowColumns.Path, RowColumns.Explicit, RowColumns.LostEntries, RowColumns.LeakedEntries, RowColumns.RecoveryS,
            RowColumns.WorstRecoveryS, RowColumns.BlockedS, RowColumns.UnavailableS, RowColumns.Rebuilds,
        ]),
    ];

    private readonly ScanFile _reader = new(scan, _columns) { ChecksAllColumns = true };
    private readonly ScanFile _hashingReader = new(scan, [.. _columns.Union(outcomes)]) { ChecksAllColumns = true };
    private readonly RowBlock _block = new(_columns);
    private readonly List<ProtocolVersion> _all = [.. sweep.Config.Protocols];
    private VersionRows[] _trials = [];
    private ulong[] _hashes = [];
    private bool _hasHashes;
    private int _part = -1, _rows;

    /// <summary>The memory that the sweep's largest part takes.</summary>
    public static long BytesFor(StoredParts sweep) => sweep.Parts.Max(part => part.Rows) * (VersionRows.BytesPerTrial + sizeof(ulong));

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
        if (_hashes.Length < receipt.Rows)
        {
            _trials = [.. _all.Select(version => new VersionRows(versions.Contains(version) ? receipt.Rows / _all.Count : 0))];
            _hashes = new ulong[receipt.Rows];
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
        var storedBefore = (int)((range.FirstScenario - sweep.Parts[_part].FirstScenario) / range.Step);
        var place = _all.IndexOf(version);
        return new(_trials[place], storedBefore, _hasHashes ? _hashes.AsSpan((storedBefore * _all.Count) + place) : [], _all.Count);
    }

    public void Take(RowCursor batch)
    {
        if (batch.RowCount > _hashes.Length - _rows)
        {
            throw OtherScenarios();
        }

        var (stored, scenarios) = (_rows / _all.Count, batch.RowCount / _all.Count);
        for (var first = 0; first < scenarios; first += _scenariosAtOnce)
        {
            foreach (var version in versions)
            {
                var place = _all.IndexOf(version);
                _block.MoveTo(batch, (first * _all.Count) + place, Math.Min(_scenariosAtOnce, scenarios - first), step: _all.Count);
                Keep(_trials[place], stored + first);
            }
        }

        if (_hasHashes)
        {
            OutcomeHash.Fill(_hashes.AsSpan(_rows, batch.RowCount), batch, outcomes.Length);
        }

        _rows += batch.RowCount;
    }

    private void Keep(VersionRows rows, int first)
    {
        KeepNumbers(rows.Trials.AsSpan(first, _block.Count));
        KeepFlags(rows.Trials.AsSpan(first, _block.Count));
        foreach (var (value, kept) in rows.Values)
        {
            _block[value].CopyTo(kept.AsSpan(first));
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void KeepNumbers(Span<StoredTrial> trials)
    {
        ReadOnlySpan<double> recoveryS = _block[TrialValues.FirstOrNeverS], slowestS = _block[TrialValues.SlowestS];
        ReadOnlySpan<double> withoutWritesS = _block[TrialValues.WithoutWritesS], rebuilds = _block[TrialValues.Rebuilds];
        ReadOnlySpan<double> lost = _block[TrialValues.LostEntries], returned = _block[TrialValues.LeakedEntries];
        for (var row = 0; row < trials.Length; row++)
        {
            ref var trial = ref trials[row];
            (trial.RecoveryS, trial.SlowestS, trial.WithoutWritesS) = (recoveryS[row], slowestS[row], withoutWritesS[row]);
            (trial.LostEntries, trial.ReturnedEntries) = ((float)lost[row], (float)returned[row]);
            trial.Rebuilds = double.ConvertToIntegerNative<int>(rebuilds[row]);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void KeepFlags(Span<StoredTrial> trials)
    {
        ReadOnlySpan<double> lost = _block[Measure.Lost.Value!], returned = _block[Measure.Leaked.Value!];
        ReadOnlySpan<double> stranded = _block[Measure.NotRecovered.Value!], rebuiltFirst = _block[Measure.FirstRebuilt.Value!];
        ReadOnlySpan<double> accidental = _block[Measure.NotExplicit.Value!], mayBeStuck = _block[_mayBeStuck];
        for (var row = 0; row < trials.Length; row++)
        {
            ref var trial = ref trials[row];
            trial.MayBeStuck = mayBeStuck[row] > 0;
            trial.Marks = If(lost[row], Marks.LostWrites) | If(returned[row], Marks.ReturnedWrites) | If(stranded[row], Marks.NotRecovered)
                | If(rebuiltFirst[row], Marks.Rebuilt) | If(accidental[row], Marks.Accidental);
        }

        static Marks If(double flag, Marks mark) => StoredTrial.If(flag > 0, mark);
    }

    private ParquetFormatException OtherScenarios() => new($"{scan.Files[_part]}: expected the scenarios of its receipt, found others");
}
