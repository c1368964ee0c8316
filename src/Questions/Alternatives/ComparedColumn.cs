using WalSweep.Analysis.Measures;

namespace WalSweep.Questions.Alternatives;

/// <summary>A measure as a column of a comparison. docs/compare.md defines each.</summary>
/// <param name="Name">Its name in comparison.csv.</param>
/// <param name="Shown">Its heading, value and format.</param>
/// <param name="IfZero">The clause for a value of 0 in every row; null if the notes on safety say it.</param>
/// <param name="IfEqual">The clause for any other value in every row, with {0} for that value.</param>
internal sealed record ComparedColumn(string Name, Measure Shown, string? IfZero, string IfEqual)
{
    /// <summary>The documented columns, in order.</summary>
    private static readonly ComparedColumn[] _documented =
    [
        new("lost_writes", Measure.Lost, IfZero: null, "{0} of the scenarios lose writes"),
        new("not_recovered", Measure.NotRecovered, "all replicas recover", "a replica never recovers in {0} of the scenarios"),
        new("rebuilt", Measure.Rebuilt, "no replica is rebuilt", "{0} of the scenarios have a rebuild"),
        new("failover", Measure.Failover, "there is no failover", "{0} of the scenarios have a failover"),
        new("without_writes_s_mean", Measure.MeanStall, "writes never stall", "writes stall for {0} on average"),
        new("slowest_s_mean", Measure.MeanRecovery, "no replica falls behind", "the mean recovery is {0}"),
        new("slowest_s_p99", Measure.RecoveryP99, "the p99 recovery is 0 s", "the p99 recovery is {0}"),
        new("sent_bytes_mean", Measure.MeanSent, "recovery sends nothing", "recovery sends {0} on average"),
        new("wal_bytes_max", Measure.PeakWal, "no WAL is kept", "the WAL peaks at {0}"),
    ];

    /// <summary>The columns above tell as much as these two.</summary>
    private static readonly Measure[] _implied = [Measure.NoRebuild, Measure.WriteStall];

    /// <summary>The columns that people see. Any other measure of the report's answer follows the documented ones.</summary>
    public static IReadOnlyList<ComparedColumn> All { get; } = [.. _documented, .. OthersOf(Measure.OfAnswer)];

    /// <summary>The remaining named measures, which only the file has.</summary>
    public static IReadOnlyList<ComparedColumn> OfFile { get; } = [.. OthersOf(Measure.Named.Except(Measure.OfAnswer))];

    public static IReadOnlyList<Measure> OfSafetyTest { get; } = [Measure.Lost, Measure.LostWithoutDiskLoss, Measure.OutOfEvents];

    /// <summary>What a comparison or a goal measures in the sweep's own scenarios.</summary>
    public static IReadOnlyList<Measure> OfTrials { get; } = [.. OfSafetyTest.Union(Measure.Named)];

    /// <summary>A bare dash would hide the worst rows, so stuck writes show their share.</summary>
    public string TextOf(ComparedRow row) => IsStuck(row) ? $"{StuckShare(row)}\u00a0stuck" : Shown.Format(row[Shown]);

    public EstimateCell CellOf(ComparedRow row)
    {
        var estimate = row.ResultFor(Shown).Shown(Shown);
        var cell = EstimateCell.Of(estimate, Shown.Format);
        if (IsStuck(row))
        {
            return cell with { Text = TextOf(row), EndlessText = TextOf(row) };
        }

        var endless = row.Result[Measure.NotRecovered] == 1 ? "none recover" : "not all recover";
        return double.IsNaN(estimate.Value) && !Shown.IsShare ? cell with { EndlessText = endless } : cell;
    }

    /// <summary>What to say if every row reads like this one; null if the value is left out.</summary>
    public string? ClauseOf(ComparedRow row) => row[Shown] switch
    {
        _ when IsStuck(row) => $"writes are stuck in {StuckShare(row)} of the scenarios",
        double.NaN => null,
        0 => IfZero,
        double.PositiveInfinity => IfEqual.Replace("{0}", $"\"{NumberText.Never}\"", StringComparison.Ordinal),
        _ => IfEqual.Replace("{0}", TextOf(row), StringComparison.Ordinal),
    };

    private static IEnumerable<ComparedColumn> OthersOf(IEnumerable<Measure> measures) =>
        measures.Except(_implied).Except(_documented.Select(column => column.Shown)).Select(For);

    private static ComparedColumn For(Measure measure) =>
        new(measure.Key, measure, $"\"{measure.Heading}\" is {measure.Format(0)}", $"\"{measure.Heading}\" is {{0}}");

    private static string StuckShare(ComparedRow row) => NumberText.Percent(row.Result[Measure.Stuck]);

    private bool IsStuck(ComparedRow row) => Shown.VoidedBy == Measure.Stuck && row.Result[Measure.Stuck] > 0;
}
