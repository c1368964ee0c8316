using System.Collections.Concurrent;
using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Results;

/// <summary>Lets a command skip the outputs that are open in another program, write the rest, and name them at its end.</summary>
internal static class SkippedFiles
{
    private static readonly AsyncLocal<ConcurrentQueue<string>?> _paths = new();

    /// <summary>Runs a command, and returns its exit code and the files that it skipped.</summary>
    public static (int ExitCode, string[] Paths) Collect(Func<int> command)
    {
        var paths = new ConcurrentQueue<string>();
        _paths.Value = paths;
        try
        {
            return (command(), [.. paths.Distinct().Order(StringComparer.Ordinal)]);
        }
        finally
        {
            _paths.Value = null;
        }
    }

    public static bool Contains(string path) => _paths.Value?.Contains(path) is true;

    /// <summary>Writes or deletes a file. Returns false if it was skipped, which only happens within <see cref="Collect"/>.</summary>
    /// <exception cref="StorageException">It failed.</exception>
    public static bool Try(Action change)
    {
        try
        {
            change();
            return true;
        }
        catch (StorageException failure) when (failure.InnerException is BusyFileException && _paths.Value is { } paths)
        {
            paths.Enqueue(failure.Path);
            return false;
        }
    }
}
