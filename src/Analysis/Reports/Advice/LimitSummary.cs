using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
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
            var savings = Rows.Select(row => row.Main(Impact.Better)).OfType<PairedCost>().Where(cost => !cost.IsUnsteady);
            List<string> cuts = [.. savings.DistinctBy(cost => cost.Measure).Take(_mostInTitle).Select(CostWords.SayCut)];
            var limits = DisplayText.Owned(_study.Version, "limits");
            var most = NumberText.RarePercent(Rows.Max(row => row.AffectedShare));
            return cuts.Count > 0
                ? $"Where they are hit, {limits} cut {DisplayText.Listed(cuts)}"
                : $"{DisplayText.Capital(limits)} save nothing clear, and affect up to {most} of outages";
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

    /// <summary>Always all three groups, each with its main saving and its main cost. Null if the sweep reaches none of them.</summary>
    public DeckSlide? Slide()
    {
        var reached = Rows.FindAll(effect => V2Limit.Groups.Contains(effect.Limit));
        if (reached.Count == 0)
        {
            return null;
        }

        LimitRow RowOf(V2Limit limit) => reached.Find(effect => effect.Limit == limit) is { } effect
            ? new(ActionOf(limit).Order, ShareOf(effect), [SavingOf(effect), CostOf(effect)])
            : new(ActionOf(limit).Order, limit == V2Limit.FullDevice ? "rarely hit if capped" : "rarely or never hit", Pairs: []);
        var title = TitleOf(reached.OrderBy(effect => effect.Drawn(Impact.Better) is null).First());
        var picture = new LimitBars([.. V2Limit.Groups.Select(RowOf)]);
        return new(LimitOverview.Name, title, picture, "Means of the affected cases.") { FigureName = "limit-savings" };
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

    private static (string Order, string Noun) ActionOf(V2Limit limit) => limit switch
    {
        _ when limit == V2Limit.Retention => ("Cap the WAL", "WAL cap"),
        _ when limit == V2Limit.FullDevice => ("Drop on a full device", "rule for a full device"),
        _ => ("Abort a slow replay", "abort of slow replays"),
    };

    /// <summary>V2's cap rarely lets the device fill, so that limit is judged without the cap.</summary>
    private static string ShareOf(LimitEffect effect)
    {
        var share = NumberText.RarePercent(effect.AffectedShare);
        return effect.Limit == V2Limit.FullDevice ? $"{share} if uncapped" : $"affects {share}";
    }

    /// <summary>A mean that a few scenarios decide gets no bars.</summary>
    private static LimitPair SavingOf(LimitEffect effect) => effect.Drawn(Impact.Better) is { } saving
        ? CostWords.PairOf(saving)
        : new(effect.OnSlide(Impact.Better) is [var unsteady, ..] ? CostWords.Of(unsteady).Less : "nothing clear");

    /// <summary>The main cost, with the next one in words. A limit that helps on average can still delay many recoveries.</summary>
    private static LimitPair CostOf(LimitEffect effect)
    {
        var costs = effect.OnSlide(Impact.Worse);
        if (effect.Drawn(Impact.Worse) is not { } main)
        {
            var unsteady = costs.Count > 0 ? CostWords.Of(costs[0]).More : "nothing clear";
            return new(effect.DelaysMany ? SayDelays(effect) : unsteady);
        }

        var next = costs.Find(cost => cost != main);
        return CostWords.PairOf(main) with { Also = next is null ? "" : $"and {CostWords.SayBriefly(next)}" };
    }

    private static string SayDelays(LimitEffect effect) => $"{NumberText.Percent(effect.LaterShare)} recover more slowly";

    private string TitleOf(LimitEffect effect)
    {
        var limit = DisplayText.Capital(DisplayText.Owned(_study.Version, ActionOf(effect.Limit).Noun));
        var saving = effect.OnSlide(Impact.Better) switch
        {
            _ when effect.Drawn(Impact.Better) is { } cut => $"cuts their {CostWords.SayCut(cut)}",
            [var unsteady, ..] => $"means {CostWords.Of(unsteady).Less}",
            _ => "saves nothing clear",
        };
        var cost = effect switch
        {
            _ when effect.Drawn(Impact.Worse) is { } worse => $", but means {CostWords.Of(worse).More}",
            { DelaysMany: true } => $", but {SayDelays(effect)}",
            _ when effect.OnSlide(Impact.Worse) is [var unsteady, ..] => $", but means {CostWords.Of(unsteady).More}",
            _ => "",
        };
        var share = NumberText.RarePercent(effect.AffectedShare);
        return $"{limit} affects {share} of {SweepFindings.NounOf(_study.Config)}s. It {saving}{cost}";
    }

    private bool Matters(LimitEffect effect)
    {
        var isClear = effect.Main(Impact.Better) is not null || effect.Main(Impact.Worse) is not null;
        return _study.ChangesOf(effect.Limit).Count > 0 || (isClear && effect.AffectedShare >= _leastShare);
    }
}
