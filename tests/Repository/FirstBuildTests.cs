using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository;

/// <summary>What Directory.Build.targets does to shorten the first build of a clone.</summary>
[Heavy]
public sealed class FirstBuildTests
{
    [PosixFact]
    public void Only_a_release_build_for_this_machine_leaves_out_the_files_for_Windows()
    {
        string[] others =
        [
            "Configuration=Debug", "OS=Windows_NT", "RuntimeIdentifier=win-x64", "RuntimeIdentifiers=win-x64", "_IsPacking=true",
            "_IsPublishing=true",
        ];

        Assert.Contains("NativeAssets.Win32", Pruned("Configuration=Release"), StringComparison.Ordinal);
        Assert.All(others, property => Assert.DoesNotContain("NativeAssets.Win32", Pruned(property), StringComparison.Ordinal));

        static string Pruned(string property) => Build("-p:Configuration=Release", $"-p:{property}", "-getItem:PrunePackageReference");
    }

    [PosixFact]
    public void The_first_compiler_starts_without_profiling() =>
        Assert.Contains("DOTNET_TieredPGO=0", Build("-t:CoreCompile"), StringComparison.Ordinal);

    /// <summary>Runs MSBuild on a project whose compiler only prints its environment.</summary>
    private static string Build(params string[] options)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["p.proj"], $"""
            <Project>
              <Import Project="{Golden.PathOf("Directory.Build.targets")}" />
              <Target Name="CoreCompile"><Exec Command="env | grep ^DOTNET_T" /></Target>
            </Project>
            """);
        var (exitCode, output) = OtherProgram.Run(
            folder.Path, null, "env", ["DOTNET_TieredPGO=1", "dotnet", "msbuild", "p.proj", "-nodeReuse:false", .. options]);
        Assert.True(exitCode == 0, output);
        return output;
    }
}
