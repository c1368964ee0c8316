using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>A copy of a revision, with what it takes to build and to run it.</summary>
/// <param name="Revision">The revision.</param>
/// <param name="Folder">The copy.</param>
/// <param name="Toolchain">Its SDK and runtime.</param>
internal sealed record Checkout(Revision Revision, string Folder, Toolchain Toolchain)
{
    /// <summary>The project of the <c>walsweep</c> command.</summary>
    public const string CommandProject = "src/Cli";

    /// <summary>Copies a revision into a folder that does not exist yet.</summary>
    /// <exception cref="UsageException">None of the hosts has its SDK, or its runtime.</exception>
    public static Checkout Create(Git git, Revision revision, string folder, IReadOnlyList<DotnetHost> hosts)
    {
        git.Extract(revision, folder);
        return new Checkout(revision, folder, Toolchain.Find(revision, folder, hosts));
    }

    /// <summary>The output of an SDK's command for a project.</summary>
    /// <exception cref="UsageException">The command failed.</exception>
    public static string OutputOfBuild(ChildResult result, string project, Revision revision) =>
        result.ExitCode == 0 ? result.Output : throw new UsageException($"{project} does not build at {revision.Name}:\n{result.Words}");

    /// <summary>Runs a command of its SDK for a project, and returns the output.</summary>
    /// <exception cref="UsageException">The command failed.</exception>
    public string RunSdk(string project, string[] arguments, string? packageCache = null) =>
        OutputOfBuild(Toolchain.Sdk.Host.Run(Folder, arguments, packageCache), project, Revision);

    /// <inheritdoc/>
    public override string ToString() => $"{Revision.Name}; {Toolchain}";
}
