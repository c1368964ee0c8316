using System.Text.RegularExpressions;
using WalSweep.Tests.Readers.Generated;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Readers;

/// <summary>Skips the test unless sysstat and procps are installed, and the kernel lists its disks.</summary>
public sealed class SysstatTheoryAttribute : TheoryAttribute
{
    private static readonly string[] _needed = ["/usr/bin/iostat", "/usr/bin/sar", "/usr/bin/sadf", "/usr/bin/vmstat", "/proc/diskstats"];

    public SysstatTheoryAttribute() => Skip = _needed.All(File.Exists) ? null : "needs sysstat and procps";
}

/// <summary>The real output of <c>iostat</c>, <c>sar</c> and <c>vmstat</c> is refused with a command whose output is read.</summary>
public sealed partial class ScreenOutputTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SysstatTheory]
    [InlineData("iostat", "iostat")]
    [InlineData("iostat -dxt", "iostat")]
    [InlineData("iostat -m 1 2", "iostat")]
    [InlineData("sar -b 1 1", "sadf")]
    [InlineData("sar -d -p 1 1", "sadf")]
    [InlineData("vmstat", "iostat")]
    [InlineData("vmstat -t -w", "iostat")]
    [InlineData("vmstat -d", "iostat")]
    [Heavy]
    public void Output_for_the_screen_is_refused_with_a_command_that_exports(string command, string exporter) =>
        Assert.Contains(exporter, Suggested(command).Groups["command"].Value, StringComparison.Ordinal);

    [Heavy]
    [SysstatTheory]
    [Sampled]
    [InlineData("iostat")]
    [NightlyData("vmstat")]
    [NightlyData("sar -d -o FILE 1 5")]
    public void The_output_of_the_suggested_command_is_read(string command)
    {
        var suggested = Suggested(command);

        // Five seconds stand in for the suggested day.
        Shell(Schedule().Replace(suggested.Groups["command"].Value, " 1 5 >"));
        var reply = SizeFiles.Size("--outage 2s", "--writes", _folder[suggested.Groups["file"].Value]);
        Assert.True(SizeFiles.WithOffers(reply).Exists(answer => answer.ExitCode == ExitCode.Done), $"{reply}");
    }

    [GeneratedRegex(@"with: (?<command>[^>\n]+> (?<file>\w+\.\w+))")]
    private static partial Regex Suggestion();

    [GeneratedRegex(@" \d+ \d+ >")]
    private static partial Regex Schedule();

    private Match Suggested(string command)
    {
        Shell($"{command} > screen.txt");
        var reply = SizeFiles.Size("--outage 2s", "--writes", _folder["screen.txt"]);
        var suggested = Suggestion().Match(reply.Errors);
        Assert.True(reply.ExitCode == ExitCode.Usage && suggested.Success, $"{reply}");
        return suggested;
    }

    /// <summary>Writes to the disk while the command runs, so that there is something to measure.</summary>
    private void Shell(string command)
    {
        string script = $"""
            cd "$0" || exit 1
            ({command}) &
            while kill -0 $! 2>/dev/null; do dd if=/dev/zero of=load bs=256k count=1 conv=fsync status=none; sleep 0.2; done
            wait $!
            """;
        var reply = Reply.From("bash", ["-c", script, _folder.Path]);
        Assert.True(reply.ExitCode == 0, $"{command}: {reply.Errors}");
    }
}
