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
/// The marks and recovery times of one part of a sweep, by version and stored scenario. Each thread needs its own, and reuses it for one
/// part after another.
/// </summary>
internal sealed class StoredTrials(StoredParts sweep, RowScan scan) : IRowSink
{
    private static readonly RowColumn[] _columns =
        [RowColumns.Ended, RowColumns.Path, RowColumns.Explicit, RowColumns.LostEntries, RowColumns.LeakedEntries, RowColumns.RecoveryS];

    private readonly ScanFile _reader = new(scan, _columns);
    private readonly int _versions = sweep.Config.Protocols.Count;
    private Marks[] _marks = [];
    private double[] _recoveryS = [];
    private int _part = -1, _rows;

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
    public void Load(int part, CancellationToken stop)
    {
        if (part == _part)
        {
            return;
        }

        var receipt = sweep.Parts[part];
        if (_marks.Length < receipt.Rows)
        {
            (_marks, _recoveryS) = (new Marks[receipt.Rows], new double[receipt.Rows]);
        }

        (_part, _rows) = (part, 0);
        var found = StorageException.Guard(scan.Files[part], () => _reader.Read(part, this, () => !stop.IsCancellationRequested));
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
        return new(_marks.AsSpan(row), _recoveryS.AsSpan(row), _versions);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Take(RowCursor batch)
    {
        if (batch.RowCount > _marks.Length - _rows)
        {
            throw OtherScenarios();
        }

        var (ended, paths, isExplicit) = (batch[0].Bytes, batch[1].Bytes, batch[2].Bytes);
        var (lost, returned, recoveryS) = (batch[3].Int64s, batch[4].Int64s, batch[5].Doubles);
        var marks = _marks.AsSpan(_rows, batch.RowCount);
        for (var row = 0; row < marks.Length; row++)
        {
            marks[row] = FiveMeasures.MarksOf(Fates.Of((Ending)ended[row], (RecoveryPath)paths[row], isExplicit: true))
                | (isExplicit[row] == 0 ? Marks.Accidental : Marks.None)
                | (returned[row] > 0 ? Marks.ReturnedWrites : Marks.None)
                | (lost[row] > 0 ? Marks.LostWrites : Marks.None);
        }

        recoveryS.AsSpan(0, batch.RowCount).CopyTo(_recoveryS.AsSpan(_rows));
        _rows += batch.RowCount;
    }

    private ParquetFormatException OtherScenarios() => new($"{scan.Files[_part]}: expected the scenarios of its receipt, found others");
}

/// <summary>One version's trials in consecutive stored scenarios.</summary>
internal readonly ref struct TrialColumn(ReadOnlySpan<Marks> marks, ReadOnlySpan<double> recoveryS, int step)
{
    private readonly ReadOnlySpan<Marks> _marks = marks;
    private readonly ReadOnlySpan<double> _recoveryS = recoveryS;

    public Marks MarksAt(int index) => _marks[index * step];

    /// <summary>NaN if the trial has no recovery time.</summary>
    public double RecoverySAt(int index) => _recoveryS[index * step];
}
