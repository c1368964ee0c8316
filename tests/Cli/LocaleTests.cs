using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>Files and pipes get UTF-8, whatever the locale.</summary>
public sealed class LocaleTests
{
    [LinuxTheory]
    [NightlyData("report", "DIR", "--figure", "recovery")]
    [InlineData("configs", "redis_backlog")]
    [InlineData("status", "größe")]
    [Heavy]
    [Sampled]
    public void Redirected_output_is_UTF8_in_a_Latin1_locale(params string[] words)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("all-rows", folder["out"]);
        string[] arguments = [.. words.Select(word => word == "DIR" ? folder["out"] : word)];
        var (exitCode, output, errors) = TestCli.Run(arguments);
        Assert.False(Ascii.IsValid(output + errors));

        using var run = Walsweep.StartIn($"export LC_ALL=en_US.ISO-8859-1; cd '{folder.Path}'; exec >output 2>errors", arguments);
        Assert.Equal(exitCode, run.WaitForExit());
        Assert.Equal(Encoding.UTF8.GetBytes(output), File.ReadAllBytes(folder["output"]));
        Assert.Equal(Encoding.UTF8.GetBytes(errors), File.ReadAllBytes(folder["errors"]));
    }
}
