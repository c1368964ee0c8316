using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>KEY or KEY=VALUE,VALUE,…, from <c>--compare</c> or a config's "compare". The values are not read yet.</summary>
internal sealed record CompareTerm(string Key, IReadOnlyList<string> Values, TextPlace Place)
{
    public const string Option = "--compare";

    /// <summary>The key for versions and variants. Without values, it compares those of the sweep.</summary>
    public const string Protocol = "protocol";

    public const int MostKeys = 2;

    public static IReadOnlyList<string> Keys { get; } = [Protocol, ConfigKeys.Durability, .. ParameterSpace.All.Select(one => one.Key)];

    public bool ListsVersions => Key == Protocol && Values.Count > 0;

    /// <summary>Reads a text or a list of texts, and checks the keys. Keys without values may share a text: "outage,replicas".</summary>
    public static List<CompareTerm> ReadAll(LocatedValue? given, ErrorList errors)
    {
        if (given is null)
        {
            return [];
        }

        List<CompareTerm> terms = [];
        foreach (var item in given.Kind == JsonKind.Array ? given.Items : [given])
        {
            if (item.Kind == JsonKind.Text && item.Text.Length <= FieldRules.LongestText)
            {
                terms.AddRange(Split(item.Text, item.Place));
            }
            else
            {
                errors.AddExpected(item, "a key such as \"replicas\", or a key with a few values such as \"replicas=1,2,3\"");
            }
        }

        var keyCount = terms.Count(term => term.Key != Protocol);
        var repeated = terms.GroupBy(term => term.Key).FirstOrDefault(same => same.Count() > 1);
        if (terms.Find(term => term.Problem() is not null) is { } wrong)
        {
            errors.Add(wrong.Place, given.Path, wrong.Problem()!);
        }
        else if (repeated is not null)
        {
            errors.Add(given, $"{repeated.Key} is given twice; list its values together, with commas between them");
        }
        else if (keyCount > MostKeys)
        {
            errors.AddNeedingSeparateRuns(given, FormattableString.Invariant($"expected one or two keys, found {keyCount}"));
        }

        return terms;
    }

    public override string ToString() => Values.Count == 0 ? Key : $"{Key}={string.Join(',', Values)}";

    public static IEnumerable<CompareTerm> Split(string text, TextPlace place)
    {
        static string[] Items(string list) => list.Split(',', StringSplitOptions.TrimEntries);
        var sides = text.Split('=', 2);
        static string ShortKey(string key) => key == ConfigKeys.Protocols ? Protocol : ConfigChange.WithoutSection(key);
        var keys = Array.ConvertAll(Items(sides[0]), ShortKey);
        var last = new CompareTerm(keys[^1], sides.Length == 2 ? Items(sides[1]) : [], place);
        return keys[..^1].Select(key => new CompareTerm(key, [], place)).Append(last);
    }

    private string? Problem()
    {
        if (!Keys.Contains(Key) && NodeParameters.Find(Key) is null)
        {
            return $"unknown key {QuotedText.Of(Key)}{HintForUnknownKey()}";
        }

        if (Values.Any(value => value.Contains('=', StringComparison.Ordinal) || Keys.Contains(value)))
        {
            return $"found another key among the values of {Key}; give each key separately";
        }

        if (Values.Skip(1).FirstOrDefault(value => value is ['0', >= '0' and <= '9', ..]) is { } digits)
        {
            return $"found {QuotedText.Of(digits)} among the values of {Key}; commas separate values, so write 10,000 as 10000 or 10k";
        }

        var lacksSecond = Values.Count == 1 && Key != Protocol;
        return lacksSecond ? $"{Key} needs at least two values with commas between them, found {QuotedText.Of(Values[0])}" : null;
    }

    private string HintForUnknownKey()
    {
        if (Key is "version" or "versions" || ProtocolVersion.Find(Key, Variant.Named) is not null)
        {
            return $"; to compare versions, write {Protocol}=VERSION,VERSION";
        }

        var ownKey = Key.Split('.')[^1];
        if (ownKey is NodeReader.OrderKey or ServerSpec.VolumesKey or FleetSpec.PerYearKey)
        {
            return "; in a fleet or a server, change it with --set";
        }

        if (Keys.Contains(ownKey))
        {
            return $"; give the key alone, and use {FleetSpec.OnlyOption} for one class or incident of a fleet";
        }

        if (Rule.All.Any(rule => rule.Name == Key))
        {
            var settings = ParameterSpace.All.Select(one => one.Key).Where(key => key.StartsWith($"{Key}_", StringComparison.Ordinal));
            var guesses = string.Join(" or ", settings.Select(key => QuotedText.Of(key)));
            var opening = guesses.Length > 0 ? $"did you mean {guesses}? {QuotedText.Of(Key)} itself" : "that";
            return $"; {opening} is a rule, so give each choice a variant under \"{ConfigKeys.Protocols}\", and use the key {Protocol}";
        }

        return NearestKey.Find(Key, [Protocol, ConfigKeys.Durability]) is { } meant
            ? $"; did you mean {QuotedText.Of(meant)}?"
            : ParameterHint.For(Key, ParameterSpace.All, ParameterSpace.All);
    }
}
