using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Readers;
using static WalSweep.Sweep.Config.EmpiricalReader;

namespace WalSweep.Sweep.Config;

/// <summary>Reads and writes the keys of an <c>empirical</c> spec that say how to read its file.</summary>
internal sealed class ChoiceKeys(ErrorList errors)
{
    public const string CheckEvery = "check_every";
    public const string CheckEveryMeaning = "The time between checks, such as 60s. By default, the rows show it.";
    public const string ExpectedInterval = "a time from 1ms to 365d with its unit, such as 60s";

    private const long _shortestInterval = TimeSpan.TicksPerMillisecond, _longestInterval = 365 * TimeSpan.TicksPerDay;

    private static readonly JsonSerializerOptions _plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The keys that settle a doubt about a file: the words that each takes, if not any, and its meaning.</summary>
    public static (string Key, string[] Words, string Meaning)[] Details { get; } =
    [
        ("zone", [], "The zone of local times, such as Europe/Berlin."),
        ("dates", [ColumnChoice.DayFirst, ColumnChoice.MonthFirst], "The order in dates such as 01/02/2026."),
        ("decimal", [ColumnChoice.Point, ColumnChoice.Comma], "The decimal mark of numbers such as 1,205."),
        ("totals", [ColumnChoice.Keep, ColumnChoice.Skip], "What to do with a row that is the sum of others."),
        ("repeats", [ColumnChoice.Keep, ColumnChoice.Skip], "What to do with a row that repeats another."),
        ("extra", [ColumnChoice.Skip, ColumnChoice.Refuse], "What to do with fields that have no column in the header."),
        ("unread", [ColumnChoice.Skip, ColumnChoice.Refuse], "What to do with data that are damaged or cannot be read."),
        ("gaps", [ColumnChoice.AsUp, ColumnChoice.AsDown, ColumnChoice.Held], "The state during a gap in the checks. held keeps the last."),
        ("ties", [ColumnChoice.AsUp, ColumnChoice.AsDown, ColumnChoice.Held], "The state after rows of one time in an unknown order."),
        ("ongoing", [ColumnChoice.Keep, ColumnChoice.Skip], "What to do with a row without an end. If kept, it ends with the log."),
        ("reversed", [ColumnChoice.Skip, ColumnChoice.Swap], "What to do with a row that ends before it starts."),
    ];

    public static bool IsInterval(string text) => ColumnChoice.ParseInterval(text) is >= _shortestInterval and <= _longestInterval;

    /// <summary>A choice as the keys of a spec.</summary>
    public static JsonObject ToJson(ColumnChoice choice)
    {
        static JsonNode Texts(IEnumerable<string> texts) =>
            texts.ToList() is [var only] ? only : new JsonArray([.. texts.Select(text => JsonValue.Create(text))]);
        static JsonObject Grouped<T>(IEnumerable<T> all, Func<T, string> keyOf, Func<IEnumerable<T>, JsonNode?> valueOf) =>
            new(all.GroupBy(keyOf).Select(group => KeyValuePair.Create(group.Key, valueOf(group))));
        var spec = Grouped(choice.Options, option => KeyOf(option.Name), same => Texts(same.Select(option => option.Value)));
        if (choice.Where.Count > 0)
        {
            spec[Where] = Grouped(choice.Where, filter => filter.Column, filters => filters.All(one => one.Operator == RowFilter.Equal)
                ? Texts(filters.Select(filter => filter.Text))
                : Grouped(filters, filter => filter.Operator, same => Texts(same.Select(filter => filter.Text))));
        }

        return spec;
    }

    /// <summary>A reading, and the keys that the config needs for it.</summary>
    public static string Offered(Offer offer, ColumnChoice given)
    {
        var keys = ToJson(offer.Choice).Where(key => !JsonNode.DeepEquals(key.Value, ToJson(given)[key.Key]))
            .Select(key => Spell(key.Key, key.Value!));
        return $"{offer.Meaning}: {offer.Answer.Text}. For that, set {string.Join(", ", keys)}";
    }

    /// <summary>Formats an option in config syntax.</summary>
    public static string Spell(string option, string value) => Spell(KeyOf(option), JsonValue.Create(value));

    public static string Spell(string option, JsonNode value) => $"\"{option}\": {value.ToJsonString(_plain)}";

    /// <summary>Reads which rows and columns to use; null on errors.</summary>
    public ColumnChoice? Read(LocatedValue value, string? unit)
    {
        var errorsBefore = errors.Count;
        string? Name(string key)
        {
            var given = value.Find(key);
            if (given is not null && (given.Kind is not (JsonKind.Text or JsonKind.Number) || given.Text.Length == 0))
            {
                errors.AddExpected(given, "the name of a column or its number");
            }

            return given?.Text;
        }

        string[] Texts(string key)
        {
            var given = value.Find(key);
            var texts = given is null ? [] : TextsOf(given);
            if (texts is null)
            {
                errors.AddExpected(given!, "a text or a list of texts");
            }

            return texts ?? [];
        }

        string? Detail(string key) => errors.ReadWord(value.Find(key), Array.Find(Details, detail => detail.Key == key).Words);

        var checkEvery = value.Find(CheckEvery);
        if (checkEvery is not null && !IsInterval(checkEvery.Text))
        {
            errors.AddExpected(checkEvery, ExpectedInterval);
        }

        var choice = new ColumnChoice
        {
            Sheet = Name(Sheet),
            Column = Name(Column),
            Unit = unit,
            Start = Name(Start),
            End = Name(End),
            Time = Name(Time),
            Zone = Detail("zone"),
            Dates = Detail("dates"),
            Decimal = Detail("decimal"),
            Totals = Detail("totals"),
            Repeats = Detail("repeats"),
            Extra = Detail("extra"),
            Unread = Detail("unread"),
            Gaps = Detail("gaps"),
            CheckEvery = checkEvery?.Text,
            Ties = Detail("ties"),
            Ongoing = Detail("ongoing"),
            Reversed = Detail("reversed"),
            State = Name(State),
            Down = Texts(Down),
            Host = Texts(Host),
            Where = value.Find(Where) is { } filters ? ReadWhere(filters) : [],
            Spell = Spell,
        };
        return errors.Count == errorsBefore ? choice : null;
    }

    /// <summary>Columns, each with a text, a list of texts, or comparisons such as { ">": 60 }.</summary>
    public List<RowFilter> ReadWhere(LocatedValue where)
    {
        var wanted = new List<RowFilter>();
        var isValid = where.Members.Count > 0;
        foreach (var (column, _, given) in where.Members)
        {
            var conditions = given.Members.Select(member => (member.Key, member.Value)).DefaultIfEmpty((RowFilter.Equal, given));
            foreach (var (sign, operand) in conditions)
            {
                isValid &= RowFilter.Operators.Contains(sign) && TextsOf(operand) is not null;
                wanted.AddRange((TextsOf(operand) ?? []).Select(text => new RowFilter(column, sign, text)));
            }
        }

        if (!isValid)
        {
            errors.AddExpected(where, "columns with the wanted texts, such as { \"Event\": \"Down\" }");
        }

        return wanted;
    }

    private static string KeyOf(string option) => option.Replace('-', '_');

    /// <summary>Accepts a string, a number or a list of them; otherwise null.</summary>
    private static string[]? TextsOf(LocatedValue given)
    {
        var items = given.Kind == JsonKind.Array ? given.Items : [given];
        return items.Count > 0 && items.All(item => item.Kind is JsonKind.Text or JsonKind.Number)
            ? [.. items.Select(item => item.Text)]
            : null;
    }
}
