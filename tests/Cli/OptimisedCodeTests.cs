using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>
/// If the JIT fails to optimise a method, it silently compiles it again without optimisation (MinOpts). The results stay the same,
/// so only the JIT's own summary shows it.
/// </summary>
public sealed class OptimisedCodeTests
{
    /// <summary>The simulator is compiled for each scope. These sweeps reach from the narrowest to the full one.</summary>
    [Theory]
    [Heavy]
    [InlineData("regions")]
    [InlineData("failover")]
    [InlineData("boundaries", "--set", "rebuild_tail=shared", "--set", "rate_estimate=2")]
    public void No_method_of_a_sweep_is_left_unoptimised(string config, params string[] settings)
    {
        using var folder = new TemporaryFolder();
        Dictionary<string, string> variables = new()
        {
            // Otherwise only methods that are called often would be optimised.
            ["DOTNET_TieredCompilation"] = "0",
            ["DOTNET_JitDisasmSummary"] = "1",
            ["DOTNET_JitStdOutFile"] = folder["jit.txt"],
        };

        string[] arguments = ["run", config, .. settings, "--count", "300", "--out", folder["out"], "--no-report"];
        using var run = Walsweep.StartWith(variables, arguments);
        Assert.True(run.WaitForExit() == ExitCode.Done, run.Errors);

        // Static constructors run once, so the JIT never optimises them.
        var ours = File.ReadLines(folder["jit.txt"])
            .Where(line => line.Contains("JIT compiled WalSweep.", StringComparison.Ordinal))
            .Where(line => !line.Contains(":.cctor(", StringComparison.Ordinal)).ToList();
        Assert.Contains(ours, line => line.Contains("[FullOpts", StringComparison.Ordinal));
        var unoptimised = ours.FindAll(line => line.Contains("MinOpts", StringComparison.Ordinal));
        Assert.True(unoptimised.Count == 0, string.Join('\n', unoptimised));
    }
}
