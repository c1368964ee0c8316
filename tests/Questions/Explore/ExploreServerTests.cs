using System.Collections.Specialized;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using System.Web;
using WalSweep.Questions.Explore;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Explore;

/// <summary>What <c>walsweep explore</c> answers, and what it refuses.</summary>
[Heavy]
public sealed class ExploreServerTests
{
    public static TheoryData<string> Sweeps =>
    [
        .. TestSample.Cases(
            ShippedConfigs.Names(ShippedConfigs.Sweeps).Except([ShippedConfigs.Server]),
            name => name is "regions" or "failover"),
    ];

    [Fact]
    public async Task The_server_answers_only_valid_requests_from_its_own_page()
    {
        using var server = new ExploreProcess();
        Assert.Matches(@"^http://127\.0\.0\.1:\d+/[0-9a-f]{32}/$", server.Address.AbsoluteUri);
        Assert.Contains("\"name\":\"regions\"", (await server.SendAsync("setup")).Text, StringComparison.Ordinal);
        async Task<HttpStatusCode> Status(string path, Action<HttpRequestMessage>? change = null) =>
            (await server.SendAsync(path, change)).Status;

        Assert.Equal(HttpStatusCode.OK, await Status("setup", to => to.Headers.Add("Origin", $"http://{server.Address.Authority}")));
        Assert.Equal(HttpStatusCode.Forbidden, await Status("/setup"));
        Assert.Equal(HttpStatusCode.Forbidden, await Status($"/{new string('0', 32)}/setup"));
        MessageAssert.InOrder((await server.SendAsync($"/{new string('0', 32)}/")).Text, "earlier start", "view back", "from the #");
        Assert.Equal(HttpStatusCode.Forbidden, await Status("setup", to => to.Headers.Add("Origin", "http://other.invalid")));
        Assert.InRange((int)await Status("setup", to => to.Headers.Host = $"other.invalid:{server.Address.Port}"), 400, 404);
        Assert.Equal(HttpStatusCode.Forbidden, await Status("setup", to => to.Headers.Host = "127.0.0.1"));
        Assert.Equal(HttpStatusCode.MethodNotAllowed, await Status("setup", to => to.Method = HttpMethod.Delete));
        Assert.Equal(HttpStatusCode.MethodNotAllowed, await Status("setup", to => to.Method = HttpMethod.Post));
        Assert.Equal(HttpStatusCode.NotFound, await Status("page.js"));
        Assert.Equal(HttpStatusCode.BadRequest, await Status("frame?outage=logs/outages.csv"));
        Assert.Equal(HttpStatusCode.BadRequest, await Status("frame?count=100001"));

        // This frame would take minutes, but the next request of its tab ends it.
        var slow = Status("frame?from=50000&sync_interval=1ms&event_budget=1000000");
        while (await Task.WhenAny(slow, Task.Delay(500)) != slow)
        {
            await Status("frame?count=1");
        }

        Assert.Equal(HttpStatusCode.Conflict, await slow);
        Assert.Equal(HttpStatusCode.OK, await Status("setup"));

        server.Process.Signal("TERM");
        Assert.Equal(ExitCode.Done, server.Process.WaitForExit());
    }

    [Theory]
    [InlineData("outage=logs/outages.csv", "expected one plain value")]
    [InlineData("outage=outages.csv", "expected one plain value")]
    [InlineData("""outage={"empirical":{"file":"outages.csv"}}""", "expected one plain value")]
    [InlineData("""outage={"uniform":["1s","2s"]}""", "expected one plain value")]
    [InlineData("outage=1s&outage=2s", "expected one plain value")]
    [InlineData("outage.empirical.file=outages", "no such parameter")]
    [InlineData("seed=2", "no such parameter")]
    [InlineData("count=100001", "expected a whole number from 1 to 100000")]
    [InlineData("count=10&from=11", "expected a whole number from 0 to 10")]
    [InlineData("scenario=100000", "expected a whole number from 0 to 99999")]
    public void Paths_distributions_and_large_counts_are_refused(string query, string message) =>
        Assert.Contains(message, Assert.Throws<ConfigException>(() => new PageRequest(Query(query))).Message, StringComparison.Ordinal);

    [Fact]
    public void A_port_in_use_gives_a_clear_message()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var (exitCode, output, errors) = TestCli.Run("explore", "--port", $"{((IPEndPoint)taken.LocalEndpoint).Port}");
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        MessageAssert.InOrder(errors, $"{taken.LocalEndpoint}", "--port");
    }

    [Theory]
    [MemberData(nameof(Sweeps))]
    [Sampled]
    public void A_shipped_sweep_has_maps_whose_dots_are_its_scenarios(string name)
    {
        var (explorer, config) = Of(name);
        var (head, dots) = Frame(explorer, "count=200&scenario=123&view=caught_up");
        int step = 4 + config.Protocols.Count;
        Assert.Equal(200 * step, dots.Length);
        Assert.All((string[])["x", "y"], axis => Assert.InRange(head["maps"]![axis]!["ticks"]!.AsArray().Count, 2, 50));
        Assert.Equal(BitConverter.ToUInt16(dots, 123 * step) / 65535.0, (double)head["marked"]![0]!);
        var replay = SweepReplay.Draw(config, 123, name);
        Assert.Equal(
            config.Protocols.Select(version => (byte)OutcomeKinds.Of(replay.Row(version))), dots[((123 * step) + 4)..(124 * step)]);

        // Each step of each slider is a value that the server accepts, and that means what the slider says.
        var setup = JsonNode.Parse(explorer.Answer("setup", new([]), default)!.Value.Content)!;
        Assert.Equal(8, setup["first"]!.AsArray().Count);
        foreach (var parameter in ParameterSpace.All.Where(parameter => Units.Words(parameter.Unit).Length == 0))
        {
            var steps = setup["controls"]!.AsArray().Single(control => (string?)control!["key"] == parameter.Key)!["steps"]!.AsArray();
            Assert.True(steps.Count > 1, parameter.Key);
            Assert.All(steps.Where(one => (string?)one![1] != Units.None), one =>
            {
                string text = new PageRequest(new() { [parameter.Key] = (string)one![1]! }).Changes[0].Value;
                Assert.Equal((true, (double)one[0]!), (Units.TryParse(text, parameter.Unit, out double value), value));
            });
        }
    }

    [Theory]
    [InlineData("bursty", "", "outage", "write_rate")]
    [InlineData("bursty", "x=write_rate&y=outage", "write_rate", "outage")]
    [InlineData("retention", "", "outage", "retention_bytes")]
    [InlineData("fleet", "y=write_rate&write_rate=1k/s", "outage", "retention_bytes")]
    public void The_axes_are_parameters_that_vary(string name, string query, string x, string y)
    {
        var head = Frame(Of(name).Explorer, $"view=caught_up&count=10&{query}".TrimEnd('&')).Head;
        Assert.Equal((x, y), ((string?)head["x"], (string?)head["y"]));
    }

    [Fact]
    public void The_edges_move_with_a_slider_and_the_command_keeps_the_axes()
    {
        var explorer = Of("fleet").Explorer;
        JsonNode With(string retention) => Frame(explorer, $"count=1&x=write_rate&y=outage&retention_bytes={retention}").Head;
        static string EdgesOfV2(JsonNode head) => (string)head["maps"]!["panels"]![2]!["edges"]!;
        Assert.NotEqual(EdgesOfV2(With("1GiB")), EdgesOfV2(With("2GiB")));
        MessageAssert.InOrder((string)With("1GiB")["run"]!, "--set map.across=write_rate --set map.up=outage");
    }

    [Fact]
    public void The_command_to_run_has_the_final_count_from_the_first_frame_on()
    {
        var (explorer, _) = Of("bursty");
        var head = Frame(explorer, "count=100000").Head;
        Assert.InRange((int)head["count"]!, 1, 99_999);
        Assert.Contains("--count 100000 ", (string)head["run"]!, StringComparison.Ordinal);
    }

    [Fact]
    public void The_command_that_replays_a_scenario_needs_no_sweep_and_gives_the_trial_of_the_sweep_that_was_shown()
    {
        using var folder = new TemporaryFolder();
        var (explorer, _) = Of("bursty");
        string[] CommandWith(string retention, string name)
        {
            var head = Frame(explorer, $"count=5&scenario=3&x=write_rate&y=outage&retention_bytes={retention}").Head;
            return [.. ((string)head[name]!).Split(' ').SkipWhile(word => word != name)];
        }

        static List<string> Trials(params string[] replay) =>
            [.. TestCli.Expect(ExitCode.Done, [.. replay, "--json"]).Output.Split('\n').Where(line => !line.Contains("\"stored\""))];
        var alone = Trials(CommandWith("1GiB", "replay"));
        TestCli.Expect(ExitCode.Done, [.. CommandWith("1GiB", "run")[..^1], folder.Path, "--no-report"]);
        Assert.Equal(Trials("replay", folder.Path, "--scenario", "3"), alone);
        Assert.NotEqual(Trials(CommandWith("2GiB", "replay")), alone);
    }

    [Fact]
    public void Dots_are_placed_on_the_axes_of_the_config()
    {
        var (explorer, config) = Of("bursty");
        byte[] dots = Frame(explorer, "count=1").Dots;
        config.CreateSource().Draw(0, out var drawn, new Fault[ScenarioSource.TimelineCapacity], new double[32], out var weather);
        Assert.Equal(Math.Log(weather.FirstOutageS / 0.1, 3600 / 0.1), BitConverter.ToUInt16(dots, 0) / 65535.0, 1e-4);
        Assert.Equal(Math.Log(drawn.WriteRatePerS / 100, 50_000 / 100), BitConverter.ToUInt16(dots, 2) / 65535.0, 1e-4);
    }

    [Fact]
    public void Each_tab_keeps_its_sample_and_cancels_only_its_own_requests()
    {
        var tabs = new Tabs(versions: 1);
        var (first, other, again) = (tabs.Begin(1), tabs.Begin(2), tabs.Begin(1));
        Assert.Same(first.Tab, again.Tab);
        Assert.NotSame(first.Tab, other.Tab);
        Assert.Equal([true, false, false], new[] { first, other, again }.Select(one => one.Abandoned.IsCancellationRequested));
    }

    [Fact]
    public void A_sample_is_the_same_when_another_tab_interrupts_it()
    {
        var explorer = Of("bursty").Explorer;
        Frame(explorer, "count=200&retention_bytes=1GiB");
        byte[] Rest() => explorer.Answer("frame", new(Query("from=200&count=400&retention_bytes=1GiB")), default)!.Value.Content;
        byte[] undisturbed = Rest();
        Frame(explorer, "count=200&retention_bytes=4MiB");
        Assert.Equal(undisturbed, Rest());
    }

    [Theory]
    [InlineData("frame", "count=10")]
    [InlineData("frame", "from=10&count=10&scenario=1")]
    [InlineData("timeline", "scenario=1&protocol=v2")]
    [InlineData("config", "count=10")]
    public void A_config_that_was_edited_since_the_start_is_refused(string name, string query)
    {
        using var folder = new TemporaryFolder();
        string file = folder["own.json"];
        File.Copy(ShippedConfigs.PathOf("bursty"), file);
        var explorer = new Explorer(ConfigReader.Load(file), file, file, [], CommandText.Of);
        Frame(explorer, "count=10");
        File.Copy(ShippedConfigs.PathOf("failover"), file, overwrite: true);
        var refusal = Assert.Throws<ConfigException>(() => explorer.Answer(name, new(Query(query)), default));
        MessageAssert.InOrder(refusal.Errors[0].Message, "config", "changed");
    }

    [Theory]
    [InlineData("frame")]
    [InlineData("timeline")]
    public void A_scenario_beyond_the_sweep_is_refused(string name)
    {
        string file = ShippedConfigs.PathOf("bursty");
        ConfigChange[] few = [new("--set", "count", "50")];
        var explorer = new Explorer(ConfigReader.LoadChanged(file, few), file, file, few, CommandText.Of);
        Assert.NotNull(explorer.Answer(name, new(Query("count=50&protocol=v2&scenario=49")), default));
        var refusal = Assert.Throws<ConfigException>(() => explorer.Answer(name, new(Query("count=50&protocol=v2&scenario=50")), default));
        MessageAssert.InOrder(refusal.Errors[0].Message, "0 to 49");
    }

    [Fact]
    public void The_scenario_summary_names_the_versions_that_lost_acknowledged_writes()
    {
        MessageAssert.InOrder(Sentence("failover", "scenario=0"), "V1 lost 9,973 acknowledged writes");
        Assert.DoesNotContain("lost", Sentence("bursty", "scenario=0"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_scenario_summary_mentions_further_outages()
    {
        Assert.EndsWith("the first of 3 outages.", Sentence("bursty", "scenario=0&outages=3"), StringComparison.Ordinal);
        Assert.DoesNotContain("the first of", Sentence("bursty", "scenario=0&outages=1"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_scenario_summary_says_for_how_long_writes_were_blocked() => MessageAssert.InOrder(
        Sentence("bursty", "scenario=0&outage=20min&durability=sync_all"), "caught up", "Writes were blocked", "20 min under");

    [Fact]
    public void A_frame_warns_of_trials_that_the_simulator_cut_off() => MessageAssert.InOrder(
        (string)Frame(Of("fleet").Explorer, "view=caught_up&from=100&count=100&sync_interval=100ms").Head["warnings"]![0]!,
        "Raise event_budget", "under 4 versions");

    [Theory]
    [InlineData("64GiB", true)]
    [InlineData("4GiB", false)]
    public void The_caption_says_when_the_device_caps_the_retention(string retention, bool isCapped)
    {
        var caption = (string)Frame(Of("bursty").Explorer, $"count=1&retention_bytes={retention}").Head["maps"]!["caption"]!;
        Assert.Equal(isCapped, caption.Contains("caps the retention at 16", StringComparison.Ordinal));
    }

    private static string Sentence(string name, string query) =>
        (string)Frame(Of(name).Explorer, $"view=caught_up&count=1&{query}").Head["sentence"]!;

    private static NameValueCollection Query(string text) => HttpUtility.ParseQueryString(text);

    private static (JsonNode Head, byte[] Dots) Frame(Explorer explorer, string query) =>
        ExploreProcess.Split(explorer.Answer("frame", new(Query(query)), default)!.Value.Content);

    /// <summary>A finished frame runs the safety test, which a small count keeps short.</summary>
    private static (Explorer Explorer, SweepConfig Config) Of(string name)
    {
        ConfigChange[] few = TestSample.IsFull ? [] : [new("--set", "count", "1000")];
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf(name), few);
        return (new(config, name, ShippedConfigs.PathOf(name), few, CommandText.Of), config);
    }
}
