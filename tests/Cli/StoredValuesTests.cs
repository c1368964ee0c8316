using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>A folder keeps the values that an earlier walsweep read from a file. Here that reading is the column "old_s".</summary>
public sealed class StoredValuesTests : IDisposable
{
    private const string Notice = "keeps the measured values";

    private readonly TemporaryFolder _folder = new();

    public StoredValuesTests()
    {
        File.WriteAllText(_folder["log.csv"], "old_s,new_s\n300,420\n120,60\n");
        Assert.Equal(ExitCode.Done, Run("\"column\": \"old_s\"", "20").ExitCode);
    }

    private ResultsLayout Results => new(_folder["results"]);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("\"column\": \"new_s\"", true)]
    [InlineData("\"column\": \"refused today\"", true)]
    [InlineData("\"column\": \"old_s\"", false)]
    [Heavy]
    public void An_earlier_folder_is_extended_with_its_stored_values(string reading, bool hasNotice)
    {
        MakeEarlier();
        foreach (int count in (int[])[40, 60])
        {
            var (exitCode, _, errors) = Run(reading, FormattableString.Invariant($"{count}"));

            Assert.True(exitCode == ExitCode.Done, errors);
            Assert.Equal(hasNotice, errors.Contains(Notice, StringComparison.Ordinal));
            var stored = SweepFolder.ReadLocked(Results)!;
            Assert.Equal(count, stored.Count);
            Assert.Equal([300, 120], Assert.IsType<EmpiricalSpec>(stored.Specs[WeatherParameters.Outage]).Values);
        }
    }

    [Fact]
    public void A_changed_log_file_makes_a_different_sweep()
    {
        MakeEarlier();
        File.AppendAllText(_folder["log.csv"], "7,7\n");
        Assert.Equal(ExitCode.OtherSweep, Run("\"column\": \"old_s\"", "40").ExitCode);
    }

    [Fact]
    public void A_bound_that_excludes_stored_values_makes_a_different_sweep()
    {
        MakeEarlier();
        Assert.Equal(ExitCode.OtherSweep, Run("\"column\": \"old_s\", \"max\": \"200s\"", "40").ExitCode);
    }

    [Fact]
    public void Another_column_makes_a_different_sweep_if_this_release_started_the_folder() =>
        Assert.Equal(ExitCode.OtherSweep, Run("\"column\": \"new_s\"", "40").ExitCode);

    private void MakeEarlier() =>
        File.WriteAllText(Assert.Single(Directory.GetFiles(Results.RunsFolder, "*.json")), """{ "host": { "version": "0.0.1" } }""");

    private (int ExitCode, string Output, string Errors) Run(string reading, string count)
    {
        string config = ConfigFiles.Write(_folder, $$"""
            { "name": "e", "count": 1, "protocols": ["v2"], "weather": { "outage": { "empirical": { "file": "log.csv", {{reading}} } } } }
            """);
        return TestCli.Run("run", config, "--out", Results.Root, "--no-report", "--count", count);
    }
}
