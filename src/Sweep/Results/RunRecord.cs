using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Results;

/// <summary>One run's time, speed and machine. Stored apart from the rows, which are machine-independent.</summary>
public sealed record RunRecord
{
    /// <summary>Tells records from the files that users keep beside them.</summary>
    internal const string FilePattern = "????????T??????.???Z-*.json";

    /// <summary>When it began, in UTC.</summary>
    public required DateTime StartedUtc { get; init; }

    /// <summary>How it ended.</summary>
    public required RunEnding Ended { get; init; }

    /// <summary>Worker threads.</summary>
    public required int Threads { get; init; }

    /// <summary>Whether the simulator's rules were checked after every event.</summary>
    public required bool Checked { get; init; }

    /// <summary>Parts that this run finished.</summary>
    public required int Parts { get; init; }

    /// <summary>Scenarios of those parts.</summary>
    public required long Scenarios { get; init; }

    /// <summary>Rows stored in them.</summary>
    public required long Rows { get; init; }

    /// <summary>Their bytes.</summary>
    public required long Bytes { get; init; }

    /// <summary>Wall-clock time of the sweep itself, in seconds.</summary>
    public required double ElapsedS { get; init; }

    /// <summary>CPU time of the whole process during the sweep, in seconds.</summary>
    public required double ProcessorS { get; init; }

    /// <summary>Largest resident memory of the process so far, in bytes.</summary>
    public required long PeakResidentBytes { get; init; }

    /// <summary>Where it ran.</summary>
    public required HostFacts Host { get; init; }

    /// <summary>Scenarios a second.</summary>
    public double ScenariosPerS => ElapsedS > 0 ? Scenarios / ElapsedS : 0;

    /// <summary>Stored rows a second.</summary>
    public double RowsPerS => ElapsedS > 0 ? Rows / ElapsedS : 0;

    /// <summary>The walsweep version of the folder's last run, or null.</summary>
    /// <exception cref="StorageException">The folder cannot be read.</exception>
    internal static string? LastProgramVersion(ResultsLayout layout) => ProgramVersionOf(layout, isLast: true);

    /// <summary>The same for its first run.</summary>
    /// <inheritdoc cref="LastProgramVersion"/>
    internal static string? FirstProgramVersion(ResultsLayout layout) => ProgramVersionOf(layout, isLast: false);

    /// <summary>The records of the runs that wrote parts before Release 11 corrected the shared link.</summary>
    internal static string[] WithUncorrectedLink(ResultsLayout layout) => Array.FindAll(RunsIn(layout), path =>
    {
        var release11 = new Version(0, 33);
        var (version, hasParts) = Read(path);

        // This very build has the correction, although its version is 0.1 without Git.
        var isOther = version != HostFacts.ProgramVersion;
        return hasParts && isOther && Version.TryParse(version?.Split('+')[0], out var number) && number < release11;
    });

    private static string? ProgramVersionOf(ResultsLayout layout, bool isLast) =>
        RunsIn(layout) is [_, ..] runs ? Read(isLast ? runs[^1] : runs[0]).Version : null;

    private static string[] RunsIn(ResultsLayout layout) => StorageException.Guard<string[]>(layout.RunsFolder, () =>
        Directory.Exists(layout.RunsFolder) ? [.. PathText.FilesIn(layout.RunsFolder, FilePattern).Order(StringComparer.Ordinal)] : []);

    private static (string? Version, bool HasParts) Read(string run) => StorageException.Guard(run, () =>
    {
        try
        {
            // Parsed loosely, because other versions may write other members.
            var record = JsonNode.Parse(SharedFile.ReadAllBytes(run));
            return (record?["host"]?["version"]?.GetValue<string>(), record?["parts"]?.ToString() != "0");
        }
        catch (Exception damage) when (damage is JsonException or InvalidOperationException)
        {
            return (null, false);
        }
    });

    /// <summary>Writes the record to a file named after its start time.</summary>
    /// <exception cref="StorageException">It could not be written.</exception>
    public void Write(ResultsLayout layout)
    {
        string name = string.Create(CultureInfo.InvariantCulture, $"{StartedUtc:yyyyMMdd'T'HHmmss'.'fff'Z'}-{Writer.Name}.json");
        AtomicFile.WriteShared(
            Path.Combine(layout.RunsFolder, name), JsonSerializer.SerializeToUtf8Bytes(this, ResultsJson.Default.RunRecord));
    }
}

/// <summary>How a run ended, unless it failed.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<RunEnding>))]
public enum RunEnding
{
    /// <summary>Every part is there.</summary>
    [JsonStringEnumMemberName("complete")]
    Complete,

    /// <summary>The run was cancelled.</summary>
    [JsonStringEnumMemberName("interrupted")]
    Interrupted,
}

/// <summary>
/// The machine and program behind a run's speed. The processor model is empty if unknown. Processors counts the logical ones available
/// to the process.
/// </summary>
public sealed record HostFacts(string Machine, string Processor, int Processors, string System, string Runtime, string Version)
{
    private const string _processorFile = "/proc/cpuinfo";

    /// <summary>Version of this program, and after a plus sign its commit if the build knew it.</summary>
    public static string ProgramVersion { get; } =
        typeof(HostFacts).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "";

    /// <summary>The facts of this process.</summary>
    public static HostFacts Current() => new(
        Environment.MachineName,
        ProcessorName(),
        Environment.ProcessorCount,
        RuntimeInformation.OSDescription,
        RuntimeInformation.FrameworkDescription,
        ProgramVersion);

    /// <summary>Largest resident memory of this process so far, in bytes.</summary>
    public static long PeakResidentBytes()
    {
        using var process = Process.GetCurrentProcess();
        return process.PeakWorkingSet64;
    }

    private static string ProcessorName()
    {
        if (!File.Exists(_processorFile))
        {
            return Environment.GetEnvironmentVariable("PROCESSOR_IDENTIFIER") ?? "";
        }

        string? line = SharedFile.ReadLines(_processorFile).FirstOrDefault(line => line.StartsWith("model name", StringComparison.Ordinal));
        return line is null ? "" : line[(line.IndexOf(':', StringComparison.Ordinal) + 1)..].Trim();
    }
}
