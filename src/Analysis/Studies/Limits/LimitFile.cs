using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Studies;

/// <summary>limits.csv: every cost with each of V2's limits and without it.</summary>
internal static class LimitFile
{
    internal static ReportTable Of(AdvisedLimits study, List<LimitEffect> effects)
    {
        static EstimateCell Spelled(Change[] changes) => EstimateCell.Of(string.Join(' ', changes.Select(SpecText.Spelled)));
        var columns = new EstimateColumns<LimitEffect>
        {
            { "limit", "limit", ColumnRole.Key, effect => EstimateCell.Of(effect.Limit.Name) },
            { "scenarios", "scenarios", effect => EstimateCell.Count(effect.Studied) },
            { "affected", "affected", effect => EstimateCell.Count(effect.Affected) },
            { "advice", "advice", ColumnRole.Remark, effect => EstimateCell.Of(Spelling.Of(study.VerdictOn(effect))) },
        };
        void AddMeans(Measure measure)
        {
            var cost = CostWords.Of(measure);
            EstimateCell Mean(MeanCost side) => new(cost.TextOf(side), side.IsEndless ? double.NaN : side.Mean);
            columns.Add($"{cost.Name}_with", measure.Heading, effect => Mean(effect[measure].With));
            columns.Add($"{cost.Name}_without", $"{measure.Heading} without it", effect => Mean(effect[measure].Without));
        }

        void AddEndlessShares(string name, Measure kind)
        {
            columns.Add($"{name}_with", null, effect => new("", effect[kind].With.EndlessShare));
            columns.Add($"{name}_without", null, effect => new("", effect[kind].Without.EndlessShare));
        }

        Array.ForEach(FinalCosts.Measures, AddMeans);
        AddEndlessShares("endless_stop_share", Measure.MeanStall);
        AddEndlessShares("endless_traffic_share", Measure.MeanSent);
        columns.Add("full_device_share", null, effect => new("", effect.FullDeviceShare ?? double.NaN));
        columns.Add("changes_with", null, ColumnRole.Remark, effect => Spelled(LimitTrials.SidesOf(effect.Limit, study).With));
        columns.Add("changes_without", null, ColumnRole.Remark, effect => Spelled(LimitTrials.SidesOf(effect.Limit, study).Without));
        columns.Add("later_share", null, effect => new("", effect.LaterShare));
        return columns.Of(effects, _ => null).ToReport(LimitSlide.Name, "What each limit does") with { IsFileOnly = true };
    }
}
