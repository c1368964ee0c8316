using System.Text.Json.Nodes;
using WalSweep.Analysis.Checking;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Checking;

/// <summary>A finding names a setting only if that setting helps.</summary>
public sealed class SettingFixTests
{
    [Theory]
    [Heavy]
    [InlineData("v2_amended", "not_recovered", """{"min_write_share":0}""")]
    [InlineData("v2_1", "not_recovered", null)]
    [InlineData("v2", "lost", """{"rebuild_target":"beside"}""")]
    [InlineData("v1_5", "lost", null)]
    public void Check_names_the_setting_that_fixes_an_example(string version, string promise, string? expected)
    {
        var output = TestCli.Expect(ExitCode.Unequal, "check", "--protocols", version, "--faults", "3", "--strict", "--json").Output;
        var found = JsonNode.Parse(output)!["results"]![0]!["promises"]![promise]!;
        Assert.Equal(("broken", expected), ((string?)found["result"], found["fixed_by"]?.ToJsonString()));
    }

    [Fact]
    [Heavy]
    public void The_text_names_it_too()
    {
        MessageAssert.Names($"{SafetyCheck.Run(Variant.V2Amended, faults: 1)[(int)Promise.NotRecovered]}", "min_write_share = 0");
        MessageAssert.Names($"{SafetyCheck.Run(ProtocolVersion.V2, faults: 3)[(int)Promise.Lost]}", "rebuild_target = beside");
    }

    [Fact]
    [Nightly]
    public void A_report_counts_the_losses_that_rebuilding_beside_prevents()
    {
        static string Page(string target)
        {
            using var folder = new TemporaryFolder();
            TestCli.Expect(ExitCode.Done, "run", "disks", "--count", "20k", "--protocols", "v2", "--no-slides", "--out", folder.Path,
                "--set", $"parameters.rebuild_target={target}");
            return File.ReadAllText(folder["report/index.html"]);
        }

        MessageAssert.Names(Page("in_place"), "prevented 100 of 100 under V2");
        Assert.DoesNotContain("It prevented", Page("beside"), StringComparison.Ordinal);
    }
}
