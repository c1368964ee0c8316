using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>A folder keeps the designs that it began with.</summary>
public sealed class StoredRulesTests : IDisposable
{
    private const string _notice = "four rules, and keeps them";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData]
    [InlineData("--shard", "0/1")]
    public void The_same_command_extends_a_folder_with_its_four_rules(params string[] options)
    {
        StoredFolder.Copy("release-7/boundaries", _folder["old"]);
        MessageAssert.Names(Run("old", ExitCode.Done, ["--count", "150", .. options]), _notice, "--out");
        TestCli.Expect(ExitCode.Done, "merge", _folder["old"], "--no-report");
        TestCli.Expect(ExitCode.Done, "verify", _folder["old"]);
        Assert.Equal(4, AmendedIn("old").OwnRules.Count());
        MessageAssert.Names(VariantText.Definition(AmendedIn("old")), "four rules", "rebuild_retries");
    }

    [Theory]
    [InlineData(8)]
    [InlineData(9)]
    public void A_folder_without_V2_recommended_resumes_without_it(int release)
    {
        StoredFolder.Copy($"release-{release}/boundaries", _folder["old"]);
        var said = Run("old", ExitCode.Done, "--count", "150");
        MessageAssert.Names(said, "without v2_recommended", "--out");
        Assert.DoesNotContain(_notice, said, StringComparison.Ordinal);
        TestCli.Expect(ExitCode.Done, "verify", _folder["old"]);
        var stored = SweepFolder.ReadLocked(new(_folder["old"]))!;
        Assert.Equal((150, "v1 v1_5 v2 v2_amended"), (stored.Count, string.Join(' ', stored.Protocols)));
    }

    [Fact]
    public void A_new_folder_has_five_rules_and_does_not_merge_with_an_old_one()
    {
        StoredFolder.Copy("release-7/boundaries", _folder["old"]);
        Assert.DoesNotContain(_notice, Run("new", ExitCode.Done, "--count", "100"), StringComparison.Ordinal);
        Assert.Equal(5, AmendedIn("new").OwnRules.Count());
        MessageAssert.Names(TestCli.Expect(ExitCode.OtherSweep, "merge", _folder["old"], _folder["new"]).Errors, "rebuild_retries");
    }

    [Fact]
    public void The_receipts_keep_the_rules_if_the_lock_file_is_gone()
    {
        StoredFolder.Copy("release-7/boundaries", _folder["old"]);
        Array.ForEach([_folder["old/config.lock.json"], _folder["old/manifest.json"]], File.Delete);
        Run("old", ExitCode.Done, "--count", "100");
        Assert.Equal(4, AmendedIn("old").OwnRules.Count());
    }

    [Fact]
    public void Another_program_opens_the_folder_with_its_four_rules()
    {
        StoredFolder.Copy("release-7/boundaries", _folder["old"]);
        using var opened = SweepFolder.Open(_folder["old"], ConfigReader.Load(Golden.PathOf("configs/boundaries.json")).EndingAt(150));
        Assert.Equal(4, opened.Config.Protocols.OfType<Variant>().Single().OwnRules.Count());
    }

    [Theory]
    [InlineData("", ExitCode.Done)]
    [InlineData(""", "rebuild_retries": "v2_3" """, ExitCode.OtherSweep)]
    public void A_variant_keeps_the_stored_rule_unless_the_config_names_another(string rule, int exitCode)
    {
        static string Protocols(string more) =>
            $$"""protocols=[{"name": "own", "of": "v2_amended", "rules": {"turns": "v2_3"{{more}} } }]""";
        Run("old", ExitCode.Done, "--count", "10", "--set", Protocols(""", "rebuild_retries": "v2" """));
        Run("old", exitCode, "--count", "20", "--set", Protocols(rule));
        Assert.DoesNotContain(AmendedIn("old").OwnRules, own => own.Rule == Rule.RebuildRetries);
    }

    private string Run(string name, int exitCode, params string[] options) =>
        TestCli.Expect(exitCode, ["run", "boundaries", "--out", _folder[name], "--no-report", .. options]).Errors;

    private Variant AmendedIn(string name) => SweepFolder.ReadLocked(new(_folder[name]))!.Protocols.OfType<Variant>().Single();
}
