using WalSweep.Tests.Sweep.Scenarios;

namespace WalSweep.Tests.Sweep.Replay;

/// <summary>Traces of failovers, checked against the numbers in the scenario files' notes.</summary>
public sealed class FailoverTraceTests
{
    private static IEnumerable<(string Name, TrialTrace Trace)> AllTraces =>
        from name in Scripts.Shipped from version in ProtocolVersion.Generations select (name, Replays.Trace(name, version));

    private static TraceEvent Event(TrialTrace trace, string name, int index = 0) =>
        trace.Events.Where(one => one.Name == name).ElementAt(index);

    /// <summary>
    /// Under V1, node 0 is at 12,000 when it is replaced at 12 s. It keeps writing and acknowledging alone until it hears of that at
    /// 20.301 s. Its successor starts at 11,999.
    /// </summary>
    [Fact]
    public void The_trace_shows_the_head_and_commit_of_a_stale_primary()
    {
        var trace = Replays.Trace("zombie_primary", ProtocolVersion.V1);
        var promoted = Event(trace, "failover").After;
        Assert.Equal((12, new TracePrimary(1, 1, 1, IsServing: true, IsFenced: false)), (promoted.TimeS, promoted.Primary));
        Assert.Equal(
            (ReplicaState.Degraded, 12_000, 500), (promoted.Nodes[0].State, promoted.Nodes[0].PositionEntries, promoted.Nodes[0].RatePerS));
        Assert.Equal(new StalePrimaryView(0, 12_000, 500, double.PositiveInfinity, 12_000), promoted.Nodes[0].Stale);
        Assert.Equal(
            (ReplicaState.Primary, 11_999, 500), (promoted.Nodes[1].State, promoted.Nodes[1].PositionEntries, promoted.Nodes[1].RatePerS));
        var heard = Event(trace, "isolation_end").After;
        Assert.Equal((null, 16_150), (heard.Nodes[0].Stale, heard.Nodes[0].PositionEntries));
        Assert.Equal(["epoch 0 up to LSN 16150", "epoch 0 up to LSN 11999, epoch 1 up to LSN 16149"],
            heard.Nodes.Select(node => node.Log.ToString()));
        Assert.Matches(@"^ +12\.000000  failover node 0 +node 1, epoch 1 .* Degraded, stale primary 12000\.0 +Primary$",
            TextTrace.Lines(Event(trace, "failover")).First());
    }

    /// <summary>Under V2 node 0 fences itself at 11 s, and nobody takes writes till 12 s.</summary>
    [Fact]
    public void The_trace_shows_why_a_primary_is_not_serving()
    {
        var trace = Replays.Trace("zombie_primary", ProtocolVersion.V2);
        Assert.Equal((11, new TracePrimary(0, 0, 0, IsServing: false, IsFenced: true)),
            (Event(trace, "fence").After.TimeS, Event(trace, "fence").After.Primary));
        Assert.Matches(@"^ +11\.000000  fence node 0 +node 0, epoch 0, fenced ", TextTrace.Lines(Event(trace, "fence")).First());
        Assert.DoesNotContain(trace.Events, one => one.After.Nodes.Any(node => node.Stale is not null));

        // The crashed process has floor(979.5) entries on its disk.
        var crash = Event(Replays.Trace("primary_restarts", ProtocolVersion.V2), "crash");
        Assert.Equal((new TracePrimary(0, 0, 0, IsServing: false, IsFenced: false), 979, 1000),
            (crash.After.Primary, crash.After.Nodes[0].PositionEntries, crash.After.HeadEntries));
        Assert.Matches(@"^ +1\.000000  crash node 0 +node 0, epoch 0, stopped .* Primary 979\.0 ", TextTrace.Lines(crash).First());
    }

    /// <summary>
    /// primary_restarts' note: 979 entries survive on the primary and 999 on the replicas. V2 drops 20; V1 and V1.5 keep them, and V1.5
    /// cannot tell them by their epoch.
    /// </summary>
    [Fact]
    public void The_trace_shows_the_log_of_each_node_and_the_size_of_each_truncation()
    {
        var trace = Replays.Trace("primary_restarts", ProtocolVersion.V2);
        var dropped = trace.Events.SelectMany(one =>
            one.Steps.OfType<TraceTruncation>().Select(truncation => (Math.Round(one.After.TimeS, 9), truncation))).ToList();
        Assert.Equal([(3.0715, new TraceTruncation(1, 20)), (3.0715, new TraceTruncation(2, 20))], dropped);
        Assert.Contains("node 1: drops 20 divergent entries", string.Join('\n', TextTrace.Lines(Event(trace, "handshake_done"))),
            StringComparison.Ordinal);
        Assert.Equal(["epoch 0 up to LSN 979", "epoch 0 up to LSN 999", "epoch 0 up to LSN 999"],
            Event(trace, "resume").After.Nodes.Select(node => node.Log.ToString()));
        Assert.Equal([0, 1, 2], Event(trace, "resume").TellsLogsOf);
        Assert.Equal((0, 1), (Event(trace, "resume").After.Primary.Node, Event(trace, "resume").After.Primary.Epoch));
        Assert.All(trace.End.Nodes, node => Assert.Equal("epoch 0 up to LSN 979, epoch 1 up to LSN 2002", node.Log.ToString()));
        Assert.Equal(["epoch 0 up to LSN 979", "epoch 0 up to LSN 999", "epoch 0 up to LSN 999"],
            Replays.Trace("primary_restarts", ProtocolVersion.V1).End.Nodes.Select(node => node.Log.ToString()));
        Assert.StartsWith("epoch 0 up to LSN 999, epoch 0 (term 1) up to LSN ",
            Replays.Trace("primary_restarts", ProtocolVersion.V15).End.Nodes[1].Log.ToString(), StringComparison.Ordinal);
        var divergent = Replays.Trace("zombie_primary", ProtocolVersion.V15).Events.SelectMany(one => one.Steps).OfType<PolicyDecision>()
            .First(decision => decision.Hook == "recoverability");
        Assert.Equal(("not_recoverable (divergent)", "1022"),
            (divergent.VerdictText, divergent.Facts.Single(fact => fact.Name == "divergent_entries").Text()));
    }

    /// <summary>
    /// chain_of_custody's note: nodes 1, 2 and 3 are promoted at 12, 32 and 52 s, each from the reports of those that are left.
    /// </summary>
    [Fact]
    public void The_trace_shows_every_promotion_with_its_candidate_reports()
    {
        var trace = Replays.Trace("chain_of_custody", ProtocolVersion.V2);
        var promotions = trace.Events.SelectMany(one => one.Steps.OfType<PolicyDecision>().Where(step => step.Hook == "promotion")
            .Select(decision => (one.After, Decision: decision))).ToList();
        Assert.Equal([(12, 1, 1, "node_1", 3), (32, 2, 2, "node_2", 2), (52, 3, 3, "node_3", 1)],
            promotions.Select(one =>
                ((int)one.After.TimeS, one.After.Primary.Node, one.After.Primary.Epoch, one.Decision.Verdict, one.Decision.Reports.Count)));
        var nobody = Event(Replays.Trace("nobody_eligible", ProtocolVersion.V2), "failover").Steps.OfType<PolicyDecision>().Single();
        Assert.Equal((0, "nobody (no_eligible_candidate)"), (nobody.Node, nobody.VerdictText));
    }

    /// <summary>A stale primary that never hears of its replacement is still taking writes in the final state.</summary>
    [Fact]
    public void The_final_state_still_shows_a_running_stale_primary()
    {
        var script = Golden.Read(Scripts.PathOf("zombie_primary"))
            .Replace("\"node\": 0 },\n    { \"time\": \"20.301s\", \"fault\": \"isolation_end\", \"node\": 0 }", "\"node\": 0 }",
                StringComparison.Ordinal)
            .Replace("\"parameters\": {", "\"parameters\": { \"horizon\": \"15s\",", StringComparison.Ordinal);
        var trace = ScriptReplay.Of(Scripts.Parse(script)).Record(ProtocolVersion.V1);
        Assert.Equal((15, 13_500, 500), (trace.End.TimeS, trace.End.Nodes[0].Stale?.HeadEntries, trace.End.OfferedPerS));
        Assert.Equal(["epoch 0 up to LSN 13500", "epoch 0 up to LSN 11999, epoch 1 up to LSN 13499"],
            trace.End.Nodes.Select(node => node.Log.ToString()));
    }

    /// <summary>
    /// In every trial, logs ascend and exactly one node is Primary. A promotion raises the epoch and starts from the reported durable
    /// LSN.
    /// </summary>
    [Fact]
    public void Terms_epochs_and_logs_are_consistent_in_every_trace()
    {
        var promotions = 0;
        foreach (var (name, trace) in AllTraces)
        {
            var before = new TracePrimary(0, 0, 0, true, false);
            foreach (var one in trace.Events)
            {
                var (after, what) = (one.After, $"{name} under {trace.Protocol} at {one.After.TimeS} s");
                Assert.True(after.Nodes.Where(node => node.State == ReplicaState.Primary).Select(node => node.Node)
                    .SequenceEqual([after.Primary.Node]), what);
                foreach (var stretches in after.Nodes.Select(node => node.Log.Stretches))
                {
                    Assert.True(
                        stretches.Zip(stretches.Skip(1))
                            .All(pair => pair.First.Term < pair.Second.Term && pair.First.Epoch <= pair.Second.Epoch
                                && pair.First.LastLsn < pair.Second.LastLsn), what);
                }

                if (one.Steps.OfType<PolicyDecision>().SingleOrDefault(step => step is { Hook: "promotion", Cause: null }) is { } promotion)
                {
                    var durable = promotion.Reports.Single(report => report[0].Number == promotion.Node)
                        .Single(fact => fact.Name == "durable_lsn").Number;
                    Assert.True(
                        (promotion.Node, before.Epoch + 1, before.Term + 1) == (after.Primary.Node, after.Primary.Epoch, after.Primary.Term)
                            && after.HeadEntries == durable, what);
                    Assert.True(after.Nodes[promotion.Node].Log.Stretches is []
                        || after.Nodes[promotion.Node].Log.Stretches[^1].LastLsn == durable, what);
                    promotions++;
                }
                else
                {
                    Assert.Equal(before.Node, after.Primary.Node);
                }

                before = after.Primary;
            }
        }

        Assert.True(promotions > 20, $"only {promotions} promotions");
    }

    /// <summary>
    /// If a replica in sync ends with entries that the serving primary lacks, the row must not say that the lineage is clean.
    /// </summary>
    [Fact]
    [Heavy]
    public void The_final_logs_agree_with_the_lineage_clean_column()
    {
        var leaks = 0;
        foreach (var name in Scripts.Shipped)
        {
            var source = Replays.Script(name);
            foreach (var version in ProtocolVersion.Generations)
            {
                var (end, row) = (source.Record(version).End, source.Row(version));
                var primary = end.Nodes[end.Primary.Node].Log.Stretches.ToDictionary(stretch => stretch.Term, stretch => stretch.LastLsn);
                var beyond = end.Nodes.Any(node => node.State == ReplicaState.InSync
                    && node.Log.Stretches.Any(stretch =>
                        stretch.LastLsn > primary.GetValueOrDefault(stretch.Term, double.NegativeInfinity)));
                var isClean = row.Text(row.Schema.Columns.Single(column => column.Name == "lineage_clean")) == "true";
                Assert.False(end.Primary.IsServing && beyond && isClean, $"{name} under {version}");
                leaks += beyond && !isClean ? 1 : 0;
            }
        }

        Assert.True(leaks > 1, $"only {leaks} trials in which a log shows a leak");
    }

    [Fact]
    public void The_text_trace_of_a_failover_ends_with_the_logs()
    {
        var (exitCode, output, _) = TestCli.Run("replay", Golden.PathOf(Scripts.PathOf("zombie_primary")), "--protocol", "v2");
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Contains(
            "\nLogs at the end:\n  node 0: log holds epoch 0 up to LSN 11000, epoch 1 up to LSN 12021\n  node 1: "
                + "log holds epoch 0 up to LSN 11000, epoch 1 up to LSN 12021\n\nThe trial ended at ", output, StringComparison.Ordinal);
        Assert.DoesNotContain("log holds", TestCli.Run("replay", Golden.PathOf(Scripts.PathOf("flapping")), "--protocol", "v2").Output,
            StringComparison.Ordinal);
    }
}
