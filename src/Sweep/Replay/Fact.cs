namespace WalSweep.Sweep.Replay;

/// <summary>A named number, flag or word that a hook saw or a trace reports.</summary>
/// <remarks>Names are the JSON keys: snake_case, ending with the unit.</remarks>
/// <param name="Name">Its name.</param>
/// <param name="Number">The number, if any. NaN means unknown; infinity means never or unlimited.</param>
/// <param name="Word">The word otherwise.</param>
/// <param name="Flag">The flag, if any; the word is then true or false.</param>
internal readonly record struct Fact(string Name, double? Number, string Word, bool? Flag = null)
{
    /// <summary>The entry count when logs have nothing in common: the whole log.</summary>
    public const string All = "all";

    public static Fact Of(string name, double number) => new(name, number, "");

    /// <summary>An entry count; infinity means the whole log.</summary>
    public static Fact OfEntries(string name, double entries) =>
        double.IsPositiveInfinity(entries) ? new(name, null, All) : Of(name, entries);

    public static Fact Of(string name, bool flag) => new(name, null, flag ? "true" : "false", flag);

    public static Fact Of<TEnum>(string name, TEnum value)
        where TEnum : struct, Enum => new(name, null, Spelling.Of(value));

    /// <summary>Formats with at most six decimals, or "none" if unlimited or unknown.</summary>
    public string Text() => Number is not { } number ? Word
        : double.IsFinite(number) ? number.ToString(Math.Abs(number) is > 0 and < 1e-6 ? "R" : "0.######", CultureInfo.InvariantCulture)
        : "none";

    /// <summary>Shows differing values as <c>a | b</c>.</summary>
    internal static Fact Merge(Fact one, Fact other) => one == other ? one : new(one.Name, null, $"{one.Text()} | {other.Text()}");

    public override string ToString() => $"{Name} {Text()}";
}
