namespace WalSweep.Readers;

/// <summary>A size or a rate as people and dashboards write it: MB, Gi, MiB/s, GB/day, MB/15min, Mbit/s, 512B/s.</summary>
/// <param name="Bytes">The size.</param>
/// <param name="PerS">A rate's time unit in seconds; null for a plain size.</param>
internal readonly partial record struct ByteUnit(double Bytes, double? PerS)
{
    private const string _prefixes = "KMGTP";

    private static readonly string[] _usualSizes =
        ["B", "kB", "MB", "GB", "TB", "KiB", "MiB", "GiB", "TiB", "bit", "kbit", "Mbit", "Gbit"];

    /// <summary>The size as an option would give it, such as MB or 512B.</summary>
    public string SizeName => Array.Find(_usualSizes, HasSize)
        ?? (Bytes % (1 << 20) == 0 ? FormattableString.Invariant($"{Bytes / (1 << 20):0}MiB") : FormattableString.Invariant($"{Bytes:0}B"));

    /// <summary>Null for an unknown unit. A lowercase b is ambiguous, so it is accepted only in "bit" and "bps".</summary>
    public static ByteUnit? Parse(string text)
    {
        if (Unit().Match(text) is not { Success: true, Groups: var parts })
        {
            return null;
        }

        double Number(string group) => parts[group].Success ? double.Parse(parts[group].Value, CultureInfo.InvariantCulture) : 1;
        var bytes = Number("count") * SizeOf(parts["prefix"].Value.ToUpperInvariant());
        if (parts["bits"].Success)
        {
            bytes /= 8;
        }

        if (!parts["time"].Success)
        {
            return new(bytes, parts["perSecond"].Success ? 1 : null);
        }

        return UnitWord.TryParse(parts["time"].Value, out var time) ? new(bytes, Number("times") * time.Seconds) : null;
    }

    /// <summary>
    /// The unit in a column name such as "wal_mb", "Written (MiB/s)" or sysstat's "wkB/s"; null if it has none or an unclear one.
    /// </summary>
    public static ByteUnit? InName(string name)
    {
        // By the manuals of iostat and sar, their kB and MB are binary, and a block or sector has 512 bytes.
        if (Sysstat().Match(name) is { Success: true } column)
        {
            var bytes = column.Groups["size"].Value.ToUpperInvariant() switch { "KB" => 1024, "MB" => 1024 * 1024, _ => 512 };
            return new(bytes, column.Groups["perSecond"].Success ? 1 : null);
        }

        // df and Proxmox's qm list mean binary units too.
        var words = WordsIn(name switch { "1K-blocks" => "KiB", "BOOTDISK(GB)" => "GiB", _ => name });
        var found = InText().Matches(words).Select(match => Parse(
            match.Groups["prefix"].Value + (match.Groups["bits"].Success ? "bit" : "B")
            + (match.Groups["time"].Success ? $"/{match.Groups["time"].Value}" : "")));
        return IsScaled(name) ? null : found.LastOrDefault();
    }

    /// <summary>A unit in a column of its own, such as MB/s, "megabytes" or CloudWatch's "Bytes/Second"; null if it is unknown.</summary>
    public static ByteUnit? InCell(string cell) =>
        Parse(cell) ?? (cell.Any(char.IsAsciiDigit) || PartlyNamed(cell) is [_, ..] ? null : InName(cell));

    /// <summary>The units that a name may mean if its prefix stands apart, as in "K B/s" or "bytes (M)"; otherwise none.</summary>
    public static string[] PartlyNamed(string name)
    {
        name = Regex.Replace(name, @"(?<=(?<!\p{L})[kKmMgGtT]i?)[ _-][bB](?!\p{L})", "-bytes"); // A lone B after a prefix.
        if (InName(name) is not { Bytes: <= 1 } unit || LoosePrefix().Match(WordsIn(name.Split('\\')[^1])) is not { Success: true } found)
        {
            return [];
        }

        var prefix = char.ToUpperInvariant(found.Value[0]) + (found.Value is [_, 'i'] ? "i" : "");
        var per = unit.PerS switch { null => "", 1 => "/s", var seconds => FormattableString.Invariant($"/{seconds:0}s") };
        return [prefix + unit.SizeName + per, unit.SizeName + per];
    }

    public static bool IsOfSysstat(string name) => Sysstat().IsMatch(name);

    /// <summary>Whether a name hints at an unclear factor: "x / 1024", "(10 kB)", or bits or bytes in "Mb/s".</summary>
    public static bool IsScaled(string name) => Scaling().IsMatch(Labels().Replace(name, ""));

    /// <summary>A name as separate words, with short units: "walMegabytes" becomes "wal Mbytes".</summary>
    private static string WordsIn(string name)
    {
        var words = BetweenWords().Replace(Labels().Replace(name, ""), " ");
        words = Prefix().Replace(words, prefix => prefix.Value[..1] + (prefix.Groups["binary"].Success ? "i" : ""));
        return Octets().Replace(words, "${prefix}B");
    }

    /// <summary>The factor of a prefix such as K or MI.</summary>
    private static double SizeOf(string prefix) =>
        Enumerable.Repeat(prefix.Length == 2 ? 1024 : 1000, prefix is [var letter, ..] ? _prefixes.IndexOf(letter) + 1 : 0)
            .Aggregate(1.0, (product, factor) => product * factor);

    private bool HasSize(string name) => Parse(name)?.Bytes == Bytes;

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Labels();

    /// <summary>French names bytes "octets": ko, Mo, Gio.</summary>
    [GeneratedRegex(@"(?<!\p{L})(?<prefix>[kKMG]i?)o(?=/|\))")]
    private static partial Regex Octets();

    [GeneratedRegex(@"_|(?<=\p{Ll}{2})(?=\p{Lu})(?!B(?![yi]))")]
    private static partial Regex BetweenWords();

    [GeneratedRegex(@"(kilo|mega|giga|tera|(?<binary>kibi|mebi|gibi|tebi)|(?<!\p{L})[kmgt]) ?(?=bytes?|bits?)", RegexOptions.IgnoreCase)]
    private static partial Regex Prefix();

    [GeneratedRegex("""
        (?<![\p{L}0-9/]|per\ )([kmg]i?|ti?(?=.b)|kilo|mega|giga|kibi|mebi|gibi|meg|gig|mio)(?![\p{L}0-9:])
        | (?<=\b(w|wr|write|written|wal))[kmg]i?(?=bytes)
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex LoosePrefix();

    [GeneratedRegex("""
        [*/×]\ *\(?(?>[0-9.]+)(?!\ ?(s|sec|m|min|h|d)\b) | [(\[]\ *x?\ *[0-9]+\ *(?i:[kmg]?i?b) | (?<!\p{L})(x\ ?1[0-9]{2}|[KMG]b\ ?/)
        | (?<!\p{L})[kmg]bps | (?i:thousand|[mb]illion) | [0-9]\ *\* | \b10\^ | \b1e[0-9]\b | [\ (']1?000s\b
        | (?i:[\ _](1000|1024)\ b | [0-9][\ _-]?([km]i?b|byte)[\ _](block|page|sector|segment|unit)s)
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Scaling();

    [GeneratedRegex("""
        ^((?<count>[1-9][0-9]{0,9})\ ?)?(?<prefix>(?i:[kmgtp]i?))?(B|(?i:bytes?)|(?<bits>bits?|b(?=ps))|(?<=[KMGTP]i))
        ((?<perSecond>p?s)|(\s*/\s*|\ per\ )((?<times>[1-9][0-9]{0,9})\ ?)?(?<time>\p{L}+))?$
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Unit();

    [GeneratedRegex("""
        ((?<!\p{L})(?<prefix>[kmgt]i?)?((?<bits>bits?|(?-i:b)(?=ps))|bytes?|b(?=/|ps))|(?<!\p{L})(?<prefix>[kmgt]i?)b|bytes)
        (p(?<time>s)|(\ (written|wal))?\ ?(/|per)\ ?(?<time>[0-9]*\ ?\p{L}+)|\ (?<time>s|sec))?(?!\p{L})
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex InText();

    [GeneratedRegex(
        @"(?<!\p{L})(w(?<size>kB|MB|sec)|(?<size>kB|MB|Blk)_wr(tn)?|bwrtn|wr_sec)(?<perSecond>/s)?(?![\p{L}/_])", RegexOptions.IgnoreCase)]
    private static partial Regex Sysstat();
}
