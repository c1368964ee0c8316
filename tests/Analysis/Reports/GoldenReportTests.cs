using System.Security.Cryptography;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>One small report from start to end. A change that only moves code must leave its record as it is.</summary>
public sealed class GoldenReportTests
{
    private const int _scenarios = 256;

    [Fact]
    public void A_whole_report_has_the_recorded_words_numbers_and_pictures()
    {
        using var folder = new TemporaryFolder();
        var config = ConfigReader.Load(Golden.PathOf("configs/regions.json")).EndingAt(_scenarios);

        var report = ReportedSweep.Run(config, folder["out"], stop: TestContext.Current.CancellationToken);

        var files = Directory.GetFiles(Path.GetDirectoryName(report.ReportPath)!).Where(path => Path.GetFileName(path)[0] != '.');
        var record = files.Order(StringComparer.Ordinal).Select(RecordOf).Prepend(string.Join('\n', report.Findings) + "\n");
        Golden.Check("tests/Analysis/Reports/report.golden.txt", string.Join('\n', record));
    }

    /// <summary>A table in full, so that a diff shows which number moved. Of any other file, a checksum.</summary>
    private static string RecordOf(string path)
    {
        // The page names the build that wrote it.
        var build = HostFacts.ProgramVersion.Replace("+", ", commit ", StringComparison.Ordinal);
        var text = File.ReadAllText(path).Replace(build, "", StringComparison.Ordinal);
        var checksum = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
        return $"# {Path.GetFileName(path)}\n{(Path.GetExtension(path) == ".csv" ? text : checksum + "\n")}";
    }
}
