using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>plan</c> estimates the work that is left for <c>run</c>.</summary>
public sealed class PlanVerbTests
{
    private const long TwoParts = 2 * PartPlan.ScenariosPerFullPart;

    [Fact]
    public void Plan_leaves_out_finished_parts()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Calm(folder, TwoParts);
        Assert.Equal(ExitCode.Done, TestCli.Run("run", config, "--out", folder["out"], "--no-report").ExitCode);
        Assert.Equal(
            (ExitCode.Done, "Nothing to simulate: all scenarios are done\n", ""), TestCli.Run("plan", config, "--out", folder["out"]));

        File.Delete(new ResultsLayout(folder["out"]).RowsPath(0));
        var before = TemporaryFolder.StampsOf(folder["out"]);
        var (exitCode, output, errors) = TestCli.Run("plan", config, "--out", folder["out"]);
        Assert.Equal(ExitCode.Done, exitCode);
        MessageAssert.Names(errors, "65,536 scenarios done");
        Assert.StartsWith("scenarios   65,536 × v2\nrows        65,536 in 1 part\n", output, StringComparison.Ordinal);
        Assert.Equal(before, TemporaryFolder.StampsOf(folder["out"]));
    }

    [Fact]
    public void Plan_ignores_a_folder_with_another_sweep()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, TestCli.Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report").ExitCode);
        var (exitCode, output, errors) = TestCli.Run("plan", ConfigFiles.Calm(folder, 100), "--out", folder["out"]);
        Assert.Equal(ExitCode.Done, exitCode);
        MessageAssert.Names(errors, folder["out"], "new folder");
        Assert.StartsWith("scenarios   100 × ", output, StringComparison.Ordinal);
    }
    /// <summary><c>run</c> cannot add to it.</summary>
    [Fact]
    public void Plan_ignores_a_folder_from_another_model_version()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("all-rows", folder["out"], StoredFolder.OtherModel);
        var (exitCode, output, errors) = TestCli.Run("plan", StoredFolder.ConfigOf("all-rows"), "--out", folder["out"]);
        Assert.Equal(ExitCode.Done, exitCode);
        MessageAssert.Names(errors, folder["out"], "new folder");
        Assert.StartsWith("scenarios   200 × ", output, StringComparison.Ordinal);
    }
}
