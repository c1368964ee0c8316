using System.Runtime.CompilerServices;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Parquet;

/// <summary>
/// A test that needs Node. Without Node it is skipped, or fails if the variable CI is "true". The reason is part of the name, because
/// <c>dotnet test</c> prints nothing else for a skipped test.
/// </summary>
internal sealed class NodeFactAttribute : FactAttribute
{
    public NodeFactAttribute([CallerMemberName] string test = "")
    {
        if (!Node.IsThere && Environment.GetEnvironmentVariable("CI") != "true")
        {
            Skip = "node and npm are not on the path: other Parquet readers were not asked";
            DisplayName = $"{test} ({Skip})";
        }
    }
}

/// <summary>Node in tests/interop.</summary>
internal static class Node
{
    private static readonly string _folder = Golden.PathOf("tests/interop");
    private static readonly Lock _installing = new();

    public static bool IsThere { get; } = OtherProgram.Try("node", "--version") && OtherProgram.Try("npm", "--version");

    /// <summary>
    /// Installs what the lock file says, if that has not been done since it changed. Tests that run at the same time wait for each other.
    /// </summary>
    public static void Install(ITestOutputHelper output)
    {
        lock (_installing)
        {
            InstallIfNeeded(output);
        }
    }

    private static void InstallIfNeeded(ITestOutputHelper output)
    {
        string stamp = Path.Combine(_folder, "node_modules", ".installed");
        string locked = File.ReadAllText(Path.Combine(_folder, "package-lock.json"));
        if (File.Exists(stamp) && File.ReadAllText(stamp) == locked)
        {
            return;
        }

        (int exitCode, string said) = Run(output, "npm", "ci");
        Assert.True(exitCode == 0, $"npm ci failed: {said}");
        File.WriteAllText(stamp, locked);
    }

    public static (int ExitCode, string Output) Run(ITestOutputHelper? output, string program, params string[] arguments) =>
        OtherProgram.Run(_folder, output, program, arguments);
}
