using System.Runtime.InteropServices;
using WalSweep.Analysis.Text;
using WalSweep.Readers.Files;

namespace WalSweep.Cli;

/// <summary>
/// Explains a lack of memory. .NET knows a container's limit, but not one on the address space (ulimit -v). Under that, any library
/// or thread may be the first thing that does not fit.
/// </summary>
internal static class MemoryLimit
{
    private const string _linuxLimits = "/proc/self/limits", _heading = "Max address space";

    /// <summary>Null without such a limit. It is worded at the start, because later the code for that may no longer load.</summary>
    private static string? _addressSpace;

    /// <summary>Several threads may fail at once.</summary>
    private static readonly Lock _gate = new();

    private static bool _isExplained;

    /// <summary>Under a limit on the address space, also explains failures of threads that nobody waits for.</summary>
    public static void Watch(TextWriter errors)
    {
        if (ReadAddressSpaceBytes() is not { } bytes)
        {
            return;
        }

        ShareNativeHeap();
        _addressSpace = $"{NumberText.Bytes(bytes)} of address space (ulimit -v), most of which .NET reserves at its start";
        AppDomain.CurrentDomain.UnhandledException += (_, unhandled) =>
        {
            if (unhandled.ExceptionObject is Exception failure && IsCauseOf(failure))
            {
                Environment.Exit(Explain(failure, errors));
            }
        };
    }

    /// <summary>Whether an unexpected failure comes from a lack of memory.</summary>
    public static bool IsCauseOf(Exception failure) => failure.GetBaseException() switch
    {
        OutOfMemoryException => true,
        FileNotFoundException or FileLoadException or BadImageFormatException or DllNotFoundException => _addressSpace is not null,
        _ => false,
    };

    /// <returns>The exit code.</returns>
    public static int Explain(Exception failure, TextWriter errors)
    {
        var limit = _addressSpace ?? NumberText.Bytes(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);
        lock (_gate)
        {
            if (!_isExplained)
            {
                errors.WriteLine($"Out of memory: this process may use {limit}.");
                errors.WriteLine("Give it more memory, or run a sweep with fewer --threads. Finished parts are kept.");
                if (failure.GetBaseException() is not OutOfMemoryException)
                {
                    errors.WriteLine($"If it has enough, this is the cause: {failure.GetBaseException().Message.Trim()}");
                }

                _isExplained = _addressSpace is not null;
            }
        }

        return ExitCode.Incomplete;
    }

    /// <summary>Otherwise glibc reserves 64 MiB for each further thread, until nothing is left for libraries and compiled code.</summary>
    private static void ShareNativeHeap()
    {
        const int MostArenasOption = -8;
        try
        {
            _ = SetMallocOption(MostArenasOption, 1);
        }
        catch (EntryPointNotFoundException)
        {
            // Other C libraries have no arenas.
        }
    }

    [DllImport("libc", EntryPoint = "mallopt")]
    private static extern int SetMallocOption(int option, int value);

    /// <summary>Null if there is no limit. Only Linux enforces one.</summary>
    private static long? ReadAddressSpaceBytes()
    {
        if (!OperatingSystem.IsLinux() || !File.Exists(_linuxLimits))
        {
            return null;
        }

        var line = SharedFile.ReadLines(_linuxLimits).FirstOrDefault(line => line.StartsWith(_heading, StringComparison.Ordinal));
        var softLimit = line?[_heading.Length..].TrimStart().Split(' ')[0];
        return long.TryParse(softLimit, CultureInfo.InvariantCulture, out var bytes) ? bytes : null;
    }
}
