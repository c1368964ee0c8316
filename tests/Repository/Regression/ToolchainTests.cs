using WalSweep.Benchmarks.Regression;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository.Regression;

/// <summary>Which SDK and runtime a revision for .NET 10 gets. Scripts stand in for the installations of .NET.</summary>
public sealed class ToolchainTests : IDisposable
{
    private static readonly Revision _revision = new("a", "a1 (first)", IsWorkingTree: false);

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [PosixFact]
    public void Side_by_side_it_gets_the_latest_patch_of_its_own_runtime()
    {
        var toolchain = Find(Host("10.0.401", "9.0.5", "10.0.2", "10.0.12", "10.1.0", "11.0.0"));
        Assert.Equal("SDK 10.0.401, runtime 10.0.12", toolchain.ToString());
    }

    [PosixFact]
    public void The_SDK_and_the_runtime_each_come_from_the_first_installation_that_has_them()
    {
        DotnetHost[] hosts = [Host(sdk: null, "11.0.0"), Host("10.0.401"), Host("10.0.100", "10.0.3"), Host("10.0.500", "10.0.12")];
        Assert.Equal(new Toolchain(new DotnetPart(hosts[1], "10.0.401"), new DotnetPart(hosts[2], "10.0.3")), Find(hosts));
    }

    [PosixFact]
    public void A_missing_runtime_is_named_and_not_replaced_by_a_newer_one()
    {
        var failure = Assert.Throws<UsageException>(() => Find(Host("10.0.401", "11.0.0")));
        MessageAssert.Names(failure.Message, "a1 (first) needs the .NET 10.0 runtime", "Nothing was compared");
    }

    [PosixFact]
    public void The_probe_runs_on_exactly_the_runtime_that_was_found()
    {
        var checkout = new Checkout(_revision, _folder.Path, Find(Host("10.0.401"), Host(sdk: null, "10.0.12")));
        var subject = new Subject(checkout, "probe.dll", CancellationToken.None);
        Assert.Equal(["runtimes=10.0.12", "exec", "--fx-version", "10.0.12", "probe.dll", "--rows"], subject.Rows());
    }

    [PosixFact]
    public void A_named_folder_is_searched_before_the_PATH()
    {
        var hosts = DotnetHost.Find([Install("10.0.999", [])], CancellationToken.None);
        Assert.Equal(2, hosts.Count);
        Assert.Equal("10.0.999", hosts[0].FindSdk(_folder.Path));
    }

    [Fact]
    public void The_real_dotnet_lists_the_runtime_of_these_tests()
    {
        var ours = Environment.Version.ToString(fieldCount: 2);
        var host = Assert.Single(DotnetHost.Find([], CancellationToken.None));
        Assert.StartsWith($"{ours}.", host.FindRuntime(_folder.Path, ours), StringComparison.Ordinal);
    }

    private Toolchain Find(params DotnetHost[] hosts) => Toolchain.Find(_revision, _folder.Path, hosts);

    private DotnetHost Host(string? sdk, params string[] runtimes) =>
        new(Path.Combine(Install(sdk, runtimes), "dotnet"), CancellationToken.None);

    /// <summary>Returns the folder of an installation. Without an SDK, it refuses the revision's global.json.</summary>
    private string Install(string? sdk, string[] runtimes)
    {
        var root = Directory.CreateDirectory(_folder[Path.GetRandomFileName()]).FullName;
        var script = $"""
            #!/bin/sh
            case $1 in
              --version) {(sdk is null ? "exit 155" : $"echo {sdk}")} ;;
              --list-runtimes)
                for version in {string.Join(' ', runtimes)}; do echo "Microsoft.NETCore.App $version [/shared]"; done
                echo 'Microsoft.WindowsDesktop.App 10.0.99 [/shared]' ;;
              msbuild) echo v10.0 ;;
              *) echo runtimes={string.Join(',', runtimes)} "$@" ;;
            esac
            """;
        File.WriteAllText(Path.Combine(root, "script"), script);

        // A file that this process has written may still be open in a child of another test, and then cannot be run.
        var copied = ChildProcess.Run(root, "install", ["-m", "755", "script", "dotnet"], CancellationToken.None);
        Assert.True(copied.ExitCode == 0, copied.Words);
        return root;
    }
}
