using System.Runtime.InteropServices;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>Splits a version's trials into groups. <c>Group</c> is a number below <c>Count</c>.</summary>
internal sealed record Grouping(TrialValue Group, int Count)
{
    public const int AfterCatchup = 0, AfterRebuild = 1;
    private const int _otherWay = 2;

    public static Grouping ByMode { get; } = new(TrialValues.Mode, Enum.GetValues<Durability>().Length);

    /// <summary>By the way of the first recovery. Best effort is in neither group, because it loses writes either way.</summary>
    public static Grouping ByWay { get; } = new(
        TrialValue.If(
            TrialValues.IsBestEffort | TrialValues.Takes(RecoveryPath.NoGap) | TrialValues.Takes(RecoveryPath.None), _otherWay,
            TrialValue.If(TrialValues.CopiesFirst, AfterRebuild, AfterCatchup)),
        _otherWay + 1);
}

/// <summary>A share or a mean of the catalogue among a sweep's counts, by version and, if wanted, in groups.</summary>
internal sealed class MeasureCounts(Measure measure, int protocolCount, Grouping? by = null) : CountGroup, IBatchCounts
{
    private readonly int _groupCount = by?.Count ?? 1;
    private readonly Tally _tally = new([measure], protocolCount * (by?.Count ?? 1));
    private readonly BatchBlock _block = new();
    private readonly int[] _groups = new int[BatchBlock.Capacity];

    internal Measure Measure => measure;

    internal Grouping? By => by;

    protected override IReadOnlyList<ICounts> Parts => [(ICounts)_tally[measure]];

    /// <summary>The modes matter only if it counts by mode.</summary>
    internal Total TotalOf(int version, params IEnumerable<Durability> modes) =>
        InGroups(version, by == Grouping.ByMode ? modes.Select(mode => (int)mode) : Enumerable.Range(0, _groupCount));

    internal Total InGroups(int version, params IEnumerable<int> groups) =>
        _tally.Combine(groups.Select(group => (version * _groupCount) + group))[measure].TotalOf();

    public void Add(TrialBatch batch)
    {
        for (var first = 0; first < batch.ScenarioCount; first += BatchBlock.Capacity)
        {
            for (var version = 0; version < protocolCount; version++)
            {
                _block.MoveTo(batch, version, first);
                Add(version);
            }
        }
    }

    private void Add(int version)
    {
        if (by is null)
        {
            _tally.Add(_block, version);
            return;
        }

        var groups = _block[by.Group];
        for (var index = 0; index < groups.Length; index++)
        {
            _groups[index] = (version * _groupCount) + double.ConvertToIntegerNative<int>(groups[index]);
        }

        _tally.Add(_block, _groups.AsSpan(0, groups.Length));
    }
}

/// <summary>One version's trials in some scenarios of a <see cref="TrialBatch"/>.</summary>
internal sealed class BatchBlock() : TrialBlock(Capacity)
{
    public const int Capacity = 256;

    private TrialBatch _batch = null!;
    private int _firstScenario, _firstRow;

    /// <summary>Takes as many scenarios as fit.</summary>
    public void MoveTo(TrialBatch batch, int version, int firstScenario)
    {
        (_batch, _firstScenario, _firstRow) = (batch, firstScenario, (firstScenario * batch.ProtocolCount) + version);
        Begin(Math.Min(Capacity, batch.ScenarioCount - firstScenario));
    }

    protected override bool TryLoad(TrialValue value, Span<double> column)
    {
        if (value == TrialValues.Mode)
        {
            Gather<byte>(MemoryMarshal.AsBytes(_batch.Modes.AsSpan(_firstScenario)), step: 1, column);
            return true;
        }

        if (value.Column is null)
        {
            return false;
        }

        if (_batch.Columns.TryGetValue(value.Column, out var numbers))
        {
            Gather<double>(numbers.AsSpan(_firstRow), _batch.ProtocolCount, column);
        }
        else
        {
            Gather<byte>(_batch.CodesOf(value.Column)[_firstRow..], _batch.ProtocolCount, column);
        }

        return true;
    }
}
