using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>V2's limits in the page's chart and its file: every cost with each limit and without it.</summary>
internal sealed class LimitOverview(LimitStudy study, List<LimitEffect> effects)
{
    internal const string Name = "limits";

    private const string _guide =
        "The upper bar is with the limit (green: better, orange: worse), and the lower one without it. "
        + "Shares run to 100 %, and every other pair has its own scale.";

    private const string _notComparable = "not comparable";

    /// <summary>The rows, and their shorter form for a slide.</summary>
    internal LimitSummary Summary { get; } = new(study, effects);

    internal IEnumerable<string> Notes
    {
        get
        {
            yield return $"{Summary.Origin} {Summary.Caption}";
            foreach (var effect in Summary.Rows.Where(effect => CostWords.SayLater(effect) is not null))
            {
                yield return $"{Summary.LabelOf(effect.Limit)}: {CostWords.SayLater(effect)}.";
            }

            var costs = Summary.Rows.SelectMany(effect => effect.Costs).ToList();
            if (costs.Exists(cost => cost is { Impact: Impact.Unclear, IsUnsteady: false }))
            {
                yield return "Two grey bars show no clear effect.";
            }

            if (costs.Exists(cost => cost is { Impact: Impact.Unclear or Impact.Better or Impact.Worse, IsUnsteady: true }))
            {
                yield return "A mean has no bar if the two halves of the sample differ by over a quarter.";
            }

            foreach (var reason in costs.Where(cost => cost.Impact == Impact.NotComparable).Select(WhyNotComparable).Distinct())
            {
                yield return reason;
            }

            if (TableCaveats.For(study.Config.Specs) is { } caveats)
            {
                yield return caveats;
            }
        }
    }

    /// <summary>Null if the sweep reaches no limit.</summary>
    internal static LimitOverview? Of(SweepFindings findings) =>
        findings.LimitEffects.Count == 0 ? null : new(findings.LimitStudy!, findings.LimitEffects);

    internal EstimateTable Table()
    {
        var columns = new EstimateColumns<LimitEffect>
        {
            { "limit", DisplayText.Owned(study.Version, "limit"), ColumnRole.Key, LabelOf },
            { "affects", "affects", ColumnRole.Key, effect => EstimateCell.Of(effect.AffectedShare, NumberText.RarePercent) },
        };
        foreach (var cost in CostWords.All)
        {
            columns.Add(cost.Name, cost.Measure.Heading, effect => CellOf(effect[cost.Measure]));
        }

        columns.Add("advice", "advice", ColumnRole.Remark, effect => new(Summary.AdviceOn(effect.Limit)));
        return columns.Of(Summary.Rows, _ => study.Version);
    }

    internal ReportFigure Figure() =>
        new(new Figure(Name, Summary.Title, EstimateChart.Of(Table())) { Subtitle = _guide, Note = string.Join(' ', Notes) });

    internal ReportTable File()
    {
        static EstimateCell Spelled(Change[] changes) => EstimateCell.Of(string.Join(' ', changes.Select(change => change.Spelled)));
        var columns = new EstimateColumns<LimitEffect>
        {
            { "limit", "limit", ColumnRole.Key, effect => EstimateCell.Of(effect.Limit.Name) },
            { "scenarios", "scenarios", effect => EstimateCell.Count(effect.Studied) },
            { "affected", "affected", effect => EstimateCell.Count(effect.Affected) },
            { "advice", "advice", ColumnRole.Remark, effect => EstimateCell.Of(AdviceInFile(effect)) },
        };
        void AddMeans(CostWords cost)
        {
            EstimateCell Mean(MeanCost side) => cost.CellOf(side) with { Value = side.IsEndless ? double.NaN : side.Mean };
            columns.Add($"{cost.Name}_with", cost.Measure.Heading, effect => Mean(effect[cost.Measure].With));
            columns.Add($"{cost.Name}_without", $"{cost.Measure.Heading} without it", effect => Mean(effect[cost.Measure].Without));
        }

        void AddEndlessShares(string name, Measure kind)
        {
            columns.Add($"{name}_with", null, effect => new("", effect[kind].With.EndlessShare));
            columns.Add($"{name}_without", null, effect => new("", effect[kind].Without.EndlessShare));
        }

        Array.ForEach(CostWords.All, AddMeans);
        AddEndlessShares("endless_stop_share", Measure.MeanStall);
        AddEndlessShares("endless_traffic_share", Measure.MeanSent);
        columns.Add("full_device_share", null, effect => new("", effect.FullDeviceShare ?? double.NaN));
        columns.Add("changes_with", null, ColumnRole.Remark, effect => Spelled(LimitTrials.SidesOf(effect.Limit, study).With));
        columns.Add("changes_without", null, ColumnRole.Remark, effect => Spelled(LimitTrials.SidesOf(effect.Limit, study).Without));
        columns.Add("later_share", null, effect => new("", effect.LaterShare));
        return columns.Of(effects, _ => null).ToReport(Name, "What each limit does") with { IsFileOnly = true };
    }

    private static string WhyNotComparable(PairedCost cost) => cost switch
    {
        _ when cost.With.IsEndless || cost.Without.IsEndless => $"A cost is {_notComparable} if it often has no end on both sides.",
        _ when cost.Measure == Measure.CompletedRecovery =>
            $"Recovery times are {_notComparable} if over {NumberText.Percent(LimitEffect.MostStrandedShare)} do not recover.",
        _ => $"The retention's traffic is {_notComparable}, because the two sides refuse different copies.",
    };

    private static EstimateCell CellOf(PairedCost cost)
    {
        var words = CostWords.Of(cost);
        var (limited, free) = (words.CellOf(cost.With), words.CellOf(cost.Without));
        return cost switch
        {
            { Impact: Impact.NotComparable } => new(_notComparable),

            // "Similar" alone would not tell whether all replicas recover, or none.
            { Impact: Impact.Similar, Measure.IsShare: true } when limited.Text == free.Text => new($"both {limited.Text}"),
            { Impact: Impact.Similar } => new("similar"),
            { IsUnsteady: false } => limited with { Baseline = free, FullScale = cost.FullScale, Impact = cost.Impact },
            { Impact: Impact.Better } => new("less"),
            { Impact: Impact.Worse } => new("more"),
            _ => new("unclear"),
        };
    }

    private string AdviceInFile(LimitEffect effect)
    {
        if (effect.Limit.Setting is { } setting && study.ChangesOf(effect.Limit) is [var change])
        {
            return change.Value < study.Config.Specs.For(study.Version).Support(setting).Min ? "lower" : "raise";
        }

        var isRule = effect.Limit == V2Limit.Grant || effect.Limit == V2Limit.FullDevice;
        return isRule && effect.Main(Impact.Worse) is not null ? "trade_off" : "keep";
    }

    /// <summary>A limit with its value, and below it the alternative.</summary>
    private EstimateCell LabelOf(LimitEffect effect)
    {
        var alternative = effect.Limit switch
        {
            var limit when limit == V2Limit.Retention => "keep what a replica needs",
            var limit when limit == V2Limit.FullDevice => "stall writes",
            var limit when limit == V2Limit.Progress || limit == V2Limit.Abort => "chase the tail",
            var limit when limit == V2Limit.Grant => "start every copy",
            var limit when limit.Setting == RecoveryParameters.RebuildAttempts => "retry for ever",
            _ => "no limit",
        };
        return new(Summary.LabelOf(effect.Limit)) { Note = $"or {alternative}" };
    }
}
