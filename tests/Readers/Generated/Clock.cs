namespace WalSweep.Tests.Readers.Generated;

/// <summary>Writes the seconds of a history as times, in a random format and zone.</summary>
internal sealed class Clock
{
    private const string _iso = "yyyy-MM-dd HH:mm:ss";

    private static readonly string[] _local =
    [
        _iso, _iso, _iso, "yyyy-MM-ddTHH:mm:ss", "yyyy-MM-dd HH:mm:ss.fff", "yyyy/MM/dd HH:mm:ss", "dd.MM.yyyy HH:mm:ss",
        "dd/MM/yyyy HH:mm:ss", "M/d/yyyy h:mm:ss tt", "MMM d, yyyy HH:mm:ss",
    ];

    private static readonly string[] _zoned = ["Z", "Z", "UTC", "+00", "offset", "Etc/GMT+5", "epoch s", "epoch s", "epoch ms"];

    /// <summary>When the clocks of Berlin, London and New York go back in 2026, and their hours ahead of UTC until then.</summary>
    private static readonly (DateTime Utc, int Hours)[] _changes =
        [(new(2026, 10, 25, 1, 0, 0), 2), (new(2026, 10, 25, 1, 0, 0), 1), (new(2026, 11, 1, 6, 0, 0), -4)];

    private readonly DateTime _start;
    private readonly (DateTime Utc, int Hours) _change;
    private readonly string _format;

    /// <param name="form">The choices.</param>
    /// <param name="grainS">All times are multiples of this.</param>
    /// <param name="changeS">The second at which the clocks go back, if they do. The times then have no zone.</param>
    /// <param name="odd">Formats that only some files can have.</param>
    public Clock(Form form, int grainS, int? changeS = null, params string[] odd)
    {
        _change = form.Any(_changes);
        _start = changeS is { } atS ? _change.Utc.AddSeconds(-atS)
            : new DateTime(2026, 4, 10).AddDays(form.Whole(0, 100)).AddHours(grainS >= 86400 ? -_change.Hours : form.Whole(0, 23));
        string[] coarse = grainS % 86400 == 0 ? ["yyyy-MM-dd", "yyyy-MM-dd", "yyyy-MM-dd", "dd.MM.yyyy", "M/d/yyyy"]
            : grainS % 60 == 0 ? ["yyyy-MM-dd HH:mm", "dd.MM.yyyy HH:mm"] : [];
        _format = changeS is null && odd.Length > 0 && form.IsOdd("odd times", 0.08)
            ? form.Pick("times", odd)
            : form.Pick<string>("times", [.. _local, .. coarse, .. changeS is null ? _zoned : []]);
    }

    public Entry At(double seconds)
    {
        var utc = _start.AddSeconds(seconds);
        int hours = _change.Hours - (utc >= _change.Utc ? 1 : 0);
        var local = utc.AddHours(hours);
        return _format switch
        {
            "Z" => Spell(utc, "s") + "Z",
            "UTC" => Spell(utc, _iso) + " UTC",
            "+00" => Spell(utc, _iso) + "+00",
            "offset" => Spell(local, "s") + hours.ToString("+00;-00", CultureInfo.InvariantCulture) + ":00",
            "Etc/GMT+5" => Spell(utc.AddHours(-5), _iso) + " Etc/GMT+5",
            "epoch s" => Entry.Of((utc - DateTime.UnixEpoch).TotalSeconds),
            "epoch ms" => Entry.Of((utc - DateTime.UnixEpoch).TotalMilliseconds),
            "serial" => new Entry(local.ToOADate().ToString("0.##########", CultureInfo.InvariantCulture), IsNumber: true),
            _ => Spell(local, _format),
        };
    }

    public static string Spell(DateTime time, string format) => time.ToString(format, CultureInfo.InvariantCulture);
}
