using WalSweep.Tests.Sweep.Running;
using WalSweep.Tests.Sweep.Scenarios;

namespace WalSweep.Tests.Sweep.Config;

/// <summary>Settings that are probably mistakes get a warning, and still run.</summary>
public sealed class WarningTests
{
    private const string Rule = "…no effect…";

    [Theory]
    [InlineData(
        "\"retention_bytes\": \"1MB\"", "parameters.retention_bytes: " + Rule + "retention_bytes is 977 KiB and checkpoint_window 4 MiB")]
    [InlineData(
        "\"checkpoint_window\": \"1GiB\"",
        "parameters.checkpoint_window: " + Rule + "retention_bytes is 64 MiB and checkpoint_window 1 GiB")]
    [InlineData("\"retention_bytes\": {\"log_uniform\": [\"1MiB\", \"1GiB\"]}",
        "parameters.retention_bytes: " + Rule + "retention_bytes can be 1 MiB and checkpoint_window 4 MiB")]
    [InlineData("\"checkpoint_window\": {\"choice\": [\"4KiB\", \"1GiB\"]}",
        "parameters.checkpoint_window: " + Rule + "retention_bytes can be 64 MiB and checkpoint_window 1 GiB")]
    [InlineData("\"retention_bytes\": \"4MiB\"", null)]
    [InlineData("\"retention_bytes\": \"1MB\", \"checkpoint_window\": \"4KiB\"", null)]
    [InlineData(
        "\"checkpoint_window\": {\"choice\": [\"4KiB\", \"1GiB\"]}, \"retention_bytes\": {\"of\": \"checkpoint_window\", \"times\": "
            + "{\"uniform\": [1, 5]}}", null)]
    public void A_retention_below_the_checkpoint_window_gets_a_warning(string parameters, string? expected)
    {
        string[] warnings =
            [.. Configs.With($"\"parameters\": {{{parameters}}}").Warnings.Select(warning => $"{warning.Path}: {warning.Message}")];
        MessageAssert.Fits(expected ?? "", string.Join('\n', warnings));
    }

    /// <summary>A copy of 1 TiB at 200 MiB/s takes 5,243 s. Meanwhile 1,000 entries of 4 KiB a second are 20 GiB of WAL.</summary>
    [Theory]
    [InlineData("\"wal_capacity_bytes\": \"16GiB\"", true)]
    [InlineData("\"wal_capacity_bytes\": {\"choice\": [\"16GiB\", \"21GiB\"]}", false)]
    [InlineData("", false, "streamed")]
    [InlineData("", false, "auto")]
    [InlineData("\"changed_fraction\": {\"choice\": [0.5, \"none\"]}", false)]
    public void A_WAL_device_too_small_for_any_held_rebuild_gets_a_warning(string parameter, bool isNamed, string tail = "held")
    {
        string[] warnings =
        [
            .. Configs.With($"\"parameters\": {{\"volume_bytes\": \"1TiB\", \"rebuild_tail\": \"{tail}\", {parameter}}}").Warnings.Select(
                warning => $"{warning.Path}: {warning.Message}"),
        ];
        const string expected = "parameters.wal_capacity_bytes: …too small… 20 GiB… 16 GiB…V2 never…V1 and V1.5 stop…";
        MessageAssert.Fits(isNamed ? expected : "", string.Join('\n', warnings));
    }

    [Theory]
    [MemberData(nameof(ConfigSchemaTests.ShippedConfigs), MemberType = typeof(ConfigSchemaTests))]
    public void Shipped_sweeps_have_no_warnings(string path) => Assert.Empty(ConfigSchemaTests.Load(path).Warnings);

    [Fact]
    public void Shipped_scenarios_have_no_warnings() =>
        Assert.All(Scripts.Shipped, name => Assert.Empty(ScenarioReader.Load(Golden.PathOf(Scripts.PathOf(name))).Warnings));

    [Fact]
    [Heavy]
    [Sampled]
    public void Commands_print_a_warning_once_and_still_succeed()
    {
        using var folder = new TemporaryFolder();
        var script = folder["floor.json"];
        File.WriteAllText(script, Scripts.With("\"parameters\": {\"retention_bytes\": \"1MB\"}"));
        var config = folder["sweep.json"];
        File.WriteAllText(config, "{\"name\": \"x\", \"count\": 2, \"parameters\": {\"retention_bytes\": \"1MB\"}}");

        // The report takes most of the time, and comes after the warning.
        string[] report = TestSample.IsFull ? [] : ["--no-report"];
        foreach (var arguments in (string[][])
        [
            ["compare", script], ["replay", script], ["diff", script, "v1", "v2"], ["replay", config, "--scenario", "1"],
            ["run", config, "--out", folder["out"], .. report],
        ])
        {
            var (exitCode, _, errors) = TestCli.Run(arguments);
            Assert.Equal(ExitCode.Done, exitCode);
            var warning = Assert.Single(errors.Split('\n'), line => line.StartsWith("warning: ", StringComparison.Ordinal));
            MessageAssert.Fits(
                "…: parameters.retention_bytes: " + Rule + "retention_bytes is 977 KiB and checkpoint_window 4 MiB", warning);
        }

        Assert.DoesNotContain("warning", TestCli.Run("replay", folder["out"], "--scenario", "1").Errors, StringComparison.Ordinal);
    }
}
