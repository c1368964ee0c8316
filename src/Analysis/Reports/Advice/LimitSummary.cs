using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>Which of V2's limits a report shows, and in a few words what each saves and costs.</summary>
internal sealed class LimitSummary
{
    /// <summary>A single budget that affects a smaller share of the scenarios is only in the file, unless it should change.</summary>
    private const double _leastShare = 0.01;

    /// <summary>The title names at most this many savings.</summary>
    private const int _mostInTitle = 3;

    private readonly LimitStudy _study;

    public LimitSummary(LimitStudy study, List<LimitEffect> effects)
    {
        _study = study;
        Rows = effects.FindAll(effect => V2Limit.Groups.Contains(effect.Limit) || Matters(effect));
    }

    /// <summary>The three groups, and then the single limits that matter here.</summary>
    public List<LimitEffect> Rows { get; }

    public string Title
    {
        get
        {
            var owner = $"{_study.Version.Label}'s";
            var savings = Rows.Select(row => row.Main(Impact.Better)).OfType<PairedCost>().Where(cost => !cost.IsUnsteady);
            List<string> cuts = [.. savings.DistinctBy(cost => cost.Measure).Take(_mostInTitle).Select(CostWords.SayCut)];
            if (cuts.Count == 0)
            {
                return $"{owner} limits save nothing clear, and affect up to {NumberText.RarePercent(Rows.Max(row => row.AffectedShare))} "
                    + "of outages";
            }

            var subject = Rows is [var only] ? $"{only.Limit.Label} cuts" : "limits cut";
            return $"{owner} {subject} {DisplayText.Listed(cuts)}";
        }
    }

    /// <summary>Where the numbers come from.</summary>
    public string Origin
    {
        get
        {
            var most = Rows.Max(effect => effect.Studied);
            var upTo = Rows.Exists(effect => effect.Studied < most) ? "up to " : "";
            return $"{_study.Config.Name}: {upTo}{NumberText.Counted(most, "scenario")}.";
        }
    }

    public string Caption
    {
        get
        {
            const string Means = "Means over the outages that each limit affects, without it → with it.";
            return Rows.Max(row => row.FullDeviceShare) is { } share
                ? $"{Means} *\u00a0If there is no retention; with one, the device fills in {NumberText.RarePercent(share)} of outages."
                : Means;
        }
    }

    /// <summary>What each of the three groups saves most. A single saving leaves room for its cost. Null if there is no saving.</summary>
    public DeckSlide? Slide()
    {
        var groups = Rows.FindAll(effect => V2Limit.Groups.Contains(effect.Limit));
        var saving = groups.FindAll(effect => effect.Drawn(Impact.Better) is not null);
        if (saving.Count == 0)
        {
            return null;
        }

        var pairs = saving.ConvertAll(effect => CostWords.PairOf(effect.Limit, effect.Drawn(Impact.Better)!));
        var title = saving is [var only] ? TitleOf(only) : TitleOf(pairs);
        if (saving is [var single] && single.Drawn(Impact.Worse) is { } cost)
        {
            pairs.Add(CostWords.PairOf(single.Limit, cost));
        }

        var footnote = saving.Exists(effect => effect.Limit == V2Limit.FullDevice) ? " *\u00a0With no WAL cap." : "";
        var cases = saving.Count == 1
            ? $"Averages of the {NumberText.RarePercent(saving[0].AffectedShare)} of outages that hit it."
            : "Averages, if a limit is hit.";
        var line = $"{cases} {SayPrice(groups)}{footnote}";
        return new(LimitOverview.Name, title, new LimitBars(pairs), line) { FigureName = "limit-savings" };
    }

    /// <summary>A limit, with its value if the config has only one.</summary>
    public string LabelOf(V2Limit limit)
    {
        if (limit.Setting is { } setting && _study.Config.Specs.For(_study.Version)[setting] is ConstantSpec constant)
        {
            return $"{DisplayText.Capital(limit.Label)}: {LimitText.ValueOf(new(setting, constant.Value))}";
        }

        return NameOf(limit);
    }

    /// <summary>What the answer's advice does with a limit.</summary>
    public string AdviceOn(V2Limit limit) => _study.ChangesOf(limit) switch
    {
        [] => "keep",
        _ when limit == V2Limit.Abort => "keep, but allow more",
        [{ Value: double.PositiveInfinity }] => "remove",
        var changes => $"set to {LimitText.ValueOf(changes[0])}",
    };

    private static string NameOf(V2Limit limit) => limit switch
    {
        _ when limit == V2Limit.FullDevice => "Drop the replica on a full device*",
        _ when limit == V2Limit.Abort => "Abort a catch-up that does not gain",
        _ when limit == V2Limit.Grant => "A copy's WAL must fit",
        _ => DisplayText.Capital(limit.Label),
    };

    /// <summary>Every clear cost of any limit. One that helps on average can still delay many recoveries.</summary>
    private static string SayPrice(List<LimitEffect> effects)
    {
        var worse = effects.SelectMany(effect => effect.Costs).Where(cost => cost.Impact == Impact.Worse);
        List<string> prices = [.. CostWords.All.Intersect(worse.Select(CostWords.Of)).Reverse().Select(cost => cost.More)];
        if (effects.Where(effect => effect.DelaysMany).MaxBy(effect => effect.LaterShare) is { } slowest)
        {
            prices.Remove(CostWords.Of(Measure.CompletedRecovery).More);
            prices.Add($"{(effects.Count > 1 ? "up to " : "")}{NumberText.Percent(slowest.LaterShare)} recover more slowly");
        }

        return prices.Count == 0 ? "No cost is clear." : $"The price: {string.Join("; ", prices)}.";
    }

    private string TitleOf(LimitEffect only)
    {
        var limit = only.Limit == V2Limit.Retention ? "retention" : "limit";
        var cost = only.Drawn(Impact.Worse) is { } worse ? $", at the cost of {CostWords.Of(worse).More}" : "";
        return $"{_study.Version.Label}'s {limit} cuts {CostWords.SayCut(only.Drawn(Impact.Better)!)}{cost}";
    }

    private string TitleOf(List<LimitPair> savings)
    {
        // The whole tenths that every pair exceeds.
        var leastCut = savings.Min(pair => 1 - (pair.With.Size / pair.Without.Size));
        var tenths = Math.Ceiling(10 * leastCut) - 1;
        var amount = tenths > 0 && !savings.Exists(pair => pair.IsOfEndless) ? $" by over {NumberText.Percent(tenths / 10)}" : "";
        var costs = DisplayText.Listed(savings.Select(pair => pair.Cost).Distinct());
        return $"{_study.Version.Label} needs these {(savings.Count == 2 ? "two" : "three")} limits: they cut {costs}{amount}";
    }

    private bool Matters(LimitEffect effect)
    {
        var isClear = effect.Main(Impact.Better) is not null || effect.Main(Impact.Worse) is not null;
        return _study.ChangesOf(effect.Limit).Count > 0 || (isClear && effect.AffectedShare >= _leastShare);
    }
}
