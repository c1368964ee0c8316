using System.Runtime.CompilerServices;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Comparison;

/// <summary>A version before a change, and the same or another version after it.</summary>
internal sealed record VersionPair(ProtocolVersion Before, ProtocolVersion After)
{
    public string Label => Before.Name == After.Name ? Before.Label : $"{Before.Label} → {After.Label}";
}

/// <summary>Counts how the same scenarios end before and after a change. The counts add up in any order.</summary>
internal sealed class PairedTrials(VersionPair versions)
{
    private const int _cells = TrialMarks.Combinations * TrialMarks.Combinations, _blockScenarios = 1024;

    /// <summary>By the marks before and after: the number of scenarios, and the first of them.</summary>
    private readonly long[] _counts = new long[_cells], _firstScenarios = [.. Enumerable.Repeat(long.MaxValue, _cells)];

    private readonly LogHistogram _beforeS = new(), _afterS = new();
    private readonly double[] _blockS = new double[2 * _blockScenarios];
    private long _neverBefore, _neverAfter;

    public VersionPair Versions => versions;

    public long Scenarios => _counts.Sum();

    /// <summary>The gravest measure that differs decides whether a scenario got worse or better.</summary>
    public long Worse => Count(TrialMarks.GetsWorse);

    /// <inheritdoc cref="Worse"/>
    public long Better => Count((before, after) => TrialMarks.GetsWorse(after, before));

    /// <summary>Whether every outcome column is equal in every scenario. While it is, <see cref="Add"/> needs hashes.</summary>
    public bool IsIdentical => FirstDifferent == long.MaxValue;

    /// <summary>The first scenario in which any outcome column differs.</summary>
    public long FirstDifferent { get; private set; } = long.MaxValue;

    /// <summary>The marks miss these, since they only say whether writes are lost and how the first recovery went.</summary>
    public List<GrownHarm> GrownHarms { get; } =
    [
        new(Marks.LostWrites, "more lost writes"),
        new(Marks.ReturnedWrites, "more returned writes"),
        new(Marks.Rebuilt, "more rebuilds"),
    ];

    /// <summary>The scenarios whose writes may be stuck on both sides.</summary>
    public long UncomparedPauses { get; private set; }

    public ComparedTotals MeasuresBefore { get; } = new();

    public ComparedTotals MeasuresAfter { get; } = new();

    /// <summary>The recovery time after the change minus that before, where a scenario has both.</summary>
    public TimeDifferences Recovery { get; } = new();

    public long ClearlySooner { get; private set; }

    public long ClearlyLater { get; private set; }

    public SideTotals Before => TotalsOf(isCounted => Count((before, _) => isCounted(before)), _beforeS, _neverBefore);

    public SideTotals After => TotalsOf(isCounted => Count((_, after) => isCounted(after)), _afterS, _neverAfter);

    public static int CellOf(Marks before, Marks after) => ((int)before * TrialMarks.Combinations) + (int)after;

    /// <summary>The scenarios whose marks before and after meet a condition.</summary>
    public long Count(Func<Marks, Marks, bool> isCounted) => CellsWith(isCounted).Sum(cell => _counts[cell]);

    /// <summary>The scenarios that gain any of these marks, even if they lose a graver one.</summary>
    public long CountWorseIn(Marks marks)
    {
        var kinds = TrialMarks.Worsenings(marks);
        return Count((before, after) => kinds.Exists(kind => kind.IsBetween(before, after)));
    }

    /// <summary>The first scenario with a kind of change, and if possible with no graver one. There must be one.</summary>
    public long ExampleOf(KindOfChange kind)
    {
        bool IsGravest(Marks before, Marks after)
        {
            var judged = TrialMarks.AsJudged(before, after);
            return kind.IsBetween(before, after) && (int)(judged.Before ^ judged.After) < 2 * (int)kind.Mark;
        }

        var isGravestIn = CellsWith(IsGravest);
        var cells = isGravestIn.Count > 0 ? isGravestIn : CellsWith(kind.IsBetween);
        return cells.Min(cell => _firstScenarios[cell]);
    }

    /// <summary>The ranges must come in ascending order.</summary>
    public void Add(TrialColumn before, TrialColumn after, SharedRange range)
    {
        FindFirstDifference(before, after, range);
        for (var first = 0; first < range.Count; first += _blockScenarios)
        {
            var count = Math.Min(_blockScenarios, range.Count - first);
            AddBlock(before, after, range, first, count);
            MeasuresBefore.Add(before, after, first, count);
            MeasuresAfter.Add(after, before, first, count);
            var timesS = _blockS.AsSpan(0, 2 * count);
            _beforeS.AddEvery(2, timesS);
            _afterS.AddEvery(2, timesS[1..]);
            Recovery.Add(timesS, columns: 2, one: 1, other: 0);
        }
    }

    public void Merge(PairedTrials other)
    {
        for (var cell = 0; cell < _cells; cell++)
        {
            _counts[cell] += other._counts[cell];
            _firstScenarios[cell] = Math.Min(_firstScenarios[cell], other._firstScenarios[cell]);
        }

        foreach (var (harm, otherHarm) in GrownHarms.Zip(other.GrownHarms))
        {
            harm.Merge(otherHarm);
        }

        UncomparedPauses += other.UncomparedPauses;
        _beforeS.Merge(other._beforeS);
        _afterS.Merge(other._afterS);
        Recovery.Merge(other.Recovery);
        _neverBefore += other._neverBefore;
        _neverAfter += other._neverAfter;
        MeasuresBefore.Merge(other.MeasuresBefore);
        MeasuresAfter.Merge(other.MeasuresAfter);
        FirstDifferent = Math.Min(FirstDifferent, other.FirstDifferent);
        ClearlySooner += other.ClearlySooner;
        ClearlyLater += other.ClearlyLater;
    }

    private void FindFirstDifference(TrialColumn before, TrialColumn after, SharedRange range)
    {
        for (var index = 0; IsIdentical && index < range.Count; index++)
        {
            if (before.HashAt(index) != after.HashAt(index))
            {
                FirstDifferent = range.ScenarioAt(index);
            }
        }
    }

    /// <summary>Also leaves the block's recovery times in <see cref="_blockS"/>, in pairs.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddBlock(TrialColumn before, TrialColumn after, SharedRange range, int first, int count)
    {
        for (var index = first; index < first + count; index++)
        {
            ref readonly var old = ref before[index];
            ref readonly var now = ref after[index];
            var (marksBefore, marksAfter) = (old.MarksAgainst(in now), now.MarksAgainst(in old));
            var cell = CellOf(marksBefore, marksAfter);
            _counts[cell]++;
            _firstScenarios[cell] = Math.Min(_firstScenarios[cell], range.ScenarioAt(index));
            UncomparedPauses += old.MayBeStuck && now.MayBeStuck ? 1 : 0;
            var grown = now.GrownSince(in old);
            if (grown != Marks.None)
            {
                AddGrown(grown, range.ScenarioAt(index));
            }

            // The histograms take only recoveries that ended. One that was not needed takes no time.
            var (isNeverBefore, isNeverAfter) = (double.IsPositiveInfinity(old.RecoveryS), double.IsPositiveInfinity(now.RecoveryS));
            _blockS[2 * (index - first)] = isNeverBefore ? double.NaN : old.RecoveryS;
            _blockS[(2 * (index - first)) + 1] = isNeverAfter ? double.NaN : now.RecoveryS;
            _neverBefore += isNeverBefore ? 1 : 0;
            _neverAfter += isNeverAfter ? 1 : 0;
            var (beforeS, afterS) = (Branchless.Max(old.RecoveryS, 0), Branchless.Max(now.RecoveryS, 0));
            ClearlySooner += Margins.IsLonger(beforeS, afterS) ? 1 : 0;
            ClearlyLater += Margins.IsLonger(afterS, beforeS) ? 1 : 0;
        }
    }

    private void AddGrown(Marks grown, long scenario)
    {
        foreach (var harm in GrownHarms)
        {
            if ((grown & harm.Mark) != 0)
            {
                harm.Add(scenario);
            }
        }
    }

    private List<int> CellsWith(Func<Marks, Marks, bool> isWanted) =>
    [
        .. Enumerable.Range(0, _cells).Where(cell =>
            _counts[cell] > 0 && isWanted((Marks)(cell / TrialMarks.Combinations), (Marks)(cell % TrialMarks.Combinations))),
    ];

    private SideTotals TotalsOf(Func<Func<Marks, bool>, long> count, LogHistogram recoveryS, long never)
    {
        long CountOf(OutcomeKind outcome) => count(marks => TrialMarks.OutcomeOf(marks) == outcome);
        var recoveries = new AllRecoveries(recoveryS.Count, CountOf(OutcomeKind.NotRecovered), Scenarios) { WithoutTime = never };
        return new(CountOf, count(TrialMarks.IsUnsafe), recoveryS, recoveries);
    }
}
