using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace WalSweep.Cli;

/// <summary>
/// Turns on profile-guided optimisation (PGO) for a long sweep. PGO makes the simulator faster, but takes extra compiling,
/// which a short command never wins back. So the program starts without it (WalSweep.Cli.csproj).
/// </summary>
/// <remarks>
/// .NET reads the setting only at its start. So the process starts the same command line again in its own place, before it has
/// printed or written anything. It keeps its process ID and its streams, so shells and schedulers notice nothing.
/// </remarks>
internal static partial class ProfileGuidedRestart
{
    /// <summary>The name of the setting in walsweep.runtimeconfig.json.</summary>
    public const string Setting = "System.Runtime.TieredPGO";

    /// <summary>Overrides that setting: 1 turns PGO on, 0 off. Whoever sets it prevents the restart.</summary>
    public const string Variable = "DOTNET_TieredPGO";

    /// <summary>The restart and the extra compiling take about a second. On two cores, this many trials win that back.</summary>
    public const long LeastTrials = 25_000_000;

    private static bool IsPossible => OperatingSystem.IsLinux() && RuntimeFeature.IsDynamicCodeCompiled
        && AppContext.TryGetSwitch(Setting, out bool isOn) && !isOn
        && Environment.GetEnvironmentVariable(Variable) is null;

    /// <summary>Restarts if the sweep is long. If the system refuses that, the sweep runs without PGO, with the same results.</summary>
    public static void IfLong(long trials)
    {
        if (trials < LeastTrials || !IsPossible || Environment.ProcessPath is not { } program)
        {
            return;
        }

        try
        {
            // Unlike the arguments of Main, these include dotnet's own arguments. Each ends with a zero.
            string[] arguments = File.ReadAllText("/proc/self/cmdline").Split('\0')[..^1];
            RemoveDiagnosticSocket();
            if (SetVariable(Variable, "1", overwrite: 1) == 0)
            {
                _ = ReplaceProcess(program, [.. arguments, null]);
            }
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException)
        {
            // Only some speed is lost.
        }
    }

    /// <summary>
    /// .NET listens for tools such as dotnet-trace on a socket that is named after the process. The restarted runtime would
    /// find the name taken, and nobody would ever remove the file.
    /// </summary>
    private static void RemoveDiagnosticSocket()
    {
        // The name includes the start time of the process: the 20th field after its name (proc_pid_stat(5)).
        string status = File.ReadAllText("/proc/self/stat");
        string startTime = status[status.LastIndexOf(')')..].Split(' ')[20];
        string socket = Path.Combine(Path.GetTempPath(), $"dotnet-diagnostic-{Environment.ProcessId}-{startTime}-socket");
        if (File.Exists(socket))
        {
            File.Delete(socket);
        }
    }

    /// <summary>.NET's own method changes only a copy of the environment.</summary>
    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetVariable(string name, string value, int overwrite);

    /// <summary>Returns only if it fails.</summary>
    [LibraryImport("libc", EntryPoint = "execv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int ReplaceProcess(string program, string?[] arguments);
}
