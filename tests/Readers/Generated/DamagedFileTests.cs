using System.Text.Json.Nodes;
using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers.Generated;

/// <summary>Damages the rows that decide the size. The answer is then no smaller, or the file is refused.</summary>
[Sampled]
public sealed class DamagedFileTests : IDisposable
{
    private static readonly string[] _separators = [",", ";", "\t", "|"];

    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    [Nightly]
    public void No_damage_makes_the_size_smaller()
    {
        var faults = Enumerable.Range(TestSample.Seed, TestSample.Size(100, 600)).Select(FaultOf).OfType<string>().ToList();
        Assert.True(faults.Count == 0, $"{faults.Count} faults:\n{string.Join("\n\n", faults.Take(10))}");
    }

    /// <summary>Rows <paramref name="peak"/> and the next decide the size. Outages are sized for 2 MB/s, and writes for 2 min.</summary>
    private static (string[] Header, Func<int, string[]> RowOf, double Bytes) KindOf(Form form, int peak)
    {
        bool IsPeak(int row) => row == peak || row == peak + 1;
        int LengthS(int row) => IsPeak(row) ? 900 : 20 + (row % 7);
        string Rate(int row) => IsPeak(row) ? "80.5" : $"{3 + (row % 3)}.5";
        string State(int row) => IsPeak(row) || row == (peak + 5) % 10 ? "down" : "up";
        return form.Any<(string[], Func<int, string[]>, double)>(
            (["time", "write MB/s"], row => [At(60 * row), Rate(row)], 9660e6),
            (["host", "timestamp", "write_mb_per_s", "note"], row => ["db", $"{1_780_000_000 + (60 * row)}", Rate(row), "fine"], 9660e6),
            (["host", "seconds"], row => [$"db-{row % 3}", $"{LengthS(row)}.5"], 1802e6),
            (["host", "cause", "seconds"], row => [$"db-{row % 3}", "no power", $"{LengthS(row)}"], 1802e6),
            (["host", "start", "end"], row => ["db", At(5000 * row), At((5000 * row) + LengthS(row))], 1802e6),
            (["time", "status"], row => [At(600 * row), State(row)], 2402e6));
    }

    /// <summary>The lines of some rows after one kind of damage.</summary>
    private static IEnumerable<string> Damaged(Form form, string[] header, List<string[]> rows, string separator, bool hasHeader)
    {
        var lines = rows.ConvertAll(cells => string.Join(separator, cells));
        var other = form.Any([.. _separators.Except([separator]), " "]);
        var nuls = new string('\0', form.Any(1, 2, 40));
        var column = form.Whole(0, header.Length - 1);
        string[] top = hasHeader ? [string.Join(separator, header)] : [];
        var all = hasHeader ? rows.Prepend(header) : rows;
        string Changed(string[] cells, Func<string, string> change) =>
            string.Join(separator, cells.Select((cell, at) => at == column ? change(cell) : cell));
        return form.Pick("damage", "separator", "decimal commas", "new column", "padding", "NULs", "crash", "lost", "short") switch
        {
            "separator" => all.Select(cells => string.Join(other, cells)),
            "decimal commas" => all.Select(cells => string.Join(';', cells).Replace('.', ',')),
            "new column" => rows.Prepend(header).Select(cells => string.Join(form.Seed % 2 == 0 ? other : separator, ["zone", .. cells])),
            "padding" => [.. top, .. rows.Select(cells => Changed(cells, cell => cell + nuls))],
            "NULs" => [.. top, .. lines.Select(line => line.Insert(form.Whole(0, line.Length), nuls))],
            "crash" => [.. top, lines[0][..form.Whole(0, lines[0].Length)] + nuls.PadRight(lines[0].Length, '\0') + lines[^1]],
            "lost" => [.. top, .. lines.Select(line => new string('\0', line.Length))],
            _ => [.. top, .. rows.Select(cells => string.Join(separator, cells[..Math.Max(1, column)]))],
        };
    }

    /// <summary>JSON in which some rows have moved into a list within another record.</summary>
    private static string Nested(Form form, string[] header, IEnumerable<string[]> kept, List<string[]> moved)
    {
        JsonObject Record(string[] cells) => new(header.Zip(cells, (name, cell) => KeyValuePair.Create(name, (JsonNode?)cell)));
        var records = kept.Select(Record).ToArray();
        form.Any(records)[form.Any("more", "items", "children")] = new JsonArray([.. moved.Select(Record)]);
        return new JsonArray([.. records]).ToJsonString();
    }

    private string? FaultOf(int seed)
    {
        var form = new Form(seed);
        var count = form.Any(12, 30, 90, 260);
        var length = form.Any(3, 4, count / 3, 2 * count / 3);
        var first = form.Any(0, form.Whole(0, count - length), count - length);
        var (header, rowOf, bytes) = KindOf(form, peak: first + form.Whole(0, length - 3));
        var rows = Enumerable.Range(0, count).Select(rowOf).ToList();
        var separator = form.Any(_separators);
        IEnumerable<string> Lines(List<string[]> some, bool hasHeader) =>
            (hasHeader && some.Count > 0 ? some.Prepend(header) : some).Select(cells => string.Join(separator, cells));
        Reply Ask(string text) =>
            text.Contains("write", StringComparison.Ordinal) ? _files.Writes(text, "--outage 120s") : _files.Outages(text);
        bool IsEnough(Reply reply) => !((double?)JsonNode.Parse(reply.Output)!["retention_bytes"] < 0.97 * bytes);

        var clean = Ask(string.Join('\n', Lines(rows, hasHeader: true)));
        if (clean.ExitCode != ExitCode.Done || !IsEnough(clean))
        {
            return $"seed {seed}, undamaged:\n{clean}";
        }

        var (before, part, after) = (rows[..first], rows.Slice(first, length), rows[(first + length)..]);
        var repeatsHeader = form.Has("a header for each part", 0.5);
        var middle = Damaged(form, header, part, separator, repeatsHeader || first == 0);
        var damaged = form.Has("nested instead", 0.1)
            ? Nested(form, header, before.Concat(after), part)
            : string.Join('\n', [.. Lines(before, hasHeader: true), .. middle, .. Lines(after, repeatsHeader)]);
        var reply = Ask(damaged);
        var isSafe = reply.ExitCode == ExitCode.Usage || (reply.ExitCode == ExitCode.Done && IsEnough(reply));
        var shown = string.Join('\n', damaged.Replace('\0', '␀').Split('\n').Skip(first - 1).Take(6));
        return isSafe ? null : $"seed {seed} ({string.Join("; ", form.Traits)}), {length} rows from {first}:\n{shown}\n{reply.Errors}";
    }
}
