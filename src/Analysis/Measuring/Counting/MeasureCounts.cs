using System.Runtime.InteropServices;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Counting;

/// <summary>A share or a mean of the catalogue among a sweep's counts, by version and, if wanted, by durability mode.</summary>
internal sealed class MeasureCounts : CountGroup, IBatchCounts
{
    private readonly int _modeCount;
    private readonly Tally _tally;
    private readonly BatchBlock _block = new();
    private readonly int[] _groups = new int[BatchBlock.Capacity];

    public MeasureCounts(Measure measure, int protocolCount, bool isByMode = false)
    {
        Measure = measure;
        _modeCount = isByMode ? Enum.GetValues<Durability>().Length : 1;
        _tally = new([measure], protocolCount * _modeCount);
    }

    internal Measure Measure { get; }

    protected override IReadOnlyList<ICounts> Parts => [(ICounts)_tally[Measure]];

    /// <summary>The modes matter only if it counts by mode.</summary>
    internal Total TotalOf(int version, params IEnumerable<Durability> modes) =>
        _tally.Combine(_modeCount == 1 ? [version] : modes.Select(mode => (version * _modeCount) + (int)mode))[Measure].TotalOf();

    public void Add(TrialBatch batch)
    {
        var versions = batch.ProtocolCount;
        for (var first = 0; first < batch.ScenarioCount; first += BatchBlock.Capacity)
        {
            var modes = MemoryMarshal.AsBytes(batch.Modes.AsSpan(first, Math.Min(BatchBlock.Capacity, batch.ScenarioCount - first)));
            var areMixed = _modeCount > 1 && modes.ContainsAnyExcept(modes[0]);
            for (var version = 0; version < versions; version++)
            {
                _block.MoveTo(batch, (first * versions) + version, versions, modes.Length);
                if (!areMixed)
                {
                    _tally.Add(_block, (version * _modeCount) + (modes[0] % _modeCount));
                    continue;
                }

                for (var index = 0; index < modes.Length; index++)
                {
                    _groups[index] = (version * _modeCount) + modes[index];
                }

                _tally.Add(_block, _groups);
            }
        }
    }
}

/// <summary>Every so many trials of a <see cref="TrialBatch"/>. It has only the columns that a batch has.</summary>
internal sealed class BatchBlock() : TrialBlock(Capacity)
{
    public const int Capacity = 256;

    private TrialBatch _batch = null!;
    private int _first, _step;

    public void MoveTo(TrialBatch batch, int firstRow, int step, int count)
    {
        (_batch, _first, _step) = (batch, firstRow, step);
        Begin(count);
    }

    protected override bool TryLoad(TrialValue value, Span<double> column)
    {
        if (value.Column == RowColumns.Ended)
        {
            Gather<byte>(MemoryMarshal.AsBytes(_batch.Endings.AsSpan(_first)), _step, column);
        }
        else if (value.Column is not null)
        {
            Gather<double>(_batch.Columns[value.Column].AsSpan(_first), _step, column);
        }

        return value.Column is not null;
    }
}
