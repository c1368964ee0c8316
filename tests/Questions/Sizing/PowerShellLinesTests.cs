using System.Diagnostics;
using System.Text.RegularExpressions;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>A test that needs PowerShell.</summary>
public sealed class PowerShellFactAttribute : FactAttribute
{
    public PowerShellFactAttribute() => Skip = Program is null ? "needs PowerShell (pwsh) on the PATH" : null;

    public static string? Program { get; } = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .Select(folder => Path.Combine(folder, OperatingSystem.IsWindows() ? "pwsh.exe" : "pwsh")).FirstOrDefault(File.Exists);
}

/// <summary>Runs the cases of <see cref="MeasuringLinesTests"/> in PowerShell, with a function in place of each client.</summary>
public sealed class PowerShellLinesTests
{
    private const string _none = "No rate measured.";

    [PowerShellFact]
    [Heavy]
    public void Each_line_prints_the_rate_or_fails_without_one()
    {
        (string Line, string Client, string Expected)[] cases =
        [
            (MeasuringLines.Postgres(40), "\"$input $args\"", Regex.Replace(MeasuringLines.Postgres(40), "^echo \"|\" \\| psql", "")),
            (Line("redis"), "'role:master'; \"master_repl_offset:$(9000000000 - 100 * $s)\"", "100B/s"),
            (Line("galera"), "\"received`t$(9000 - 100 * $s)\"; \"replicated`t$(9000 - 20 * $s)\"", "120B/s"),
            (Line("valkey"), "if ($s) {'master_repl_offset:5'}", _none),
            (Line("redis"), "\"master_repl_offset:$s\"", _none),
            (Line("galera"), "", _none),
        ];
        var script = cases.Select(one =>
            string.Concat(((string[])["psql", "redis-cli", "valkey-cli", "mariadb"]).Select(name => $"function {name} {{{one.Client}}}; "))
            + $"try {{{one.Line}}} catch {{\"$_\"}}").Prepend("function Start-Sleep {}");
        string encoded = Convert.ToBase64String(Encoding.Unicode.GetBytes(string.Join('\n', script)));
        using var shell = Process.Start(
            new ProcessStartInfo(PowerShellFactAttribute.Program!, ["-NoProfile", "-EncodedCommand", encoded])
            {
                RedirectStandardOutput = true,
            })!;
        Assert.Equal(cases.Select(one => one.Expected), shell.StandardOutput.ReadToEnd().Trim().ReplaceLineEndings("\n").Split('\n'));
    }

    private static string Line(string system) => SystemProfiles.Find(system)!.Measure!.Value.PowerShell;
}
