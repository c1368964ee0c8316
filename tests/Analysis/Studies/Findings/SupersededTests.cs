using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>People meet V2.1 to V2.3 only where those are the subject. Files keep the versions that V2.3 replaces.</summary>
public sealed class SupersededTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_shipped_sweep_compares_V2_1_to_V2_3_only_if_they_are_its_subject()
    {
        string[] folders = ["configs", "configs/questions"];
        var paths = folders.SelectMany(folder => Directory.GetFiles(Golden.PathOf(folder), "*.json"))
            .Where(path => !path.EndsWith(".schema.json", StringComparison.Ordinal));
        var comparing = paths.Where(path => Regex.IsMatch(File.ReadAllText(path), "\"v2_[123]"));

        Assert.Equal(["write_share.json"], comparing.Select(Path.GetFileName));
    }

    [Fact]
    [Heavy]
    public void A_shipped_sweep_leaves_them_off_the_first_screen_but_keeps_their_tables()
    {
        var (_, table, _) = TestCli.RunAt(200, "run", "bursty", "--count", "300", "--no-slides", "--out", _folder["out"]);
        Assert.Contains("V2.3", table, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"V2\.[12]", table + File.ReadAllText(_folder["out/report/regions.svg"]));
        Assert.Equal("v2_3", (string?)JsonNode.Parse(File.ReadAllText(_folder["out/report/verdict.json"]))!["verdict"]!["choice"]);
        MessageAssert.Names(File.ReadAllText(_folder["out/report/summary.csv"]), "\nv2_1,", "\nv2_2,", "\nv2_3,");
        MessageAssert.Names(File.ReadAllText(_folder["out/report/safety-test.csv"]), ",v2_1,", ",v2_2,");
        var page = File.ReadAllText(_folder["out/report/index.html"]);
        var linked = Directory.GetFiles(_folder["out/report"], "*.svg")
            .Where(path => page.Contains($"\"{Path.GetFileName(path)}\"", StringComparison.Ordinal));
        Assert.All(linked, path => Assert.DoesNotMatch(@"V2\.[12]", File.ReadAllText(path)));
    }

    [Theory]
    [Heavy]
    [NightlyData("--set", "superseded=show")]
    [InlineData("--protocols", "v2,v2_2,v2_3")]
    [Sampled]
    public void They_are_shown_to_a_reader_who_asks(string option, string value)
    {
        var table = TestCli.RunAt(200, "run", "bursty", "--count", "300", "--no-slides", "--out", _folder["out"], option, value).Output;
        MessageAssert.InOrder(table, "V2.2", "V2.3");
    }

    [Fact]
    public void A_config_that_says_nothing_shows_every_version_that_it_names()
    {
        var config = Sweep.Config.Configs.With(""" "protocols": ["v2_1", "v2_2", "v2_3"] """);
        Assert.Equal(config.Protocols, config.Shown);
    }

    /// <summary>Without V2, a map's title is about the last version, which is hidden here.</summary>
    [Fact]
    [Heavy]
    public void A_hidden_version_may_come_last()
    {
        const string Versions = """protocols=["v2_3", "v2_1"]""";
        TestCli.Expect(
            ExitCode.Done, "run", "bursty", "--count", "300", "--no-slides", "--out", _folder["out"], "--set", Versions,
            "--set", "superseded=hide");
        Assert.DoesNotContain("V2.1", File.ReadAllText(_folder["out/report/regions.svg"]), StringComparison.Ordinal);
    }
}
