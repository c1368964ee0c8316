using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Config;

/// <summary>A JSON value with its position, for error messages.</summary>
internal sealed class LocatedValue(JsonKind kind, TextPlace place, string text = "")
{
    private const int _longestQuote = 40;

    // Allocated lazily, because a config lock can contain a million numbers.
    private List<LocatedMember>? _members;
    private List<LocatedValue>? _items;
    private LocatedValue? _parent;
    private string? _fixedPath;

    public JsonKind Kind { get; } = kind;

    public TextPlace Place { get; } = place;

    /// <summary>The text of a string; the digits of a number as written.</summary>
    public string Text { get; } = text;

    /// <summary>An object's members in file order, with unique keys.</summary>
    public IReadOnlyList<LocatedMember> Members => _members ?? [];

    public IReadOnlyList<LocatedValue> Items => _items ?? [];

    /// <summary>The path in messages, such as weather.outage.choice[2]. Can be overridden.</summary>
    public string Path
    {
        get => _fixedPath ?? _parent switch
        {
            null => "",
            { Kind: JsonKind.Array } => string.Create(CultureInfo.InvariantCulture, $"{_parent.Path}[{_parent._items!.IndexOf(this)}]"),
            _ => PathOf(_parent.Path, _parent._members!.Find(member => member.Value == this)!.Key),
        };
        set => _fixedPath = value;
    }

    public static string PathOf(string parent, string key) => parent.Length == 0 ? key : $"{parent}.{key}";

    public LocatedValue? Find(string key) => _members?.Find(member => member.Key == key)?.Value;

    public void Add(LocatedValue item)
    {
        item._parent = this;
        _items ??= [];
        _items.Add(item);
    }

    /// <summary>Adds a member whose key is new.</summary>
    public void Add(string key, TextPlace place, LocatedValue value)
    {
        value._parent = this;
        _members ??= [];
        _members.Add(new(key, place, value));
    }

    /// <summary>Takes another object's member, in place of any with that key. The member keeps its path.</summary>
    public void Borrow(LocatedMember member)
    {
        Remove(member.Key);
        _members ??= [];
        _members.Add(member);
    }

    /// <summary>Gives a member another key. Messages keep the key as it was typed.</summary>
    public void Rename(LocatedMember member, string key)
    {
        member.Value._fixedPath = member.Value.Path;
        Remove(member.Key);
        Borrow(member with { Key = key });
    }

    public void Remove(string key) => _members?.RemoveAll(member => member.Key == key);

    /// <summary>Rejects numbers that overflow to infinity.</summary>
    public bool TryNumber(out double number)
    {
        number = 0;
        return Kind == JsonKind.Number && double.TryParse(Text, NumberStyles.Float, CultureInfo.InvariantCulture, out number)
            && double.IsFinite(number);
    }

    /// <summary>A short description for error messages.</summary>
    public string Describe() => Kind switch
    {
        JsonKind.Object => Members.Count == 0 ? "an empty object" : $"an object with {QuotedText.Of(Members[0].Key)}",
        JsonKind.Array => Items.Count == 0 ? "an empty list" : string.Create(CultureInfo.InvariantCulture, $"a list of {Items.Count}"),
        JsonKind.Text => QuotedText.Of(Text),
        JsonKind.Number => Text.Length <= _longestQuote ? Text : Text[.._longestQuote] + "…",
        _ => Kind.ToString().ToLowerInvariant(),
    };
}

internal enum JsonKind
{
    Object,
    Array,
    Text,
    Number,
    True,
    False,
    Null,
}

internal sealed record LocatedMember(string Key, TextPlace Place, LocatedValue Value);
