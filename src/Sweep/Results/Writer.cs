using System.Diagnostics;
using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Results;

/// <summary>Identifies the host and process behind a temporary file, as part of its name.</summary>
internal static class Writer
{
    private const string _bootFile = "/proc/sys/kernel/random/boot_id";

    /// <summary>The initial PID namespace, identical on all Linux machines.</summary>
    private const string _outsideContainers = "4026531836";

    /// <summary>Another host's file counts as abandoned after this long without a change.</summary>
    private static readonly TimeSpan _abandonedAfter = TimeSpan.FromDays(1);

    private static readonly string _place = PlaceOf(
        Environment.MachineName, new FileInfo("/proc/self/ns/pid").LinkTarget ?? "",
        File.Exists(_bootFile) ? SharedFile.ReadAllText(_bootFile) : "");

    /// <summary>This process.</summary>
    public static string Name { get; } = string.Create(CultureInfo.InvariantCulture, $"{_place}_{Environment.ProcessId}");

    /// <summary>
    /// Names the host or container within which PIDs are unique. Containers can share a host name, so theirs includes the namespace and
    /// boot ID. A host's name survives a reboot, so its next run cleans up after a power failure.
    /// </summary>
    internal static string PlaceOf(string host, string processNamespace, string boot)
    {
        string name = string.Concat(host.Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-'));
        string container = string.Concat(processNamespace.Where(char.IsAsciiDigit));
        return container is "" or _outsideContainers ? name : $"{name}-{container}-{boot.Split('-')[0]}";
    }

    /// <summary>Whether a temporary file's writer has ended.</summary>
    public static bool IsGone(string path)
    {
        string writer = Path.GetFileName(path)[..^AtomicFile.TemporarySuffix.Length].Split('.')[^1];
        string[] parts = writer.Split('_');
        if (parts is not [var place, var digits, _]
            || !int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out int process))
        {
            // A file without a writer in its name came from an earlier owner of the folder lock.
            return true;
        }

        return place == _place
            ? process == Environment.ProcessId || !IsRunning(process)
            : DateTime.UtcNow - File.GetLastWriteTimeUtc(path) > _abandonedAfter;
    }

    private static bool IsRunning(int process)
    {
        try
        {
            using var found = Process.GetProcessById(process);
            return true;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }
}
