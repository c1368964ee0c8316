using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>limits.csv: every cost with each of V2's limits and without it.</summary>
internal static class LimitFile
{
    internal static ReportTable Of(AdvisedLimits advice, List<LimitEffect> effects)
    {
        static ReportColumn Words(string name, string? heading) => new(name, heading, IsNumber: false);
        static ReportCell Spelled(Change[] changes) => ReportCell.Of(string.Join(' ', changes.Select(SpecText.Spelled)));
        var columns = new TableColumns<LimitEffect>
        {
            { Words("limit", "limit"), effect => ReportCell.Of(effect.Limit.Name) },
            { "scenarios", "scenarios", effect => TableCells.Count(effect.Studied) },
            { "affected", "affected", effect => TableCells.Count(effect.Affected) },
            { Words("advice", "advice"), effect => ReportCell.Of(Spelling.Of(advice.VerdictOn(effect))) },
        };
        void AddShare(string name, Func<LimitEffect, double> shareOf) =>
            columns.Add(name, heading: null, effect => TableCells.Number(shareOf(effect), ""));

        foreach (var measure in FinalCosts.Measures)
        {
            var cost = CostWords.Of(measure);
            ReportCell Mean(MeanCost side) => TableCells.Number(side.IsEndless ? double.NaN : side.Mean, cost.TextOf(side));
            columns.Add($"{cost.Name}_with", measure.Heading, effect => Mean(effect[measure].With));
            columns.Add($"{cost.Name}_without", $"{measure.Heading} without it", effect => Mean(effect[measure].Without));
        }

        AddShare("endless_stop_share_with", effect => effect[Measure.MeanStall].With.EndlessShare);
        AddShare("endless_stop_share_without", effect => effect[Measure.MeanStall].Without.EndlessShare);
        AddShare("endless_traffic_share_with", effect => effect[Measure.MeanSent].With.EndlessShare);
        AddShare("endless_traffic_share_without", effect => effect[Measure.MeanSent].Without.EndlessShare);
        AddShare("full_device_share", effect => effect.FullDeviceShare ?? double.NaN);
        columns.Add(Words("changes_with", null), effect => Spelled(LimitTrials.SidesOf(effect.Limit, advice).With));
        columns.Add(Words("changes_without", null), effect => Spelled(LimitTrials.SidesOf(effect.Limit, advice).Without));
        AddShare("later_share", effect => effect.LaterShare);
        return columns.Of(LimitSlide.Name, "What each limit does", effects) with { IsFileOnly = true };
    }
}
