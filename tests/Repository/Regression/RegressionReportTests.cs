using WalSweep.Benchmarks;
using WalSweep.Benchmarks.Probe;
using WalSweep.Benchmarks.Regression;
using Comparison = WalSweep.Benchmarks.Regression.Comparison;

namespace WalSweep.Tests.Repository.Regression;

/// <summary>The regression report, and the folder name for a CPU.</summary>
public sealed class RegressionReportTests
{
    private static readonly string[] _cpuInfo =
        ["processor\t: 0", "vendor_id\t: AuthenticAMD", "cpu family\t: 25", "model\t\t: 17", "model name\t: AMD EPYC", "", "model\t\t: 99"];

    [Fact]
    public void A_passing_report_gives_the_tolerance_confidence_CPU_and_command()
    {
        var report = Report(ComparisonTests.Compare(1, 0), sameRows: true);
        MessageAssert.Names(report, "**Passed**", " 1 %", "0.07 % (v2)", "same files", "10 pairs", "99.02 %");
        Assert.Contains("AMD EPYC (family 25, model 17), 2 cores", report, StringComparison.Ordinal);
        Assert.Contains(
            "2026-11-22.\n\n    dotnet run -c Release --project benchmarks/Regression -- main --full --pairs 10 --tolerance 0.01\n",
            report, StringComparison.Ordinal);
    }

    [Fact]
    public void A_failing_report_names_every_reason()
    {
        var report = Report(ComparisonTests.Compare(1.1, 24), sameRows: false);
        MessageAssert.Names(report, "**Failed**", "slower", " 1 %: the trial (v2)", "allocates: v2", "rows differ");
        Assert.Contains("| slower  |  12.50 |", report, StringComparison.Ordinal);
        Assert.Contains("0 → 240 |", report, StringComparison.Ordinal);
    }

    [Fact]
    public void The_report_names_the_SDK_and_the_runtime_of_each_revision() => MessageAssert.Names(
        Report(ComparisonTests.Compare(1, 0), sameRows: true),
        "- old: a1 (first); SDK 10.0.401, runtime 10.0.12\n",
        "- new: working tree at b2 (second); SDK 11.0.100, runtime 11.0.0\n");

    [Theory]
    [InlineData(1.1, ": the trial (v1, v2); sweep.")]
    [InlineData(1, ": sweep.")]
    public void The_verdict_names_the_trial_only_if_it_is_slower(double trialRatio, string names)
    {
        var (trial, slower) = (ComparisonTests.Compare(trialRatio, 0), ComparisonTests.Compare(1.1, 0));
        Comparison[] comparisons =
        [
            trial with { New = trial.New with { Name = "v1" } },
            slower with { New = slower.New with { Name = "sweep", Unit = "scenario" } },
            trial,
        ];
        MessageAssert.Names(Report(comparisons, sameRows: true, "main", []), names);
    }

    [Theory]
    [InlineData(0, "**Passed**")]
    [InlineData(24, "**Failed**: allocates: v2_2.")]
    public void A_version_that_the_old_revision_lacks_is_shown_as_new_and_must_not_allocate(long allocatedBytes, string verdict)
    {
        var report = Report(ComparisonTests.Compare(1, 0), true, "main", new Reading("v2_2", "trial", 500, 10, allocatedBytes));
        Assert.Matches($@"\| v2_2, ns a trial \| +\| 500.0 \| +\| +\| new +\| +10.00 \| +50.0 \| +{allocatedBytes} \|", report);
        Assert.Contains(verdict, report, StringComparison.Ordinal);
    }

    [Fact]
    public void A_passing_report_names_the_rows_that_are_still_in_doubt()
    {
        var report = Report(ComparisonTests.Compare(1, 0) with { Finding = Finding.InDoubt }, sameRows: true);
        MessageAssert.Names(report, "**Passed**", "| in doubt |", "Still in doubt: v2.");
    }

    [Fact]
    public void Every_table_row_has_the_same_width()
    {
        var table = Report(ComparisonTests.Compare(1.1, 24), sameRows: true).Split('\n').Where(line => line.StartsWith('|')).ToList();
        Assert.Equal(3, table.Count);
        Assert.Single(table.Select(line => line.Length).Distinct());
    }

    [Fact]
    public void The_folder_name_identifies_the_CPU_and_its_core_count()
    {
        Assert.Equal("amd-epyc-family-25-model-17-2-cores", Processor.Parse(_cpuInfo, 2).Folder);
        Assert.NotEmpty(Processor.OfThisMachine().Folder);
        Assert.EndsWith("-8-cores", Processor.Parse([], 8).Folder, StringComparison.Ordinal);
    }

    [Cli.PosixFact]
    public void The_command_in_the_report_quotes_a_revision_with_spaces() => Assert.Contains(
        " -- 'main@{2 days ago}' --full ", Report(ComparisonTests.Compare(1, 0), true, "main@{2 days ago}"), StringComparison.Ordinal);

    internal static Checkout CheckoutOf(string name, string sdk, string runtime)
    {
        var host = new DotnetHost("dotnet", CancellationToken.None);
        return new Checkout(new Revision("a", name, false), "", new Toolchain(new DotnetPart(host, sdk), new DotnetPart(host, runtime)));
    }

    private static string Report(Comparison comparison, bool sameRows, string revision = "main", params Reading[] newVersions) =>
        Report([comparison], sameRows, revision, newVersions);

    private static string Report(Comparison[] comparisons, bool sameRows, string revision, Reading[] newVersions)
    {
        var options = new CheckOptions(revision, null, IsFull: true, 10, null, 0.01);
        var old = CheckoutOf("a1 (first)", "10.0.401", "10.0.12");
        var current = CheckoutOf("working tree at b2 (second)", "11.0.100", "11.0.0");
        var result = new CheckResult(options, old, current, 10, comparisons, sameRows)
        {
            RowsPerS = (1e6, 9e5),
            NewVersions = newVersions,
        };
        return RegressionReport.Of(result, Processor.Parse(_cpuInfo, 2), new DateOnly(2026, 11, 22));
    }
}
