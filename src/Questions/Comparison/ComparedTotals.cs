using System.Runtime.CompilerServices;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;

namespace WalSweep.Questions.Comparison;

/// <summary>The measures of <c>--compare</c> for one side of a change. The means cover the scenarios that both sides recover.</summary>
internal sealed class ComparedTotals
{
    private static readonly Measure[] _measures =
    [
        Measure.Lost, Measure.NotRecovered, Measure.Rebuilt, Measure.Failover, Measure.MeanStall, Measure.MeanRecovery, Measure.RecoveryP99,
        Measure.MeanSent, Measure.PeakWal,
    ];

    private readonly Tally _tally = new(_measures);

    public long RecoveredByBoth => _tally[Measure.MeanRecovery].Trials[0];

    public double this[Measure measure] => _tally[measure].ValueOf();

    /// <summary>Leaves out the measures that are 0 on both sides, and means of no scenarios.</summary>
    public static ReportTable Table(string caption, ComparedTotals before, ComparedTotals after, (string Before, string After) names)
    {
        var columns = new TableColumns<Measure>
        {
            { new ReportColumn("measure", "", IsNumber: false), measure => ReportCell.Of(measure.Heading) },
            { "first", names.Before, measure => ReportCell.Of(before.TextOf(measure)) },
            { "second", names.After, measure => ReportCell.Of(after.TextOf(measure)) },
        };
        return columns.Of("measures", caption, _measures.Where(measure => before[measure] + after[measure] > 0));
    }

    public string MeansNote() => RecoveredByBoth == 0
        ? "There are no means, because no scenario recovers on both sides."
        : $"Means cover the {NumberText.Counted(RecoveredByBoth, "scenario")} that both sides recover.";

    /// <summary>Adds a block of trials, which must be small enough for the stack.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialColumn own, TrialColumn other, int first, int count)
    {
        Span<double> everySlowestS = stackalloc double[count], walBytes = stackalloc double[count];
        Span<double> slowestS = stackalloc double[count], withoutWritesS = stackalloc double[count], sentBytes = stackalloc double[count];
        var (recovered, lost, stranded, rebuilt, failedOver) = (0, 0, 0, 0, 0);
        for (var index = 0; index < count; index++)
        {
            ref readonly var trial = ref own[first + index];
            lost += (trial.Marks & Marks.LostWrites) != 0 ? 1 : 0;
            stranded += (trial.Marks & Marks.NotRecovered) != 0 ? 1 : 0;
            rebuilt += trial.HasRebuild ? 1 : 0;
            failedOver += trial.HasFailover ? 1 : 0;
            (everySlowestS[index], walBytes[index]) = (trial.SlowestS, trial.WalPeakBytes);
            if (StoredTrial.BothRecover(in trial, in other[first + index]))
            {
                (slowestS[recovered], withoutWritesS[recovered]) = (trial.SlowestS, trial.WithoutWritesS);
                sentBytes[recovered] = trial.SentBytes;
                recovered++;
            }
        }

        AddShare(Measure.Lost, lost, count);
        AddShare(Measure.NotRecovered, stranded, count);
        AddShare(Measure.Rebuilt, rebuilt, count);
        AddShare(Measure.Failover, failedOver, count);
        _tally[Measure.RecoveryP99].Add(everySlowestS, group: 0);
        _tally[Measure.PeakWal].Add(walBytes, group: 0);
        _tally[Measure.MeanRecovery].Add(slowestS[..recovered], group: 0);
        _tally[Measure.MeanStall].Add(withoutWritesS[..recovered], group: 0);
        _tally[Measure.MeanSent].Add(sentBytes[..recovered], group: 0);
    }

    public void Merge(ComparedTotals other) => _tally.Merge(other._tally);

    private void AddShare(Measure share, int count, int trials)
    {
        _tally[share].Counts[0] += count;
        _tally[share].Trials[0] += trials;
    }

    /// <summary>The p99 comes from a histogram, which knows only two digits. That of <c>--compare</c> is exact.</summary>
    private string TextOf(Measure measure)
    {
        var isRough = measure == Measure.RecoveryP99 && double.IsNormal(this[measure]);
        return isRough ? $"about {NumberText.RoughDuration(this[measure])}" : measure.Text(this[measure]);
    }
}
