using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>
/// Reading rows needs a fixed amount of memory. The test sets a hard heap limit and two processors, so GC timing does not matter. The limit
/// is two thirds of the 48 MB that keeping the rows would need (500,000 rows of twelve 8-byte numbers). The whole process must stay below
/// 300 MB.
/// </summary>
public sealed class MemoryTests(ITestOutputHelper log)
{
    private const long _rows = 500_000;
    private const long _limitMiB = 32;
    private const long _maxBytes = 300_000_000;

    /// <summary>A run with a quarter of the limit must fail, which shows that the limit is enforced.</summary>
    [PosixFact]
    [Nightly]
    public void Reading_rows_and_writing_a_report_use_bounded_memory()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Write(folder, $$"""
            {
              "name": "memory", "count": {{_rows}}, "protocols": ["v2"],
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] } },
              "weather": { "outage": { "log_uniform": ["100ms", "1h"] } }
            }
            """);
        TestCli.Expect(ExitCode.Done, "run", config, "--out", folder["out"], "--threads", "2", "--no-report");
        foreach (string[] call in (string[][])[["analyze", folder["out"], "--rows", "--threads", "2"], ["report", folder["out"]]])
        {
            var (exitCode, peakBytes, errors) = RunWithHeapLimit(_limitMiB, call);
            Assert.True(exitCode == ExitCode.Done, $"{call[0]}: {exitCode}\n{errors}");
            Assert.InRange(peakBytes, OperatingSystem.IsLinux() ? 1 : 0, _maxBytes);
            log.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"{call[0]}: {_rows} rows, heap of at most {_limitMiB} MiB, {peakBytes / 1e6:0} MB in all"));
            if (call[0] == "analyze")
            {
                Assert.NotEqual(ExitCode.Done, RunWithHeapLimit(_limitMiB / 4, call).ExitCode);
            }
        }
    }

    [PosixFact]
    [Nightly]
    public void A_sweep_in_a_small_container_gives_the_same_bytes_or_names_the_option_that_helps()
    {
        using var folder = new TemporaryFolder();
        string[] Call(string name) => ["run", "fleet", "--count", "60k", "--out", folder[name], "--no-report"];
        TestCli.Expect(ExitCode.Done, Call("free"));
        foreach (var (limitMiB, processors) in new[] { (384, 8), (768, 64) })
        {
            var (exitCode, _, errors) = RunWithHeapLimit(limitMiB, Call($"{limitMiB}"), processors);
            Assert.True(exitCode == ExitCode.Done, errors);
            Assert.Equal(TemporaryFolder.HashesOf(folder["free"]), TemporaryFolder.HashesOf(folder[$"{limitMiB}"]));
        }

        var starved = RunWithHeapLimit(96, [.. Call("starved"), "--threads", "8"]);
        Assert.True(starved.ExitCode == ExitCode.Incomplete, starved.Errors);
        Assert.Contains("fewer --threads", starved.Errors, StringComparison.Ordinal);
    }

    /// <summary>With background collections turned off in its config, .NET crashes in most of these runs.</summary>
    [PosixFact]
    [Heavy]
    public void A_heap_that_is_too_small_ends_with_a_message()
    {
        using var folder = new TemporaryFolder();
        for (int attempt = 0; attempt < 4; attempt++)
        {
            var (exitCode, _, errors) = RunWithHeapLimit(_limitMiB, ["run", "bursty", "--out", folder[$"{attempt}"]]);
            Assert.Equal(ExitCode.Incomplete, exitCode);
            Assert.Contains("Out of memory", errors, StringComparison.Ordinal);
        }
    }

    /// <summary>What fails first depends on the limit, and differs from run to run.</summary>
    [PosixFact]
    [Heavy]
    public void A_limit_on_the_address_space_is_named_in_the_message()
    {
        using var folder = new TemporaryFolder();
        for (int limitMiB = 1700; OperatingSystem.IsLinux() && limitMiB <= 2100; limitMiB += 100)
        {
            using var run = Walsweep.StartIn(
                FormattableString.Invariant($"ulimit -c 0 -v {limitMiB << 10}"),
                ["run", "regions", "--count", "20k", "--no-report", "--out", folder[$"{limitMiB}"]]);

            int exitCode = run.WaitForExit();

            Assert.DoesNotContain("internal error", run.Errors, StringComparison.Ordinal);
            Assert.Equal(exitCode == ExitCode.Incomplete, run.Errors.Contains("of address space (ulimit -v)", StringComparison.Ordinal));
        }
    }

    /// <summary>Runs with a heap limit. The peak covers the whole process, and is 0 if the system does not report it.</summary>
    private static (int ExitCode, long PeakBytes, string Errors) RunWithHeapLimit(long limitMiB, string[] call, int processors = 2)
    {
        using var run = Walsweep.StartIn(FormattableString.Invariant(
            $"ulimit -c 0; export DOTNET_PROCESSOR_COUNT={processors} DOTNET_GCHeapHardLimit={limitMiB << 20:x}"), call);
        long peakBytes = 0;
        int exitCode = run.WaitForExit(() => peakBytes = Math.Max(peakBytes, PeakOf(run.Id)));
        return (exitCode, peakBytes, run.Errors);
    }

    /// <summary>The peak resident memory of a process so far.</summary>
    private static long PeakOf(int process)
    {
        const string Heading = "VmHWM:";
        try
        {
            var line = File.ReadLines($"/proc/{process}/status").FirstOrDefault(line => line.StartsWith(Heading, StringComparison.Ordinal));
            return line is null
                ? 0
                : 1024 * long.Parse(line.AsSpan(Heading.Length).Trim().TrimEnd("kB ").Trim(), CultureInfo.InvariantCulture);
        }
        catch (IOException)
        {
            return 0; // The process has just exited, or there is no /proc.
        }
    }
}
