using System.Runtime.CompilerServices;
using WalSweep.Analysis.Alternatives;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Comparison;

/// <summary>The measures of <c>--compare</c> for one side of a change. The means cover the scenarios that both sides recover.</summary>
internal sealed class ComparedTotals
{
    private const int _p99 = 990;

    private readonly ExactMean _withoutWritesS = ExactMean.OfSeconds(), _slowestS = ExactMean.OfSeconds();
    private readonly ExactMean _sentBytes = new(stepsPerUnit: 1);
    private readonly LogHistogram _everySlowestS = new();
    private long _scenarios, _withLoss, _withRebuild, _withFailover;
    private double _mostWalBytes;

    public long RecoveredByBoth => _slowestS.Count;

    public bool HasRebuilds => _withRebuild > 0;

    private long NotRecovered => _scenarios - _everySlowestS.Count;

    /// <summary>Leaves out the measures that are 0 on both sides, and means of no scenarios.</summary>
    public static ReportTable Table(string caption, ComparedTotals before, ComparedTotals after, (string Before, string After) names)
    {
        var columns = new TableColumns<ComparedMeasure>
        {
            { new ReportColumn("measure", "", IsNumber: false), measure => ReportCell.Of(measure.Shown.Heading) },
            { "first", names.Before, measure => ReportCell.Of(before.TextOf(measure)) },
            { "second", names.After, measure => ReportCell.Of(after.TextOf(measure)) },
        };
        List<ComparedMeasure> shown = [.. ComparedMeasure.All.Where(measure => before.ValueOf(measure) + after.ValueOf(measure) > 0)];
        return columns.Of("measures", caption, shown);
    }

    /// <summary>Says which scenarios the means cover.</summary>
    public string MeansNote() => RecoveredByBoth == 0
        ? "There are no means, because no scenario recovers on both sides."
        : $"Means cover the {NumberText.Counted(RecoveredByBoth, "scenario")} that both sides recover.";

    /// <summary>Adds a block of trials, which must be small enough for the stack.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialColumn own, TrialColumn other, int first, int count)
    {
        Span<double> everySlowestS = stackalloc double[count], slowestS = stackalloc double[count];
        Span<double> withoutWritesS = stackalloc double[count], sentBytes = stackalloc double[count];
        var recovered = 0;
        for (var index = 0; index < count; index++)
        {
            ref readonly var trial = ref own[first + index];
            _withLoss += (trial.Marks & Marks.LostWrites) != 0 ? 1 : 0;
            _withRebuild += trial.Rebuilds > 0 ? 1 : 0;
            _withFailover += trial.HasFailover ? 1 : 0;
            _mostWalBytes = double.MaxNative(_mostWalBytes, trial.WalPeakBytes);
            everySlowestS[index] = (trial.Marks & Marks.NotRecovered) != 0 ? double.NaN : trial.SlowestS;
            if (StoredTrial.BothRecover(in trial, in other[first + index]))
            {
                slowestS[recovered] = trial.SlowestS;
                withoutWritesS[recovered] = trial.WithoutWritesS;
                sentBytes[recovered] = trial.SentBytes;
                recovered++;
            }
        }

        _scenarios += count;
        _everySlowestS.AddEvery(1, everySlowestS);
        _slowestS.AddEvery(1, slowestS[..recovered]);
        _withoutWritesS.AddEvery(1, withoutWritesS[..recovered]);
        _sentBytes.AddEvery(1, sentBytes[..recovered]);
    }

    public void Merge(ComparedTotals other)
    {
        _scenarios += other._scenarios;
        _withLoss += other._withLoss;
        _withRebuild += other._withRebuild;
        _withFailover += other._withFailover;
        _mostWalBytes = Math.Max(_mostWalBytes, other._mostWalBytes);
        _everySlowestS.Merge(other._everySlowestS);
        _slowestS.Merge(other._slowestS);
        _withoutWritesS.Merge(other._withoutWritesS);
        _sentBytes.Merge(other._sentBytes);
    }

    public double ValueOf(ComparedMeasure measure) => measure.Name switch
    {
        "lost_writes" => (double)_withLoss / _scenarios,
        "not_recovered" => (double)NotRecovered / _scenarios,
        "rebuilt" => (double)_withRebuild / _scenarios,
        "failover" => (double)_withFailover / _scenarios,
        "without_writes_s_mean" => _withoutWritesS.Value,
        "slowest_s_mean" => _slowestS.Value,
        "slowest_s_p99" => SlowestP99S(),
        "sent_bytes_mean" => _sentBytes.Value,
        "wal_bytes_max" => _mostWalBytes,
        _ => throw new ArgumentOutOfRangeException(nameof(measure), measure.Name, "diff does not count this measure."),
    };

    /// <summary>The p99 comes from a histogram, which knows only two digits. That of <c>--compare</c> is exact.</summary>
    private string TextOf(ComparedMeasure measure)
    {
        var value = ValueOf(measure);
        var isRough = measure.Shown == TableMeasure.RecoveryP99 && double.IsNormal(value);
        return isRough ? $"about {NumberText.RoughDuration(value)}" : measure.Shown.Format(value);
    }

    private double SlowestP99S()
    {
        var timeS = new AllRecoveries(_everySlowestS.Count, NotRecovered, _scenarios).Quantile(_p99, _everySlowestS);
        return timeS < LogHistogram.Lowest ? 0 : timeS;
    }
}
