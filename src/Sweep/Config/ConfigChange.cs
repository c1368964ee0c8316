using System.Security.Cryptography;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Overrides one value in a config.</summary>
/// <param name="Origin">Its source in messages, such as <c>--set</c>.</param>
/// <param name="Path">Dot-separated keys, such as <c>parameters.retention_bytes</c>.</param>
/// <param name="Value">In config syntax. Quotes are optional, and within braces or brackets they may all be single.</param>
internal sealed record ConfigChange(string Origin, string Path, string Value)
{
    /// <summary>The origin of a change that chooses versions, or the file's variants, by their names with commas between.</summary>
    public const string ProtocolsOption = "--protocols";

    private const int _digestDigits = 8;

    // Changing these keys does not change the sweep.
    private static readonly string[] _texts = [ConfigKeys.Schema, ConfigKeys.Name, ConfigKeys.Title, ConfigKeys.Note, ConfigKeys.Compare];

    // Objects whose keys are separate settings, unlike those of a distribution.
    private static readonly string[] _sections =
    [
        ConfigKeys.Parameters, ConfigKeys.Weather, ServerSpec.Key, ConfigKeys.Map, $"{ConfigKeys.Map}.{ConfigKeys.At}",
    ];

    /// <summary>How a command line spells it.</summary>
    public string[] Arguments => Origin == ProtocolsOption ? [Origin, Value] : ["--set", $"{Path}={Value}"];

    private TextPlace Place => new(Origin);

    /// <summary>Whether it gives a key of <c>--compare</c> another value.</summary>
    internal bool Sets(string key)
    {
        var configKey = key == CompareTerm.Protocol ? ConfigKeys.Protocols : key;
        return Origin != CompareTerm.Option && WithoutSection(Path).Split('.')[0] == configKey;
    }

    /// <summary>Chooses versions. Built-in ones are spelled by name, so that V1.5 and v1_5 give the same results folder.</summary>
    internal static ConfigChange OfVersions(string names) => new(
        ProtocolsOption,
        ConfigKeys.Protocols,
        string.Join(',', names.Split(',', StringSplitOptions.TrimEntries).Select(name => ProtocolVersion.Find(name)?.Name ?? name)));

    /// <summary>
    /// Applies overrides; the last one for a path wins. Renames the changed sweep, so that it gets its own results folder.
    /// <paramref name="appliedLater"/> go only into that name.
    /// </summary>
    internal static void Apply(
        IEnumerable<ConfigChange> changes, LocatedValue root, ErrorList errors, params IEnumerable<ConfigChange> appliedLater)
    {
        ConfigChange[] last =
            [.. changes.GroupBy(change => change.Path).Select(same => same.Last()).OrderBy(change => change.Path, StringComparer.Ordinal)];
        var sections = last.Where(change => _sections.Contains(change.Path)).Select(change => (change, change.KeysIn(root))).ToList();
        foreach (var change in last)
        {
            change.Apply(root, errors);
        }

        foreach (var (change, keysBefore) in sections)
        {
            change.WarnOfDropped(keysBefore, change.KeysIn(root), errors);
        }

        if (root.Find(ConfigKeys.Name) is { Kind: JsonKind.Text } name && FieldRules.IsName(name.Text)
            && !Array.Exists(last, change => change.Path == ConfigKeys.Name))
        {
            var settings = last.Where(change => change.Path.Split('.')[0] is not (ConfigKeys.Count or ConfigKeys.Map)
                && !_texts.Contains(change.Path));
            Put(root, ConfigKeys.Name, new(JsonKind.Text, name.Place, NameOf(name.Text, settings.Concat(appliedLater))));
        }
    }

    private void Apply(LocatedValue root, ErrorList errors)
    {
        var keys = Path.Split('.');
        var parent = root;
        foreach (var key in keys[..^1])
        {
            if (parent.Find(key) is not { Kind: JsonKind.Object })
            {
                Put(parent, key, new(JsonKind.Object, Place));
            }

            parent = parent.Find(key)!;
        }

        if ((Origin == ProtocolsOption ? ChooseVersions(root.Find(Path)?.Items ?? [], errors) : Read(errors)) is { } value)
        {
            Put(parent, keys[^1], value);
        }
    }

    private string[] KeysIn(LocatedValue root)
    {
        var section = Path.Split('.').Aggregate<string, LocatedValue?>(root, (parent, key) => parent?.Find(key));
        return section is null ? [] : [.. section.Members.Select(member => member.Key)];
    }

    private void WarnOfDropped(string[] keysBefore, string[] keysAfter, ErrorList errors)
    {
        string dropped = string.Join(", ", keysBefore.Except(keysAfter));
        if (dropped.Length > 0)
        {
            string dotted = $"--set {Path}.{keysAfter.FirstOrDefault("KEY")}=VALUE";
            errors.Warnings.Add(new(Place, Path, $"this replaces the whole section and drops {dropped}. To change one key, use {dotted}"));
        }
    }

    private static void Put(LocatedValue parent, string key, LocatedValue value)
    {
        parent.Remove(key);
        parent.Add(key, value.Place, value);
    }

    private LocatedValue? ChooseVersions(IReadOnlyList<LocatedValue> listed, ErrorList errors)
    {
        var chosen = new LocatedValue(JsonKind.Array, Place);
        foreach (string name in Value.Split(','))
        {
            bool IsNamed(LocatedValue item, string key) => name.Equals(item.Find(key)?.Text, StringComparison.OrdinalIgnoreCase);
            var variant = listed.FirstOrDefault(item => IsNamed(item, ConfigKeys.Name) || IsNamed(item, ConfigKeys.Label));
            if (variant is null && ProtocolVersion.Find(name, Variant.Named) is null)
            {
                var known = listed.Select(item => item.Find(ConfigKeys.Name)?.Text).OfType<string>()
                    .Union(Variant.Named.Select(version => version.Name));
                errors.Add(Place, "", $"expected one of {string.Join(", ", known)}, found {QuotedText.Of(name)}");
                return null;
            }

            chosen.Add(variant ?? new(JsonKind.Text, Place, name));
        }

        return chosen;
    }

    private LocatedValue? Read(ErrorList errors)
    {
        var text = Value.Trim();
        if (text is not ['{' or '[' or '"', ..])
        {
            var isNumber = !_texts.Contains(Path) && IsNumber(text);
            return new(isNumber ? JsonKind.Number : JsonKind.Text, Place, text);
        }

        try
        {
            var json = text.Contains('"', StringComparison.Ordinal) ? text : text.Replace('\'', '"');
            return LocatedJson.Read(Encoding.UTF8.GetBytes(json), Origin, hasLines: false);
        }
        catch (ConfigException refusal)
        {
            // Usually the shell has stripped the quotes.
            errors.Add(Place, Path, OperatingSystem.IsWindows()
                ? "this is not valid JSON. Use single quotes inside double ones, as in \"KEY={'uniform':['1s','1min']}\""
                : $"{refusal.Errors[0].Message}. Put all of KEY=VALUE in single quotes, so that the shell leaves it as it is");
            return null;
        }
    }

    /// <summary>Whether a word of a command line stands for a JSON number.</summary>
    internal static bool IsNumber(string text) =>
        text.Length > 0 && char.IsAsciiDigit(text[^1]) && double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out _);

    /// <summary>Appends the settings to the name: regions-retention_bytes-1gib.</summary>
    private static string NameOf(string name, IEnumerable<ConfigChange> settings)
    {
        // Whoever lists values to compare did not type "choice", and the "/s" of each would only be noise.
        static string[] WordsOfValue(ConfigChange change) => change.Origin == CompareTerm.Option
            ? Words(change.Value.Replace("/s\"", "\"", StringComparison.Ordinal).Replace('.', '_'))[1..]
            : Words(change.Value);
        var words = settings.SelectMany(change => Words(WithoutSection(change.Path)).Concat(WordsOfValue(change)));
        var whole = string.Join('-', words.Prepend(name));
        if (whole.Length <= FieldRules.LongestName)
        {
            return whole;
        }

        var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(whole)));
        return $"{whole[..(FieldRules.LongestName - _digestDigits - 1)]}-{digest[.._digestDigits]}";
    }

    /// <summary>Puts "parameters" or "weather" before a path that starts with one of their keys, even a misspelt one.</summary>
    internal static string WithSection(string path)
    {
        // In its section, a misspelt key gets a suggestion.
        var key = path.Split('.')[0];
        string[] known = [.. ConfigKeys.All, .. ParameterSpace.All.Concat(NodeParameters.All).Select(one => one.Key)];
        var meant = known.Contains(key) ? key : NearestKey.Find(key, known) ?? key;
        return ParameterSpace.Find(meant) is { } parameter ? $"{parameter.SectionKey}.{path}" : path;
    }

    internal static string WithoutSection(string path) =>
        path.StartsWith($"{ConfigKeys.Parameters}.", StringComparison.Ordinal)
            || path.StartsWith($"{ConfigKeys.Weather}.", StringComparison.Ordinal)
            ? path[(path.IndexOf('.', StringComparison.Ordinal) + 1)..]
            : path;

    private static string[] Words(string text) =>
        string.Concat(text.ToLowerInvariant().Select(c => char.IsAsciiLetterOrDigit(c) || c == '_' ? c : ' ')).Split(
            ' ', StringSplitOptions.RemoveEmptyEntries);
}
