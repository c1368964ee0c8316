using System.Diagnostics;
using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>A <c>dotnet</c> program. It finds only the SDKs and runtimes in its own folder, whatever <c>DOTNET_ROOT</c> says.</summary>
/// <param name="program">Its path, or its name on the PATH.</param>
/// <param name="stop">A request to stop.</param>
internal sealed class DotnetHost(string program, CancellationToken stop)
{
    private const string _name = "dotnet";
    private const string _baseRuntime = "Microsoft.NETCore.App";

    /// <summary>An SDK sets these for the programs that it starts. Another SDK would then build with parts of the first.</summary>
    private static readonly string[] _sdkVariables = ["DOTNET_HOST_PATH", "MSBUILD_EXE_PATH", "MSBuildExtensionsPath", "MSBuildSDKsPath"];

    /// <summary>The programs in some folders, and then the one on the PATH.</summary>
    /// <exception cref="UsageException">A folder has none.</exception>
    public static IReadOnlyList<DotnetHost> Find(IEnumerable<string> folders, CancellationToken stop) =>
        [.. folders.Select(ProgramIn).Append(_name).Select(program => new DotnetHost(program, stop))];

    /// <summary>The version of the SDK that it chooses in a folder, or null if it has none that the folder's global.json allows.</summary>
    public string? FindSdk(string folder)
    {
        var result = Run(folder, ["--version"]);
        return result.ExitCode == 0 ? result.Output.Trim() : null;
    }

    /// <summary>Its latest patch of a runtime such as "10.0", or null if it has none.</summary>
    public string? FindRuntime(string folder, string majorAndMinor)
    {
        // Each line has a name, a version and a folder. Versions are in ascending order.
        var lines = Run(folder, ["--list-runtimes"]).Output.Split('\n');
        var latest = lines.LastOrDefault(line => line.StartsWith($"{_baseRuntime} {majorAndMinor}.", StringComparison.Ordinal));
        return latest?.Split(' ')[1];
    }

    /// <summary>Runs it to its end.</summary>
    /// <param name="folder">Where it runs.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <param name="packageCache">A folder to use instead of NuGet's usual cache.</param>
    public ChildResult Run(string folder, string[] arguments, string? packageCache = null)
    {
        var start = Prepare(folder, arguments);
        if (packageCache is not null)
        {
            start.Environment["NUGET_PACKAGES"] = packageCache;
        }

        return ChildProcess.Run(start, stop);
    }

    /// <summary>Starts it. Its input and output are ours.</summary>
    public Process Start(string folder, string[] arguments) => ChildProcess.Start(Prepare(folder, arguments));

    private static string ProgramIn(string folder)
    {
        var program = Path.GetFullPath(Path.Combine(folder, OperatingSystem.IsWindows() ? $"{_name}.exe" : _name));
        return File.Exists(program) ? program
            : throw new UsageException($"--dotnet: expected the folder of a .NET installation, found no {program}");
    }

    private ProcessStartInfo Prepare(string folder, string[] arguments)
    {
        var start = ChildProcess.Prepare(folder, program, arguments);
        foreach (var name in _sdkVariables)
        {
            start.Environment.Remove(name);
        }

        return start;
    }
}
