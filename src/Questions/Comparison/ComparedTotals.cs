using System.Runtime.CompilerServices;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Questions.Alternatives;

namespace WalSweep.Questions.Comparison;

/// <summary>The measures of <c>--compare</c> for one side of a change.</summary>
internal sealed class ComparedTotals
{
    private readonly Tally _tally = new(Measures);

    /// <summary>In the order of the columns of <c>--compare</c>.</summary>
    public static Measure[] Measures { get; } = [.. ComparedColumn.All.Concat(ComparedColumn.OfFile).Select(column => column.Shown)];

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
        return columns.Of("measures", caption, Measures.Where(measure => before[measure] + after[measure] > 0));
    }

    public string MeansNote() => RecoveredByBoth == 0
        ? "There are no means, because no scenario recovers on both sides."
        : $"Means cover the {NumberText.Counted(RecoveredByBoth, "scenario")} that both sides recover."
            + (this[Measure.LongestStall] > 0 ? " So does the longest stall." : "");

    /// <summary>Adds a block of trials, which must be small enough for the stack.</summary>
    public void Add(TrialColumn own, TrialColumn other, int first, int count)
    {
        Span<int> recovered = stackalloc int[count];
        recovered = recovered[..FindRecoveredByBoth(own, other, first, recovered)];
        Span<double> buffer = stackalloc double[recovered.Length];
        foreach (var measure in Measures)
        {
            var values = own.ValuesOf(measure).Slice(first, count);

            // A measure that can be voided grows with the horizon, unless replicas recover.
            _tally[measure].Add(measure.VoidedBy is null ? values : Gather(values, recovered, buffer), group: 0);
        }
    }

    public void Merge(ComparedTotals other) => _tally.Merge(other._tally);

    /// <summary>Writes the places of those trials within the block, and returns how many there are.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static int FindRecoveredByBoth(TrialColumn own, TrialColumn other, int first, Span<int> places)
    {
        var found = 0;
        for (var index = 0; index < places.Length; index++)
        {
            places[found] = index;
            found += StoredTrial.BothRecover(in own[first + index], in other[first + index]) ? 1 : 0;
        }

        return found;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static ReadOnlySpan<double> Gather(ReadOnlySpan<double> values, scoped ReadOnlySpan<int> places, Span<double> gathered)
    {
        for (var index = 0; index < places.Length; index++)
        {
            gathered[index] = values[places[index]];
        }

        return gathered;
    }

    /// <summary>The p99 comes from a histogram, which knows only two digits. That of <c>--compare</c> is exact.</summary>
    private string TextOf(Measure measure)
    {
        var isRough = measure == Measure.RecoveryP99 && double.IsNormal(this[measure]);
        return isRough ? $"about {NumberText.RoughDuration(this[measure])}" : measure.Text(this[measure]);
    }
}
