using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>People meet V2.1 to V2.3 only where those are the subject. A report shows every version that its config lists.</summary>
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
    public void A_config_cannot_hide_versions()
    {
        var refusal = Assert.Throws<ConfigException>(() => Sweep.Config.Configs.With(""" "superseded": "hide" """));
        MessageAssert.Names(refusal.Message, "unknown key \"superseded\"");
    }

    [Fact]
    public void A_stored_lock_that_hid_versions_gives_the_same_sweep_with_all_of_them()
    {
        var stored = StoredFolder.LockOf("release-6/overnight");
        var json = JsonNode.Parse(File.ReadAllText(stored))!.AsObject();
        Assert.True(json.Remove("superseded"));
        File.WriteAllText(_folder[ConfigLock.FileName], json.ToJsonString());

        var config = ConfigReader.Load(stored);

        Assert.Equal(ConfigLock.Write(ConfigReader.Load(_folder[ConfigLock.FileName])), ConfigLock.Write(config));
        Assert.Contains(ProtocolVersion.V21, new SimulatedFindings(config, 20).Findings.Versions);
    }
}
