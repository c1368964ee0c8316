using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Results;

/// <summary>
/// Tells other processes that a run is going on, how fast, and for how much longer. It keeps a temporary file up to date, because probing
/// the folder's lock could make a run that is just starting fail.
/// </summary>
internal sealed class RunBeacon : IDisposable
{
    private const string _name = "progress";
    private const int _lineLength = 64;

    private static readonly TimeSpan _first = TimeSpan.FromSeconds(0.5), _interval = TimeSpan.FromSeconds(5);

    /// <summary>Long enough for a network file system's cache, and for clocks that differ a little.</summary>
    private static readonly TimeSpan _silentAfter = TimeSpan.FromMinutes(2);

    private readonly string _path;
    private readonly Timer _timer;

    public RunBeacon(ResultsLayout layout, Func<(double ScenariosPerS, double RemainingS)> progress)
    {
        _path = AtomicFile.TemporaryPathOf(Path.Combine(layout.RunsFolder, _name), $".{Writer.Name}_{Path.GetRandomFileName()[..8]}");
        _timer = new(_ => Try(() => Write(progress())), null, _first, _interval);
    }

    /// <summary>The runs that are going on in a folder, on any machine.</summary>
    public static List<(double ScenariosPerS, double RemainingS)> Find(ResultsLayout layout)
    {
        var runs = new List<(double, double)>();
        string pattern = $"{AtomicFile.TemporaryPrefix}{_name}.*{AtomicFile.TemporarySuffix}";
        foreach (string path in Directory.Exists(layout.RunsFolder) ? PathText.FilesIn(layout.RunsFolder, pattern) : [])
        {
            Try(() =>
            {
                var age = DateTime.UtcNow - File.GetLastWriteTimeUtc(path);
                if (age < _silentAfter && !Writer.IsGone(path) && SharedFile.ReadAllText(path).Split(' ') is [var rate, var left, ..]
                    && double.TryParse(rate, CultureInfo.InvariantCulture, out double perS)
                    && double.TryParse(left, CultureInfo.InvariantCulture, out double leftS))
                {
                    runs.Add((perS, Math.Max(0, leftS - age.TotalSeconds)));
                }
            });
        }

        return runs;
    }

    public void Dispose()
    {
        _timer.DisposeAsync().AsTask().GetAwaiter().GetResult();
        Try(() => File.Delete(_path));
    }

    private static void Try(Action use)
    {
        try
        {
            use();
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException or OutOfMemoryException)
        {
            // The run has just ended, or the disk or the memory is full. The run itself reports that.
        }
    }

    /// <summary>Overwrites the line in place, so that a reader never finds the file empty.</summary>
    private void Write((double ScenariosPerS, double RemainingS) now)
    {
        using var file = new FileStream(_path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete);
        file.Write(Encoding.UTF8.GetBytes(FormattableString.Invariant($"{now.ScenariosPerS} {now.RemainingS}").PadRight(_lineLength)));
    }
}
