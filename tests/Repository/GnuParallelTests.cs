using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository;

/// <summary>A test that runs GNU parallel.</summary>
public sealed class GnuParallelFactAttribute : FactAttribute
{
    public GnuParallelFactAttribute() => Skip = OtherProgram.Try("parallel", "--version") ? null : "needs GNU parallel";
}

/// <summary>cluster/parallel.sh starts each shard with what it needs.</summary>
public sealed class GnuParallelTests
{
    [GnuParallelFact]
    [Heavy]
    public void Each_shard_gets_its_arguments_and_finds_dotnet()
    {
        using var folder = new TemporaryFolder();

        // Like ssh, this starts the command without our variables. But it stays on this machine.
        File.WriteAllText(folder["login"], """
            #!/bin/sh
            shift
            [ "$1" = -- ] && shift
            exec env -i PATH=/usr/bin:/bin SHELL=/bin/sh sh -c "$*"
            """);
        File.WriteAllText(folder["walsweep"], "#!/bin/sh\nprintf '%s|' \"$DOTNET_ROOT\" \"$DOTNET_ROOT_X64\" \"$@\"\necho\n");
        File.WriteAllText(folder["machines"], $"1/{folder["login"]} machine\n");
        Assert.Equal(0, OtherProgram.Run(folder.Path, null, "chmod", "+x", "login", "walsweep").ExitCode);

        string[] variables =
        [
            $"PATH={folder.Path}:{Environment.GetEnvironmentVariable("PATH")}", $"PARALLEL_HOME={folder.Path}", "PARALLEL=--will-cite",
            "DOTNET_ROOT=/opt/my net", "DOTNET_ROOT_X64=/opt/x64",
        ];
        string[] command = [Golden.PathOf("cluster/parallel.sh"), "machines", "boundaries", "/shared/R&D", "2", "--count", "1e9"];
        var (exitCode, output) = OtherProgram.Run(folder.Path, null, "env", [.. variables, .. command]);

        static string Shard(int index) => $"/opt/my net|/opt/x64|run|boundaries|--out|/shared/R&D|--shard|{index}/2|--count|1e9|\n";
        Assert.Equal((0, Shard(0) + Shard(1)), (exitCode, output));
    }
}
