using System.Runtime.CompilerServices;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Comparison;

/// <summary>A version before a change, and the same or another version after it.</summary>
internal sealed record VersionPair(ProtocolVersion Before, ProtocolVersion After)
{
    public string Label => Before.Name == After.Name ? Before.Label : $"{Before.Label} → {After.Label}";
}

/// <summary>Counts how the same scenarios end before and after a change. The counts add up in any order.</summary>
internal sealed class PairedTrials(VersionPair versions)
{
    private const int _cells = FiveMeasures.Combinations * FiveMeasures.Combinations, _blockScenarios = 1024;

    /// <summary>By the marks before and after: the number of scenarios, and the first of them.</summary>
    private readonly long[] _counts = new long[_cells], _firstScenarios = [.. Enumerable.Repeat(long.MaxValue, _cells)];

    private readonly LogHistogram _beforeS = new(), _afterS = new();
    private readonly double[] _blockS = new double[2 * _blockScenarios];
    private long _neverBefore, _neverAfter, _withOtherTime;

    public VersionPair Versions => versions;

    public long Scenarios => _counts.Sum();

    /// <summary>The gravest measure that differs decides whether a scenario got worse or better.</summary>
    public long Worse => Count((before, after) => after > before);

    /// <inheritdoc cref="Worse"/>
    public long Better => Count((before, after) => after < before);

    /// <summary>Whether every scenario has the same five measures and the same recovery time.</summary>
    public bool IsIdentical => Worse + Better + _withOtherTime == 0;

    /// <summary>The recovery time after the change minus that before, where a scenario has both.</summary>
    public PairedDifferences Recovery { get; } = new();

    public long ClearlySooner { get; private set; }

    public long ClearlyLater { get; private set; }

    public SideTotals Before => TotalsOf(isCounted => Count((before, _) => isCounted(before)), _beforeS, _neverBefore);

    public SideTotals After => TotalsOf(isCounted => Count((_, after) => isCounted(after)), _afterS, _neverAfter);

    public static int CellOf(Marks before, Marks after) => ((int)before * FiveMeasures.Combinations) + (int)after;

    /// <summary>The scenarios whose marks before and after meet a condition.</summary>
    public long Count(Func<Marks, Marks, bool> isCounted) => CellsWith(isCounted).Sum(cell => _counts[cell]);

    /// <summary>The first scenario with a kind of change, and if possible with no graver one. There must be one.</summary>
    public long ExampleOf(KindOfChange kind)
    {
        var isGravestIn = CellsWith((before, after) => kind.IsBetween(before, after) && (int)(before ^ after) < 2 * (int)kind.Mark);
        var cells = isGravestIn.Count > 0 ? isGravestIn : CellsWith(kind.IsBetween);
        return cells.Min(cell => _firstScenarios[cell]);
    }

    public void Add(TrialColumn before, TrialColumn after, SharedRange range)
    {
        Span<long> unusedCounts = stackalloc long[4];
        for (var first = 0; first < range.Count; first += _blockScenarios)
        {
            var count = Math.Min(_blockScenarios, range.Count - first);
            AddBlock(before, after, range, first, count);
            var timesS = _blockS.AsSpan(0, 2 * count);
            _beforeS.AddEvery(2, timesS);
            _afterS.AddEvery(2, timesS[1..]);
            Recovery.AddRows(timesS, columns: 2, v: 1, w: 0, unusedCounts);
        }
    }

    public void Merge(PairedTrials other)
    {
        for (var cell = 0; cell < _cells; cell++)
        {
            _counts[cell] += other._counts[cell];
            _firstScenarios[cell] = Math.Min(_firstScenarios[cell], other._firstScenarios[cell]);
        }

        _beforeS.Merge(other._beforeS);
        _afterS.Merge(other._afterS);
        Recovery.Merge(other.Recovery);
        _neverBefore += other._neverBefore;
        _neverAfter += other._neverAfter;
        _withOtherTime += other._withOtherTime;
        ClearlySooner += other.ClearlySooner;
        ClearlyLater += other.ClearlyLater;
    }

    private static double TimeOrNeverS(double recoveryS, Marks marks) =>
        Timings.TimeOf(recoveryS, (marks & Marks.NotRecovered) != 0 ? Fate.NotRecovered : Fate.CaughtUp);

    /// <summary>Also leaves the block's recovery times in <see cref="_blockS"/>, in pairs.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddBlock(TrialColumn before, TrialColumn after, SharedRange range, int first, int count)
    {
        for (var index = first; index < first + count; index++)
        {
            var (marksBefore, marksAfter) = (before.MarksAt(index), after.MarksAt(index));
            var cell = CellOf(marksBefore, marksAfter);
            _counts[cell]++;
            _firstScenarios[cell] = Math.Min(_firstScenarios[cell], range.ScenarioAt(index));

            var place = 2 * (index - first);
            (_blockS[place], _blockS[place + 1]) = (before.RecoverySAt(index), after.RecoverySAt(index));
            var (beforeS, afterS) = (TimeOrNeverS(_blockS[place], marksBefore), TimeOrNeverS(_blockS[place + 1], marksAfter));
            _neverBefore += double.IsPositiveInfinity(beforeS) ? 1 : 0;
            _neverAfter += double.IsPositiveInfinity(afterS) ? 1 : 0;
            _withOtherTime += beforeS != afterS ? 1 : 0;
            ClearlySooner += Clearly.IsLonger(beforeS, afterS) ? 1 : 0;
            ClearlyLater += Clearly.IsLonger(afterS, beforeS) ? 1 : 0;
        }
    }

    private List<int> CellsWith(Func<Marks, Marks, bool> isWanted) =>
    [
        .. Enumerable.Range(0, _cells).Where(cell =>
            _counts[cell] > 0 && isWanted((Marks)(cell / FiveMeasures.Combinations), (Marks)(cell % FiveMeasures.Combinations))),
    ];

    private SideTotals TotalsOf(Func<Func<Marks, bool>, long> count, LogHistogram recoveryS, long never)
    {
        long CountOf(Fate fate) => count(marks => FiveMeasures.FateOf(marks) == fate);
        var recoveries = new AllRecoveries(recoveryS.Count, CountOf(Fate.NotRecovered), Scenarios) { WithoutTime = never };
        return new(CountOf, count(FiveMeasures.IsUnsafe), recoveryS, recoveries);
    }
}
