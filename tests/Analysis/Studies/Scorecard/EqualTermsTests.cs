using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The report compares V2 recommended fairly, and credits it only with what it earns.</summary>
public sealed class EqualTermsTests
{
    [Theory]
    [Heavy]
    [Sampled]
    [InlineData("regions", "5000")]
    [NightlyData("boundaries", "1500")]
    public void The_added_row_equals_that_of_a_sweep_with_the_design(string config, string count)
    {
        using var without = new JudgedSweep(config, "--count", count, "--protocols", "v1_5,v2");
        using var with = new JudgedSweep(config, "--count", count, "--protocols", "v1_5,v2,v2_recommended", "--set", "rows=all");
        static string RowOf(JudgedSweep sweep) =>
            sweep.Json["rows"]!.AsArray().Single(row => (string?)row!["protocol"] == "v2_recommended")!.ToJsonString();

        Assert.Equal(RowOf(with), RowOf(without));
        Assert.Empty(with.Faults());
        MessageAssert.InOrder(without.Words, "To tune V2: set retention_bytes=", "The step after V2 as advised: V2 recommended");
    }

    [Fact]
    [Heavy]
    public void Streaming_saves_the_replicas_and_the_boundary_saves_time()
    {
        using var sweep = new JudgedSweep("boundaries", "--count", "8000", "--protocols", "v1_5,v2");
        var chart = sweep.Steps;
        Assert.Contains(chart.Columns, column => column.Measure == Measure.CompletedRecovery);

        var steps = chart.Table;
        (int Stranded, int Time) ChangeIn(StepRow row) =>
            (Math.Sign(steps.ClearChange(row, Measure.NotRecovered)), Math.Sign(steps.ClearChange(row, Measure.CompletedRecovery)));
        var (keeping, boundary) = (steps.Rows[^2], steps.Rows[^1]);
        Assert.Equal(-1, ChangeIn(steps.Rows.Single(row => row.Name == StepPlan.Streaming)).Stranded);
        Assert.Equal((0, -1), ChangeIn(keeping));
        Assert.Equal((0, -1), ChangeIn(boundary));
    }

    [Fact]
    [Heavy]
    public void A_config_that_streams_already_has_no_step_for_it()
    {
        using var sweep = new JudgedSweep("regions", "--count", "300", "--set", "parameters.rebuild_tail=streamed");
        var rows = sweep.Steps.Table.Rows;
        Assert.Equal([StepPlan.Lineage, StepTable.KeepWal, StepTable.Recommended], rows.TakeLast(3).Select(row => row.Name));
    }

    /// <summary>Here the advice saves every replica that V1.5 patched strands, although those are only about one in 80.</summary>
    [Fact]
    [Heavy]
    public void If_the_config_holds_writes_the_patched_version_is_not_said_to_stream_and_gains_from_the_advice()
    {
        using var sweep = new JudgedSweep("boundaries", "--count", "1500", "--set", "rebuild_tail=held");
        var findings = sweep.Findings.WithAllStudies();
        MessageAssert.Has("Patched: safe failover, retention always kept.", string.Join(' ', OutcomeSection.Of(findings)!.Remarks));
        MessageAssert.Has("A patched V1.5 (no WAL timer) catches up", string.Join(' ', RegionSection.Of(findings)!.Remarks));
        MessageAssert.Has("The same advice helps V1.5 patched too: \"never recovers\" falls from … to none.", sweep.Text);
    }

    [Fact]
    [Heavy]
    public void A_patched_version_that_strands_less_than_a_point_is_not_said_to_do_as_well_as_advice_that_strands_none()
    {
        const string slowerWrites = """write_rate={ "log_uniform": ["100/s", "40k/s"] }""";
        using var sweep = new JudgedSweep("boundaries", "--count", "500", "--set", "rebuild_tail=held", "--set", slowerWrites);
        MessageAssert.Has("The same advice helps V1.5 patched too: \"never recovers\" falls from 0.4 % to none.", sweep.Text);
    }

    [Fact]
    public void A_step_that_includes_streaming_names_it()
    {
        var plan = new StepPlan(Configs.With("\"seed\": 1").Specs, ProtocolVersion.V21, ProtocolVersion.V2Recommended);
        MessageAssert.Names(StepWords.For(plan, plan.Steps[0]).Label, "stream during a copy");
    }
}
