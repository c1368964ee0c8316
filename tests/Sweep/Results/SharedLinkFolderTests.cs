using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Release 10's folders with <c>rebuild_tail: shared</c> stay usable (tests/Sweep/Results/Released).</summary>
public sealed class SharedLinkFolderTests
{
    private const string _byParameter = "release-10/shared-link", _byVariant = "release-10/shared-variant";

    [Theory]
    [InlineData(_byParameter, "v2,100,37,40,0,23,")]
    [InlineData(_byVariant, "always_shared,100,65,15,0,20,")]
    [Heavy]
    public void The_folder_verifies_and_keeps_its_original_counts(string name, string counts)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        Assert.EndsWith("missing     nothing\n", Succeed("status", folder.Path), StringComparison.Ordinal);
        MessageAssert.Names(Succeed("verify", folder.Path), "corrects some of its trials", "1 part simulated again");
        string summary = Succeed("analyze", folder.Path, "--rows", "--table", "summary", "--format", "csv");
        Assert.Contains($"\n{counts}", summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(_byParameter)]
    [InlineData(_byVariant)]
    [Heavy]
    public void A_missing_part_is_rebuilt_with_the_same_bytes(string name)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        var layout = new ResultsLayout(folder.Path);
        byte[] released = File.ReadAllBytes(layout.RowsPath(0));
        File.Delete(layout.RowsPath(0));
        Succeed("run", layout.ConfigLockPath, "--out", folder.Path, "--no-report");
        Assert.Equal(released, File.ReadAllBytes(layout.RowsPath(0)));
    }

    [Theory]
    [InlineData(_byParameter, "v2_recommended")]
    [InlineData(_byVariant, "always_shared")]
    public void A_single_copy_under_steady_writes_replays_to_its_stored_row(string name, string version)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        string replay = Succeed("replay", folder.Path, "--scenario", "9", "--protocol", version);
        MessageAssert.Names(replay, "copy_done");
        Assert.EndsWith("\nEqual to the stored row.\n", replay, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("12")]
    [InlineData("47")]
    [InlineData("55")]
    public void A_corrected_row_replays_as_intact(string scenario)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(_byVariant, folder.Path);
        string replay = Succeed("replay", folder.Path, "--scenario", scenario, "--protocol", "always_shared");
        MessageAssert.Names(replay, "The stored row is intact");
    }

    [Fact]
    [Heavy]
    public void A_report_warns_of_uncorrected_results_but_not_of_new_ones()
    {
        const string Warning = "shared link differently";
        using var folder = new TemporaryFolder();
        using var fresh = new TemporaryFolder();
        StoredFolder.Copy(_byParameter, folder.Path);
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "report", folder.Path, "--no-slides").Errors, Warning);
        var (_, errors) = TestCli.Expect(ExitCode.Done, "run", folder["config.lock.json"], "--out", fresh.Path, "--no-slides");
        Assert.DoesNotContain(Warning, errors, StringComparison.Ordinal);
    }

    private static string Succeed(params string[] arguments) => TestCli.Expect(ExitCode.Done, arguments).Output;
}
