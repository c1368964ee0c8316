using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Holds the choice and numbers of a verdict.json against a <see cref="Recount"/>. It uses no code of the report.</summary>
internal sealed partial class VerdictChecker
{
    private readonly JsonNode _verdict;
    private readonly Dictionary<string, Recount> _recounts;

    /// <summary>How far a counted time may be off.</summary>
    private const double _timeError = 0.01;

    public VerdictChecker(JsonNode verdict, Dictionary<string, Recount> versions)
    {
        _verdict = verdict;
        _recounts = verdict["alternatives"]!.AsArray().GetValues<string>().ToDictionary(name => name, name => versions[name]);
    }

    /// <summary>Whether a text starts with a number that is the counted one, as far as its digits tell.</summary>
    public static bool Reads(string measure, string text, double counted) =>
        Number().Match(text) is { Success: true } number && Reads(measure, number, counted);

    public static string MeasureOf(JsonNode claim) => ((string)claim["measure"]!).Replace("_settled", "", StringComparison.Ordinal);

    public IEnumerable<string> Faults()
    {
        var choice = (string)_verdict["choice"]!;
        var faults = Of(choice, _verdict, _recounts.Keys).Concat(
            from rival in _recounts.Keys
            where WorseIn(choice, rival, large: false).Any() && !MayBeWorse(rival, choice)
            select $"{rival} is clearly better than {choice} in {WorseIn(choice, rival, large: false).First()}, and no worse");
        var hasBoth = _recounts.ContainsKey("v2") && _recounts.ContainsKey("v1_5");
        return faults.Concat(hasBoth ? Of("v2", _verdict["v2_against_v1_5"]!, ["v1_5"]) : []);
    }

    private static double Parse(string number) => double.Parse(number, CultureInfo.InvariantCulture);

    private static bool IsTime(string measure) => measure.Contains("_s_", StringComparison.Ordinal);

    /// <summary>One measure may stand for another of its topic.</summary>
    private static string TopicOf(string measure) => measure switch
    {
        "losses" or "leaks" or "test_losses" or "test_leaks" or Recount.TwoPrimaries => "safety",
        "recovery_s_mean" or "recovery_s_median" or "recovery_s_p99" or "clearly_later" => "time",
        "blocked_s_mean" or "without_writes_s_mean" or "test_without_writes_s_mean" or "writes_stuck" or "test_writes_stuck" => "writes",
        _ => measure,
    };

    private IEnumerable<string> Of(string subject, JsonNode claims, IEnumerable<string> rivals)
    {
        var prices = claims["prices"]!.AsArray();
        foreach (var claim in claims["gains"]!.AsArray().Take(1).Concat(prices))
        {
            var (measure, one, rival) = (MeasureOf(claim!), _recounts[subject], _recounts[(string)claim!["rival"]!]);
            if (measure == Recount.TwoPrimaries)
            {
                if (((double)claim["value"]! == 1, (double)claim["rival_value"]! == 1) != (one.LacksLease, rival.LacksLease))
                {
                    yield return $"the leases contradict {claim.ToJsonString()}";
                }

                continue;
            }

            var (mine, theirs) = measure == "clearly_later"
                ? (one.LaterThan(rival), rival.LaterThan(one))
                : (one.Measures[measure].Value, rival.Measures[measure].Value);
            if (!Agrees(measure, (double)claim["value"]!, mine, 0, _timeError)
                || !Agrees(measure, (double)claim["rival_value"]!, theirs, 0, _timeError))
            {
                yield return $"the rows give {mine} and {theirs} for {claim.ToJsonString()}";
            }
        }

        var named = prices.Select(price => TopicOf(MeasureOf(price!))).ToList();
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
                _ when measure == Recount.Wal => large ? 1 << 30 : 16 << 20,
                (true, true) => 60,
                (true, false) => 2,
                _ => large && TopicOf(measure) != "safety" ? 0.01 : 0.001,
            };

            // A rival's mean looks better for leaving out the trials in which its writes never resume.
            var isComparable = double.IsFinite(mine.Value) && _recounts[rival].LeftOutOf(measure) <= _recounts[one].LeftOutOf(measure);
            if (isComparable && least > ((large ? 2 : 1.1) * most) + gap)
            {
                yield return measure;
            }
        }
    }

    private bool MayBeWorse(string one, string rival) =>
        (_recounts[one].LacksLease && !_recounts[rival].LacksLease) || _recounts[one].Flaws.Except(_recounts[rival].Flaws).Any()
        || (_recounts[one].LaterThan(_recounts[rival]) > 0.05 + _recounts[rival].LaterThan(_recounts[one]))
        || (WorseIn(rival, one, large: false).All(measure => measure == Recount.Wal)
            && _recounts[one].Measures["caught_up"].Value <= _recounts[rival].Measures["caught_up"].Value - 0.0099)
        || _recounts[one].Measures.Any(pair => pair.Key != "caught_up"
            && pair.Value.Value > (1.05 * _recounts[rival].Measures[pair.Key].Value) + (IsTime(pair.Key) ? 1 : 0));

    private static bool Agrees(string measure, double said, double counted, double rounding, double timeError) =>
        Math.Abs(said - counted) <= rounding + (IsTime(measure) ? (timeError * counted) + 0.008 : measure == Recount.Wal ? 1 : 1e-9);

    private static bool Reads(string measure, Match number, double counted)
    {
        if (number.Value == "none")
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
            "d" => 86_400,
            var bytes => Math.Pow(1024, "BKMGTP".IndexOf(bytes[0], StringComparison.Ordinal)),
        };
        var step = Math.Pow(10, -digits.SkipWhile(letter => letter != '.').Skip(1).Count());
        return Agrees(measure, Parse(digits) * unit, counted, unit * step * (number.Value[0] is '<' or '>' ? 1 : 0.5), timeError: 0.01);
    }

    [GeneratedRegex(@"none|[<>]?(?<digits>[\d.,]+) (?<unit>%|(µs|ms|s|min|h|d|([KMGTP]i)?B)\b)")]
    private static partial Regex Number();
}
