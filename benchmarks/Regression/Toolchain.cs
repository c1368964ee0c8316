using System.Text.Json.Nodes;
using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>An SDK or a runtime that is installed.</summary>
/// <param name="Host">The <c>dotnet</c> program that has it.</param>
/// <param name="Version">Its full version.</param>
internal sealed record DotnetPart(DotnetHost Host, string Version);

/// <summary>The SDK and the runtime that a revision names. A later major version would hide their effect, so none stands in.</summary>
/// <param name="Sdk">It builds the revision.</param>
/// <param name="Runtime">It runs the revision.</param>
internal sealed record Toolchain(DotnetPart Sdk, DotnetPart Runtime)
{
    /// <summary>Takes each of the two from the first host that has it.</summary>
    /// <param name="revision">The revision.</param>
    /// <param name="folder">A copy of its files.</param>
    /// <param name="hosts">Where to look.</param>
    /// <exception cref="UsageException">One is missing.</exception>
    public static Toolchain Find(Revision revision, string folder, IReadOnlyList<DotnetHost> hosts)
    {
        var sdk = FirstPart(hosts, host => host.FindSdk(folder)) ?? throw Missing(revision, SdkNamedIn(folder));
        var wanted = RuntimeNamedIn(folder, revision, sdk.Host);
        var runtime = FirstPart(hosts, host => host.FindRuntime(folder, wanted)) ?? throw Missing(revision, $"the .NET {wanted} runtime");
        return new Toolchain(sdk, runtime);
    }

    /// <summary>The arguments with which the runtime's host runs a program on exactly that runtime.</summary>
    public string[] ArgumentsToRun(string program, string[] arguments) => ["exec", "--fx-version", Runtime.Version, program, .. arguments];

    /// <inheritdoc/>
    public override string ToString() => $"SDK {Sdk.Version}, runtime {Runtime.Version}";

    private static DotnetPart? FirstPart(IReadOnlyList<DotnetHost> hosts, Func<DotnetHost, string?> findVersion)
    {
        foreach (var host in hosts)
        {
            if (findVersion(host) is { } version)
            {
                return new DotnetPart(host, version);
            }
        }

        return null;
    }

    private static string SdkNamedIn(string folder)
    {
        var path = Path.Combine(folder, "global.json");
        var settings = File.Exists(path) ? JsonNode.Parse(File.ReadAllText(path), documentOptions: ConfigCopy.Lenient) : null;
        return settings?["sdk"]?["version"] is { } version ? $"the .NET SDK {version} (see its global.json)" : "a .NET SDK";
    }

    /// <summary>"10.0" if the command targets <c>net10.0</c>.</summary>
    private static string RuntimeNamedIn(string folder, Revision revision, DotnetHost host)
    {
        var result = host.Run(folder, ["msbuild", Checkout.CommandProject, "-nologo", "-getProperty:TargetFrameworkVersion"]);
        return Checkout.OutputOfBuild(result, Checkout.CommandProject, revision).Trim().TrimStart('v');
    }

    private static UsageException Missing(Revision revision, string what) => new(
        $"{revision.Name} needs {what}, which was not found. Nothing was compared.\n"
        + "Install it beside your other versions of .NET, or name its folder with --dotnet.");
}
