using System.Text.Json;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Pages;

/// <summary>
/// Writes the hover texts of a figure's cells for the page's script, row by row from the bottom. They are packed, because they would
/// otherwise be most of the page. A cell is a string of comma-separated values, or 0 if it has no text. A value is a count, then a dot
/// and the index of the text after it. Both are in base 36 and optional.
/// </summary>
internal sealed class CellNotesWriter
{
    private const string _digits = "0123456789abcdefghijklmnopqrstuvwxyz";

    /// <summary>Longer counts stay text, because JavaScript numbers have only 53 bits.</summary>
    private const int _mostCountLength = 19;

    private readonly OrderedDictionary<string, int> _texts = new(StringComparer.Ordinal);

    /// <summary>Most values occur in many cells, so each is packed only once.</summary>
    private readonly Dictionary<string, string> _packed = new(StringComparer.Ordinal);

    private readonly StringBuilder _cell = new();

    /// <summary>No serializer: inspecting the types would take longer than the writing.</summary>
    internal void Write(IReadOnlyList<CellGrid> grids, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteStartArray("grids");
        foreach (var grid in grids)
        {
            json.WriteStartObject();
            json.WriteString("name", Html.Shown(grid.Name));
            json.WriteString("none", Html.Shown(grid.NothingToTell));
            WriteAxis("x", grid.X, json);
            WriteAxis("y", grid.Y, json);
            WriteFields(grid.Fields, json);
            json.WriteStartArray("cells");
            foreach (var (x, y) in PlotArea.CellsOf(grid.X, grid.Y))
            {
                if (grid.ValuesAt(x, y) is { } values)
                {
                    json.WriteStringValue(CellOf(values));
                }
                else
                {
                    json.WriteNumberValue(0);
                }
            }

            json.WriteEndArray();
            json.WriteEndObject();
        }

        json.WriteEndArray();
        WriteTexts("texts", _texts.Keys, json);
        json.WriteEndObject();
    }

    private string CellOf(IReadOnlyList<string> values)
    {
        _cell.Clear();
        for (var index = 0; index < values.Count; index++)
        {
            var value = values[index] ?? "";
            if (!_packed.TryGetValue(value, out var packed))
            {
                packed = Packed(Html.Shown(value));
                _packed.Add(value, packed);
            }

            _cell.Append(index == 0 ? "" : ",").Append(packed);
        }

        return _cell.ToString();
    }

    /// <summary>A count with thousands separators gets the prefix G, and the script restores them.</summary>
    private string Packed(string value)
    {
        var first = value.Split(' ', 2)[0];
        var isGrouped = first.Contains(',', StringComparison.Ordinal);
        if (first.Length > _mostCountLength
            || !long.TryParse(first, NumberStyles.AllowThousands, CultureInfo.InvariantCulture, out var count)
            || count >= 1L << 53 || first != (isGrouped ? NumberText.Count(count) : count.ToString(CultureInfo.InvariantCulture)))
        {
            return Indexed(value);
        }

        return $"{(isGrouped ? "G" : "")}{Base36(count)}{Indexed(value[first.Length..])}";
    }

    private string Indexed(string text)
    {
        if (text.Length == 0)
        {
            return "";
        }

        _texts.TryAdd(text, _texts.Count);
        return $".{Base36(_texts[text])}";
    }

    private static string Base36(long number) => (number < 36 ? "" : Base36(number / 36)) + _digits[(int)(number % 36)];

    private static void WriteFields(IReadOnlyList<CellField> fields, Utf8JsonWriter json)
    {
        json.WriteStartArray("fields");
        foreach (var field in fields)
        {
            json.WriteStartObject();
            json.WriteString("label", Html.Shown(field.Label));
            json.WriteString("before", field.Before);
            json.WriteString("after", field.After);
            json.WriteBoolean("typed", field.IsCommand);
            json.WriteBoolean("joins", field.JoinsLine);
            json.WriteString("otherwise", field.Otherwise);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static void WriteAxis(string name, Axis axis, Utf8JsonWriter json)
    {
        json.WriteStartObject(name);
        json.WriteString("label", Html.Shown(axis.Label));
        json.WriteBoolean("isChoice", axis.HasListedValues);
        WriteTexts("edges", Enumerable.Range(0, axis.CellCount + 1).Select(edge => axis.Text(axis.EdgeAt(edge))), json);
        json.WriteEndObject();
    }

    private static void WriteTexts(string name, IEnumerable<string> texts, Utf8JsonWriter json)
    {
        json.WriteStartArray(name);
        foreach (var text in texts)
        {
            json.WriteStringValue(text);
        }

        json.WriteEndArray();
    }
}
