using System.Globalization;
using BenchmarkDotNet.Columns;
using BenchmarkDotNet.Engines;
using BenchmarkDotNet.Reports;
using BenchmarkDotNet.Running;
using BenchmarkDotNet.Toolchains.Results;
using MathNet.Numerics.Statistics;

namespace WalSweep.Benchmarks.Reference;

/// <summary>A column with a median over a benchmark's turns with the reference.</summary>
/// <param name="name">Its heading.</param>
/// <param name="legend">What it means.</param>
/// <param name="valueOf">What it shows of a turn.</param>
/// <param name="unit">What follows the number.</param>
internal sealed class ReferenceColumn(string name, string legend, Func<ReferenceTurn, double> valueOf, string unit) : IColumn
{
    public static IColumn[] All { get; } =
    [
        new ReferenceColumn("Reference", "Median time of a byte of the fixed reference", turn => turn.ReferenceNs, " ns"),
        new ReferenceColumn("Relative", "Median of an operation's time, divided by the reference's", turn => turn.Relative, ""),
    ];

    public string Id => $"{nameof(ReferenceColumn)}.{name}";

    public string ColumnName => name;

    public string Legend => legend;

    public bool AlwaysShow => true;

    public ColumnCategory Category => ColumnCategory.Custom;

    public int PriorityInCategory => 0;

    public bool IsNumeric => true;

    public UnitType UnitType => UnitType.Dimensionless;

    public bool IsAvailable(Summary summary) => true;

    public bool IsDefault(Summary summary, BenchmarkCase benchmarkCase) => false;

    public string GetValue(Summary summary, BenchmarkCase benchmarkCase, SummaryStyle style) => GetValue(summary, benchmarkCase);

    public string GetValue(Summary summary, BenchmarkCase benchmarkCase)
    {
        var processes = summary[benchmarkCase]?.ExecuteResults ?? [];
        var values = processes.Where(process => process.IsSuccess).SelectMany(TurnsOf).Select(valueOf).ToList();
        return values.Count == 0 ? "NA" : WithThreeDigits(values.Median()) + unit;
    }

    /// <summary>Relative times reach from hundredths to millions.</summary>
    private static string WithThreeDigits(double value)
    {
        var invariant = CultureInfo.InvariantCulture;
        var rounded = double.Parse(value.ToString("G3", invariant), invariant);
        return rounded.ToString("#,0.######", invariant);
    }

    private static IEnumerable<ReferenceTurn> TurnsOf(ExecuteResult process)
    {
        var iterations = process.Measurements.Where(HasReference)
            .Select(run => (run.Nanoseconds / run.Operations, run.Is(IterationMode.Workload, IterationStage.Actual)));
        return ReferenceTurn.Pair([.. iterations], process.PrefixedLines);
    }

    /// <summary>Results only repeat other iterations, and BenchmarkDotNet does not clean up after compiling its own empty loop.</summary>
    private static bool HasReference(Measurement run) =>
        run.IterationStage != IterationStage.Result && !run.Is(IterationMode.Overhead, IterationStage.Jitting);
}
