using WalSweep.Tests.Readers.Generated;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Runs an earlier release's own program beside today's.</summary>
public sealed class EarlierReleaseTests
{
    [EarlierReleaseFact]
    public void An_earlier_release_can_use_its_folder_after_today_has_extended_it()
    {
        using var folder = new TemporaryFolder();
        string[] Run(string count) =>
            ["run", Golden.PathOf("configs/earlier/overnight.release-5.json"), "--count", count, "--out", folder.Path, "--no-report"];
        RunEarlier(Run("1000"));
        Assert.Equal(ExitCode.Done, TestCli.Run(Run("2000")).ExitCode);
        RunEarlier("verify", folder.Path);
        RunEarlier(Run("3000"));
        RunEarlier("analyze", folder.Path, "--rows");
        Assert.Equal(ExitCode.Done, TestCli.Run("verify", folder.Path).ExitCode);
    }

    private static void RunEarlier(params string[] words)
    {
        var reply = EarlierRelease.AnswerInOwnProcess(words);
        Assert.True(reply.ExitCode == ExitCode.Done, reply.Errors);
    }
}
