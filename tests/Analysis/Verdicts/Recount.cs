using WalSweep.Tests.Sweep.Rows;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Verdicts;

/// <summary>The measures of one alternative, from its stored rows and those of the safety test. It uses no code of the report.</summary>
internal sealed class Recount(List<Row> rows, List<Row> testRows)
{
    public static readonly string[] Columns =
        ["protocol", "retention_bytes", "ended", "path", "recovery_s", "blocked_s", "unavailable_s", "lost_entries", "leaked_entries"];

    /// <summary>A value, and a range of three standard errors on each side. Less is better, except for caught_up.</summary>
    public Dictionary<string, (double Value, double Low, double High)> Measures { get; } = new()
    {
        ["losses"] = Share(rows, row => row["lost_entries"] != "0"),
        ["leaks"] = Share(rows, row => row["leaked_entries"] != "0"),
        ["test_losses"] = Share(testRows, row => row["lost_entries"] != "0"),
        ["test_leaks"] = Share(testRows, row => row["leaked_entries"] != "0"),
        ["not_recovered"] = Share(rows, Fails),
        ["caught_up"] = Share(rows, row => !Fails(row) && row["path"] is "catchup" or "no_gap"),
        ["recovery_s_median"] = Quantile(rows, 0.5),
        ["recovery_s_p99"] = Quantile(rows, 0.99),

        // A verdict may name blocked writes alone only where there always is a primary.
        ["blocked_s_mean"] = Mean(rows.ConvertAll(row => row.Number("blocked_s") + row.Number("unavailable_s"))),
        ["without_writes_s_mean"] = Mean(rows.ConvertAll(row => row.Number("blocked_s") + row.Number("unavailable_s"))),
        ["test_without_writes_s_mean"] = Mean(testRows.ConvertAll(row => row.Number("unavailable_s") + row.Number("blocked_s"))),
    };

    private List<double> TimesS { get; } = rows.ConvertAll(row => TimeOf(row) ?? (Fails(row) ? double.PositiveInfinity : 0));

    /// <summary>The share of scenarios in which it recovers clearly later than another version.</summary>
    public double LaterThan(Recount other) => TimesS.Zip(other.TimesS).Average(pair => pair.First > (1.1 * pair.Second) + 2 ? 1 : 0);

    private static bool Fails(Row row) => row["ended"] != "completed" || row["path"] == "none";

    private static double? TimeOf(Row row) => double.TryParse(row["recovery_s"], CultureInfo.InvariantCulture, out var time) ? time : null;

    /// <summary>The square root of a count has a standard error of at most one half.</summary>
    private static (double, double, double) Share(List<Row> some, Func<Row, bool> isCounted)
    {
        double count = some.Count(isCounted);
        double End(double errors) => Math.Pow(Math.Max(0, Math.Sqrt(count) + (errors / 2)), 2) / some.Count;
        return (count / some.Count, End(-3), End(3) + (2.0 / some.Count));
    }

    private static (double, double, double) Mean(List<double> values)
    {
        var mean = values.Sum() / values.Count;
        var error = Math.Sqrt(values.Sum(value => (value - mean) * (value - mean))) / values.Count;
        return (mean, mean - (3 * error), mean + (3 * error));
    }

    /// <summary>Trials that end unrecovered take the last ranks.</summary>
    private static (double, double, double) Quantile(List<Row> some, double share)
    {
        var times = some.Select(TimeOf).OfType<double>().Order().ToList();
        var (count, failed) = (some.Count(row => Fails(row) || TimeOf(row) is not null), some.Count(Fails));
        double At(double errors) => (int)Math.Ceiling((share * count) + (errors * Math.Sqrt(count * share * (1 - share))) - 1e-9) switch
        {
            < 1 => double.NaN,
            var rank => rank > count - failed ? double.PositiveInfinity : times[rank - 1],
        };
        return (At(0), At(-3), At(3));
    }
}
