using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Analysis.Checking;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Holds an answer's sentences and tables against each version's <see cref="Recount"/>. It uses no code of the report.</summary>
internal sealed class OpeningChecker(JsonNode file, ReportTable table, Dictionary<string, Recount> versions)
{
    private const string _loses = "loses? writes", _strands = "never recovers?", _stalls = "stalls? writes for over a minute";
    private const string _catchesUp = "catch(?:es)? up", _noRebuild = "needs? no rebuild";
    private const string _verb = $"(?<verb>{_loses}|{_strands}|{_stalls}|{_catchesUp}|{_noRebuild})";
    private const string _share = @"(?<share>none|[<>]?[\d.]+ %)(?: of outages| of scenarios)?";
    private const string _cheapCopies = @"(?:^|\. )(?<label>(?:(?!\. ).)+?) rebuilds more often than (?<label>.+?), but recovers sooner: "
        + @"in a mean of (?<sooner>.+?), against (?<later>.+?)\.$";

    /// <summary>The two sentences for a harm that one version never has.</summary>
    private const string _spared = @"(of outages|of scenarios)\. ((?:(?!\. ).)+?) (?:loses none|always recovers|never does)\.";

    /// <summary>A gap of this size is clear in any sweep that is large enough for an answer.</summary>
    private const double _wideGap = 0.3;

    /// <summary>"About as often" allows this factor between two shares.</summary>
    private const double _mostInTie = 1.1;

    private static readonly (Promise Promise, string Row, string Words)[] _promises =
    [
        (Promise.Lost, "safe", "lose acknowledged writes"), (Promise.CameBack, "stays_out", "bring discarded writes back"),
        (Promise.TwoPrimaries, "one_primary", "have two primaries at once"),
        (Promise.NoPrimary, "finds_primary", "be left without a primary"),
    ];

    private string Answer => (string)file["answer"]!;

    private List<string> Remarks => [.. file["remarks"]!.AsArray().GetValues<string>()];

    private List<string> Advice => [.. file["recommendations"]!.AsArray().GetValues<string>()];

    private bool LacksEvidence => Regex.IsMatch(Answer, "^(Raise|Too few) ");

    public IEnumerable<string> Faults() => new[] { TableRules(), RowRules(), HeadlineRules(), SafetyRules(), AdviceRules() }
        .SelectMany(rules => rules).Where(rule => !rule.Holds).Select(rule => rule.Fault);

    /// <summary>The sweep has no rows of V1.5 patched. TerminalAnswerTests checks what is said of it.</summary>
    private static string WithoutPatch(string answer) => Regex.Replace(
        answer, @", and (so does |neither does )?a patched V1\.5( in [^ ]+ %)?| A patched V1\.5 .+?\.(?= |$)", "");

    private static double ShareOf(Recount version, string verb) => verb switch
    {
        _ when Regex.IsMatch(verb, _loses) => version.Measures["losses"].Value,
        _ when Regex.IsMatch(verb, _strands) => version.Measures["not_recovered"].Value,
        _ when Regex.IsMatch(verb, _stalls) => version.BlockedLong,
        _ when Regex.IsMatch(verb, _catchesUp) => version.Measures["caught_up"].Value,
        _ => version.WithoutRebuild,
    };

    /// <summary>Only a replica that V2 gave up on is sure not to be a trial that the simulator cut off.</summary>
    private static bool IsFarWorse(Recount worse, Recount better) =>
        worse.Measures["losses"].Value - better.Measures["losses"].Value >= _wideGap
        || worse.GivenUp - better.Measures["not_recovered"].Value >= _wideGap || worse.BlockedFarLonger - better.BlockedLong >= _wideGap;

    private Recount? Named(string label) => versions.Values.FirstOrDefault(one => one.Label == label);

    private bool Shows(string row) => table.Columns.Any(column => column.Name == row && column.Heading is not null);

    /// <summary>Versions with the same flaw share a sentence.</summary>
    private bool SaysOf(Recount version, string flaw) =>
        Remarks.Exists(remark => Regex.IsMatch(remark, $"(^|, | and ){Regex.Escape(version.Label)}((, | and ).*)? {flaw}\\.$"));

    private IEnumerable<(bool Holds, string Fault)> TableRules()
    {
        yield return (table.Rows.Select(row => row.Version!).ToHashSet().SetEquals(versions.Keys), "a version has no column");
        foreach (var (row, (column, cell)) in table.Rows.SelectMany(row => table.Columns.Zip(row.Cells).Skip(1).Select(one => (row, one))))
        {
            var text = cell.Text.Replace('\u00a0', ' ');
            yield return (IsTrue(versions[row.Version!], column.Name, text), $"{column.Name} under {row.Version} is not {text}");
        }
    }

    /// <summary>Each version has a row as configured, with the shares of its stored rows.</summary>
    private IEnumerable<(bool Holds, string Fault)> RowRules()
    {
        foreach (var (name, version) in versions)
        {
            var row = file["rows"]!.AsArray().Single(one => (string?)one!["protocol"] == name && one["change"] is null)!;
            (string Key, double Counted)[] shares =
            [
                ("no_rebuild", version.WithoutRebuild), ("not_recovered", version.Measures["not_recovered"].Value),
                ("no_writes_over_a_minute", version.BlockedLong), ("losses", version.Measures["losses"].Value),
            ];
            foreach (var (key, counted) in shares.Where(share => row[share.Key] is not null))
            {
                yield return (Math.Abs((double)row[key]! - counted) < 1e-9, $"the row of {name} has {key} {row[key]}, not {counted}");
            }
        }
    }

    /// <summary>Every share is right, the larger comes first, and a wide gap in a severe harm leads.</summary>
    private IEnumerable<(bool Holds, string Fault)> HeadlineRules()
    {
        if (versions.Count == 1 || Answer.Contains("No replica ", StringComparison.Ordinal))
        {
            yield break;
        }

        var differing = $"^(?<label>.+?) {_verb} in {_share}, and (?<label>.+?) in {_share}$";
        var alike = $"^(?:(?<label>.+?) and (?<label>.+?) both|Both) {_verb} in {_share}$";
        var tied = $"^(?<label>.+?) {_verb} in {_share}, about as often as (?<label>.+?)(?<tie>)$";
        var withShares = Regex.Replace(WithoutPatch(Answer), _spared, "$1, and $2 in none.");
        withShares = Regex.Replace(withShares, "Neither (.+?) nor (.+?) recovers", "$1 and $2 both recover")
            .Replace("Neither recovers", "Both recover", StringComparison.Ordinal)
            .Replace("recover without a rebuild", "need no rebuild in 0 %", StringComparison.Ordinal);
        var sentences = withShares.TrimEnd('.').Split(". ").Skip(LacksEvidence ? 1 : 0)
            .Select(sentence => Regex.Match(sentence, $"{differing}|{alike}|{tied}")).Where(sentence => sentence.Success).ToList();
        var ofCopies = Regex.Match(Answer, _cheapCopies);
        var labels = sentences.Append(ofCopies).SelectMany(sentence => sentence.Groups["label"].Captures).Select(label => label.Value)
            .Distinct().ToList();
        if (labels.ConvertAll(Named) is not [{ } first, { } second])
        {
            yield return (false, "the headline is not about two versions");
            yield break;
        }

        var verbs = sentences.ConvertAll(sentence => sentence.Groups["verb"].Value);
        bool IsOfCatchups(string verb) => Regex.IsMatch(verb, $"{_catchesUp}|{_noRebuild}");
        yield return (verbs.Exists(IsOfCatchups) || ofCopies.Success, "the headline lacks the catch-up shares");
        if (ofCopies.Success)
        {
            var (copying, replaying) = (Named(ofCopies.Groups["label"].Captures[0].Value)!, Named(ofCopies.Groups["label"].Value)!);
            yield return (copying.WithoutRebuild < replaying.WithoutRebuild, $"{copying.Label} does not rebuild more often");
            yield return (copying.MeanRecoveryS < replaying.MeanRecoveryS, $"{copying.Label} does not recover sooner");
            yield return (ofCopies.Groups["sooner"].Value != ofCopies.Groups["later"].Value, "the two times read the same");
        }

        var leading = verbs.FirstOrDefault("needs no rebuild");
        var differInHarm = IsFarWorse(first, second) || IsFarWorse(second, first);
        yield return (!IsOfCatchups(leading) || !differInHarm, "the headline leaves out a harm");
        var bothLose = ShareOf(first, "loses writes") > 0 && ShareOf(second, "loses writes") > 0;
        yield return (!bothLose || Regex.IsMatch(leading, _loses), "the headline does not begin with the lost writes");
        foreach (var (sentence, verb) in sentences.Zip(verbs))
        {
            var named = sentence.Groups["label"].Captures.Select(label => label.Value).ToList() is [_, _] own ? own : labels;
            var texts = sentence.Groups["share"].Captures;
            var counted = named.ConvertAll(label => ShareOf(Named(label)!, verb));
            yield return (VerdictChecker.Reads("", texts[0].Value, counted[0]), $"the headline is wrong about {named[0]}: {counted[0]}");
            var holdsForSecond = sentence.Groups["tie"].Success
                ? counted.Max() <= _mostInTie * counted.Min()
                : VerdictChecker.Reads("", texts[^1].Value, counted[1]);
            yield return (holdsForSecond, $"the headline is wrong about {named[1]}: {counted[1]}");
            yield return (texts.Count == 1 || counted[0] > counted[1], $"the larger share does not come first: {sentence}");
        }
    }

    /// <summary>A broken promise is a row of the table, and a sentence in the file. So are stuck writes, in the file.</summary>
    private IEnumerable<(bool Holds, string Fault)> SafetyRules()
    {
        foreach (var version in versions.Values)
        {
            foreach (var (promise, row, words) in _promises)
            {
                var kept = version.Keeps(promise);
                yield return (kept is Kept.Yes or Kept.Undecided || Shows(row), $"the table has no row for {row}");
                foreach (var (how, flaw) in new[] { (Kept.No, $"can {words}"), (Kept.UnlessDiskDies, $"can {words} if a disk dies") })
                {
                    yield return (SaysOf(version, flaw) == (kept == how), $"the file is wrong on whether {version.Label} {flaw}");
                }
            }

            var saysVolume = SaysOf(version, "can overwrite the last replica and lose the volume");
            yield return (saysVolume == version.CanLoseVolume, $"the file is wrong on whether {version.Label} can lose the volume");
        }

        if (versions.TryGetValue((string?)file["verdict"]?["choice"] ?? "", out var choice))
        {
            var allLose = versions.Values.All(one => one.CanLose);
            yield return (allLose || !choice.CanLose, "the choice can lose writes, and another version cannot");
        }
    }

    private IEnumerable<(bool Holds, string Fault)> AdviceRules()
    {
        foreach (var advice in Advice)
        {
            var hasLabel = Regex.IsMatch(advice, "^(To tune [^:]+|To change the design|The step after [^:]+): ");
            yield return (hasLabel, $"the advice has no label: {advice}");

            // A design that the sweep did not run has no rows.
            var built = Named(Regex.Match(advice, "^(?:To change the design: build|The step after [^:]+:) (.+?), which").Groups[1].Value);
            yield return (built is null or { Flaws: [], LacksLease: false, CanLoseVolume: false }, "an unsafe version is to be built");
            var rival = Named(Regex.Match(advice, @"safer than (.+?)(,|\.( |$))").Groups[1].Value);
            yield return (rival is null or { Flaws: not [] }, "the design is called safer than a version without a flaw");
        }
    }

    private static bool IsTrue(Recount recount, string name, string text) => name switch
    {
        "safe" or "stays_out" => recount.Allows(name == "safe" ? "losses" : "leaks", text),
        "recovered" or "explicit" or "caught_up" when text == "–" => recount.Measures["caught_up"].Value == 1,
        "recovered" => VerdictChecker.Reads(name, text, 1 - recount.Measures["not_recovered"].Value),
        "explicit" => VerdictChecker.Reads(name, text, recount.Explicit),
        "otherwise" => text switch
        {
            "–" => recount.Measures["not_recovered"].Value < 0.001,
            "gives up" => recount.OftenEnds("failed"),
            "has no primary" => recount.OftenEnds("unavailable"),
            "is cut off" => recount.OftenEnds("stalled", "degraded", "unavailable", "event_budget"),
            _ => text is "stalls" or "refuses the copy" && recount.OftenEnds("stalled", "degraded"),
        },
        "one_primary" => text == recount.AnswerOn(Promise.TwoPrimaries) && (text != "yes" || !recount.LacksLease),
        "finds_primary" => text == recount.AnswerOn(Promise.NoPrimary),
        "test_losses" when text.StartsWith("none in ", StringComparison.Ordinal) =>
            recount.Measures[name].Value == 0 && text == FormattableString.Invariant($"none in {recount.Tested:#,0}"),
        _ when text is "cut off" or "not tested" => !double.IsFinite(recount.Measures[name].Value) || recount.OftenEnds("event_budget"),
        _ => VerdictChecker.Reads(name, text, recount.Measures[name].Value),
    };
}
