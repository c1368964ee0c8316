using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>A commit between two releases wrote this folder.</summary>
public sealed class CountsTenTests
{
    [Fact]
    [Heavy]
    public void A_folder_with_counts_in_format_10_is_repaired_extended_and_merged()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("counts-10", folder["old"]);
        var layout = new ResultsLayout(folder["old"]);
        File.Delete(layout.RowsPath(0));

        Succeed("run", layout.ConfigLockPath, "--out", layout.Root, "--no-report");
        StoredFolder.AssertSameParts("counts-10", layout.Root);
        Succeed("run", layout.ConfigLockPath, "--count", "300", "--out", layout.Root, "--no-slides");
        Succeed("analyze", layout.Root, "--rows");
        Succeed("verify", layout.Root);
        Succeed("merge", folder["merged"], layout.Root, "--no-report");

        Assert.Equal(TemporaryFolder.HashesOf(folder["old/receipts"]), TemporaryFolder.HashesOf(folder["merged/receipts"]));
    }

    private static void Succeed(params string[] arguments)
    {
        var (exitCode, _, errors) = TestCli.Run(arguments);
        Assert.True(exitCode == ExitCode.Done, errors);
    }
}
