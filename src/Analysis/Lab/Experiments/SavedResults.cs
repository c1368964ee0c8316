using System.Collections.Concurrent;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Results;

namespace WalSweep.Analysis.Experiments;

/// <summary>
/// The file in which a report keeps the results of its studies. It holds the build, the results as JSON, and a checksum. Only the build
/// that wrote the file trusts it.
/// </summary>
internal sealed class SavedResults
{
    private const int _mostBytes = 64 << 20;

    /// <summary>The file's results by key, if it has any.</summary>
    private readonly JsonDocument? _earlier;

    /// <summary>The JSON of each result that was used. A result is serialised at once, so that saving has little left to do.</summary>
    private readonly ConcurrentDictionary<string, byte[]> _used = [];

    private volatile bool _hasNew;

    private SavedResults(JsonDocument? earlier) => _earlier = earlier;

    private static byte[] Build => Encoding.UTF8.GetBytes(
        string.Join(' ', typeof(Simulation).Module.ModuleVersionId, typeof(SweepConfig).Module.ModuleVersionId,
            typeof(SavedResults).Module.ModuleVersionId));

    /// <summary>What the last report of a folder simulated. A missing or damaged file, or another build's, is ignored.</summary>
    public static SavedResults Load(ResultsLayout layout)
    {
        var file = ReadOrEmpty(layout.SavedTrialsPath);
        var content = file.AsMemory(0, Math.Max(0, file.Length - sizeof(uint)));
        var isTrusted = content.Span.StartsWith(Build) && Crc32.HashToUInt32(content.Span) == BitConverter.ToUInt32(file, content.Length);
        return new(isTrusted ? JsonDocument.Parse(content[Build.Length..]) : null);
    }

    /// <summary>The file's result, or else a new one.</summary>
    public object? GetOrAdd(string key, JsonTypeInfo format, Func<object?> simulate)
    {
        if (TryRead(key, format, out var earlier))
        {
            return earlier;
        }

        var result = simulate();
        _used[key] = JsonSerializer.SerializeToUtf8Bytes(result, format);
        _hasNew = true;
        return result;
    }

    /// <summary>Saves the results that were used, if any of them is new.</summary>
    /// <exception cref="StorageException">The file could not be written.</exception>
    public void Save(ResultsLayout layout)
    {
        if (!_hasNew)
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
                json.WritePropertyName(key);
                json.WriteRawValue(result, skipInputValidation: true);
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

    private bool TryRead(string key, JsonTypeInfo format, out object? result)
    {
        result = null;
        if (_earlier is null || !_earlier.RootElement.TryGetProperty(key, out var json))
        {
            return false;
        }

        try
        {
            result = json.Deserialize(format);
        }
        catch (JsonException)
        {
            // A search may find a value that no config can spell exactly. It will find the same one again.
            return false;
        }

        _used[key] = JsonMarshal.GetRawUtf8Value(json).ToArray();
        return true;
    }
}
