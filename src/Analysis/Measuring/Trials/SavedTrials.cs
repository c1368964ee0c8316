using System.Collections.Concurrent;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;

namespace WalSweep.Analysis.Trials;

/// <summary>
/// What a report has simulated itself, kept so that nothing is simulated twice. The file holds the build, the results as JSON, and a
/// checksum. Only the build that wrote the file trusts it.
/// </summary>
internal sealed class SavedTrials
{
    private const int _mostBytes = 64 << 20;

    private readonly ConcurrentDictionary<string, Lazy<Result>> _used = [];
    private readonly List<string> _running = [];
    private readonly ConcurrentDictionary<string, double> _progress = [];
    private int _simulated;

    /// <summary>The types of the results; null if they are not saved to a folder.</summary>
    private JsonSerializerContext? _types;

    /// <summary>The file's results by key; null if it has none.</summary>
    private JsonDocument? _earlier;

    /// <summary>The trials from which results are made. They are not saved.</summary>
    public SharedTrials Shared { get; } = new();

    /// <summary>How many results had to be simulated so far.</summary>
    public int Simulated => _simulated;

    /// <summary>What is being simulated now, in words.</summary>
    public IReadOnlyList<string> Running
    {
        get
        {
            lock (_running)
            {
                return [.. _running.Distinct().Select(WithProgress)];
            }
        }
    }

    private static byte[] Build => Encoding.UTF8.GetBytes(
        string.Join(' ', typeof(Simulation).Module.ModuleVersionId, typeof(SweepConfig).Module.ModuleVersionId,
            typeof(SavedTrials).Module.ModuleVersionId));

    /// <summary>What the last report of a folder simulated. A missing or damaged file, or another build's, is ignored.</summary>
    public static SavedTrials Load(ResultsLayout layout, JsonSerializerContext types)
    {
        var file = ReadOrEmpty(layout.SavedTrialsPath);
        var content = file.AsMemory(0, Math.Max(0, file.Length - sizeof(uint)));
        var isTrusted = content.Span.StartsWith(Build) && Crc32.HashToUInt32(content.Span) == BitConverter.ToUInt32(file, content.Length);
        return new() { _types = types, _earlier = isTrusted ? JsonDocument.Parse(content[Build.Length..]) : null };
    }

    /// <summary>
    /// A result that is simulated only if nobody has asked for it before. It is safe to ask from several threads. All who ask get the same
    /// object, so nobody may change it.
    /// </summary>
    /// <typeparam name="T">Plain data, listed in <c>SavedTypes</c>. Only its public properties are saved.</typeparam>
    public T GetOrSimulate<T>(SavedKey key, Func<T> simulate)
    {
        var inFile = key.ToString();
        Result Obtain() => FindEarlier(inFile, typeof(T)) ?? WithJson(Simulate(NameOf(key.Study), simulate));
        return (T)_used.GetOrAdd(inFile, _ => new(Obtain)).Value.Value!;
    }

    /// <summary>Says which share of a long simulation is done.</summary>
    public void NoteProgress(Study study, double share) => _progress[NameOf(study)] = share;

    /// <summary>Saves the results that were used, if any of them is new.</summary>
    /// <exception cref="StorageException">The file could not be written.</exception>
    public void Save(ResultsLayout layout)
    {
        if (Simulated == 0 || _types is null)
        {
            return;
        }

        using var file = new MemoryStream();
        file.Write(Build);
        using (var json = new Utf8JsonWriter(file))
        {
            json.WriteStartObject();
            foreach (var (key, result) in _used)
            {
                if (result.IsValueCreated)
                {
                    json.WritePropertyName(key);
                    json.WriteRawValue(result.Value.Json, skipInputValidation: true);
                }
            }

            json.WriteEndObject();
        }

        var checksum = Crc32.HashToUInt32(file.GetBuffer().AsSpan(0, (int)file.Length));
        file.Write(BitConverter.GetBytes(checksum));
        StorageException.Guard(layout.RunsFolder, () => FolderFlush.Create(layout.RunsFolder));
        AtomicFile.Write(layout.SavedTrialsPath, file.ToArray());
    }

    private static byte[] ReadOrEmpty(string path)
    {
        try
        {
            return File.Exists(path) && !BoundedFile.HasNoLength(path) ? BoundedFile.Read(path, _mostBytes) : [];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // It only saves time.
            return [];
        }
    }

    private static string NameOf(Study study) => $"the {Spelling.Of(study).Replace('_', ' ')}";

    private string WithProgress(string what) =>
        _progress.TryGetValue(what, out var share) ? FormattableString.Invariant($"{what} ({100 * share:0} %)") : what;

    private Result? FindEarlier(string key, Type type)
    {
        if (_earlier is null || !_earlier.RootElement.TryGetProperty(key, out var json))
        {
            return null;
        }

        try
        {
            return new(json.Deserialize(type, _types!), JsonMarshal.GetRawUtf8Value(json).ToArray());
        }
        catch (JsonException)
        {
            // A search may find a value that no config can spell exactly. It will find the same one again.
            return null;
        }
    }

    /// <summary>Serialises a result as soon as it is simulated, so that <see cref="Save"/> has little left to do.</summary>
    private Result WithJson<T>(T value) => new(value, _types is null ? [] : JsonSerializer.SerializeToUtf8Bytes(value, typeof(T), _types));

    private T Simulate<T>(string what, Func<T> simulate)
    {
        lock (_running)
        {
            _running.Add(what);
        }

        try
        {
            var result = simulate();
            Interlocked.Increment(ref _simulated);
            return result;
        }
        finally
        {
            lock (_running)
            {
                _running.Remove(what);
            }
        }
    }

    private sealed record Result(object? Value, byte[] Json);
}
