using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>Sweeps that end before their count: by <c>--for</c>, or by a lower count after a kill.</summary>
public sealed class TimedRunTests : IDisposable
{
    private const long _endless = 2_000_000_000;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("\"all\"")]
    [NightlyData("""{ "every": 3 }""")]
    [InlineData("""{ "every": 100 }""")]
    [Heavy]
    [Sampled]
    public void Each_timed_run_adds_scenarios_and_its_count_gives_the_same_bytes(string rows)
    {
        var config = ConfigFiles.Stormy(_folder, _endless, rows);
        string[] timed = ["run", config, "--for", "300ms", "--threads", "3", "--out", _folder["timed"], "--no-report"];
        long Run() => CountIn(TestCli.Expect(ExitCode.Done, timed).Errors);
        var (first, second) = (Run(), Run());
        Assert.InRange(second, first + 1, _endless - 1);
        TestCli.Expect(ExitCode.Done, "run", config, "--count", $"{second}", "--out", _folder["counted"], "--no-report");
        Assert.Equal(TemporaryFolder.HashesOf(_folder["counted"]), TemporaryFolder.HashesOf(_folder["timed"]));
    }

    [Fact]
    [Heavy]
    public void A_timed_run_ends_at_the_count_and_does_not_simulate_again_what_was_counted()
    {
        string[] run = ["run", ConfigFiles.Stormy(_folder, 5_000, """{ "every": 100 }"""), "--out", _folder["out"], "--no-report"];
        TestCli.Expect(ExitCode.Done, [.. run, "--count", "4000"]);
        var (_, errors) = TestCli.Expect(ExitCode.Done, [.. run, "--for", "1h"]);
        Assert.Contains("Simulated 1,000 scenarios", errors, StringComparison.Ordinal);
        Assert.Equal(5_000, CountIn(errors));
    }

    [Theory]
    [InlineData("shards need a fixed count", "1h", "--shard", "0/2")]
    [InlineData("expected a time", "tonight")]
    [InlineData("expected a time", "0s")]
    [InlineData("expected a time", "8")]
    public void A_time_that_cannot_be_used_is_refused(string reason, params string[] options) => Assert.Contains(
        reason, TestCli.Expect(ExitCode.Usage, ["run", "regions", "--out", _folder["out"], "--for", .. options]).Errors,
        StringComparison.Ordinal);

    [Fact]
    [Heavy]
    public void Status_follows_a_run_and_after_a_kill_offers_the_count_that_ends_the_sweep()
    {
        var (config, root) = (ConfigFiles.Calm(_folder, _endless), _folder["out"]);
        using (var run = Walsweep.Start("run", config, "--for", "1min", "--threads", "1", "--out", root))
        {
            run.WaitUntil(
                () => File.Exists(new ResultsLayout(root).RowsPath(0))
                    && Regex.IsMatch(TestCli.Run("status", root).Output, @"running +yes\nrate +\S+ scenarios a second\nends +in "));
            run.Kill();
            run.WaitForExit();
        }

        var (facts, hints) = TestCli.Expect(ExitCode.Incomplete, "status", root);
        Assert.Matches("running +no", facts);
        var count = CountIn(hints);
        Assert.Equal(count, CountIn(TestCli.Expect(ExitCode.OtherSweep, "run", config, "--count", $"{count - 1}", "--out", root).Errors));
        TestCli.Expect(ExitCode.Done, "run", config, "--count", $"{count}", "--out", root, "--no-report");
        TestCli.Expect(ExitCode.Done, "verify", root);
    }

    [Fact]
    [Heavy]
    public void A_kill_of_a_later_timed_run_loses_nothing_of_the_earlier_one()
    {
        string[] run = ["run", ConfigFiles.Stormy(_folder, _endless, """{ "every": 100 }"""), "--out", _folder["out"], "--no-report"];
        TestCli.Expect(ExitCode.Done, [.. run, "--count", "4000"]);
        using (var later = Walsweep.Start([.. run, "--for", "1min", "--threads", "1"]))
        {
            later.WaitUntil(() => RunBeacon.Find(new(_folder["out"])).Count > 0);
            later.Kill();
            later.WaitForExit();
        }

        var hints = TestCli.Expect(ExitCode.Incomplete, "status", _folder["out"]).Errors;
        Assert.InRange(CountIn(hints), 4000, _endless);
        Assert.Matches("Resume it with: .* --for 1min\n", hints);
        var totals = TestCli.Expect(ExitCode.Incomplete, "analyze", _folder["out"], "--table", "summary", "--format", "csv").Output;
        Assert.Contains($"\nv2,{CountIn(hints)},", totals, StringComparison.Ordinal);
        TestCli.Expect(ExitCode.Done, "verify", _folder["out"]);
        Assert.InRange(CountIn(TestCli.Expect(ExitCode.Done, [.. run, "--for", "1ms"]).Errors), 4001, _endless);
        TestCli.Expect(ExitCode.Done, "verify", _folder["out"]);
    }

    private static long CountIn(string text) =>
        long.Parse(Regex.Match(text, @"--count (\d+)").Groups[1].Value, CultureInfo.InvariantCulture);
}
