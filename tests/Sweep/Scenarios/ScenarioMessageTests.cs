using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Scenarios;

/// <summary>Breaks each rule of a scenario file and checks the facts in the error. In the patterns, … stands for any text.</summary>
public class ScenarioMessageTests
{
    private static readonly string _versions = string.Join(", ", Variant.Named);

    /// <summary>A file, and the messages with their places.</summary>
    public static TheoryData<string, string> Frame => new()
    {
        {
            "{}",
            "s.json:1:1: …\"title\"…missing\ns.json:1:1: …\"timeline\"…missing\ns.json:1:1: …\"expect\"…missing"
        },
        { "[]", "s.json:1:1: …\"title\"…\"timeline\"…\"expect\"…an empty list" },
        { "{\"count\": 5, \"weather\": {}}", "s.json:1:1: …walsweep run…" },
        { Scripts.With("\"titel\": 1"), "s.json:1:46: …\"titel\"…\"title\"…" },
        { Scripts.With("\"weather\": {}"), "s.json:1:46: …\"weather\"…timeline…" },
        { Scripts.With("\"outage\": \"2s\""), "s.json:1:46: …\"outage\"…timeline…" },
        { Scripts.With("\"write_rate\": \"1/s\""), "s.json:1:46: …\"write_rate\"…\"parameters\"" },
        { Scripts.With("\"note\": 3"), "s.json:1:54: note: …4000… 3" },
        { Scripts.With("\"note\": [\"a\", 3]"), "s.json:1:60: note[1]: …4000… 3" },
        {
            Scripts.With("\"durability\": \"sync\""),
            "s.json:1:60: durability: …best_effort, sync_quorum, sync_all…\"sync\""
        },
        { Scripts.With("\"parameters\": 3"), "s.json:1:60: parameters: …object… 3" },
    };

    /// <summary>A parameter, what is written for it, and the message without its place.</summary>
    public static TheoryData<string, string, string> Parameters => new()
    {
        { "write_rte", "1", "parameters: …\"write_rte\"…\"write_rate\"…" },
        { "outage", "\"2s\"", "parameters: …\"outage\"…timeline…" },
        { "timeline", "[]", "parameters: …\"timeline\"…top level" },
        { "write_rate", "5", "parameters.write_rate: …5k/s…20MB/s…5 without a unit" },
        {
            "write_rate", "{\"uniform\": [\"1/s\", \"2/s\"]}",
            "parameters.write_rate: …fixed values…5k/s…20MB/s…an object with \"uniform\""
        },
        { "latency", "\"2s\"", "parameters.latency: …between 1us and 1s… 2s" },
        { "latency", "\"none\"", "parameters.latency: …\"none\"…duration…" },
        { "control_phase", "\"2d\"", "parameters.control_phase: …between 0s and 1d… 2d" },
        { "control_phase", "\"auto\"", "parameters.control_phase: …duration…\"auto\"" },
        { "barrier_timeout", "\"2ms\"", "parameters.barrier_timeout: …exceed…2ms…3ms" },
        { "inflight_entries", "5", "parameters.inflight_entries: …at least… 6,… 5;…" },
    };

    /// <summary>A timeline, and the message without file and place.</summary>
    public static TheoryData<string, string> Timelines => new()
    {
        { "{}", "timeline: …1000…empty object" },
        { "[3]", "timeline[0]: …\"time\"…\"fault\"…3" },
        { "[{\"time\": \"1s\"}]", "timeline[0]: …\"fault\"…missing" },
        { "[{\"time\": \"1s\", \"fault\": \"link_dwon\", \"node\": 1}]", "timeline[0].fault: …\"link_dwon\"…\"link_down\"…" },
        {
            "[{\"time\": \"1s\", \"fault\": 1}]",
            "timeline[0].fault: …1;…" + string.Join(", ", FaultForm.All.Select(form => form.Name))
        },
        { "[{\"time\": \"1s\", \"fault\": \"link_down\"}]", "timeline[0]: …\"node\"…missing" },
        { "[{\"fault\": \"link_down\", \"node\": 1}]", "timeline[0]: …\"time\"…missing" },
        {
            "[{\"time\": \"1s\", \"fault\": \"link_down\", \"node\": 1, \"value\": \"1s\"}]",
            "timeline[0]: …\"value\"…link_down…"
        },
        {
            "[{\"time\": \"1s\", \"fault\": \"write_rate\", \"node\": 1, \"value\": \"1/s\"}]",
            "timeline[0]: …\"node\"…write_rate…"
        },
        { "[{\"time\": 1, \"fault\": \"link_down\", \"node\": 1}]", "timeline[0].time: …duration…1 without a unit" },
        {
            "[{\"time\": \"4000d\", \"fault\": \"link_down\", \"node\": 1}]", "timeline[0].time: …between 0s and 3650d… 4000d"
        },
        {
            "[{\"time\": \"1s\", \"fault\": \"write_rate\", \"value\": \"20M/s\"}]",
            "timeline[0].value: …between 0/s and 10M/s… 20M/s"
        },
        {
            "[{\"time\": \"1s\", \"fault\": \"write_rate\", \"value\": \"2s\"}]",
            "timeline[0].value: …5k/s…20MB/s…\"2s\""
        },
        {
            "[{\"time\": \"1s\", \"fault\": \"catchup_rate\", \"value\": \"0/s\"}]",
            "timeline[0].value: …between 0.001/s and 100M/s… 0/s"
        },
        { "[{\"time\": \"1s\", \"fault\": \"slow_start\", \"node\": 1}]", "timeline[0]: …\"value\"…missing" },
        {
            "[{\"time\": \"1s\", \"fault\": \"slow_end\", \"node\": 1, \"value\": \"1/s\"}]",
            "timeline[0]: …\"value\"…slow_end…"
        },
        { "[{\"time\": \"1s\", \"fault\": \"link_down\", \"node\": 5}]", "timeline[0].node: …0 to 4… 5" },
        { "[{\"time\": \"1s\", \"fault\": \"link_down\", \"node\": 3}]", "timeline[0]: node…0 to 2" },
        {
            "[{\"time\": \"1s\", \"fault\": \"starts_lagging\", \"node\": 1}]",
            "timeline[0].fault: …\"starts_lagging\";…"
                + string.Join(", ", FaultForm.All.Select(form => form.Name))
        },
        { "[{\"time\": \"1s\", \"fault\": \"isolation_start\"}]", "timeline[0]: …\"node\"…missing" },
        { "[{\"time\": \"1s\", \"fault\": \"payload_loss\", \"node\": 1}]", "timeline[0]: …\"node\"…payload_loss…" },
        {
            "[{\"time\": \"1s\", \"fault\": \"isolation_end\", \"node\": 0}]",
            "timeline[0]: isolation_start…isolation_end…in turn"
        },
        { "[{\"time\": \"1s\", \"fault\": \"base_newer_end\"}]", "timeline[0]: base_newer_start…base_newer_end…in turn" },
        { "[{\"time\": \"1s\", \"fault\": \"link_up\", \"node\": 1}]", "timeline[0]: link_down…link_up…in turn" },
        {
            "[{\"time\": \"2s\", \"fault\": \"link_down\", \"node\": 1}, {\"time\": \"1s\", \"fault\": \"link_up\", \"node\": 1}]",
            "timeline[1]: …order…"
        },
        { "[{\"time\": \"1s\", \"fault\": \"control_plane_up\"}]", "timeline[0]: control_plane_down…control_plane_up…in turn" },
        { "[{\"time\": \"1s\", \"fault\": \"spike_end\", \"node\": 2}]", "timeline[0]: spike_end…spike_start…" },
    };

    /// <summary>What a trial starts with, and the message without file and place.</summary>
    public static TheoryData<string, string> Starts => new()
    {
        { "{}", "initial: …4…empty object" },
        { "[1, 2, 3, 4, 5]", "initial: …4…list of 5" },
        { "[3]", "initial[0]: …\"node\"…\"state\"…3" },
        { "[{\"node\": 1}]", "initial[0]: …\"state\"…missing" },
        { "[{\"state\": \"needs_rebuild\"}]", "initial[0]: …\"node\"…missing" },
        { "[{\"node\": 1, \"state\": \"laging\", \"missed\": 5}]", "initial[0].state: …\"laging\"…\"lagging\"…" },
        { "[{\"node\": 1, \"state\": 2}]", "initial[0].state: …2;…lagging, needs_rebuild" },
        { "[{\"node\": 1, \"state\": \"lagging\"}]", "initial[0]: …\"missed\"…missing" },
        {
            "[{\"node\": 1, \"state\": \"lagging\", \"missed\": 5, \"time\": \"0s\"}]",
            "initial[0]: …\"time\"…node, state, missed"
        },
        { "[{\"node\": 1, \"state\": \"needs_rebuild\", \"missed\": 5}]", "initial[0]: …\"missed\"…needs_rebuild…" },
        { "[{\"node\": 1, \"state\": \"lagging\", \"missed\": 1.5}]", "initial[0].missed: …0 to 1,000,000,000,000… 1.5" },
        { "[{\"node\": 0, \"state\": \"needs_rebuild\"}]", "initial[0].node: …1 to 4… 0" },
        { "[{\"node\": 3, \"state\": \"needs_rebuild\"}]", "initial[0]: node…1 to 2" },
        {
            "[{\"node\": 1, \"state\": \"needs_rebuild\"}, {\"node\": 1, \"state\": \"lagging\", \"missed\": \"5k\"}]",
            "initial[1]: …one state…"
        },
    };

    /// <summary>What is expected of V2, and the message without file and place.</summary>
    public static TheoryData<string, string> Expectations => new()
    {
        { "3", "expect.v2: …object… 3" },
        { "{\"recovry_s\": 1}", "expect.v2: …\"recovry_s\"…\"recovery_s\"…" },
        { "{\"outages\": 1}", "expect.v2: unknown key \"outages\"" },
        {
            "{\"ended\": \"complete\"}",
            "expect.v2.ended: …completed, stalled, degraded, failed, unavailable, event_budget…\"complete\""
        },
        {
            "{\"ended\": null}",
            "expect.v2.ended: …completed, stalled, degraded, failed, unavailable, event_budget…null"
        },
        { "{\"explicit\": 1}", "expect.v2.explicit: …true or false… 1" },
        { "{\"recovery_s\": true}", "expect.v2.recovery_s: …number…null… true" },
        { "{\"recovery_s\": \"2s\"}", "expect.v2.recovery_s: …number…null… \"2s\"" },
        { "{\"rebuilds\": null}", "expect.v2.rebuilds: …0.001}, found null" },
        { "{\"rebuilds\": \"> -1\"}", "expect.v2.rebuilds: …0.001}, found \"> -1\"" },
        { "{\"rebuilds\": -1}", "expect.v2.rebuilds: …below 0… -1" },
        { "{\"rebuilds\": 1.5}", "expect.v2.rebuilds: …whole… 1.5" },
        { "{\"recovery_s\": {\"value\": 1}}", "expect.v2.recovery_s: …\"within\"…missing" },
        { "{\"recovery_s\": {\"value\": 1, \"within\": 0.1, \"x\": 1}}", "expect.v2.recovery_s: …\"x\"…value, within" },
        { "{\"recovery_s\": {\"value\": \"1s\", \"within\": 0.1}}", "expect.v2.recovery_s.value: …number… \"1s\"" },
        { "{\"recovery_s\": {\"value\": -1, \"within\": 0.1}}", "expect.v2.recovery_s.value: …below 0… -1" },
        { "{\"recovery_s\": {\"value\": 1, \"within\": 0}}", "expect.v2.recovery_s.within: …above 0, found 0" },
        { "{\"blocked_s\": \">= 0\"}", "expect.v2.blocked_s: >= 0…never fail…0 and 1E+30" },
        { "{\"blocked_s\": \"< 1e300\"}", "expect.v2.blocked_s: < 1E+300…never fail…0 and 1E+30" },
        { "{\"promotions\": \"< 1e300\"}", "expect.v2.promotions: < 1E+300…never fail…0 and 2147483647" },
        {
            "{\"promotions\": \"<= 2147483647\"}",
            "expect.v2.promotions: <= 2147483647…never fail…0 and 2147483647"
        },
        {
            "{\"lost_entries\": {\"value\": 0, \"within\": 1e300}}",
            "expect.v2.lost_entries: 0 ± 1E+300…never fail…0 and 9007199254740992"
        },
        { "{\"wal_peak_bytes\": {\"value\": 5, \"within\": 1e30}}", "expect.v2.wal_peak_bytes: 5 ± 1E+30…never fail…0 and 1E+30" },
    };

    [Theory]
    [MemberData(nameof(Frame))]
    public void Top_level_errors_give_their_position_and_name_the_key(string text, string expected) =>
        MessageAssert.Fits(expected, Scripts.ErrorsOf(text));

    [Theory]
    [MemberData(nameof(Parameters))]
    public void Parameter_errors_name_the_key_and_the_value(string key, string written, string expected) =>
        MessageAssert.Fits(expected, WithoutPlace(Scripts.ErrorsOf(Scripts.With($"\"parameters\": {{\"{key}\": {written}}}"))));

    [Theory]
    [MemberData(nameof(Timelines))]
    public void Timeline_errors_name_the_fault_and_the_problem(string timeline, string expected) =>
        MessageAssert.Fits(expected, WithoutPlace(Scripts.ErrorsOf(Scripts.With("", timeline))));

    [Theory]
    [MemberData(nameof(Starts))]
    public void Starting_state_errors_name_the_entry_and_the_problem(string initial, string expected) =>
        MessageAssert.Fits(expected, WithoutPlace(Scripts.ErrorsOf(Scripts.With($"\"initial\": {initial}"))));

    [Theory]
    [MemberData(nameof(Expectations))]
    public void Expectation_errors_name_the_column_and_the_value(string expect, string expected) =>
        MessageAssert.Fits(expected, WithoutPlace(Scripts.ErrorsOf(Scripts.With("", expect: $"{{\"v2\": {expect}}}"))));

    /// <summary>These can fail, if only for NULL or a very large value.</summary>
    [Theory]
    [InlineData("{\"recovery_s\": \">= 0\"}")]
    [InlineData("{\"recovery_s\": {\"value\": 0, \"within\": 1e300}}")]
    [InlineData("{\"blocked_s\": \"> 0\"}")]
    [InlineData("{\"blocked_s\": {\"value\": 1, \"within\": 5}}")]
    [InlineData("{\"promotions\": \"< 2147483647\"}")]
    [InlineData("{\"promotions\": \"< 0\"}")]
    public void Expectations_that_can_fail_are_accepted(string expect) =>
        Assert.Equal("", Scripts.ErrorsOf(Scripts.With("", expect: $"{{\"v2\": {expect}}}")));

    [Fact]
    public void An_expectation_for_an_unknown_version_is_rejected() =>
        MessageAssert.Fits($"expect: …\"v7_beta\"…{_versions}",
            WithoutPlace(Scripts.ErrorsOf(Scripts.With("", expect: "{\"v7_beta\": {}}"))));

    [Fact]
    public void A_write_rate_too_high_for_inflight_entries_is_rejected()
    {
        string errors = Scripts.ErrorsOf(Scripts.With(
            "\"parameters\": {\"inflight_entries\": 10}", "[{\"time\": \"1s\", \"fault\": \"write_rate\", \"value\": \"5k/s\"}]"));
        MessageAssert.Fits("timeline[0]: inflight_entries…", WithoutPlace(errors));
    }

    [Fact]
    public void A_horizon_that_is_not_after_the_last_fault_is_rejected()
    {
        string errors = Scripts.ErrorsOf(
            Scripts.With("\"parameters\": {\"horizon\": \"5s\"}", "[{\"time\": \"5s\", \"fault\": \"link_down\", \"node\": 1}]"));
        MessageAssert.Fits("parameters.horizon: …last fault…5s…5s", WithoutPlace(errors));
    }

    [Fact]
    public void All_errors_are_reported_together_in_file_order()
    {
        string errors =
            Scripts.ErrorsOf("{\n\"heading\": 1,\n\"parameters\": {\"latency\": 1},\n\"timeline\": [{\"time\": \"1s\", \"fault\": "
                + "\"crash\"}],\n\"expect\": {\"v1\": {\"path\": 1}}\n}");
        Assert.Equal(["s.json:1:1", "s.json:2:1", "s.json:3:27", "s.json:4:14", "s.json:5:27"],
            errors.Split('\n').Select(error => error[..error.IndexOf(": ", StringComparison.Ordinal)]));
    }

    [Fact]
    public void A_file_name_that_is_not_a_valid_scenario_name_is_rejected() => MessageAssert.Fits(
        "x/My scenario.json: …name…1 to 64…", Scripts.ErrorsOf(Scripts.With(""), "x/My scenario.json"));

    [Fact]
    public void More_than_1000_faults_are_rejected() => MessageAssert.Fits(
        "timeline: …1000…list of 1001",
        WithoutPlace(Scripts.ErrorsOf(Scripts.With("", $"[{string.Join(',', new string('0', 1001).ToCharArray())}]"))));

    [Fact]
    public void Every_scenario_that_cannot_be_loaded_gets_its_own_error()
    {
        using var folder = new TemporaryFolder();
        var refusal = Assert.Throws<ConfigException>(() => ShippedConfigs.Scenarios(
            ["flaping", folder.Path, folder["x.json"], "flapping", Golden.PathOf(Scripts.PathOf("flapping"))]));
        string[] errors = [.. refusal.Errors.Select(error => error.ToString())];
        Assert.Equal(4, errors.Length);
        MessageAssert.Fits($"{folder.Path}: …*.json…", errors[0]);
        Assert.StartsWith($"{folder["x.json"]}: cannot be read: ", errors[1], StringComparison.Ordinal);
        MessageAssert.Names(errors[2], "two scenarios", "flapping");
        MessageAssert.Fits("flaping: …shipped…\"flapping\"…", errors[3]);
    }

    [Fact]
    public void A_results_folder_is_rejected_as_a_scenario_folder()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["config.lock.json"], "{}");
        var refusal = Assert.Throws<ConfigException>(() => ScenarioFolder.Load([folder.Path]));
        MessageAssert.Fits($"{folder.Path}: …results folder…", Assert.Single(refusal.Errors).ToString());
    }

    private static string WithoutPlace(string error) =>
        error.Length == 0 ? "" : error[(error.IndexOf(": ", StringComparison.Ordinal) + 2)..];
}
