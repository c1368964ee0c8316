using WalSweep.Analysis.Settings;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Settings;

/// <summary>Pictures of studies in which something is missing.</summary>
public sealed class SettingStudyPictureTests
{
    private const string _probing = """ "reconnect_interval": {"choice": ["1s", "5s"]} """;
    private const string _volumes = """ "volume_bytes": {"choice": ["1GiB", "100GiB"]} """;

    /// <summary>V1.5 never learns the new address of a restarted replica if the restart goes unnoticed.</summary>
    private const string _lost = """ "restart_probability": 1, "address_change_probability": 1 """;

    [Fact]
    public void Replicas_that_never_recover_are_shown() =>
        Assert.Contains("V1.5, 1\u00a0s or 5\u00a0s: not recovered 100\u00a0%",
            Draw("v1_5", _probing, $"\"outage\": \"10s\", {_lost}").Description, StringComparison.Ordinal);

    [Fact]
    public void Without_outages_no_replica_is_lost() =>
        MessageAssert.Names(Encoding.UTF8.GetString(SvgWriter.ToBytes(Draw("v2", _probing, "\"outages\": 0"))), "No measure differs");

    [Fact]
    public void A_map_does_not_say_that_a_lost_replica_catches_up()
    {
        string picture = System.Text.Encoding.UTF8.GetString(
            SvgWriter.ToBytes(Draw("v1_5", _volumes, $$""" "outage": {"choice": ["1s", "2s", "4s"]}, {{_lost}} """)));
        Assert.Contains("does not recover", picture, StringComparison.Ordinal);
        Assert.DoesNotContain("caught up", picture, StringComparison.Ordinal);
    }

    private static IFigure Draw(string version, string parameters, string weather)
    {
        using var folder = new TemporaryFolder();
        string path = ConfigFiles.Write(
            folder,
            $$$"""
            {"name": "small", "count": 20, "protocols": ["{{{version}}}"], "parameters": {"restart_notice": "1h", {{{parameters}}} },
              "weather": { {{{weather}}} } }
            """);
        return SettingStudyTable.Picture(SettingStudy.Run(ConfigReader.Load(path), path, threads: 1), FigureShape.Wide);
    }
}
