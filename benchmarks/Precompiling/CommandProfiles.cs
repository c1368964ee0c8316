using System.Diagnostics;

namespace WalSweep.Benchmarks.Precompiling;

/// <summary>
/// Records <c>src/Cli/Profiles</c>: the generic methods that .NET would still compile while the commonest commands run. The precompiler
/// cannot find those by itself, such as LINQ's iterators over our structs. A listed method that no longer exists is ignored.
/// </summary>
internal static class CommandProfiles
{
    public const string Verb = "profiles";

    private static readonly Dictionary<string, string[]> _commands = new()
    {
        ["run"] = ["run", "regions"],
        ["size"] = ["size", "--write-rate", "500kB/s", "--outage", "40s"],
        ["size-config"] = ["size", "my-cluster"],
        ["plot"] = ["plot", "results/regions"],
        ["report"] = ["report", "results/regions", "--compare", "catchup_rate=50MB/s,100MB/s"],
        ["diff"] = ["diff", "results/regions", "v1_5", "v2"],
        ["replay"] = ["replay", "results/regions", "--scenario", "1"],
        ["fleet"] = ["fleet", "my-fleet", "--compare", "retention_bytes", "--goal", "no_rebuild>=99%", "--only", "db,deploy,reboot"],
        ["fleet-year"] = ["fleet", "my-fleet"],
        ["compare"] = ["compare", "brief_disconnect"],
    };

    private static string Project => Path.Combine(Repository.Root, "src", "Cli");

    public static int Run()
    {
        var place = Directory.CreateTempSubdirectory().FullName;
        try
        {
            var walsweep = InstallWithoutProfiles(place);
            foreach (var (name, command) in _commands)
            {
                Record(walsweep, command, place, $"{name}.mibc");
            }

            return 0;
        }
        finally
        {
            Directory.Delete(place, recursive: true);
        }
    }

    private static void Record(string walsweep, string[] command, string place, string name)
    {
        var recorded = Path.Combine(place, name);
        var start = new ProcessStartInfo(walsweep, command) { WorkingDirectory = place };
        start.Environment["DOTNET_STARTUP_HOOKS"] = typeof(CompiledMethods).Assembly.Location;
        start.Environment[CompiledMethods.PathVariable] = recorded;
        RunToEnd(start);

        var profile = Path.Combine(Project, "Profiles", name);
        File.Copy(recorded, profile, overwrite: true);
        Console.WriteLine($"Wrote {profile}");
    }

    /// <summary>Returns the program's path. Methods in the old profiles would be precompiled, and so would not be recorded.</summary>
    private static string InstallWithoutProfiles(string place)
    {
        // In its usual folders, pack would reuse code that it has precompiled with the profiles.
        RunToEnd(new("dotnet", ["pack", Project, "-o", place, "--artifacts-path", Path.Combine(place, "build"), "-p:UseProfiles=false"]));

        // The usual cache may hold another package of the same version.
        var install = new ProcessStartInfo("dotnet", ["tool", "install", "walsweep", "--tool-path", place, "--source", place]);
        install.Environment["NUGET_PACKAGES"] = Path.Combine(place, "cache");
        RunToEnd(install);
        return Path.Combine(place, "walsweep");
    }

    private static void RunToEnd(ProcessStartInfo start)
    {
        using var process = Process.Start(start)!;
        process.WaitForExit();
        if (process.ExitCode != 0)
        {
            throw new InvalidOperationException($"{start.FileName} {start.ArgumentList[0]} exited with {process.ExitCode}");
        }
    }
}
