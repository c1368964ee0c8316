using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace WalSweep.Tests.Analysis.Verdicts;

/// <summary>Holds an opening's headline and table against each version's <see cref="Recount"/>. It uses no code of the report.</summary>
internal sealed class OpeningChecker(JsonNode file, ReportTable table, Dictionary<string, Recount> versions)
{
    private const string _later = "clearly_later";

    private static readonly (string Measure, string Gain, string Price)[] _words =
    [
        ("losses", "writes less often", "writes more often"), ("leaks", "back less often", "back more often"),
        ("not_recovered", "fewer replicas", "more replicas"), ("recovery_s_median", "faster", "more slowly"),
        (_later, "recovers sooner", "recovers later"), ("recovery_s_p99", "shorter p99", "longer p99"),
        ("blocked_s_mean", "for less time", "writes longer"), ("without_writes_s_mean", "less downtime", "more downtime"),
        ("writes_stuck", "stuck less often", "stuck more often"),
        ("caught_up", "up more often", "up less often"), (Recount.Wal, "less WAL", "more WAL"),
    ];

    private string[] Headline => ((string)file["answer"]!).Split(". ");

    /// <summary>The sentence on safety.</summary>
    private string Answer => Headline[^1];

    private List<string> Sentences => [Answer, .. file["remarks"]!.AsArray().GetValues<string>()];

    public IEnumerable<string> Faults() =>
        FormRules().Concat(LeadRules()).Concat(ClaimRules()).Where(rule => !rule.Holds).Select(rule => rule.Fault);

    private bool Says(string pattern) => Regex.IsMatch(Answer, pattern);

    private bool Mentions(string pattern) => Sentences.Exists(sentence => Regex.IsMatch(sentence, pattern));

    private IEnumerable<(bool Holds, string Fault)> FormRules()
    {
        yield return (Answer.Split(' ').Length <= 14 && Headline.Length <= 3, "the headline is not one short sentence");
        var others = Sentences.Count(sentence => !sentence.Contains("To keep writing", StringComparison.Ordinal));
        yield return (others <= 3, "more than two warnings besides one on stopped writes");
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

    /// <summary>Both numbers of the first sentence are those of the rows.</summary>
    private IEnumerable<(bool Holds, string Fault)> LeadRules()
    {
        if (Headline is not [var lead, _, ..] || lead.Contains("hardly differ", StringComparison.Ordinal))
        {
            yield break;
        }

        var times = Regex.Match(lead, "^(?<label>.+) recovers in (?<time>.+) on average, and (?<label>.+) in (?<time>.+)$");
        if (times.Success)
        {
            foreach (var (label, time) in times.Groups["label"].Captures.Zip(times.Groups["time"].Captures))
            {
                var version = versions.Values.First(one => one.Label == label.Value);
                yield return (IsTrue(version, "recovery_s_mean", time.Value), $"{label} does not recover in {time}");
            }

            yield break;
        }

        const string Share = @"(every|all|none|no|[<>]?[\d.]+ %)";
        const string Form = $"^(?:Under .+?, )?(.+?) (loses|recovers|blocks|catches|avoids) .*?in {Share} .*, and (.+?) in {Share}$";
        var parts = Regex.Match(lead, Form).Groups;
        foreach (var (label, text) in new[] { (parts[1].Value, parts[3].Value), (parts[4].Value, parts[5].Value) })
        {
            var own = versions.Values.FirstOrDefault(one => one.Label == label);
            var counted = parts[2].Value switch
            {
                "loses" => own?.Measures["losses"].Value,
                "recovers" => 1 - own?.Measures["not_recovered"].Value,
                "catches" => own?.Measures["caught_up"].Value,
                "blocks" => own?.BlockedLong,
                _ => own?.WithoutRebuild,
            } ?? double.NaN;
            var holds = text is "every" or "all" ? counted == 1 : text is "no" ? counted == 0 : VerdictChecker.Reads("", text, counted);
            yield return (holds, $"the first sentence is wrong about {label}: the rows give {counted}");
        }
    }

    private IEnumerable<(bool Holds, string Fault)> ClaimRules()
    {
        if (!versions.TryGetValue((string?)(file["versions"] ?? file["verdict"])?["choice"] ?? "", out var choice) || Says("^Raise "))
        {
            yield break;
        }

        var (allLose, stranded) = (versions.Values.All(one => one.CanLose), choice.Measures["not_recovered"].Value);
        yield return (allLose || !choice.CanLose, "the choice can lose writes, and another version cannot");
        yield return (Says(allLose ? "every version can lose" : $"^(Build )?{Regex.Escape(choice.Label)}[: ]"),
            "the subject is wrong");
        yield return (!Says("^Build") || (choice.Flaws.Count == 0 && !choice.LacksLease), "an unsafe version is to be built");
        var least = Says("(all|most) replicas") ? 0.5 : Says("many replicas") ? 0.2 : Says("some replicas") ? 0.01 : 0;
        yield return (stranded >= least, "fewer replicas are unrecovered");
        if (versions.Values.FirstOrDefault(one => Says($@"(than|as safe as) {Regex.Escape(one.Label)}(, but| and |\.$)")) is not { } rival)
        {
            yield return (allLose || Says("not safe either|^Build V2 recommended"), "the headline names no rival");
            yield break;
        }

        var isSafer = rival.Flaws.Except(choice.Flaws).Any() || (rival.CanLoseVolume && !choice.CanLoseVolume);
        yield return (!Says("is safer") || isSafer, "the choice is not safer");
        foreach (var (measure, gain, price) in _words)
        {
            var shown = table.Columns.Select(column => column.Name.StartsWith(_later, StringComparison.Ordinal) ? _later : column.Name)
                .Append("not_recovered").Intersect([measure, $"test_{measure}"]).Select(name => choice.Behind(rival, name));
            yield return (!Says(gain) || shown.Any(gap => gap < 0), $"no row shows a gain in {measure}");
            yield return (!Says(price) || shown.Any(gap => gap > 0), $"no row shows a price in {measure}");
        }
    }

    private bool IsTrue(Recount recount, string name, string text) => name switch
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
        Recount.TwoPrimaries => text == (recount.LacksLease ? "yes" : "no"),
        _ when name.Split($"{_later}_") is [_, var rival] =>
            versions[rival] == recount ? text == "–" : VerdictChecker.Reads(_later, text, recount.LaterThan(versions[rival])),
        "test_losses" or "test_leaks" when text.StartsWith("none in ", StringComparison.Ordinal) =>
            recount.Measures[name].Value == 0 && text == FormattableString.Invariant($"none in {recount.Tested:#,0}"),
        _ when text is "never" or "cut off" or "not tested" or "–" =>
            !double.IsFinite(recount.Measures[name].Value) || recount.OftenEnds("event_budget"),
        _ => VerdictChecker.Reads(name, text, recount.Measures[name].Value),
    };
}
