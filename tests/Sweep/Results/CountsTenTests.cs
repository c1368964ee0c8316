using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Counts 10 lack the recovery limit, which later receipts hold.</summary>
public sealed class CountsTenTests
{
    [Fact]
    [Heavy]
    public void A_folder_with_counts_in_format_10_keeps_its_bytes()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("counts-10", folder["old"]);
        var layout = new ResultsLayout(folder["old"]);
        var receipt = File.ReadAllBytes(layout.ReceiptPath(0));
        File.Delete(layout.RowsPath(0));

        Succeed("run", layout.ConfigLockPath, "--out", layout.Root, "--no-report");
        Assert.Equal(receipt, File.ReadAllBytes(layout.ReceiptPath(0)));
        Succeed("run", layout.ConfigLockPath, "--count", "300", "--out", layout.Root, "--no-slides");
        Succeed("analyze", layout.Root, "--rows");
        Succeed("verify", layout.Root);
        Succeed("merge", folder["merged"], layout.Root, "--no-report");

        Assert.Equal(TemporaryFolder.HashesOf(folder["old/receipts"]), TemporaryFolder.HashesOf(folder["merged/receipts"]));
        Assert.Contains("counts 10,", File.ReadAllText(layout.ReceiptPath(0)), StringComparison.Ordinal);
    }

    [Fact]
    [Heavy]
    public void A_new_folder_does_not_merge_with_format_10()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("counts-10", folder["old"]);
        Succeed("run", folder["old/config.lock.json"], "--out", folder["new"], "--no-slides");

        var (exitCode, _, errors) = TestCli.Run("merge", folder["new"], folder["old"]);

        Assert.Equal(ExitCode.OtherSweep, exitCode);
        Assert.StartsWith(folder["old"], errors, StringComparison.Ordinal);
        MessageAssert.InOrder(errors, "earlier version");
    }

    private static void Succeed(params string[] arguments)
    {
        var (exitCode, _, errors) = TestCli.Run(arguments);
        Assert.True(exitCode == ExitCode.Done, errors);
    }
}
