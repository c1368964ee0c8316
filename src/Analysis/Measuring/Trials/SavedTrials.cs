using System.Collections.Concurrent;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;

namespace WalSweep.Analysis.Trials;

/// <summary>
/// What a report has simulated itself, kept so that nothing is simulated twice. Each result is written to bytes and read back even when
/// it is new, so a report is the same with and without the file. Only the build that wrote the file trusts it.
/// </summary>
internal sealed class SavedTrials
{
    private const int _mostBytes = 64 << 20;

    private readonly ConcurrentDictionary<string, Lazy<byte[]>> _used = [];
    private readonly Dictionary<string, byte[]> _earlier = [];
    private readonly List<string> _running = [];
    private readonly ConcurrentDictionary<string, double> _progress = [];
    private int _simulated;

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

    private static string Build =>
        string.Join(' ', typeof(Simulation).Module.ModuleVersionId, typeof(SweepConfig).Module.ModuleVersionId,
            typeof(SavedTrials).Module.ModuleVersionId);

    /// <summary>What the last report of a folder simulated. A file that is missing, damaged or of another build has nothing.</summary>
    public static SavedTrials Load(ResultsLayout layout)
    {
        var (saved, file) = (new SavedTrials(), ReadOrEmpty(layout.SavedTrialsPath));
        var length = file.Length - sizeof(uint);
        if (length > 0 && Crc32.HashToUInt32(file.AsSpan(0, length)) == BitConverter.ToUInt32(file, length))
        {
            using var reader = new BinaryReader(new MemoryStream(file, 0, length));
            for (var count = reader.ReadString() == Build ? reader.ReadInt32() : 0; count > 0; count--)
            {
                saved._earlier[reader.ReadString()] = reader.ReadAll<byte>();
            }
        }

        return saved;
    }

    /// <summary>A result that is simulated only if nobody has asked for it before. It is safe to ask from several threads.</summary>
    /// <param name="what">Its name, for people who wait for it.</param>
    /// <param name="config">The sweep that it is about.</param>
    /// <param name="inputs">All that it depends on besides the config's digest, which omits the count and the report's own keys.</param>
    /// <param name="simulate">Simulates and writes it.</param>
    /// <param name="read">Reads what was written.</param>
    public T Of<T>(string what, SweepConfig config, FormattableString inputs, Action<BinaryWriter> simulate, Func<BinaryReader, T> read)
    {
        var key = $"{what} {ConfigLock.Digest(config)} {FormattableString.Invariant(inputs)}";
        var bytes = _used.GetOrAdd(key, _ => new(() => _earlier.GetValueOrDefault(key) ?? Simulate(what, simulate))).Value;
        using var reader = new BinaryReader(new MemoryStream(bytes));
        return read(reader);
    }

    /// <summary>The same for a list of plain values, which needs no code to write and read it.</summary>
    public T[] ListOf<T>(string what, SweepConfig config, FormattableString inputs, Func<T[]> simulate)
        where T : unmanaged => Of(what, config, inputs, writer => writer.WriteAll<T>(simulate()), reader => reader.ReadAll<T>());

    /// <summary>The same for one plain value.</summary>
    public T ValueOf<T>(string what, SweepConfig config, FormattableString inputs, Func<T> simulate)
        where T : unmanaged => ListOf<T>(what, config, inputs, () => [simulate()])[0];

    /// <summary>Says which share of a long simulation is done.</summary>
    public void NoteProgress(string what, double share) => _progress[what] = share;

    /// <summary>Saves the results that were used, if any of them is new.</summary>
    /// <exception cref="StorageException">The file could not be written.</exception>
    public void Save(ResultsLayout layout)
    {
        if (Simulated == 0)
        {
            return;
        }

        var finished = _used.Where(one => one.Value.IsValueCreated).ToDictionary(one => one.Key, one => one.Value.Value);
        using var file = new MemoryStream();
        using var writer = new BinaryWriter(file);
        writer.Write(Build);
        writer.Write(finished.Count);
        foreach (var (key, bytes) in finished)
        {
            writer.Write(key);
            writer.WriteAll<byte>(bytes);
        }

        writer.Write(Crc32.HashToUInt32(file.GetBuffer().AsSpan(0, (int)file.Length)));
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

    private string WithProgress(string what) =>
        _progress.TryGetValue(what, out var share) ? FormattableString.Invariant($"{what} ({100 * share:0} %)") : what;

    private byte[] Simulate(string what, Action<BinaryWriter> simulate)
    {
        lock (_running)
        {
            _running.Add(what);
        }

        try
        {
            using var bytes = new MemoryStream();
            using var writer = new BinaryWriter(bytes);
            simulate(writer);
            Interlocked.Increment(ref _simulated);
            return bytes.ToArray();
        }
        finally
        {
            lock (_running)
            {
                _running.Remove(what);
            }
        }
    }
}

/// <summary>Writes and reads the lists in <see cref="SavedTrials"/>.</summary>
internal static class SavedLists
{
    public static void WriteAll<T>(this BinaryWriter writer, ReadOnlySpan<T> values)
        where T : unmanaged
    {
        writer.Write(values.Length);
        writer.Write(MemoryMarshal.AsBytes(values));
    }

    public static T[] ReadAll<T>(this BinaryReader reader)
        where T : unmanaged
    {
        var values = new T[reader.ReadInt32()];
        reader.ReadExactly(MemoryMarshal.AsBytes(values.AsSpan()));
        return values;
    }

    public static void WriteEach<T>(this BinaryWriter writer, IReadOnlyCollection<T> items, Action<T> write)
    {
        writer.Write(items.Count);
        foreach (var item in items)
        {
            write(item);
        }
    }

    /// <summary><paramref name="read"/> gets the index of each item.</summary>
    public static List<T> ReadEach<T>(this BinaryReader reader, Func<int, T> read)
    {
        List<T> items = [];
        for (var count = reader.ReadInt32(); items.Count < count;)
        {
            items.Add(read(items.Count));
        }

        return items;
    }
}
