using System.Runtime.CompilerServices;
using WalSweep.Readers.Files;

namespace WalSweep.Analysis.Plotting;

/// <summary>One condition of <c>--where</c>. As in SQL, a NULL meets no condition.</summary>
internal sealed class RowFilter(RowField tested, string text, string sign, double[] values)
{
    private const string _option = "--where";

    /// <summary>The longer signs come first, because they begin like the shorter ones.</summary>
    private static readonly string[] _signs = ["<=", ">=", "!=", "<>", "==", "<", ">", "="];

    /// <summary>For &lt; and &gt;, the bound itself is listed, which excludes it.</summary>
    private readonly double[] _listed = sign is "<=" or ">=" ? [] : values;
    private readonly bool _keepsListed = sign is "=" or "==";

    internal RowField Field => tested;

    internal string Text => text;

    /// <summary>No value outside these passes.</summary>
    internal (double Min, double Max) Bounds { get; } = sign switch
    {
        "<" or "<=" => (0, values[0]),
        ">" or ">=" => (values[0], double.PositiveInfinity),
        "=" or "==" => (values.Min(), values.Max()),
        _ => (0, double.PositiveInfinity),
    };

    /// <exception cref="ConfigException">The condition cannot be read.</exception>
    internal static RowFilter Parse(string text, SweepFields fields)
    {
        var at = text.AsSpan().IndexOfAny("<>=!");
        var sign = (at > 0 ? Array.Find(_signs, one => text.AsSpan(at).StartsWith(one)) : null) ?? throw PlotRequest.Refusal(
            _option, $"expected a condition such as restarted=true or \"outage<1min\", found {QuotedText.Of(text)}. "
                + "Put quotes around a condition with < or >.");
        var (name, rest) = (SweepFields.Normalised(text[..at]), text[(at + sign.Length)..].Trim());
        if (rest.AsSpan().ContainsAny("<>="))
        {
            throw PlotRequest.Refusal(
                _option, $"expected one comparison (=, !=, <, <=, > or >=), found {QuotedText.Of(text)}. Repeat --where for each.");
        }

        var isOrder = sign is "<" or "<=" or ">" or ">=";
        var field = fields.Find(_option, name, prefersFlag: bool.TryParse(rest, out _));
        if (isOrder && field.Names is { } names)
        {
            throw PlotRequest.Refusal(_option, $"{name} is not a number. Use = or != with one of {string.Join(", ", names)}.");
        }

        // Numbers take no list, because 1,000 and 1,5 would be read as two values.
        string[] words = field.Names is null ? [rest] : rest.Split(',', StringSplitOptions.TrimEntries);
        double[] values = [.. words.Select(word => ValueOf(word.Trim('\'', '"'), name, field, fields))];
        if (sign is "!=" or "<>" && FieldExtent.InConfig(field, fields.Specs, [])?.Values is { } listed && !values.Any(listed.Contains))
        {
            throw PlotRequest.Refusal(_option, $"{name} is never {rest}. It is {string.Join(" or ", listed.Select(field.Text))}.");
        }

        return new(field, $"{name} {sign} {rest}", sign, values);
    }

    internal static RowFilter AtLeast(RowField field, int least) =>
        new(field, $"{field.Column} {(field.Names is null ? ">=" : "=")} {field.Text(least)}", ">=", [least]);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal bool Passes(double value)
    {
        var isListed = false;
        foreach (var listed in _listed)
        {
            isListed |= value == listed;
        }

        return (value >= Bounds.Min) & (value <= Bounds.Max) & (isListed == _keepsListed);
    }

    private static double ValueOf(string word, string name, RowField field, SweepFields fields)
    {
        if (field.Names is { } names)
        {
            var index = names.ToList().IndexOf(word.ToLowerInvariant());
            return index >= 0 ? index : throw PlotRequest.Refusal(_option, $"{name} has no value {QuotedText.Of(word)}. "
                + SweepFields.Suggestion(word, names, $"Its values are {string.Join(", ", names)}."));
        }

        if (word == field.WordForInfinity)
        {
            return double.PositiveInfinity;
        }

        // A column's name ends in its unit, so its values need none.
        if (Quantity.TryParse(word, field.Kind, out var value)
            || (Units.TryParse(word, UnitKind.Ratio, out value) && (name == field.Column.Name || value == 0)))
        {
            return value;
        }

        if (field.Kind == UnitKind.EntryRate && Quantity.TryParse(word, UnitKind.ByteRate, out var bytesPerS))
        {
            return bytesPerS / SweepFields.FixedValue(VolumeParameters.EntryBytes, fields.Specs)
                ?? throw PlotRequest.Refusal(_option, $"entry_bytes varies, so give {name} in entries per second, such as 5k/s.");
        }

        var hint = Units.Nearest(word, field.Kind) is { } meant ? $" Did you mean {meant}?" : "";
        throw PlotRequest.Refusal(_option, $"{name}: expected {Units.Describe(field.Kind)}, found {QuotedText.Of(word)}.{hint}");
    }
}
