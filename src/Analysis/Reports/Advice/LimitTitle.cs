using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>The title of the chart of all limits: what they save, their common price, and which ones the verdicts would change.</summary>
internal sealed class LimitTitle(ProtocolVersion version, List<LimitEffect> effects, Func<LimitEffect, LimitFinding> verdictOn)
{
    private const int _mostNamed = 2;

    private static readonly string[] _numbers = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

    /// <summary>By <see cref="CostKind"/>.</summary>
    private static readonly string[] _costNouns = ["downtime", "WAL", "traffic", "recovery time", "failed recoveries"];

    private readonly List<LimitEffect> _saving = effects.FindAll(effect => Has(effect, Impact.Better));

    public string Text
    {
        get
        {
            var (faulty, fault) = FindFault();
            var text = (_saving.Count, faulty.Count) switch
            {
                (0, 0) => Summary(effects, $"bring{Ending(effects)} no clear gain", "and"),
                (0, _) => Summary(faulty, fault, "and"),
                (_, 0) => Summary(_saving, Savings(), "but"),
                _ => $"{Summary(_saving, Savings(), "but")}; {Others(faulty)} {fault}",
            };
            return effects.Count == 1 ? $"Where it applies,\u00a0{text}" : DisplayText.Capital(text);
        }
    }

    private static bool Has(LimitEffect effect, Impact impact) => effect.Costs.Exists(cost => cost.Impact == impact);

    private static string Ending(List<LimitEffect> subjects) => subjects.Count == 1 ? "s" : "";

    private static string InWords(int count) => count < _numbers.Length ? _numbers[count] : $"{count}";

    private static string NounOf(LimitEffect effect) => effect.Limit switch
    {
        var limit when limit == V2Limit.Retention => "retention limit",
        var limit when limit == V2Limit.Grant => "rule that a copy must fit",
        var limit when limit == V2Limit.FullDevice => "rule for a full device",
        var limit => limit.Label,
    };

    private static string Others(List<LimitEffect> some) =>
        some is [var only] ? $"the {NounOf(only)}" : $"{InWords(some.Count)} other limits";

    /// <summary>Of the limits that only cost, those with the gravest verdict. A limit that we would keep is never among them.</summary>
    private (List<LimitEffect> Limits, string Fault) FindFault()
    {
        var costly = effects.Except(_saving).Where(effect => Has(effect, Impact.Worse)).ToList();
        var removed = costly.FindAll(effect => verdictOn(effect).Move is { Value: double.PositiveInfinity });
        if (removed.Count > 0)
        {
            return (removed, "should go");
        }

        var low = costly.FindAll(effect => verdictOn(effect).Advice == LimitAdvice.Raise);
        var moved = low.Count > 0 ? low : costly.FindAll(effect => verdictOn(effect).Advice == LimitAdvice.Lower);
        return (moved, $"{(moved.Count == 1 ? "is" : "are")} too {(low.Count > 0 ? "low" : "high")}");
    }

    private string Savings()
    {
        var kinds = Enum.GetValues<CostKind>().Where(kind => _saving.Exists(effect => effect[kind].Impact == Impact.Better));
        var nouns = DisplayText.Listed(kinds.Select(kind => _costNouns[(int)kind]));
        nouns = _saving.Count > 1 ? nouns.Replace(" and ", " or ", StringComparison.Ordinal) : nouns;

        // A title breaks after a comma if it can, which would tear the list apart.
        return $"cut{Ending(_saving)} {nouns.Replace(", ", ",\u00a0", StringComparison.Ordinal)}";
    }

    /// <summary>Such as "three of V2's limits cut WAL, but strand replicas".</summary>
    private string Summary(List<LimitEffect> subjects, string finding, string conjunction)
    {
        var isNamed = subjects.Count == 1 || (_saving.Count == 0 && subjects.Count <= _mostNamed);
        var subject = isNamed
            ? $"{version.Label}'s {DisplayText.Listed(subjects.Select(NounOf))}"
            : $"{InWords(subjects.Count)} of {version.Label}'s limits";
        return PriceOf(subjects) is { } price ? $"{subject} {finding}, {conjunction} {price}" : $"{subject} {finding}";
    }

    private static string? PriceOf(List<LimitEffect> subjects)
    {
        int CountCosting(CostKind kind) => subjects.Count(effect => effect[kind].Impact == Impact.Worse);
        var stranding = CountCosting(CostKind.NotRecovered);
        if (2 * stranding > subjects.Count)
        {
            return stranding == subjects.Count ? $"strand{Ending(subjects)} replicas" : "most strand replicas";
        }

        return CountCosting(CostKind.RecoveryS) == subjects.Count ? $"slow{Ending(subjects)} recovery" : null;
    }
}
