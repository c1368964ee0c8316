using System.Diagnostics;
using WalSweep.Tests.Cli;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>Runs the measuring commands with a shell function in place of each client. .ci/real runs them on servers.</summary>
public sealed class MeasuringLinesTests
{
    [LinuxTheory]
    [InlineData("redis", "printf 'master_repl_offset:%s\\r\\n' $((9000 - 100 * s))", "100B/s")]
    [InlineData("galera", "printf '%s\\t%s\\n' received $((9000 - 100 * s)) replicated $((9000 - 20 * s))", "120B/s")]
    public void The_rate_is_the_growth_in_a_minute(string system, string client, string expected) =>
        Assert.Equal((0, expected, ""), Run(SystemProfiles.Find(system)!.Measure!.Value.Shell, client));

    [LinuxTheory]
    [InlineData("redis", "return 1")]
    [InlineData("valkey", "[ $s = 60 ] && echo master_repl_offset:5")]
    [InlineData("redis", "echo master_repl_offset:$s")]
    [InlineData("galera", "return 1")]
    [InlineData("galera", "true")]
    public void A_missing_reading_or_a_restart_prints_no_rate_and_fails(string system, string client) =>
        Assert.Equal((1, "", "No rate measured."), Run(SystemProfiles.Find(system)!.Measure!.Value.Shell, client));

    private static (int ExitCode, string Output, string Errors) Run(string line, string client)
    {
        var clients = ((string[])["redis-cli", "valkey-cli", "mariadb"]).Select(name => $"{name}() {{ {client}; }}\n");
        var script = $"{string.Concat(clients)}sleep() {{ :; }}\n{line}";
        using var shell =
            Process.Start(new ProcessStartInfo("bash", ["-c", script]) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var (output, errors) = (shell.StandardOutput.ReadToEnd(), shell.StandardError.ReadToEnd());
        shell.WaitForExit();
        return (shell.ExitCode, output.Trim(), errors.Trim());
    }
}
