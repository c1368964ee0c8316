using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Reads the plain fields that sweeps and scenario files have in common.</summary>
internal static class FieldRules
{
    public const int LongestText = 4_000;

    public const int LongestName = 64;

    public const string NameRule = "1 to 64 lower-case letters, digits, \"_\" or \"-\", beginning with a letter or digit";

    public static string DescribeDurability { get; } = $"one of {string.Join(", ", ConfigKeys.DurabilityModes.Select(mode => mode.Word))}";

    /// <summary>Whether a text is valid as a sweep, scenario and file name.</summary>
    public static bool IsName(string text) =>
        text.Length is > 0 and <= LongestName && text[0] is not ('_' or '-')
        && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '_' or '-');

    public static bool IsSha256(string text) => text.Length == 64 && text.All(char.IsAsciiHexDigitLower);

    /// <summary>Turns a text such as "My sweep" into a valid name, or null.</summary>
    public static string? NearestName(string text)
    {
        var name = string.Concat(text.ToLowerInvariant().Select(c => char.IsAsciiLetterOrDigit(c) || c == '_' ? c : '-')).Trim('-', '_');
        return IsName(name) ? name : null;
    }

    /// <summary>
    /// Checks that an object has all required keys and no unknown ones. <paramref name="elsewhere"/> can say where a misplaced key
    /// belongs.
    /// </summary>
    public static bool CheckKeys(
        this ErrorList errors,
        LocatedValue value,
        IReadOnlyCollection<string> known,
        IReadOnlyCollection<string>? required = null,
        Func<string, string?>? elsewhere = null)
    {
        if (value.Kind != JsonKind.Object)
        {
            var keys = required is { Count: > 0 } ? $" with {string.Join(" and ", required.Select(QuotedText.Of))}" : "";
            errors.AddExpected(value, $"an object in {{ }}{keys}");
            return false;
        }

        var isValid = true;
        var misspelt = new HashSet<string>();
        foreach (var member in value.Members.Where(member => !known.Contains(member.Key)))
        {
            isValid = false;
            var place = errors.IsFull ? "" : elsewhere?.Invoke(member.Key);
            errors.AddUnknown(
                member.Place, value.Path, $"unknown key {QuotedText.Of(member.Key)}{place ?? NearestKey.Hint(member.Key, known)}");
            if (place is null && NearestKey.Find(member.Key, known) is { } meant)
            {
                misspelt.Add(meant);
            }
        }

        foreach (var key in (required ?? []).Where(key => value.Find(key) is null))
        {
            isValid = false;
            if (!misspelt.Contains(key))
            {
                errors.Add(value, $"the key {QuotedText.Of(key)} is missing");
            }
        }

        return isValid;
    }

    /// <summary>Returns "" if the key is absent.</summary>
    public static string ReadText(this ErrorList errors, LocatedValue root, string key) =>
        root.Find(key) is { } given ? errors.ReadText(given) : "";

    public static string ReadText(this ErrorList errors, LocatedValue given)
    {
        if (given.Kind != JsonKind.Text || given.Text.Length > LongestText)
        {
            errors.AddExpected(given, $"a text of at most {LongestText} characters");
        }

        return given.Text;
    }

    /// <summary>Reads one of <paramref name="words"/>, or any text if there are none.</summary>
    public static string? ReadWord(this ErrorList errors, LocatedValue? given, string[] words)
    {
        if (given is not null && words.Length > 0 && !words.Contains(given.Text))
        {
            errors.AddExpected(given, string.Join(" or ", words));
        }

        return given?.Text;
    }

    /// <summary>Reads a number with or without quotes, such as 2.5, "2.5" or "10k".</summary>
    public static bool TryCount(this LocatedValue given, out double number) =>
        given.Kind == JsonKind.Text ? Units.TryParse(given.Text, UnitKind.Count, out number) : given.TryNumber(out number);

    /// <summary>Returns <paramref name="missing"/> if the value is absent or invalid.</summary>
    public static long ReadWhole(this ErrorList errors, LocatedValue? given, long min, long max, long missing)
    {
        if (given is null)
        {
            return missing;
        }

        if (given.TryCount(out var number) && number >= min && number <= max && number == Math.Floor(number))
        {
            return (long)number;
        }

        errors.Add(given, FormattableString.Invariant($"expected a whole number from {min} to {max:#,0}, found {given.Describe()}"));
        return missing;
    }

    /// <summary>Returns the default if the value is absent, and null if it is invalid.</summary>
    public static Durability? ReadDurability(this ErrorList errors, LocatedValue? given, string hint = "")
    {
        if (given is null)
        {
            return new ScenarioParameters().Durability;
        }

        foreach (var (word, mode) in ConfigKeys.DurabilityModes)
        {
            if (given.Kind == JsonKind.Text && given.Text == word)
            {
                return mode;
            }
        }

        errors.AddExpected(given, DescribeDurability, hint);
        return null;
    }
}

/// <summary>Config keys and keywords, except parameter names.</summary>
internal static class ConfigKeys
{
    public const string Schema = "$schema";
    public const string Name = "name";
    public const string Title = "title";
    public const string Note = "note";
    public const string Seed = "seed";
    public const string Sampling = "sampling";
    public const string Count = "count";
    public const string Protocols = "protocols";
    public const string Label = "label";
    public const string Outcomes = "outcomes";
    public const string Retention = "retention";
    public const string Rules = "rules";
    public const string Rounds = "rounds";
    public const string ReservesToBreakEven = "reserves_to_break_even";
    public const string ReplaysToBreakEven = "replays_to_break_even";
    public const string Losses = "losses";
    public const string CopiesLive = "copies_live";
    public const string StreamsByDefault = "streams_by_default";
    public const string Durability = "durability";
    public const string Rows = "rows";
    public const string Compare = "compare";
    public const string Parameters = "parameters";
    public const string Weather = "weather";
    public const string AllRows = "all";
    public const string Every = "every";

    /// <summary>It has no effect, but stored locks have it.</summary>
    public const string BoundaryCharts = "boundary_charts";

    public const string Map = "map", Across = "across", Up = "up", At = "at";

    /// <summary>Only stored locks may have it, and it has no effect.</summary>
    public const string Superseded = "superseded";

    public static readonly string[] All =
        [
            Schema, Name, Title, Note, Seed, Sampling, Count, Protocols, Durability, Rows, Parameters, Weather,
            BoundaryCharts, Map, Compare, ServerSpec.Key, FleetSpec.Key,
        ];

    public static readonly DurabilityWord[] DurabilityModes =
        Array.ConvertAll(Enum.GetValues<Durability>(), mode => new DurabilityWord(Spelling.Of(mode), mode));
}

/// <summary>A durability mode, and how a file spells it.</summary>
internal sealed record DurabilityWord(string Word, Durability Mode);

/// <summary>Keys that only scenario files have.</summary>
internal static class ScenarioKeys
{
    public const string Initial = "initial";
    public const string Timeline = "timeline";
    public const string Expect = "expect";
    public const string Time = "time";
    public const string Fault = "fault";
    public const string Node = "node";
    public const string State = "state";
    public const string Missed = "missed";
    public const string Value = "value";
    public const string Within = "within";

    /// <summary>The sections, in their usual order.</summary>
    public static readonly string[] All =
    [
        ConfigKeys.Schema, ConfigKeys.Title, ConfigKeys.Note, ConfigKeys.Protocols, ConfigKeys.Durability, ConfigKeys.Parameters,
        Initial, Timeline, Expect,
    ];

    public static readonly string[] Required = [ConfigKeys.Title, Timeline, Expect];
}
