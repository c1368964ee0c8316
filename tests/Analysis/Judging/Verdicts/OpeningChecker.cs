using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Analysis.Checking;

namespace WalSweep.Tests.Analysis.Verdicts;

/// <summary>Holds an answer's sentences and table against each version's <see cref="Recount"/>. It uses no code of the report.</summary>
internal sealed class OpeningChecker(JsonNode file, ReportTable table, Dictionary<string, Recount> versions)
{
    private const string _catchesUp = "catches up", _noRebuild = "catches up with no later rebuild";
    private const string _loses = "loses writes", _recovers = "recovers its replicas", _blocks = "blocks writes for over a minute";
    private const string _share = @"[<>]?[\d.]+ %";

    /// <summary>A gap of this size is clear in any sweep that is large enough for an answer.</summary>
    private const double _wideGap = 0.3;

    private static readonly string[] _harms = [_loses, _recovers, _blocks];

    private static readonly (string Measure, string Gain, string Price)[] _words =
    [
        ("losses", "writes less often", "writes more often"), ("leaks", "back less often", "back more often"),
        ("not_recovered", "fewer replicas unrecovered", "more replicas unrecovered"),
        ("recovery_s_median", "recovers faster", "recovers more slowly"),
        ("recovery_s_p99", "shorter p99 recovery time", "longer p99 recovery time"),
        ("blocked_s_mean", "for less time", "writes longer"), ("without_writes_s_mean", "less downtime", "more downtime"),
        ("writes_stuck", "stuck less often", "stuck more often"),
        ("caught_up", "up more often", "up less often"), (Recount.Wal, "less WAL", "more WAL"),
    ];

    private static readonly (Promise Promise, string Row, string Words)[] _promises =
    [
        (Promise.Lost, "safe", "lose acknowledged writes"), (Promise.CameBack, "stays_out", "bring discarded writes back"),
        (Promise.TwoPrimaries, "one_primary", "have two primaries at once"),
        (Promise.NoPrimary, "finds_primary", "be left without a primary"),
    ];

    private string[] Headline => ((string)file["answer"]!).TrimEnd('.').Split(". ");

    private List<string> Remarks => [.. file["remarks"]!.AsArray().GetValues<string>()];

    private List<string> Advice => [.. file["recommendations"]!.AsArray().GetValues<string>()];

    private List<string> Sentences => [.. Headline.Select(sentence => $"{sentence}."), .. Remarks];

    private bool ComparesVersions => (string?)file["question"] == "Which version should we build?";

    private bool LacksEvidence => Regex.IsMatch(Headline[0], "^(Raise|Too few) ");

    public IEnumerable<string> Faults() =>
        new[] { FormRules(), HeadlineRules(), SafetyRules(), ChoiceRules(), AdviceRules() }
            .SelectMany(rules => rules).Where(rule => !rule.Holds).Select(rule => rule.Fault);

    private static double ShareOf(Recount version, string verb) => verb switch
    {
        _loses => version.Measures["losses"].Value,
        _recovers => 1 - version.Measures["not_recovered"].Value,
        _blocks => version.BlockedLong,
        _catchesUp => version.Measures["caught_up"].Value,
        _ => version.WithoutRebuild,
    };

    private static bool IsWideGap(Recount better, Recount worse, string verb) => verb switch
    {
        _loses => ShareOf(worse, verb) - ShareOf(better, verb) >= _wideGap,

        // Only a replica that V2 gave up on is sure not to be a trial that the simulator cut off.
        _recovers => worse.GivenUp - better.Measures["not_recovered"].Value >= _wideGap,
        _ => worse.BlockedFarLonger - better.BlockedLong >= _wideGap,
    };

    private Recount? Named(string label) => versions.Values.FirstOrDefault(one => one.Label == label);

    private bool Mentions(string pattern) => Sentences.Exists(sentence => Regex.IsMatch(sentence, pattern));

    private bool Shows(string row) => table.Columns.Any(column => column.Name == row && column.Heading is not null);

    /// <summary>Versions with the same flaw share a sentence.</summary>
    private bool SaysOf(Recount version, string flaw) =>
        Mentions($"(^|, | and ){Regex.Escape(version.Label)}((, | and ).*)? {flaw}\\.$");

    private IEnumerable<(bool Holds, string Fault)> FormRules()
    {
        var causes = Sentences.Concat(Advice).Where(sentence => Regex.IsMatch(sentence, @"\bis (no )?safer|safer than|comes from"));
        yield return (!causes.Any(), "a sentence names a cause, or calls a version safer");
        yield return (table.Rows.Select(row => row.Version!).ToHashSet().SetEquals(versions.Keys), "a version has no column");
        yield return (table.Columns.Any(column => column.Name == Recount.Wal), "the table has no row for the WAL");
        var modes = versions.Values.First().Modes;
        foreach (var mode in modes is [_] || modes.Contains(Recount.BestEffort) ? modes : [])
        {
            yield return (table.Columns[0].Heading == $"Under {mode}" || Mentions(mode), $"{mode} is not named");
        }

        foreach (var (row, (column, cell)) in table.Rows.SelectMany(row => table.Columns.Zip(row.Cells).Skip(1).Select(one => (row, one))))
        {
            var text = cell.Text.Replace('\u00a0', ' ');
            var isTrue = column is { Name: "no_rebuild", Heading: null } || IsTrue(versions[row.Version!], column.Name, text);
            yield return (isTrue, $"{column.Name} under {row.Version} is not {text}");
        }
    }

    /// <summary>After at most one warning come the catch-up shares, and then those of each harm in which the same two differ.</summary>
    private IEnumerable<(bool Holds, string Fault)> HeadlineRules()
    {
        if (!ComparesVersions && !(LacksEvidence && Headline.Length > 1))
        {
            yield break;
        }

        var saysAllLose = Regex.IsMatch(Headline[0], "(every version|Each of these versions) can lose acknowledged writes$");
        var allLose = versions.Values.All(one => one.CanLose);
        yield return (LacksEvidence || saysAllLose == allLose, "the warning that every version can lose writes is wrong");

        var form = $"^(?:Under .+?, )?(?<label>.+?) (?<verb>{_catchesUp}|{_noRebuild}|{string.Join('|', _harms)}) "
            + $"in (?<share>{_share}) of scenarios, and (?<label>.+?) in (?<share>{_share})$";
        var sentences = Headline.Skip(LacksEvidence || saysAllLose ? 1 : 0).Select(sentence => Regex.Match(sentence, form)).ToList();
        var verbs = sentences.ConvertAll(sentence => sentence.Groups["verb"].Value);
        yield return (verbs is [_catchesUp or _noRebuild, ..], "the headline lacks the catch-up shares");
        yield return (verbs.Skip(1).SequenceEqual(_harms.Intersect(verbs)), "the headline does not have the fixed form");

        var labels = sentences.SelectMany(sentence => sentence.Groups["label"].Captures).Select(label => label.Value).Distinct();
        if (labels.Select(Named).ToList() is not [{ } first, { } second])
        {
            yield return (false, "the headline is not about two versions");
            yield break;
        }

        foreach (var rule in sentences.Where(sentence => sentence.Success).SelectMany(ShareRules))
        {
            yield return rule;
        }

        foreach (var verb in LacksEvidence ? [] : _harms.Except(verbs))
        {
            yield return (!IsWideGap(first, second, verb) && !IsWideGap(second, first, verb), $"the headline leaves out who {verb}");
        }
    }

    private IEnumerable<(bool Holds, string Fault)> ShareRules(Match sentence)
    {
        var verb = sentence.Groups["verb"].Value;
        var counted = sentence.Groups["label"].Captures.Select(label => ShareOf(Named(label.Value)!, verb)).ToList();
        foreach (var (label, text, share) in sentence.Groups["label"].Captures.Zip(sentence.Groups["share"].Captures, counted))
        {
            yield return (VerdictChecker.Reads("", text.Value, share), $"the headline is wrong about {label}: it {verb} in {share}");
        }

        var lead = counted[0] - counted[1];
        yield return (_harms.Contains(verb) ? lead > 0 : lead >= 0, $"the larger share does not come first: {sentence}");
    }

    /// <summary>A broken promise and stuck writes are rows of the table, and sentences in the file.</summary>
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

            var stuck = table.Columns.Select(column => column.Name).Single(name => name.EndsWith("writes_stuck", StringComparison.Ordinal));
            var share = version.Measures[stuck].Value;
            var start = $"{version.Label} leaves writes stuck in ";
            var said = Remarks.Find(remark => remark.StartsWith(start, StringComparison.Ordinal))?[start.Length..];
            yield return (!(share > 0) || Shows(stuck), "the table has no row for stuck writes");
            yield return (said is null ? !(share > 0) : VerdictChecker.Reads("", said, share), $"{start}{share}, not in {said}");
        }
    }

    private IEnumerable<(bool Holds, string Fault)> ChoiceRules()
    {
        if (!LacksEvidence && versions.TryGetValue((string?)file["verdict"]?["choice"] ?? "", out var choice))
        {
            var allLose = versions.Values.All(one => one.CanLose);
            yield return (allLose || !choice.CanLose, "the choice can lose writes, and another version cannot");
        }
    }

    private IEnumerable<(bool Holds, string Fault)> AdviceRules()
    {
        foreach (var advice in Advice)
        {
            yield return (Regex.IsMatch(advice, "^To (tune [^:]+|change the design): "), $"the advice has no label: {advice}");

            // A design that the sweep did not run has no rows.
            if (Named(Regex.Match(advice, @"^To change the design: build (.+?)\.( |$)").Groups[1].Value) is not { } built)
            {
                continue;
            }

            yield return (built.Flaws.Count == 0 && !built.LacksLease && !built.CanLoseVolume, "an unsafe version is to be built");
            foreach (var rule in versions.Values.SelectMany(rival => ReasonRules(advice, built, rival)))
            {
                yield return rule;
            }
        }
    }

    /// <summary>Each gain and price that the advice names against a rival has the numbers of the rows.</summary>
    private static IEnumerable<(bool Holds, string Fault)> ReasonRules(string advice, Recount built, Recount rival)
    {
        var than = $"than {Regex.Escape(rival.Label)}";
        var keepsMore = rival.Flaws.Except(built.Flaws).Any() || rival.CanLoseVolume;
        yield return (!Regex.IsMatch(advice, $@"more of the safety promises {than}\.( |$)") || keepsMore, "it keeps no more promises");

        var later = Regex.Match(advice, $@"recovers clearly (sooner|later) {than} in ({_share}) of the scenarios \(\w+ in ({_share})\)");
        if (later.Success)
        {
            var (slower, faster) = later.Groups[1].Value == "later" ? (built, rival) : (rival, built);
            var isTrue = VerdictChecker.Reads("", later.Groups[2].Value, slower.LaterThan(faster))
                && VerdictChecker.Reads("", later.Groups[3].Value, faster.LaterThan(slower));
            yield return (isTrue, $"the rows contradict \"{later}\"");
        }

        foreach (var (measure, gain, price) in _words)
        {
            var clause = Regex.Match(advice, $@"({gain}|{price}) {than}( if the primary fails too)? \((.+?) vs (.+?)\)");
            if (clause.Success)
            {
                var name = clause.Groups[2].Success ? $"test_{measure}" : measure;
                var pointsRight = (clause.Groups[1].Value == price) == (built.Behind(rival, name) > 0);
                var isTrue = pointsRight && IsValue(built, name, clause.Groups[3].Value) && IsValue(rival, name, clause.Groups[4].Value);
                yield return (isTrue, $"the rows contradict \"{clause}\"");
            }
        }
    }

    private static bool IsValue(Recount recount, string name, string text) => text.Contains("never", StringComparison.Ordinal)
        ? !double.IsFinite(recount.Measures[name].Value)
        : VerdictChecker.Reads(name, text, recount.Measures[name].Value);

    private static bool IsTrue(Recount recount, string name, string text) => name switch
    {
        "safe" or "stays_out" => recount.Allows(name == "safe" ? "losses" : "leaks", text),
        "recovered" => VerdictChecker.Reads(name, text, 1 - recount.Measures["not_recovered"].Value),
        "explicit" => VerdictChecker.Reads(name, text, recount.Explicit),
        "no_rebuild" => VerdictChecker.Reads(name, text, recount.WithoutRebuild),
        "blocked_long" => VerdictChecker.Reads(name, text, recount.BlockedLong),
        "recovery_s_mean" when text == "–" =>
            double.IsNaN(recount.MeanRecoveryS) || recount.Measures["recovery_s_median"].Value is double.PositiveInfinity,
        "recovery_s_mean" => VerdictChecker.Reads(name, text, recount.MeanRecoveryS),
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
        _ when text is "never" or "cut off" or "not tested" or "–" =>
            !double.IsFinite(recount.Measures[name].Value) || recount.OftenEnds("event_budget"),
        _ => VerdictChecker.Reads(name, text, recount.Measures[name].Value),
    };
}
