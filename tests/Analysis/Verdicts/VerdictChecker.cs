using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Rows;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Verdicts;

/// <summary>Holds the sentences and numbers of a verdict.json against a <see cref="Recount"/>. It uses no code of the report.</summary>
internal sealed partial class VerdictChecker
{
    private readonly JsonNode _verdict;
    private readonly Dictionary<string, Recount> _recounts;
    private readonly List<string> _sentences;

    /// <summary>How far a counted time may be off. Ranges of a setting have coarser histograms than versions.</summary>
    private readonly double _timeError;

    public VerdictChecker(JsonNode file, List<Row> rows, List<Row> testRows)
    {
        _verdict = file["verdict"]!;
        _sentences = [(string)file["answer"]!, .. file["remarks"]!.AsArray().GetValues<string>()];
        var names = _verdict["alternatives"]!.AsArray().GetValues<string>().ToList();
        List<Row> Of(List<Row> all, string version) => all.FindAll(row => row["protocol"] == version);
        if (_verdict["version"] is not { } version)
        {
            (_timeError, _recounts) = (0.01, names.ToDictionary(name => name, name => new Recount(Of(rows, name), Of(testRows, name))));
            return;
        }

        static bool IsIn(string range, Row row) => range.Split('=')[1].Split("..").Select(Parse).ToList() is [var from, var to]
            && row.Number("retention_bytes") >= from && row.Number("retention_bytes") < to;
        _recounts = names.ToDictionary(name => name, name => new Recount(Of(rows, (string)version!).FindAll(row => IsIn(name, row)), []));
        _timeError = 0.14;
    }

    public IEnumerable<string> Faults()
    {
        var choice = (string)_verdict["choice"]!;
        var faults = Of(choice, _verdict, _recounts.Keys).Concat(
            from rival in _recounts.Keys
            where WorseIn(choice, rival, large: false).Any() && !MayBeWorse(rival, choice)
            select $"{rival} is clearly better than {choice} in {WorseIn(choice, rival, large: false).First()}, and no worse");
        if (_verdict["version"] is null && _recounts.Count > 2 && _recounts.ContainsKey("v2") && _recounts.ContainsKey("v1_5"))
        {
            return faults.Concat(Of("v2", _verdict["v2_against_v1_5"]!, ["v1_5"]));
        }

        return faults;
    }

    private static double Parse(string number) => double.Parse(number, CultureInfo.InvariantCulture);

    private static bool IsTime(string measure) => measure.Contains("_s_", StringComparison.Ordinal);

    /// <summary>One measure may stand for another of its topic.</summary>
    private static string TopicOf(string measure) => measure switch
    {
        "losses" or "leaks" or "test_losses" or "test_leaks" => "safety",
        "recovery_s_median" or "recovery_s_p99" or "clearly_later" => "time",
        "blocked_s_mean" or "without_writes_s_mean" or "test_without_writes_s_mean" => "writes",
        _ => measure,
    };

    private IEnumerable<string> Of(string subject, JsonNode claims, IEnumerable<string> rivals)
    {
        var prices = claims["prices"]!.AsArray();
        foreach (var claim in claims["gains"]!.AsArray().Take(1).Concat(prices))
        {
            var (measure, one, rival) = ((string)claim!["measure"]!, _recounts[subject], _recounts[(string)claim["rival"]!]);
            var (mine, theirs) = measure == "clearly_later"
                ? (one.LaterThan(rival), rival.LaterThan(one))
                : (one.Measures[measure].Value, rival.Measures[measure].Value);
            if (!Agrees(measure, (double)claim["value"]!, mine, 0) || !Agrees(measure, (double)claim["rival_value"]!, theirs, 0))
            {
                yield return $"the rows give {mine} and {theirs} for {claim.ToJsonString()}";
            }

            var (first, second) = measure == "clearly_later" ? (Math.Max(mine, theirs), Math.Min(mine, theirs)) : (mine, theirs);
            if (!_sentences.Select(sentence => Number().Matches(sentence)).SelectMany(numbers => numbers.Zip(numbers.Skip(1)))
                .Any(pair => Reads(measure, pair.First, first) && Reads(measure, pair.Second, second)))
            {
                yield return $"no sentence gives {measure} as {first} and {second}";
            }
        }

        var named = prices.Select(price => TopicOf((string)price!["measure"]!)).ToList();
        foreach (var rival in rivals)
        {
            foreach (var measure in WorseIn(subject, rival, large: true).Where(measure => !named.Contains(TopicOf(measure))))
            {
                yield return $"a large price of {subject} is missing: {measure} against {rival}";
            }
        }
    }

    /// <summary>The measures in which one alternative is worse beyond doubt.</summary>
    private IEnumerable<string> WorseIn(string one, string rival, bool large)
    {
        foreach (var (measure, mine) in _recounts[one].Measures.Where(pair => pair.Key != "caught_up"))
        {
            var error = IsTime(measure) ? _timeError : 0;
            var (least, most) = (mine.Low * (1 - error), _recounts[rival].Measures[measure].High * (1 + error));
            var gap = (IsTime(measure), large) switch
            {
                (true, true) => 60,
                (true, false) => 2,
                _ => large && TopicOf(measure) != "safety" ? 0.01 : 0.001,
            };
            if (double.IsFinite(mine.Value) && least > ((large ? 2 : 1.1) * most) + gap)
            {
                yield return measure;
            }
        }
    }

    private bool MayBeWorse(string one, string rival) =>
        (_verdict["version"] is null && _recounts[one].LaterThan(_recounts[rival]) > 0.05 + _recounts[rival].LaterThan(_recounts[one]))
        || _recounts[one].Measures.Any(pair => pair.Key != "caught_up"
            && pair.Value.Value > (1.05 * _recounts[rival].Measures[pair.Key].Value) + (IsTime(pair.Key) ? 1 : 0));

    private bool Agrees(string measure, double said, double counted, double rounding) =>
        Math.Abs(said - counted) <= rounding + (IsTime(measure) ? (_timeError * counted) + 0.008 : 1e-9);

    private bool Reads(string measure, Match number, double counted)
    {
        if (number.Value == "none seen")
        {
            return counted == 0;
        }

        var digits = number.Groups["digits"].Value;
        var unit = number.Groups["unit"].Value switch
        {
            "%" => 0.01,
            "µs" => 1e-6,
            "ms" => 1e-3,
            "s" => 1,
            "min" => 60,
            "h" => 3600,
            _ => 86_400,
        };
        var step = Math.Pow(10, -digits.SkipWhile(letter => letter != '.').Skip(1).Count());
        return Agrees(measure, Parse(digits) * unit, counted, unit * step * (number.Value[0] is '<' or '>' ? 1 : 0.5));
    }

    [GeneratedRegex(@"none seen|[<>]?(?<digits>[\d.]+) (?<unit>%|(µs|ms|s|min|h|d)\b)")]
    private static partial Regex Number();
}
