using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Replay;

public sealed class SweepReplayTests
{
    private const long Scenario = 17;

    /// <summary>A violation that stopped a checked run stops the replay at the same event.</summary>
    [Fact]
    public void The_trace_ends_at_the_event_that_violates_an_invariant()
    {
        const int Events = 3;
        var replay = SweepReplay.Draw(SmallSweep.Config(100), Scenario, "results/small");
        var whole = replay.Record(ProtocolVersion.V2).Events;
        var broken = new List<TraceEvent>();
        var failure =
            Assert.Throws<TrialFailedException>(() => replay.Trace(ProtocolVersion.V2, broken.Add, new BrokenAfter(Events).Observer));

        Assert.True(whole.Count > Events);
        Assert.Equal(whole.Take(Events).SelectMany(TextTrace.Lines), broken.SelectMany(TextTrace.Lines));
        Assert.Equal(("results/small", Scenario, "v2"), (failure.Origin, failure.Scenario, failure.Protocol));
        Assert.Contains("a rule is broken", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Reading_a_missing_row_names_the_file_and_the_row()
    {
        using var folder = new TemporaryFolder();
        SmallSweep.Run(folder.Path, SmallSweep.Config(100), 1);
        string path = new ResultsLayout(folder.Path).RowsPath(0);
        using var reader = RowReader.Open(path);
        var missing = Assert.Throws<ParquetFormatException>(() => TrialRow.Read(reader, 300));
        MessageAssert.Fits($"{path}: …row 300…300 rows", missing.Message);
    }

    [Fact]
    public void A_stored_row_is_found_in_parts_shorter_than_the_count_implies()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(2 * SmallSweep.ScenariosPerPart);
        SmallSweep.Run(folder.Path, config, 1);
        var replay = SweepReplay.Draw(config, SmallSweep.ScenariosPerPart + Scenario, folder.Path);

        Assert.Empty(replay.Row(ProtocolVersion.V2).DifferencesFrom(replay.StoredRow(new(folder.Path), ProtocolVersion.V2)!));
    }

    /// <summary>Reports a violation after a number of events.</summary>
    private sealed class BrokenAfter(int events) : TrialWatcher
    {
        private int _left = events;

        protected override void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
        {
            if (--_left == 0)
            {
                throw new ModelViolationException("a rule is broken");
            }
        }
    }
}
