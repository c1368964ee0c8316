using WalSweep.Analysis.Checking;
using WalSweep.Tests.Sweep.Rows;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The measures of one alternative, from its stored rows and those of the safety test. It uses no code of the report.</summary>
internal sealed class Recount(List<Row> rows, List<Row> testRows)
{
    public const string Wal = "wal_peak_bytes_mean", BestEffort = "best_effort", TwoPrimaries = "two_primaries_possible";

    /// <summary>Marks that are added to a row, because no column has the state at the end of a trial.</summary>
    public const string Stuck = "stuck", Unsettled = "unsettled";

    public static readonly string[] Columns =
    [
        "protocol", "durability", "retention_bytes", "ended", "path", "recovery_s", "blocked_s", "unavailable_s", "lost_entries",
        "leaked_entries", "wal_peak_bytes", "explicit", "rebuilds", "scenario", "worst_recovery_s", "transferred_bytes",
    ];

    /// <summary>A value, and a range of three standard errors on each side. Less is better, except for caught_up.</summary>
    public Dictionary<string, (double Value, double Low, double High)> Measures { get; } = new()
    {
        ["losses"] = Share(Promising(rows), Loses),
        ["leaks"] = Share(Promising(rows), row => row["leaked_entries"] != "0"),
        ["test_losses"] = Share(Promising(testRows), Loses),
        ["test_leaks"] = Share(Promising(testRows), row => row["leaked_entries"] != "0"),
        ["not_recovered"] = Share(rows, Fails),
        ["caught_up"] = Share(rows, row => !Fails(row) && row["path"] is "catchup" or "no_gap"),
        ["recovery_s_median"] = Quantile(rows, 0.5),
        ["recovery_s_p99"] = Quantile(rows, 0.99),

        // A verdict may name blocked writes alone only where there always is a primary, so both are checked against the sum.
        ["blocked_s_mean"] = WithoutWrites(rows),
        ["without_writes_s_mean"] = WithoutWrites(Promising(rows)),
        ["test_without_writes_s_mean"] = WithoutWrites(Promising(testRows)),
        ["writes_stuck"] = Share(rows, row => row.ContainsKey(Stuck)),
        ["test_writes_stuck"] = Share(testRows, row => row.ContainsKey(Stuck)),
        [Wal] = Mean(rows.ConvertAll(row => row.Number("wal_peak_bytes"))),
    };

    /// <summary>Rows do not show two primaries. Only a lease prevents them.</summary>
    public bool LacksLease { get; init; }

    /// <summary>Neither the rows nor a short search show that a rebuild can overwrite the last replica.</summary>
    public bool CanLoseVolume { get; init; }

    public string Label { get; init; } = "";

    /// <summary>The safety promises that the search for harmful faults broke. A sample's rows can miss these.</summary>
    public List<(Promise Promise, Kept Kept)> Flaws { get; init; } = [];

    public bool CanLose => Flaws.Contains((Promise.Lost, Kept.No));

    public bool CanLoseDisk { get; init; }

    public List<string> Modes => [.. rows.Select(row => row["durability"]).Distinct()];

    public double Explicit => rows.Average(row => row["explicit"] == "true" ? 1 : 0);

    public double WithoutRebuild => rows.Average(row => !Fails(row) && row["rebuilds"] == "0" ? 1 : 0);

    /// <summary>Of the slowest replica, where all recover. A scenario without a recovery takes no time.</summary>
    public double MeanRecoveryS => rows.Where(row => !Fails(row)).Average(row =>
        double.TryParse(row["worst_recovery_s"], CultureInfo.InvariantCulture, out var timeS) ? double.MaxNumber(0, timeS) : 0);

    public double BlockedLong => rows.Average(row => StopsLong(row) ? 1 : 0);

    /// <summary>The share whose writes stop for well over a minute.</summary>
    public double BlockedFarLonger => rows.Average(row => row.Number("blocked_s") + row.Number("unavailable_s") >= 120 ? 1 : 0);

    public double GivenUp => rows.Average(row => row["ended"] == "failed" ? 1 : 0);

    /// <summary>How many trials of the safety test ran to their end.</summary>
    public int Tested => Promising(testRows).Count(row => row["ended"] != "event_budget");

    private List<double> TimesS { get; } = rows.ConvertAll(row => TimeOf(row) ?? (Fails(row) ? double.PositiveInfinity : 0));

    /// <summary>The share of scenarios in which it recovers clearly later than another version.</summary>
    public double LaterThan(Recount other) => TimesS.Zip(other.TimesS).Average(pair => pair.First > (1.1 * pair.Second) + 2 ? 1 : 0);

    /// <summary>Positive if it is worse than another version.</summary>
    public double Behind(Recount other, string measure) => measure == "clearly_later"
        ? LaterThan(other) - other.LaterThan(this)
        : (Measures[measure].Value - other.Measures[measure].Value) * (measure == "caught_up" ? -1 : 1);

    /// <summary>How many trials a mean leaves out, because they never settle.</summary>
    public int LeftOutOf(string measure) => measure switch
    {
        "blocked_s_mean" or "without_writes_s_mean" => rows.Count(row => !Settles(row)),
        "test_without_writes_s_mean" => testRows.Count(row => !Settles(row)),
        _ => 0,
    };

    /// <summary>Whether a third of the unrecovered trials end in one of these ways.</summary>
    public bool OftenEnds(params string[] endings) => 3 * rows.Count(row => endings.Contains(row["ended"])) > rows.Count(Fails);

    public Kept Keeps(Promise promise) => Flaws.Where(flaw => flaw.Promise == promise).Select(flaw => flaw.Kept).FirstOrDefault(Kept.Yes);

    /// <summary>What the search found, in the words of the table.</summary>
    public string AnswerOn(Promise promise) => Keeps(promise) switch
    {
        Kept.Yes => "yes",
        Kept.No => "no",
        Kept.UnlessDiskDies => "unless a disk dies",
        _ => "undecided",
    };

    /// <summary>Whether an answer on safety agrees with the search, and admits every harm in the rows.</summary>
    public bool Allows(string harm, string answer)
    {
        var isSeen = Measures[harm].Value > 0 || Measures[$"test_{harm}"].Value > 0;
        return Flaws.Find(flaw => flaw.Promise == (harm == "losses" ? Promise.Lost : Promise.CameBack)).Kept switch
        {
            Kept.No => answer == "no",
            Kept.UnlessDiskDies => answer == "unless a disk dies" && (!isSeen || CanLoseDisk),
            _ when harm == "losses" && CanLoseVolume => answer is "not always" && !isSeen,
            _ => answer is "yes" or "yes, if at most one disk is lost" or "undecided" && !isSeen,
        };
    }

    public static bool StopsLong(Row row) => row.Number("blocked_s") + row.Number("unavailable_s") >= 60.5;

    private static bool Settles(Row row) => !row.ContainsKey(Unsettled);

    private static bool IsBestEffort(Row row) => row["durability"] == BestEffort;

    /// <summary>Best effort counts only if there is no other mode.</summary>
    private static List<Row> Promising(List<Row> some) => some.TrueForAll(IsBestEffort) ? some : some.FindAll(row => !IsBestEffort(row));

    private static bool Loses(Row row) => row["lost_entries"] != "0";

    private static (double, double, double) WithoutWrites(List<Row> some) =>
        Mean(some.FindAll(Settles).ConvertAll(row => row.Number("blocked_s") + row.Number("unavailable_s")));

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
