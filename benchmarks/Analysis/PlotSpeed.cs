using System.Diagnostics;
using System.Globalization;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Plotting;
using WalSweep.Sweep.Results;

namespace WalSweep.Benchmarks.Analysis;

/// <summary>
/// Counts the default plot of a sweep of <c>regions</c>, in turns with the same query in DuckDB. It needs python3 with the package duckdb.
/// Neither time includes starting the program.
/// </summary>
internal static class PlotSpeed
{
    public const string Verb = "plot";

    private const int _pairs = 7;

    private const string _script = """
        import duckdb, time
        duckdb.sql("set enable_progress_bar = false")
        start = time.perf_counter()
        cells = duckdb.sql('''
            select count(*), count(*) filter (ended = 'completed' and path in ('no_gap', 'catchup'))
            from 'rows/*/*.parquet'
            group by protocol, retention_bytes, floor(32 * ln(outage_s) / ln(7200)), floor(32 * ln(write_rate_per_s / 100) / ln(500))
            ''').fetchall()
        print(time.perf_counter() - start, sum(cell[0] for cell in cells))
        """;

    public static int Run(string folder)
    {
        var layout = new ResultsLayout(folder);
        var config = SweepFolder.ReadLocked(layout) ?? throw new ArgumentException($"{folder} is not a results folder");
        List<double> ratios = [];
        for (var pair = 0; pair < _pairs; pair++)
        {
            var clock = Stopwatch.StartNew();
            var audit = SweepTally.Audit(layout, config, null, default);
            var counts = PlotCounts.Of(layout, config, audit, new() { Bins = "32" }, null, default);
            var oursS = clock.Elapsed.TotalSeconds;
            var (theirsS, rows) = AskDuckDB(folder);
            ratios.Add(oursS / theirsS);
            Console.WriteLine(FormattableString.Invariant(
                $"plot: {counts.UsedRows:N0} rows in {oursS:0.00} s; DuckDB: {rows:N0} rows in {theirsS:0.00} s"));
        }

        Console.WriteLine(FormattableString.Invariant($"median ratio: {ratios.Order().ElementAt(_pairs / 2):0.00}"));
        return 0;
    }

    private static (double Seconds, long Rows) AskDuckDB(string folder)
    {
        var start = new ProcessStartInfo("python3", ["-c", _script]) { WorkingDirectory = folder, RedirectStandardOutput = true };
        using var python = Process.Start(start)!;
        return python.StandardOutput.ReadToEnd().Split(' ') is [var seconds, var rows]
            ? (double.Parse(seconds, CultureInfo.InvariantCulture), long.Parse(rows, CultureInfo.InvariantCulture))
            : throw new InvalidOperationException("DuckDB gave no answer. To install it: pip install duckdb");
    }
}
