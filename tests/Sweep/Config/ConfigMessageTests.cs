namespace WalSweep.Tests.Sweep.Config;

/// <summary>Every config rule, with the facts that its error must name. In the patterns, … stands for any wording.</summary>
public class ConfigMessageTests
{
    private const string Start = "{\"name\": \"x\", \"count\": 1, ";

    private static readonly string _versions = string.Join(", ", Variant.Named);

    public static TheoryData<string, string> TopLevel => new()
    {
        { "{}", "c.json:1:1: the key \"name\" is missing\nc.json:1:1: the key \"count\" is missing" },
        { "[]", "c.json:1:1: …object…\"name\" and \"count\"…found an empty list" },
        { "{\"name\": \"X\", \"count\": 1}", "c.json:1:10: name:… 1 to 64 lower-case…found \"X\"; write \"x\"" },
        { "{\"name\": \"../up\", \"count\": 1}", "c.json:1:10: name:… 1 to 64 lower-case…found \"../up\"; write \"up\"" },
        { "{\"name\": 5, \"count\": 1}", "c.json:1:10: name: …text… 4000 characters…found 5" },
        { "{\"name\": \"x\", \"count\": 0}", "c.json:1:24: count: …whole number… 1 to 1,000,000,000,000…found 0" },
        { "{\"name\": \"x\", \"count\": 1.5}", "c.json:1:24: count: …whole number… 1 to 1,000,000,000,000…found 1.5" },
        { "{\"name\": \"x\", \"count\": \"2T\"}", "c.json:1:24: count: …whole number… 1 to 1,000,000,000,000…found \"2T\"" },
        { Start + "\"seed\": -1}", "c.json:1:35: seed: …whole number… 0 to 9,007,199,254,740,991…found -1" },
        { Start + "\"title\": []}", "c.json:1:36: title: …text… 4000 characters…found an empty list" },
        { Start + "\"sed\": 1}", "c.json:1:27: unknown key \"sed\"; did you mean \"seed\"?" },
        { Start + "\"write_rate\": \"5k/s\"}", "c.json:1:27: unknown key \"write_rate\"…under \"parameters\"" },
        {
            Start + "\"zzz\": 1}",
            "c.json:1:27: unknown key \"zzz\"; …$schema, name, title, note, seed, sampling, count, protocols, durability, "
            + "rows, parameters, weather, boundary_charts, map, compare, server, fleet"
        },
        { Start + "\"seed\": 1, \"seed\": 2}", "c.json:1:38: the key \"seed\" is given twice, first in line 1" },
        { Start + "\"protocols\": []}", "c.json:1:40: protocols: …a list of versions such as [\"v1_5\", \"v2\"]…found an empty list" },
        { Start + "\"protocols\": [\"v3\"]}", $"c.json:1:41: protocols: unknown version \"v3\"; …{_versions}" },
        { Start + "\"protocols\": [\"v2\", \"v2\"]}", "c.json:1:47: protocols: \"v2\" is listed twice" },
        { Start + "\"durability\": \"sync\"}", "c.json:1:41: durability: …best_effort, sync_quorum, sync_all…found \"sync\"" },
        { Start + "\"durability\": {\"choices\": []}}", "c.json:1:42: durability: unknown key \"choices\"; did you mean \"choice\"?" },
        { Start + "\"durability\": {\"choice\": []}}", "c.json:1:52: durability.choice: …at least one value…found an empty list" },
        {
            Start + "\"durability\": {\"choice\": \"sync_all\"}}",
            "c.json:1:52: durability.choice: …list…one of best_effort, sync_quorum, sync_all…found \"sync_all\""
        },
        {
            Start + "\"durability\": {\"choice\": [\"sync\", 3]}}",
            "c.json:1:53: durability.choice[0]: …best_effort, sync_quorum, sync_all…found \"sync\"\n"
            + "c.json:1:61: durability.choice[1]: …best_effort, sync_quorum, sync_all…found 3"
        },
        {
            Start + "\"durability\": {\"choice\": [\"sync_all\", \"sync_all\"]}}",
            "c.json:1:52: durability.choice: the value sync_all is listed twice"
        },
        {
            Start + "\"durability\": {\"choice\": {\"values\": [\"sync_all\"], \"weights\": [1, 2]}}}",
            "c.json:1:88: durability.choice.weights: …weight…each value…found a list of 2"
        },
        { Start + "\"rows\": \"some\"}", "c.json:1:35: rows: …\"all\" or an object such as {\"every\": 100}…found \"some\"" },
        { Start + "\"rows\": {\"evry\": 3}}", "c.json:1:36: rows: unknown key \"evry\"; did you mean \"every\"?" },
        { Start + "\"rows\": {\"every\": 0}}", "c.json:1:45: rows.every: …whole number… 1 to 1,000,000,000,000…found 0" },
        { Start + "\"parameters\": 7}", "c.json:1:41: parameters: …object…found 7" },
    };

    /// <summary>A parameter, its value, and the error's pattern without the position.</summary>
    public static TheoryData<string, string, string> Specs => new()
    {
        { "parameters.write_rte", "1", "parameters: unknown key \"write_rte\"; did you mean \"write_rate\"?" },
        { "parameters.outage", "\"2s\"", "parameters: unknown key \"outage\"…under \"weather\"" },
        { "weather.seed", "1", "weather: unknown key \"seed\"…top level…" },
        { "parameters.write_rate", "5000", "parameters.write_rate: …entries per second…bytes…found 5000 without a unit" },
        { "parameters.write_rate", "\"5k\"", "parameters.write_rate: …entries per second…bytes…found \"5k\"; did you mean \"5k/s\"?" },
        {
            "parameters.write_rate", "\"20MB\"",
            "parameters.write_rate: …entries per second…bytes…found \"20MB\"; did you mean \"20MB/s\"?"
        },
        {
            "parameters.write_rate", "\"20mib/s\"",
            "parameters.write_rate: …entries per second…bytes…found \"20mib/s\"; did you mean \"20MiB/s\"?"
        },
        { "parameters.write_rate", "\"61.44GB/s\"", "parameters.write_rate:… 0.001/s and 10M/s…found 15M/s" },
        {
            "parameters.rebuild_tail", "\"roling\"",
            "parameters.rebuild_tail: …\"held\", …\"shared\" or \"auto\"…found \"roling\""
        },
        { "parameters.rebuild_tail", "1", "parameters.rebuild_tail: …\"held\", …\"shared\" or \"auto\"…found 1" },
        {
            "parameters.rebuild_tail", "{\"choice\": [\"held\", \"rolling\"]}",
            "parameters.rebuild_tail: …\"held\", …\"shared\" or \"auto\"…found an object with \"choice\""
        },
        {
            "parameters.rebuild_target", "\"auto\"",
            "parameters.rebuild_target: cannot be \"auto\"; …\"in_place\" or \"beside\""
        },
        { "parameters.latency", "\"1 sec\"", "parameters.latency: …duration…found \"1 sec\"; did you mean \"1s\"?" },
        {
            "parameters.retention_bytes", "\"64mib\"",
            "parameters.retention_bytes: …size…whole bytes…found \"64mib\"; did you mean \"64MiB\"?"
        },
        {
            "parameters.rebuild_rate", "\"200MiB\"",
            "parameters.rebuild_rate: …bytes per second…found \"200MiB\"; did you mean \"200MiB/s\"?"
        },
        { "parameters.replicas", "null", "parameters.replicas: …whole number…found null" },
        { "parameters.replicas", "2.5", "parameters.replicas: …whole number…found 2.5" },
        { "parameters.entry_bytes", "\"1000.5B\"", "parameters.entry_bytes: …size…whole bytes…found 1.0005kB" },
        { "weather.restart_probability", "\"half\"", "weather.restart_probability: …a probability from 0 to 1…found \"half\"" },
        { "weather.restart_probability", "1.5", "weather.restart_probability:… 0 and 1…found 1.5" },
        { "weather.burst_factor", "true", "weather.burst_factor: …a number…found true" },
        { "parameters.latency", "\"2s\"", "parameters.latency:… 1us and 1s…found 2s" },
        { "parameters.replicas", "{\"uniform\": [1, 5]}", "parameters.replicas:… 1 and 4…found 1 to 5" },
        { "weather.outage", "\"0s\"", "weather.outage:… 1us and 30d…found 0s" },
        { "weather.outages", "17", "weather.outages:… 0 and 16…found 17" },
        { "parameters.latency", "\"none\"", "parameters.latency: cannot be \"none\"; …duration…" },
        { "parameters.latency", "\"auto\"", "parameters.latency: cannot be \"auto\"; …duration…" },
        { "parameters.latency", "{\"choice\": [\"5ms\", \"none\"]}", "parameters.latency.choice[1]: …duration…found \"none\"; …limit" },
        {
            "parameters.retention_time", "{\"uniform\": [\"5min\", \"none\"]}",
            "parameters.retention_time.uniform[1]: …duration…found \"none\"; …limit"
        },
        {
            "weather.outage", "[\"1s\", \"2h\"]",
            "weather.outage: …duration…found a list of 2…{\"choice\": […]} or {\"uniform\": [from, to]}"
        },
        { "weather.outage", "{}", "weather.outage: …one key…distribution…found an empty object" },
        { "weather.outage", "{\"uniform\": [\"1s\", \"2s\"], \"x\": 1}", "weather.outage: …one key…distribution…found \"uniform\", \"x\"" },
        {
            "weather.outage", "{\"log_unifrom\": [\"1s\", \"2s\"]}",
            "weather.outage: unknown distribution \"log_unifrom\"; did you mean \"log_uniform\"?"
        },
        {
            "weather.outage", "{\"pareto\": [\"1s\", \"2s\"]}",
            "weather.outage: unknown distribution \"pareto\"; …uniform, log_uniform, exponential, weibull, lognormal, choice, empirical, of"
        },
        { "weather.outage", "{\"uniform\": \"1s\"}", "weather.outage.uniform: …[from, to]…duration…found \"1s\"" },
        { "weather.outage", "{\"uniform\": [\"1s\"]}", "weather.outage.uniform: …[from, to]…duration…found a list of 1" },
        { "weather.outage", "{\"uniform\": [1, \"2s\"]}", "weather.outage.uniform[0]: …duration…found 1 without a unit" },
        { "weather.outage", "{\"uniform\": [\"1min\", \"2s\"]}", "weather.outage.uniform: …lower bound 1min…below… 2s" },
        { "weather.outage_start", "{\"log_uniform\": [\"0s\", \"2s\"]}", "weather.outage_start.log_uniform: …lower bound …above 0… 0s…" },
        { "weather.outage", "{\"exponential\": \"2s\"}", "weather.outage.exponential: …object…\"mean\"…found \"2s\"" },
        {
            "weather.outage", "{\"exponential\": {\"men\": \"2s\"}}",
            "weather.outage.exponential: unknown key \"men\"; did you mean \"mean\"?"
        },
        {
            "weather.outage", "{\"exponential\": {\"mean\": \"2s\", \"min\": \"1h\", \"max\": \"1min\"}}",
            "weather.outage.exponential: …lower bound 1h…below… 1min"
        },
        {
            "weather.outage", "{\"lognormal\": {\"median\": \"1us\", \"sigma\": 0.1, \"min\": \"1h\"}}",
            "weather.outage.lognormal: …no value… 1h and 30d; widen the bounds"
        },
        { "weather.outage", "{\"exponential\": {\"mean\": \"2s\", \"max\": \"60d\"}}", "weather.outage:… 1us and 30d…found 1us to 60d" },
        {
            "weather.outage", "{\"weibull\": {\"scale\": \"2s\", \"shape\": \"one\"}}",
            "weather.outage.weibull.shape: …a number…found \"one\""
        },
        { "weather.outage", "{\"weibull\": {\"scale\": \"2s\", \"shape\": 0}}", "weather.outage.weibull: the shape …above 0… 0 …" },
        { "weather.outage", "{\"lognormal\": {\"median\": \"2s\", \"sigma\": -1}}", "weather.outage.lognormal: sigma …above 0…-1…" },
        { "weather.outage", "{\"choice\": []}", "weather.outage.choice: …at least one value…found an empty list" },
        { "weather.outage", "{\"choice\": 7}", "weather.outage.choice: …list…duration…found 7" },
        { "weather.outage", "{\"exponential\": {\"mean\": \"0s\"}}", "weather.outage.exponential: the mean …above 0… 0s…" },
        {
            "weather.restart_probability", "{\"uniform\": [2e-6, 1e-6]}",
            "weather.restart_probability.uniform: …lower bound 0.000002…below… 0.000001"
        },
        { "weather.outage", "\"1e9s\"", "weather.outage:… 1us and 30d…found 1000000000s" },
        {
            "parameters.latency", "\"500.5ms\"",
            "parameters.latency: barrier_timeout …round trip…barrier_timeout can be 500ms and a round trip 1.0011s"
        },
        { "weather.outage", "{\"choice\": [\"1s\", \"1000ms\"]}", "weather.outage.choice: the value 1s is listed twice" },
        {
            "weather.outage", "{\"choice\": {\"values\": [\"1s\", \"2s\"], \"weights\": [1]}}",
            "weather.outage.choice.weights: …weight…each value…found a list of 1"
        },
        {
            "weather.outage", "{\"choice\": {\"values\": [\"1s\", \"2s\"], \"weights\": [1, 0]}}",
            "weather.outage.choice: every weight …above 0… 0 …"
        },
        {
            "weather.outage", "{\"choice\": {\"values\": [\"1s\", \"2s\"], \"weights\": [1, \"a\"]}}",
            "weather.outage.choice.weights[1]: …a number…found \"a\""
        },
        { "weather.outage", "{\"choice\": {\"values\": [\"1s\"]}}", "weather.outage.choice: the key \"weights\" is missing" },
        {
            "weather.outages", "{\"uniform\": [0.5, 3]}",
            "weather.outages.uniform: …lower bound must be a whole number of at most 2^53 in size, but 0.5 …"
        },
        { "weather.outage", "{\"of\": \"outage_gap\"}", "weather.outage: the key \"times\" is missing" },
        { "weather.outage", "{\"of\": \"outage_gap\", \"times\": 2, \"plus\": 1}", "weather.outage: unknown key \"plus\"; …of, times" },
        {
            "weather.outage", "{\"of\": \"outage_gp\", \"times\": 2}",
            "weather.outage.of: …parameter…found \"outage_gp\"; did you mean \"outage_gap\"?"
        },
        { "weather.outage", "{\"of\": 3, \"times\": 2}", "weather.outage.of: …parameter…found 3" },
        { "weather.outage", "{\"of\": \"outage_gap\", \"times\": \"2s\"}", "weather.outage.times: …a number…found \"2s\"" },
        {
            "weather.outage", "{\"of\": \"outage_gap\", \"times\": {\"of\": \"burst_factor\", \"times\": 1}}",
            "weather.outage.times: …one key…distribution…found \"of\", \"times\""
        },
        {
            "weather.outage", "{\"of\": \"write_rate\", \"times\": 2}",
            "weather.outage: …multiple of write_rate: …a duration, but write_rate is entries per second"
        },
        {
            "weather.outage", "{\"of\": \"outage\", \"times\": 2}",
            "weather.outage: is a multiple of outage, which depends on itself; give one of them a value"
        },
        {
            "weather.outage", "{\"of\": \"horizon\", \"times\": 0.1}",
            "weather.outage: …multiple of horizon, which is \"auto\" and computed last; give horizon a value"
        },
        {
            "weather.outage", "{\"of\": \"max_catchup_time\", \"times\": 0.1}",
            "weather.outage: …multiple of max_catchup_time, which is \"none\"; give max_catchup_time a value"
        },
        { "weather.outage", "{\"of\": \"outage_gap\", \"times\": 1e6}", "weather.outage:… 1us and 30d…found 50000min" },
        {
            "parameters.snapshot_lag", "\"8MiB\"",
            "parameters.snapshot_lag: snapshot_lag…exceed checkpoint_window; snapshot_lag can be 8MiB and checkpoint_window 4MiB"
        },
        {
            "parameters.snapshot_lag", "{\"uniform\": [\"1MiB\", \"8MiB\"]}",
            "parameters.snapshot_lag: snapshot_lag…exceed checkpoint_window; snapshot_lag can be 8MiB and checkpoint_window 4MiB…"
            + "\"snapshot_lag\": {\"of\": \"checkpoint_window\", \"times\": 1}"
        },
        {
            "parameters.checkpoint_window", "\"32GiB\"",
            "parameters.checkpoint_window: checkpoint_window…exceed wal_capacity_bytes… 32GiB and wal_capacity_bytes 16GiB"
        },
        {
            "parameters.wal_capacity_bytes", "\"1MiB\"",
            "parameters.wal_capacity_bytes: checkpoint_window…exceed wal_capacity_bytes… 4MiB and wal_capacity_bytes 1MiB"
        },
        {
            "parameters.latency", "{\"uniform\": [\"1ms\", \"300ms\"]}",
            "parameters.latency: barrier_timeout …round trip…barrier_timeout can be 500ms and a round trip 600.1ms"
        },
        { "parameters.inflight_entries", "4", "parameters.inflight_entries: inflight_entries …at least… 5, found 4;…leave it out…" },
        { "parameters.horizon", "\"3s\"", "parameters.horizon: horizon …last fault… 3s…found 3s…leave it out…" },
    };

    [Theory]
    [MemberData(nameof(TopLevel))]
    public void An_invalid_top_level_key_is_reported_with_its_position(string text, string expected) =>
        MessageAssert.Fits(expected, Configs.ErrorsOf(text));

    [Theory]
    [MemberData(nameof(Specs))]
    public void An_invalid_parameter_is_reported_with_its_line_and_key(string path, string spec, string expected)
    {
        var (section, key) = (path.Split('.')[0], path.Split('.')[1]);
        var text = $"{Start}\n\"{section}\": {{\n  \"{key}\": {spec}}}}}";
        var errors = Configs.ErrorsOf(text).Split('\n');
        var withoutColumns = errors.Select(error => error[(error.IndexOf(": ", StringComparison.Ordinal) + 2)..]);
        MessageAssert.Fits(expected, string.Join("\n: ", withoutColumns));
        Assert.All(errors, error => Assert.StartsWith("c.json:3:", error, StringComparison.Ordinal));
    }

    [Fact]
    public void All_errors_are_reported_at_once_in_file_order()
    {
        const string text = """
            {
              // Nearly everything is wrong here.
              "name": "Bad name",
              "count": "many",
              "parameters": {
                "write_rate": 5000, "retention_bytes": "64 MiB",
                "latency": "2s",
                "fsnyc": "1ms",
              },
              "weather": { "outage": { "uniform": ["2s", "1s"] } },
            }
            """;
        var places = Configs.ErrorsOf(text).Split('\n').Select(error => string.Join(':', error.Split(':')[1..3]));
        Assert.Equal(["3:11", "4:12", "6:19", "7:16", "8:5", "10:39"], places);
    }

    [Fact]
    public void Versions_are_sorted_and_default_to_the_three_generations()
    {
        Assert.Equal([ProtocolVersion.V1, ProtocolVersion.V2], Configs.With("\"protocols\": [\"v2\", \"v1\"]").Protocols);
        Assert.Equal(ProtocolVersion.Generations, Configs.With("\"seed\": 1").Protocols);
    }
}
