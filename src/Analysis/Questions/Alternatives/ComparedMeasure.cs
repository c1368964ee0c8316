using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Alternatives;

/// <summary>A column of numbers in a comparison. docs/compare.md defines each.</summary>
/// <param name="Name">Its name in comparison.csv.</param>
/// <param name="Heading">Its heading in the table and on the slide.</param>
/// <param name="Of">Its value in a row. It is NaN if it is left out.</param>
/// <param name="Format">Spells a value.</param>
/// <param name="IfZero">The clause for a value of 0 in every row; null if the notes on safety say it.</param>
/// <param name="IfEqual">The clause for any other value in every row, with {0} for that value.</param>
internal sealed record ComparedMeasure(
    string Name, string Heading, Func<ComparedRow, Measured> Of, Func<double, string> Format, string? IfZero, string IfEqual)
{
    private static readonly Measured _leftOut = new(double.NaN, new(double.NaN, double.NaN));
    private static readonly Measure _failover = Measure.Unweighed("failover", trial => trial.Outcome.Promotions > 0 ? 1 : 0);

    public static Measure Rebuilt { get; } = Measure.Unweighed("rebuilt", trial => trial.Outcome.Rebuilds > 0 ? 1 : 0);

    public static Measure LostWithoutDiskLoss { get; } =
        Measure.Unweighed("lost_without_disk_loss", trial => trial.Outcome.LostEntries > 0 && !trial.LosesDisk ? 1 : 0);

    public static Measure OutOfEvents { get; } =
        Measure.Unweighed("out_of_events", trial => trial.Outcome.Ended == Ending.EventBudget ? 1 : 0);

    public static IReadOnlyList<Measure> OfSafetyTest { get; } = [TrialMeasures.Lost, LostWithoutDiskLoss, OutOfEvents];

    /// <summary>What a comparison measures in the sweep's own scenarios.</summary>
    public static IReadOnlyList<Measure> OfTrials { get; } =
    [
        .. OfSafetyTest, Measure.NotRecovered, Rebuilt, _failover, Measure.Stuck, Measure.WithoutWrites.InFiles, TrialMeasures.Slowest,
        TrialMeasures.SlowestTail, Measure.Sent.InFiles,
    ];

    public static ComparedMeasure LostWrites { get; } = new(
        "lost_writes", "scenarios that lose writes", row => row.WithFailingPrimary is null ? _leftOut : row.ShareOf(TrialMeasures.Lost),
        NumberText.RarePercent, IfZero: null, "{0} of the scenarios lose writes");

    public static ComparedMeasure WithoutWrites { get; } = new(
        "without_writes_s_mean", "writes stopped, mean", row => MeanUnless(row, Measure.WithoutWrites.InFiles, Measure.Stuck),
        NumberText.CountedDuration, "writes never stop", "writes stop for {0} on average");

    public static ComparedMeasure SlowestMean { get; } = new(
        "slowest_s_mean", "slowest replica, mean", row => MeanUnless(row, TrialMeasures.Slowest, Measure.NotRecovered),
        NumberText.CountedDuration, "no replica falls behind", "the slowest replica takes {0} on average");

    public static ComparedMeasure SlowestTail { get; } = new(
        "slowest_s_p99", "slowest replica, p99", row => row.Result.Estimate(TrialMeasures.SlowestTail), NumberText.DurationOrNever,
        "the slowest replica's p99 is 0 s", "the slowest replica's p99 is {0}");

    public static ComparedMeasure MostWal { get; } = new(
        "wal_bytes_max", "WAL, max", row => _leftOut with { Value = row.Result.MostWalBytes }, NumberText.Bytes,
        "no WAL is kept", "the WAL peaks at {0}");

    public static IReadOnlyList<ComparedMeasure> All { get; } =
    [
        LostWrites,
        new("not_recovered", "not recovered", row => row.ShareOf(Measure.NotRecovered), NumberText.RarePercent,
            "all replicas recover", "a replica never recovers in {0} of the scenarios"),
        new("rebuilt", "rebuilt", row => row.ShareOf(Rebuilt), NumberText.RarePercent,
            "no replica is rebuilt", "{0} of the scenarios have a rebuild"),
        new("failover", "failover", row => row.ShareOf(_failover), NumberText.RarePercent,
            "there is no failover", "{0} of the scenarios have a failover"),
        WithoutWrites,
        SlowestMean,
        SlowestTail,
        new("sent_bytes_mean", "data sent, mean", row => MeanUnless(row, Measure.Sent.InFiles, Measure.NotRecovered), NumberText.Bytes,
            "recovery sends nothing", "recovery sends {0} on average"),
        MostWal,
    ];

    /// <summary>A bare dash would hide the worst rows, so stuck writes show their share.</summary>
    public string TextOf(ComparedRow row) => IsStuck(row) ? $"{StuckShare(row)}\u00a0stuck" : Format(Of(row).Value);

    public EstimateCell CellOf(ComparedRow row)
    {
        var (value, interval) = Of(row);
        var cell = EstimateCell.Of(new Measured(value, interval with { Low = Math.Max(0, interval.Low) }), Format);
        if (IsStuck(row))
        {
            return cell with { Text = TextOf(row), EndlessText = TextOf(row) };
        }

        var endless = row.Result[Measure.NotRecovered] == 1 ? "none recover" : "not all recover";
        return double.IsNaN(value) && this != LostWrites ? cell with { EndlessText = endless } : cell;
    }

    /// <summary>What to say if every row reads like this one; null if the value is left out.</summary>
    public string? ClauseOf(ComparedRow row) => Of(row).Value switch
    {
        _ when IsStuck(row) => $"writes are stuck in {StuckShare(row)} of the scenarios",
        double.NaN => null,
        0 => IfZero,
        double.PositiveInfinity => IfEqual.Replace("{0}", $"\"{NumberText.Never}\"", StringComparison.Ordinal),
        _ => IfEqual.Replace("{0}", TextOf(row), StringComparison.Ordinal),
    };

    /// <summary>A trial that never ends would make a mean grow with the horizon, and a mean of the others would flatter the row.</summary>
    private static Measured MeanUnless(ComparedRow row, Measure mean, Measure endless) =>
        row.Result[endless] > 0 ? _leftOut : row.Result.Estimate(mean);

    private static string StuckShare(ComparedRow row) => NumberText.Percent(row.Result[Measure.Stuck]);

    private bool IsStuck(ComparedRow row) => this == WithoutWrites && row.Result[Measure.Stuck] > 0;
}
