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
            var owner = $"{_study.Version.Label}'s";
            var savings = Rows.Select(row => row.Main(Impact.Better)).OfType<PairedCost>().Where(cost => !cost.IsUnsteady);
            List<string> cuts = [.. savings.DistinctBy(cost => cost.Kind).Take(_mostInTitle).Select(CostWords.SayCut)];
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

    /// <summary>The three groups in a few words. Null if none of them clearly saves or costs anything.</summary>
    public DeckSlide? Slide()
    {
        var groups = Rows.FindAll(effect => V2Limit.Groups.Contains(effect.Limit));
        if (groups.TrueForAll(effect => effect.Main(Impact.Better) is null && effect.Main(Impact.Worse) is null))
        {
            return null;
        }

        string[] RowOf(LimitEffect effect) => [NameOf(effect.Limit), CostWords.SaySaving(effect), CostWords.SayCost(effect)];
        var footnote = groups.Exists(effect => effect.Limit == V2Limit.FullDevice) ? " *\u00a0If there is no retention." : "";
        var table = new WordTable(["limit", "saves", "costs"], groups.ConvertAll(RowOf));
        return new(LimitOverview.Name, TitleOf(groups), table, $"Without the limit → with it, in the outages that reach it.{footnote}");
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

    /// <summary>A single saving leaves room for its numbers.</summary>
    private string TitleOf(List<LimitEffect> groups)
    {
        var owner = $"{_study.Version.Label}'s";
        var saving = groups.FindAll(effect => effect.Main(Impact.Better) is not null);
        if (saving is [var only] && only.Main(Impact.Better) is { IsUnsteady: false } cut)
        {
            var cost = only.Main(Impact.Worse) is { } worse ? $", at the cost of {CostWords.Of(worse).More}" : "";
            return $"{owner} {(only.Limit == V2Limit.Retention ? "retention" : "limit")} cuts {CostWords.SayCut(cut)}{cost}";
        }
        var caps = DisplayText.Listed(saving.Select(CostWords.SayCapped).OfType<string>().Distinct());
        return saving.Count switch
        {
            0 => $"{owner} limits save nothing clear here, but have a cost",
            1 => $"{owner} limits cap {caps}",
            _ => $"{owner} {(saving.Count == 2 ? "two" : "three")} limits cap {caps}",
        };
    }

    private bool Matters(LimitEffect effect)
    {
        var isClear = effect.Main(Impact.Better) is not null || effect.Main(Impact.Worse) is not null;
        return _study.ChangesOf(effect.Limit).Count > 0 || (isClear && effect.AffectedShare >= _leastShare);
    }
}
