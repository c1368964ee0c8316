using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>What a report simulates itself is bounded, and keeps to its threads.</summary>
public sealed class ReportWorkTests : IDisposable
{
    private const string _slowSyncs = """
        "protocols": ["v1_5"], "parameters": { "sync_interval": "10ms" }, "weather": { "outage": { "log_uniform": ["1s", "1h"] } }
        """;

    private readonly TemporaryFolder _folder = new();

    private ResultsLayout Layout => new(_folder["out"]);

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Nightly]
    public void A_map_whose_trials_are_long_is_left_out_and_the_report_says_so()
    {
        Run($"\"count\": 1, {_slowSyncs}");
        Assert.Contains("The map of V1.5 is left out", File.ReadAllText(_folder["out/report/index.html"]), StringComparison.Ordinal);
    }

    [Fact]
    [Heavy]
    public void One_table_waits_for_no_simulation_that_it_does_not_show()
    {
        Run("\"count\": 200", "--no-report");
        var lab = Lab.OfReport(Layout, default);
        var report = ReportOfFolder(lab);
        Assert.Contains(ReportSections.FromCounts(report.Findings), section => section.Id == "summary");
        Assert.Equal(0, lab.Progress.Simulated);
    }

    [Fact]
    public void A_sample_shrinks_until_its_events_fit_the_budget()
    {
        Assert.Equal(20_000, WorkBudget.ScenariosOf(SmallSweep.Config(count: 50_000), most: 20_000));
        Assert.InRange(WorkBudget.ScenariosOf(SmallSweep.LongTrials(count: 50_000, events: 20_000), most: 20_000), 4_990, 5_000);
    }

    [Fact]
    [Nightly]
    public void The_safety_test_shrinks_to_fit_its_budget()
    {
        var config = SmallSweep.LongTrials(count: 50_000);
        var findings = TestReport.Of(config, config.Count, SweepTally.CountsOf(config)).Findings.CountsOnly().WithSafetyTest();
        Assert.Equal((128, 128), (findings.First.Count, findings.SafetyTest!.Config.Count));
    }

    [Fact]
    public void Nested_work_keeps_to_its_threads()
    {
        var (busy, most) = (0, 0);
        int Work(int item)
        {
            most = Math.Max(most, Interlocked.Increment(ref busy));
            Thread.Sleep(2);
            Interlocked.Decrement(ref busy);
            return item;
        }

        int[] items = [.. Enumerable.Range(0, 6)];
        int Nested() => InParallel.Map(items, _ => InParallel.Map(items, Work).Sum()).Sum();
        var sum = InParallel.Within(threads: 1, () => new[] { InParallel.Begin(Nested), InParallel.Begin(Nested) }.Sum(one => one.Result));
        Assert.Equal((180, 1), (sum, most));
    }

    [Fact]
    public void A_long_simulation_is_named_with_its_progress_while_it_runs()
    {
        using var errors = new StringWriter();
        var (work, streams) = (new LabProgress(), new Streams(TextWriter.Null, TextWriter.Synchronized(errors), false, false, 80, true));
        work.NoteShare("the safety test", 0.4);
        bool HasSaid() => errors.GetStringBuilder().Length > 0;
        using (ProgressDisplay.SayWhileWaiting(streams, () => work.Running, TimeSpan.FromMilliseconds(20)))
        {
            work.While("the safety test", () => SpinWait.SpinUntil(HasSaid, TimeSpan.FromMinutes(1)));
        }

        Assert.Contains("simulating the safety test (40 %)", errors.ToString(), StringComparison.Ordinal);
        Assert.Empty(work.Running);
    }

    private void Run(string keys, string option = "--no-slides") =>
        TestCli.Expect(ExitCode.Done, "run", ConfigFiles.Write(_folder, $$"""{ "name": "x", {{keys}} }"""), "--out", Layout.Root, option);

    private SweepReport ReportOfFolder(Lab lab)
    {
        var (sweep, counted) = StoredSweep.Count(Layout, new(TextWriter.Null, TextWriter.Null, false, false, 80, true), default, []);
        return new(sweep.Config, counted.Scenarios, counted.Counts, lab);
    }
}
