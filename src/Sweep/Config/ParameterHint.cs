using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Suggests parameters for an unknown key, by the words that it shares with their keys and descriptions.</summary>
internal static class ParameterHint
{
    /// <summary>If more parameters fit equally well, the key has only common words such as "bytes".</summary>
    private const int _mostSuggestions = 3;

    private const int _shortestWord = 3, _longestKey = 64;
    private const int _pointsInKey = 2, _pointsInDescription = 1;
    private const string _page = "docs/parameters.md lists all keys";

    /// <summary>Words that only name a kind of value. Most keys leave them out.</summary>
    private static readonly string[] _kindWords = ["duration", "length", "time", "count"];

    /// <summary>Usual terms for which the parameters have another word.</summary>
    private static readonly Dictionary<string, string> _ourWords = new()
    {
        ["rtt"] = "latency",
        ["ping"] = "latency",
        ["downtime"] = "outage",
        ["copy"] = "rebuild",
        ["keep"] = "retention",
        ["chance"] = "probability",
        ["prob"] = "probability",
        ["speed"] = "rate",
        ["throughput"] = "rate",
        ["bandwidth"] = "rate",
    };

    /// <summary>The end of the message about an unknown key.</summary>
    /// <param name="key">The unknown key.</param>
    /// <param name="here">The parameters that are allowed in its place.</param>
    /// <param name="all">Those that are allowed anywhere in the file.</param>
    public static string For(string key, IReadOnlyList<ParameterDefinition> here, IReadOnlyList<ParameterDefinition> all)
    {
        string Name(ParameterDefinition one) =>
            here.Contains(one) ? QuotedText.Of(one.Key) : $"{QuotedText.Of(one.Key)} under {QuotedText.Of(one.SectionKey)}";
        var words = key.Length > _longestKey ? [] : WordsOf(key).Select(word => _ourWords.GetValueOrDefault(word, word)).ToHashSet();

        // By its letters, outage_duration is nearest to burst_duration.
        var sameThing = words.Overlaps(_kindWords) ? all.Where(one => NamesSameThing(words, one)).ToList() : [];
        if (sameThing.Count == 0 && (Misspelt(key, here) ?? Misspelt(key, all)) is { } meant)
        {
            return $"; did you mean {Name(meant)}?";
        }

        // The description shows where a parameter differs from the guess, as a one-way latency does from a round trip.
        var related = sameThing.Count > 0 ? sameThing : Related(words, all);
        return related switch
        {
            [] => $"; {_page}",
            [var only] => $"; did you mean {Name(only)}? {only.Meaning.Split(". ")[0].TrimEnd('.')}. {_page}",
            _ => $"; did you mean {string.Join(" or ", related.Select(Name))}? {_page}",
        };
    }

    private static ParameterDefinition? Misspelt(string key, IReadOnlyList<ParameterDefinition> candidates) =>
        NearestKey.Find(key, [.. candidates.Select(one => one.Key)]) is { } nearest ? ParameterSpace.Find(nearest) : null;

    private static bool NamesSameThing(HashSet<string> words, ParameterDefinition parameter) =>
        words.Except(_kindWords).ToHashSet().SetEquals(WordsOf(parameter.Key).Except(_kindWords));

    /// <summary>The parameters that fit best, among those that have at least half of the key's words.</summary>
    private static List<ParameterDefinition> Related(HashSet<string> words, IReadOnlyList<ParameterDefinition> all)
    {
        var sameWords = all.Where(one => words.SetEquals(WordsOf(one.Key))).ToList();
        var byPoints = all.ToLookup(one => Points(words, one));
        var mostPoints = byPoints.Max(group => group.Key);
        List<ParameterDefinition> best = sameWords.Count > 0 ? sameWords : [.. byPoints[mostPoints]];
        return mostPoints > 0 && best.Count <= _mostSuggestions ? best : [];
    }

    private static int Points(HashSet<string> words, ParameterDefinition parameter)
    {
        var keyWords = WordsOf(parameter.Key);
        var inKey = words.Count(keyWords.Contains);
        var inDescription = WordsOf(parameter.Meaning).Except(keyWords).Count(words.Contains);
        return 2 * (inKey + inDescription) < words.Count ? 0 : (_pointsInKey * inKey) + (_pointsInDescription * inDescription);
    }

    /// <summary>In lower case, and without the s of a plural.</summary>
    private static HashSet<string> WordsOf(string text)
    {
        var spaced = string.Concat(text.Select(letter => char.IsAsciiLetter(letter) ? char.ToLowerInvariant(letter) : ' '));
        return [.. spaced.Split(' ').Where(word => word.Length >= _shortestWord).Select(word => word.TrimEnd('s'))];
    }
}
