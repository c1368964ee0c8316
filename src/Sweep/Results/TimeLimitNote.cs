using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Results;

/// <summary>Remembers the <c>--for</c> of a folder's last run. It is written when the run starts, so it survives a kill.</summary>
internal static class TimeLimitNote
{
    private const int _largestBytes = 64;

    /// <summary>Null removes the note.</summary>
    public static void Set(ResultsLayout layout, TimeSpan? limit)
    {
        if (limit is { } time)
        {
            AtomicFile.WriteIfOther(layout.TimeLimitPath, Encoding.UTF8.GetBytes(TextOf(time)));
        }
        else
        {
            BusyFile.Delete(layout.TimeLimitPath);
        }
    }

    /// <summary>Null if the last run had no limit, or the note is damaged.</summary>
    /// <exception cref="StorageException">It cannot be read.</exception>
    public static TimeSpan? Find(ResultsLayout layout) => StorageException.Guard(layout.TimeLimitPath, () =>
        File.Exists(layout.TimeLimitPath) ? Parse(Encoding.UTF8.GetString(BoundedFile.Read(layout.TimeLimitPath, _largestBytes))) : null);

    public static string TextOf(TimeSpan limit) => Units.Format(limit.TotalSeconds, UnitKind.Duration);

    /// <summary>Requires a unit. A bare 8 would be seconds, but is more likely meant as hours.</summary>
    public static TimeSpan? Parse(string text) =>
        text.Any(char.IsLetter) && Units.TryParse(text, UnitKind.Duration, out double seconds) && seconds is > 0 and <= 30 * Units.Day
            ? TimeSpan.FromSeconds(seconds)
            : null;
}
