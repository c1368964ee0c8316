using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.Studies;

/// <summary>The table of V2's three main limits. It has the same rows and columns in every sweep.</summary>
internal sealed class LimitSlide(SweepFindings findings, List<JudgedLimit> limits)
{
    internal const string Name = "limits", NotComparable = "not comparable";

    private const double _columnPx = 170;

    private string Outages => $"{findings.Noun}s";

    internal DeckSlide Build()
    {
        List<ScoreCell> Plain(Func<JudgedLimit, string> text) => limits.ConvertAll(limit => new ScoreCell(text(limit), Rank.Between));
        ScoreLine LineOf(CostWords cost) => new(cost.Label, IsHeading: false, limits.ConvertAll(limit => CellOf(cost, limit.Effect)));
        List<ScoreLine> lines =
        [
            new("Verdict", IsHeading: true, Plain(limit => limit.Word + limit.Target)) { HasBoldCells = true },
            new($"{DisplayText.Capital(Outages)} affected", IsHeading: true, Plain(limit => ShareOf(limit.Effect))),
            new("of which recover later", IsHeading: false, Plain(limit => LaterShareOf(limit.Effect))),
            new("If affected: without the limit → with the config's limit", IsHeading: true, Cells: []),
            .. CostWords.All.Select(LineOf),
        ];
        var table = new ScoreTable(limits.ConvertAll(limit => limit.Heading), lines)
        {
            Signs = ("gain", "cost"),
            ColumnPx = _columnPx,
        };
        return new(Name, Title(), table, string.Join(' ', Notes()));
    }

    private static string ShareOf(LimitEffect effect) => effect switch
    {
        { Unjudged: LimitVerdict.NotJudged } => "–",
        { Affected: 0 } => "none",
        { Unjudged: null, FullDeviceShare: not null } => $"{NumberText.RarePercent(effect.AffectedShare)} if uncapped",
        _ => NumberText.RarePercent(effect.AffectedShare),
    };

    /// <summary>A mean that falls can hide many who wait longer.</summary>
    private static string LaterShareOf(LimitEffect effect) => effect.Unjudged is null ? NumberText.Percent(effect.LaterShare) : "–";

    private static ScoreCell CellOf(CostWords words, LimitEffect effect)
    {
        var cost = effect[words.Measure];
        if (effect.Unjudged is not null || cost.Impact == Impact.NotComparable)
        {
            return new(effect.Unjudged is null ? NotComparable : "–", Rank.Between);
        }

        string Side(MeanCost side, MeanCost other) => (IsRough(cost) && side.Mean > other.Mean ? "~" : "") + words.TextOf(side);
        var rank = cost.Impact switch
        {
            Impact.Better => Rank.Best,
            Impact.Worse => Rank.Worst,
            _ => Rank.Between,
        };
        return new(NumberText.FromTo(Side(cost.Without, cost.With), Side(cost.With, cost.Without)), rank);
    }

    private static bool IsRough(PairedCost cost) => cost is { IsUnsteady: true, Impact: not (Impact.Similar or Impact.NotComparable) };

    /// <summary>What the title says of the limits that share a verdict.</summary>
    private static string Say(List<JudgedLimit> alike)
    {
        var (first, nouns) = (alike[0], DisplayText.Listed(alike.Select(limit => limit.Noun)));
        var isOne = alike.Count == 1;
        return first.Verdict switch
        {
            _ when first.IsWanted => $"{first.Word} {nouns}{first.Target}",
            LimitVerdict.TradeOff => $"{nouns} {(isOne ? "is a trade-off" : "are trade-offs")}",
            LimitVerdict.OnlyCosts => $"{nouns} {(isOne ? "has" : "have")} only costs",
            LimitVerdict.NoClearEffect => $"{nouns} {(isOne ? "has" : "have")} no clear effect",
            LimitVerdict.TooRare => $"{nouns} {(isOne ? "is" : "are")} too rare to judge",
            _ => $"{nouns} {(isOne ? "is" : "are")} {first.Word}",
        };
    }

    private string Title()
    {
        var owned = DisplayText.Owned(findings.Limits!.Version, "limits");
        if (limits.TrueForAll(limit => limit.Verdict == LimitVerdict.NotReached))
        {
            return $"These {Outages} reach none of {owned}";
        }

        var verdicts = JudgedLimit.ByVerdict(limits).Select(Say);
        return $"{DisplayText.Capital(owned)}: {string.Join("; ", verdicts)}";
    }

    private IEnumerable<string> Notes()
    {
        var most = limits.Max(limit => limit.Effect.Studied);
        var upTo = limits.Exists(limit => limit.Effect.Studied < most) ? "up to " : "";
        yield return $"Sample: {upTo}{NumberText.Counted(most, findings.Noun)}.";
        var judged = limits.Select(limit => limit.Effect).Where(effect => effect.Unjudged is null).ToList();
        if (judged.Count > 0)
        {
            yield return "Times and sizes are means. Recovery covers cases that recover either way. Only clear differences are marked.";
        }

        if (judged.Max(effect => effect.FullDeviceShare) is { } share)
        {
            yield return $"With the cap, the device fills in {NumberText.RarePercent(share)}.";
        }

        if (judged.SelectMany(effect => effect.Costs).Any(IsRough))
        {
            yield return "~\u00a0A few cases decide this mean.";
        }

        if (limits.Exists(limit => limit.Verdict == LimitVerdict.Raise && !limit.Effect.Has(Impact.Worse)))
        {
            yield return "More retention is advised for a gain outside this table, such as fewer rebuilds.";
        }
    }
}
