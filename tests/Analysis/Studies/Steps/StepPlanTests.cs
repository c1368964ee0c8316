using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

public sealed class StepPlanTests
{
    [Fact]
    public void V1_5_becomes_V2_by_two_settings_and_four_axes()
    {
        var plan = PlanOf(""" "v1_5", "v2" """);
        Assert.Equal(
            [
                "no_time_limit: retention_time=none",
                "streaming: rebuild_tail=streamed",
                "reservations: recoverability=v2 retention=v2 rebuild_grant=v2",
                "restarts: rejoin=v2 rebuild_orders=v2",
                "tail_chasing: convergence=v2 promotion_hold=v2",
                "lineage: promotion=v2 fencing=v2 epoch_on_restart=v2 truncation=v2",
            ],
            plan.Steps.Select(step => $"{step.Name}: {step.Spelled}"));

        // Only a design that has a timer or holds by default needs those settings.
        Assert.Equal([0, 1, 2, 0, 0, 0, 0], plan.Versions.Select(version => Design.Of(version).Settings.Count));
    }

    [Theory]
    [InlineData(""" "v1", "v2" """, "", "streaming lagging reservations restarts tail_chasing lineage")]
    [InlineData(""" "v1_5", "v2" """, """ "retention_time": "none" """, "streaming reservations restarts tail_chasing lineage")]
    [InlineData(""" "v1_5", "v2" """, """ "rebuild_tail": "held" """, "no_time_limit reservations restarts tail_chasing lineage")]
    [InlineData(""" "v2", "v2_amended" """, "", "rebuild_tail reservations tail_chasing lineage")]
    [InlineData(""" "v2", "v2_recommended" """, "", "reservations tail_chasing lineage")]
    [InlineData(""" "v1_5", "v1_5_built" """, "", "lineage")]
    [InlineData(""" "v2", { "name": "x", "of": "v2", "parameters": { "max_rounds": 256 } } """, "", "")]
    [InlineData(
        """
        "v2", { "name": "x", "of": "v2", "rules": { "turns": "v2_3" }, "parameters": { "max_rounds": 9, "retention_bytes": "1GiB" } }
        """,
        "", "retention_bytes max_rounds tail_chasing")]
    [InlineData(
        """
        "v2", { "name": "x", "of": "v2",
          "parameters": { "max_rounds": 9, "retention_bytes": "1GiB", "max_sessions": 7, "plan_delay": "3s" } }
        """,
        "", "settings")]
    public void Other_versions_get_the_settings_and_axes_in_which_they_differ(string versions, string parameters, string steps) =>
        Assert.Equal(steps, string.Join(' ', PlanOf(versions, parameters).Steps.Select(step => step.Name)));

    [Fact]
    public void The_steps_between_any_two_named_versions_reach_the_rules_of_the_second()
    {
        var specs = Configs.With(""" "protocols": ["v2"] """).Specs;
        foreach (var (from, to) in Variant.Named.SelectMany(from => Variant.Named.Select(to => (from, to))))
        {
            Assert.Equal(to.Rules, Design.Of(from).With(new StepPlan(specs, from, to).Steps).Rules);
        }
    }

    [Fact]
    public void No_step_streams_on_the_way_between_two_versions_that_hold()
    {
        var plan = PlanOf(""" "v1_5", { "name": "holds", "of": "v2", "parameters": { "rebuild_tail": "held" } } """);

        Assert.DoesNotContain(plan.Versions, plan.Specs.Streams);
    }

    [Theory]
    [InlineData("auto", "rules for keeping WAL")]
    [InlineData("held", "stream during a copy")]
    public void V2_recommended_is_credited_with_streaming_only_if_V2_holds(string tail, string label)
    {
        var plan = PlanOf(""" "v2", "v2_recommended" """, $$""" "rebuild_tail": "{{tail}}" """);

        Assert.Equal(label, StepWords.For(plan, plan.Steps[0]).Label);
    }

    [Fact]
    public void A_setting_that_only_the_first_version_has_is_taken_back()
    {
        var plan = PlanOf("""{ "name": "small", "of": "v1_5", "parameters": { "retention_bytes": "8MiB" } }, "v2" """);
        var step = plan.Steps.Single(one => one.Name == "retention_bytes");
        Assert.Equal("changing the retention", StepWords.For(plan, step).Action);
        Assert.Same(ProtocolVersion.V15, plan.VersionAfter([step]));
    }

    private static StepPlan PlanOf(string versions, string parameters = "")
    {
        var config = Configs.With($$""" "protocols": [{{versions}}], "parameters": { {{parameters}} } """);
        var inOrder = config.Protocols.OrderBy(ProtocolList.ReadingPlaceOf).ToList();
        return new(config.Specs, inOrder[0], inOrder[1]);
    }
}
