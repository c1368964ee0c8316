using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>Several processes writing the cells and report of one folder, and interrupted reports.</summary>
[Heavy]
public sealed class ConcurrentReportTests : IDisposable
{
    private const string WaitingNotice = "Waiting for another process";

    private readonly TemporaryFolder _folder = new();

    private ResultsLayout Layout => new(_folder["out"]);

    public void Dispose() => _folder.Dispose();

    [PosixFact]
    [Nightly]
    public void Concurrent_reports_all_succeed_and_write_the_same_files_as_one()
    {
        string config = ConfigFiles.Stormy(_folder, 3000);
        Assert.Equal(ExitCode.Done, Walsweep.Run("run", "--no-slides", config, "--out", _folder["out"]).ExitCode);
        var expected = TemporaryFolder.HashesOf(_folder["out"]);
        for (int round = 0; round < (TestSample.IsLong ? 10 : 2); round++)
        {
            foreach (string path in Directory.EnumerateFiles(Layout.ReportFolder).Concat(Directory.EnumerateFiles(Layout.CellsFolder)))
            {
                File.WriteAllText(path, Path.GetFileName(path) == OwnFiles.ListName ? "" : "old");
            }

            Walsweep[] writers =
            [
                Walsweep.Start("report", "--no-slides", _folder["out"]),
                Walsweep.Start("report", "--no-slides", _folder["out"]),
                Walsweep.Start("run", "--no-slides", config, "--out", _folder["out"]),
            ];
            foreach (var writer in writers)
            {
                Assert.True(writer.WaitForExit() == ExitCode.Done, writer.Errors);
                writer.Dispose();
            }

            var found = TemporaryFolder.HashesOf(_folder["out"]);
            Assert.Empty(expected.Except(found).Concat(found.Except(expected)).Select(file => file.Key));
        }
    }

    [PosixFact]
    public void A_second_report_waits_and_leaves_the_files_of_the_first_alone()
    {
        string config = ConfigFiles.Calm(_folder, 100);
        Assert.Equal(ExitCode.Done, Walsweep.Run("run", config, "--out", _folder["out"], "--no-report").ExitCode);
        string unfinished = Path.Combine(Layout.ReportFolder, ".index.html.tmp");
        foreach (string[] call in (string[][])
        [
            ["report", "--no-slides", _folder["out"]], ["run", "--no-slides", config, "--out", _folder["out"]],
        ])
        {
            Walsweep second;
            using (Hold())
            {
                File.WriteAllText(unfinished, "");
                second = Walsweep.Start(call);
                WaitUntilItWaits(second);
                Thread.Sleep(100);
                Assert.False(second.HasExited, second.Errors);
                Assert.DoesNotContain("Drawing", second.Errors, StringComparison.Ordinal);
                Assert.True(File.Exists(unfinished));
            }

            Assert.True(second.WaitForExit() == ExitCode.Done, second.Errors);
            Assert.False(File.Exists(unfinished));
            Assert.Single(second.Errors.Split('\n'), line => line.Contains(WaitingNotice, StringComparison.Ordinal));
            second.Dispose();
        }
    }

    [SignalTheory]
    [InlineData("INT")]
    [InlineData("TERM")]
    [InlineData("HUP")]
    public void A_signal_stops_a_waiting_report_with_advice_on_finishing_it(string signal)
    {
        Assert.Equal(ExitCode.Done, Walsweep.Run("run", ConfigFiles.Stormy(_folder, 100), "--out", _folder["out"], "--no-report").ExitCode);
        using var held = Hold();
        using var report = Walsweep.Start("report", "--no-slides", _folder["out"]);
        WaitUntilItWaits(report);
        report.Signal(signal);
        Assert.Equal(ExitCode.Interrupted, report.WaitForExit());
        MessageAssert.Names(report.Errors, "Interrupted", "same command", "finish the report");
    }

    [Fact]
    public void A_cancelled_report_writes_no_more_files_and_the_next_one_succeeds()
    {
        using var streams = new StringWriter();
        TestCli.Expect(ExitCode.Done, "run", ConfigFiles.Stormy(_folder, 100), "--out", _folder["out"], "--no-report");
        using var stop = new CancellationTokenSource();
        var (sweep, counted) = StoredSweep.Count(Layout, new Streams(streams, streams, false, false, 80, true), stop.Token);
        var page = TestReport.Of(sweep.Config, counted.Scenarios, counted.Counts).Page();
        stop.Cancel();
        Assert.Throws<OperationCanceledException>(() => ReportFiles.Write(Layout.ReportFolder, page, stop.Token));
        Assert.Equal([OwnFiles.ListName], TemporaryFolder.HashesOf(Layout.ReportFolder).Keys);
        var files = ReportFiles.Write(Layout.ReportFolder, page);
        Assert.All(files.Paths, path => Assert.True(File.Exists(path)));
        Assert.Throws<OperationCanceledException>(() =>
            StoredSweep.Count(Layout, new Streams(streams, streams, false, false, 80, true), stop.Token));
    }

    [Fact]
    public void Interrupted_commands_say_that_they_can_be_run_again()
    {
        foreach (var (verb, words) in (ReadOnlySpan<(Verb, string)>)
        [
            (new RunVerb(), "parts are kept"), (new ReportVerb(), "half written"),
            (new AnalyzeVerb(), "Nothing was printed"),
        ])
        {
            using var errors = new StringWriter { NewLine = "\n" };
            Assert.Equal(ExitCode.Interrupted, CommandLine.Explain(new OperationCanceledException(), verb, errors));
            Assert.StartsWith("Interrupted.\n", errors.ToString(), StringComparison.Ordinal);
            MessageAssert.Names(errors.ToString(), words, "same command");
        }
    }

    private FolderLock Hold() =>
        ReportLock.Take(Layout, () => throw new InvalidOperationException("nobody else should have it"), CancellationToken.None);

    private static void WaitUntilItWaits(Walsweep report) =>
        report.WaitUntil(() => report.Errors.Contains(WaitingNotice, StringComparison.Ordinal));
}
