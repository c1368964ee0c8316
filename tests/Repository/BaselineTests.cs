using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository;

/// <summary>The recorded benchmarks are current and precise, and the text quotes them.</summary>
public sealed class BaselineTests
{
    private const double _mostErrorShare = 0.1;

    private static readonly string[] _tables =
        Directory.GetFiles(Golden.PathOf("benchmarks/baselines"), "*Benchmarks.md", SearchOption.AllDirectories);

    [Fact]
    public void Every_class_has_a_table_from_the_pinned_BenchmarkDotNet()
    {
        var classes = Directory.GetFiles(Golden.PathOf("benchmarks"), "*Benchmarks.cs", SearchOption.AllDirectories);
        Assert.Equal(classes.Select(Path.GetFileNameWithoutExtension).Order(), _tables.Select(Path.GetFileNameWithoutExtension).Order());
        var version = Regex.Match(Golden.Read("Directory.Packages.props"), "\"BenchmarkDotNet\" Version=\"([^\"]+)\"").Groups[1].Value;
        Assert.All(_tables, table => Assert.Contains($"BenchmarkDotNet v{version},", File.ReadAllText(table), StringComparison.Ordinal));
    }

    [Fact]
    public void Every_table_was_recorded_beside_the_reference() =>
        Assert.All(_tables, table => Assert.Matches(@"\| Reference +\| Relative +\|", File.ReadAllText(table)));

    [Fact]
    public void Every_error_is_under_a_tenth_of_its_mean() => Assert.All(_tables, table =>
    {
        var times = TimesIn(table);
        Assert.NotEmpty(times);
        Assert.All(times, time => Assert.InRange(time.Error, 0, _mostErrorShare * time.Mean));
    });

    [Fact]
    public void The_text_quotes_the_times_of_the_two_writers()
    {
        var times = TimesIn(_tables.Single(table => table.EndsWith("WriterBenchmarks.md", StringComparison.Ordinal)));
        var (ours, theirs) = (times[0].Mean, times[1].Mean);
        MessageAssert.Names(
            Golden.Read("benchmarks/README.md"),
            FormattableString.Invariant($"| {ours:0} ns | {theirs:0} ns |"),
            FormattableString.Invariant($"{theirs / ours:0.0} times as fast"));
    }

    /// <summary>The first two times of each row. A table has one unit.</summary>
    private static List<(double Mean, double Error)> TimesIn(string table)
    {
        static double Number(Group digits) => double.Parse(digits.Value, CultureInfo.InvariantCulture);
        var rows = Regex.Matches(File.ReadAllText(table).Replace("*", ""), @"(?m)^.*?([\d,.]+) \ws +\| +([\d,.]+) \ws");
        return [.. rows.Select(row => (Number(row.Groups[1]), Number(row.Groups[2])))];
    }
}
