using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>Signals, resource limits and competing runs, tested with real processes.</summary>
public sealed class ProcessTests
{
    /// <summary>Enough scenarios that the run is still busy when the test acts.</summary>
    private const long Long = 20_000_000;

    private static Walsweep StartAndWaitForAPart(TemporaryFolder folder, string config)
    {
        var run = Walsweep.Start("run", "--no-slides", config, "--out", folder["out"], "--threads", "2");
        run.WaitUntil(() => TemporaryFolder.StampsOf(folder["out"]).Count > 0);
        return run;
    }

    [SignalTheory]
    [InlineData("INT")]
    [InlineData("TERM")]
    [InlineData("HUP")]
    [Heavy]
    public void A_signal_stops_the_run_with_advice_on_resuming(string signal)
    {
        using var folder = new TemporaryFolder();
        using var run = StartAndWaitForAPart(folder, ConfigFiles.Calm(folder, Long));
        run.Signal(signal);
        Assert.Equal(ExitCode.Interrupted, run.WaitForExit());
        MessageAssert.Names(run.Errors, "same command", "resume");
        Assert.Empty(Directory.GetFiles(folder["out"], "*.tmp", SearchOption.AllDirectories));
        Assert.Equal(ExitCode.Incomplete, Walsweep.Run("status", folder["out"]).ExitCode);
    }

    /// <summary>Once it has printed the year, it draws its slides and writes its page.</summary>
    [SignalTheory]
    [InlineData("TERM")]
    [Heavy]
    public void A_signal_after_its_simulation_still_interrupts_a_fleet(string signal)
    {
        using var folder = new TemporaryFolder();
        using var fleet = Walsweep.Start("fleet", ShippedConfigs.Fleet, "--only", "deploy", "--out", folder["out"]);
        fleet.WaitUntil(() => fleet.Output.Length > 0);
        fleet.Signal(signal);
        Assert.Equal(ExitCode.Interrupted, fleet.WaitForExit());
        Assert.Empty(Directory.GetFiles(folder["out"], "*.tmp", SearchOption.AllDirectories));
    }

    /// <summary>The process blocks on a full pipe, so it cannot act on the first signal. The second one ends it.</summary>
    [SignalTheory]
    [InlineData("INT", 128 + 2)]
    [InlineData("TERM", 128 + 15)]
    [Heavy]
    public void A_second_signal_ends_the_process_at_once_and_keeps_finished_parts(string signal, int exitCode)
    {
        using var folder = new TemporaryFolder();
        string firstPart = ConfigFiles.Calm(folder, PartPlan.ScenariosPerFullPart);
        Assert.Equal(ExitCode.Done, Walsweep.Run("run", "--no-report", firstPart, "--out", folder["out"], "--threads", "1").ExitCode);
        var before = TemporaryFolder.StampsOf(folder["out"]);
        string writerLock = new ResultsLayout(folder["out"]).WriterLockPath;
        File.Delete(writerLock);

        string both = ConfigFiles.Calm(folder, 2 * PartPlan.ScenariosPerFullPart);
        string fill = $"mkfifo '{folder["pipe"]}'; exec 2<>'{folder["pipe"]}'; dd if=/dev/zero of='{folder["pipe"]}' bs=1024 count=1024 "
            + "oflag=nonblock 2>/dev/null";
        using (var run = Walsweep.StartIn(fill, "run", "--no-report", both, "--out", folder["out"], "--threads", "1"))
        {
            // Signal handlers are installed before the folder is locked.
            run.WaitUntil(() => File.Exists(writerLock));
            run.Signal(signal);
            Thread.Sleep(50);
            Assert.False(run.HasExited, run.Errors);
            Assert.Equal(exitCode, run.WaitForExit(() =>
            {
                run.Signal(signal);
                Thread.Sleep(50);
            }));
        }

        Assert.Equal(before, TemporaryFolder.StampsOf(folder["out"]));
        Assert.Equal(ExitCode.Done, Walsweep.Run("status", folder["out"]).ExitCode);
        var again = Walsweep.Run("run", "--no-report", both, "--out", folder["out"], "--threads", "1");
        Assert.Equal(ExitCode.Done, again.ExitCode);
        MessageAssert.Names(again.Errors, "Resuming: 65,536 ");
    }

    [PosixFact]
    [Heavy]
    public void A_second_run_into_the_same_folder_is_refused()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Calm(folder, Long);
        using var first = StartAndWaitForAPart(folder, config);
        var second = Walsweep.Run("run", "--no-slides", config, "--out", folder["out"]);
        Assert.Equal(ExitCode.Usage, second.ExitCode);
        MessageAssert.Names(second.Errors, "another process");
        MessageAssert.Names(second.Errors, "--out");
        Assert.Equal(ExitCode.Incomplete, Walsweep.Run("status", folder["out"]).ExitCode);
        Assert.False(first.HasExited, first.Errors);
    }

    /// <summary>A file size limit makes writes fail like a full disk, and needs no privileges.</summary>
    [PosixFact]
    [Heavy]
    public void A_failed_write_stops_the_run_and_it_can_be_resumed()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Calm(folder, 70_000);
        using (var run = Walsweep.StartIn("export DOTNET_EnableWriteXorExecute=0; ulimit -f 300", "run", "--no-slides", config, "--out",
            folder["out"], "--threads", "1"))
        {
            Assert.Equal(ExitCode.Incomplete, run.WaitForExit());
            Assert.Contains("part-00000.parquet: ", run.Errors, StringComparison.Ordinal);
            MessageAssert.Names(run.Errors, "same command", "resume");
        }

        Assert.Empty(TemporaryFolder.StampsOf(folder["out"]));
        Assert.Equal(ExitCode.Done, Walsweep.Run("run", config, "--out", folder["out"], "--no-report").ExitCode);
        Assert.Equal(2, TemporaryFolder.StampsOf(folder["out"]).Count);
    }

    [PosixFact]
    [Heavy]
    public void Closed_standard_streams_do_not_crash_the_program()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Calm(folder, 100);
        using (var run = Walsweep.StartIn("exec 2>&-", "run", "--no-slides", config, "--out", folder["deaf"]))
        {
            Assert.Equal(ExitCode.Done, run.WaitForExit());
        }

        using (var run = Walsweep.StartIn("exec >&-", "run", "--no-slides", config, "--out", folder["mute"]))
        {
            Assert.Equal(ExitCode.Usage, run.WaitForExit());
            Assert.Contains("Cannot write to standard output: ", run.Errors, StringComparison.Ordinal);
        }

        using (var run = Walsweep.StartIn("exec > >(true)", "replay", config, "--scenario", "0"))
        {
            Assert.Equal(ExitCode.Done, run.WaitForExit());
        }
    }

    /// <summary>Opening a pipe that nobody writes to would wait for ever.</summary>
    [PosixFact]
    [Heavy]
    public void A_named_pipe_in_place_of_a_file_hangs_no_command()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Calm(folder, 100);
        Assert.Equal(ExitCode.Done, Walsweep.Run("run", config, "--out", folder["out"], "--no-report").ExitCode);
        string receipt = Path.Combine(folder["out"], "receipts", "shard=00000", "part-00000.json");
        File.Delete(receipt);
        using (var run = Walsweep.StartIn($"mkfifo '{folder["pipe"]}' '{receipt}'", "run", "--no-slides", folder["pipe"]))
        {
            Assert.Equal(ExitCode.Usage, run.WaitForExit());
            MessageAssert.Names(run.Errors, $"{folder["pipe"]}: ", "a pipe");
        }

        string csv = ConfigFiles.Write(folder, """
            {"name": "x", "count": 1, "weather": {"outage": {"empirical": {"file": "pipe", "column": "d", "unit": "s"}}}}
            """);
        MessageAssert.Names(Walsweep.Run("plan", csv).Errors, "pipe\"", "a pipe");

        var status = Walsweep.Run("status", folder["out"]);
        Assert.Equal(ExitCode.Incomplete, status.ExitCode);
        Assert.Contains($"{receipt} is not a receipt", status.Output, StringComparison.Ordinal);

        // The part is simulated again, and its new receipt replaces the pipe without opening it.
        Assert.Equal(ExitCode.Done, Walsweep.Run("run", config, "--out", folder["out"], "--no-report").ExitCode);
        Assert.Equal(ExitCode.Done, Walsweep.Run("status", folder["out"]).ExitCode);
    }

    [PosixFact]
    [Heavy]
    public void An_unwritable_results_folder_is_named()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Calm(folder, 100);

        // Even root cannot create folders there.
        string unwritable = OperatingSystem.IsLinux() ? "/proc/walsweep/out" : "/System/walsweep/out";
        var (exitCode, _, errors) = Walsweep.Run("run", "--no-slides", config, "--out", unwritable);
        Assert.Equal(ExitCode.Usage, exitCode);
        MessageAssert.Names(errors, unwritable);
    }
}
