using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Alternatives;

/// <summary>A measure as a column of a comparison. docs/compare.md defines each.</summary>
/// <param name="Name">Its name in comparison.csv.</param>
/// <param name="Shown">Its heading, value and format.</param>
/// <param name="IfZero">The clause for a value of 0 in every row; null if the notes on safety say it.</param>
/// <param name="IfEqual">The clause for any other value in every row, with {0} for that value.</param>
internal sealed record ComparedMeasure(string Name, TableMeasure Shown, string? IfZero, string IfEqual)
{
    public static Measure LostWithoutDiskLoss { get; } =
        Measure.Unweighed("lost_without_disk_loss", trial => trial.Outcome.LostEntries > 0 && !trial.LosesDisk ? 1 : 0);

    public static Measure OutOfEvents { get; } =
        Measure.Unweighed("out_of_events", trial => trial.Outcome.Ended == Ending.EventBudget ? 1 : 0);

    public static IReadOnlyList<ComparedMeasure> All { get; } =
    [
        new("lost_writes", TableMeasure.LostWrites, IfZero: null, "{0} of the scenarios lose writes"),
        new("not_recovered", TableMeasure.NeverRecovers, "all replicas recover", "a replica never recovers in {0} of the scenarios"),
        new("rebuilt", TableMeasure.Rebuilt, "no replica is rebuilt", "{0} of the scenarios have a rebuild"),
        new("failover", TableMeasure.Failover, "there is no failover", "{0} of the scenarios have a failover"),
        new("without_writes_s_mean", TableMeasure.MeanStall, "writes never stall", "writes stall for {0} on average"),
        new("slowest_s_mean", TableMeasure.MeanRecovery, "no replica falls behind", "the mean recovery is {0}"),
        new("slowest_s_p99", TableMeasure.RecoveryP99, "the p99 recovery is 0 s", "the p99 recovery is {0}"),
        new("sent_bytes_mean", TableMeasure.MeanSent, "recovery sends nothing", "recovery sends {0} on average"),
        new("wal_bytes_max", TableMeasure.PeakWal, "no WAL is kept", "the WAL peaks at {0}"),
    ];

    public static IReadOnlyList<Measure> OfSafetyTest { get; } = [TrialMeasures.Lost, LostWithoutDiskLoss, OutOfEvents];

    /// <summary>What a comparison measures in the sweep's own scenarios.</summary>
    public static IReadOnlyList<Measure> OfTrials { get; } = [.. OfSafetyTest.Union(TableMeasure.CountedFor(All.Select(one => one.Shown)))];

    /// <summary>A bare dash would hide the worst rows, so stuck writes show their share.</summary>
    public string TextOf(ComparedRow row) => IsStuck(row) ? $"{StuckShare(row)}\u00a0stuck" : Shown.Format(row[Shown]);

    public EstimateCell CellOf(ComparedRow row)
    {
        var (value, interval) = Shown.EstimateIn(row.ResultFor(Shown));
        var known = double.IsNaN(value) ? new(double.NaN, double.NaN) : interval with { Low = Math.Max(0, interval.Low) };
        var cell = EstimateCell.Of(new Measured(value, known), Shown.Format);
        if (IsStuck(row))
        {
            return cell with { Text = TextOf(row), EndlessText = TextOf(row) };
        }

        var endless = row.Result[Measure.NotRecovered] == 1 ? "none recover" : "not all recover";
        return double.IsNaN(value) && !Shown.IsShare ? cell with { EndlessText = endless } : cell;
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

    private static string StuckShare(ComparedRow row) => NumberText.Percent(row.Result[Measure.Stuck]);

    private bool IsStuck(ComparedRow row) => Shown == TableMeasure.MeanStall && row.Result[Measure.Stuck] > 0;
}
