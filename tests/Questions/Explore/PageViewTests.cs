using System.Text.Json.Nodes;
using System.Web;
using WalSweep.Questions.Explore;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Explore;

/// <summary>Which maps <c>walsweep explore</c> opens on, and where it puts the mark.</summary>
public sealed class PageViewTests : IDisposable
{
    private const string _mark = "mark.outage=40s&mark.write_rate=700/s";
    private const string _outages = """ "outage": { "log_uniform": ["1s", "1h"] } """;

    /// <summary>As a fleet writes an incident on the primary.</summary>
    private const string _ofPrimary = """
        "outages": 0, "outage": { "uniform": ["30s", "90s"] }, "primary_losses": 1, "primary_loss": { "of": "outage", "times": 1 }
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(_outages, "disconnect restart burst caught_up not_recovered")]
    [InlineData(_outages + """, "restart_probability": 1 """, "restart_same_address disconnect restart burst caught_up not_recovered")]
    [InlineData(_ofPrimary, "caught_up not_recovered")]
    public void The_first_view_has_the_configs_own_fault(string weather, string views) =>
        Assert.Equal(views, string.Join(' ', PageView.AllOf(Load(weather)).Select(view => view.Name)));

    [Fact]
    public void The_report_gives_the_outage_of_the_primary()
    {
        var findings = new Analysis.Studies.SimulatedFindings(Load(_ofPrimary), 1).Findings;
        MessageAssert.InOrder(SetupSection.Of(findings).Slide!.Picture.Description, "Outage", "30 s – 90 s, of the primary");
    }

    [Theory]
    [InlineData("x=write_rate&y=outage", "With write rate 2.73 MiB/s and outage 40 s")]
    [InlineData("x=outage&y=volume_bytes", "With outage 40 s and volume bytes 10 GiB")]
    [InlineData("x=retention_bytes&y=volume_bytes", "With retention bytes 64 MiB and volume bytes 10 GiB")]
    public void The_mark_is_the_same_scenario_on_other_axes(string axes, string place)
    {
        static string StoryIn(JsonNode frame) => ((string)frame["sentence"]!).Split(": ", 2)[1];
        var (before, after) = (Frame(_mark), Frame($"{_mark}&{axes}"));

        MessageAssert.Names((string)after["sentence"]!, place);
        Assert.Equal(StoryIn(before), StoryIn(after));
        MessageAssert.Names((string)after["replay"]!, "--at outage=40s", "--at write_rate=700/s");
    }

    [Fact]
    public void A_mark_outside_the_axes_gets_a_warning()
    {
        var frame = Frame("mark.outage=2h");
        Assert.Null(frame["marked"]);
        MessageAssert.InOrder((string)frame["warnings"]![0]!, "outage 2 h", "outside");
    }

    [Theory]
    [InlineData("mark.outage=soon")]
    [InlineData("mark.outage=0s")]
    [InlineData("mark.replicas=1.5")]
    [InlineData("mark.restart_probability=1")]
    public void An_impossible_mark_is_refused(string query) =>
        Assert.Throws<ConfigException>(() => new PageRequest(HttpUtility.ParseQueryString(query)));

    private SweepConfig Load(string weather)
    {
        File.WriteAllText(_folder["own.json"], $$"""
            { "name": "own", "count": 2, "protocols": ["v1_5", "v2"], "weather": { {{weather}} },
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "volume_bytes": "10GiB" } }
            """);
        return ConfigReader.Load(_folder["own.json"]);
    }

    private JsonNode Frame(string query)
    {
        var explorer = new Explorer(Load(_outages), "own.json", _folder["own.json"], [], CommandText.Of);
        var request = new PageRequest(HttpUtility.ParseQueryString($"count=1&{query}"));
        return ExploreProcess.Split(explorer.Answer("frame", request, default)!.Value.Content).Head;
    }
}
