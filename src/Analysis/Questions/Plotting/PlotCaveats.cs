using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Plotting;

/// <summary>Says when a plot selects or mixes rows in a way that a reader would not expect.</summary>
internal static class PlotCaveats
{
    internal static IEnumerable<string> Of(PlotPlan plan)
    {
        List<RowField> used = [.. plan.Splits.Select(bins => bins.Field), .. plan.Filters.Select(filter => filter.Field)];
        bool IsUsed(string column) => used.Exists(field => field.Column.Name == column);
        if (plan.Faults.Length > 0)
        {
            yield return $"Only scenarios with {DisplayText.Listed(plan.Faults.Select(fault => fault.Name))}.";
        }

        if (plan.Baseline is { } baseline && used.Exists(field => !field.Column.IsOncePerScenario))
        {
            yield return $"Axes and filters use the plotted version's values, not those of {baseline.Version.Label}.";
        }

        if (used.Exists(field => field.Derived?.Factors.Contains(WeatherParameters.Outage) == true))
        {
            var canLackOutage = plan.Config.Specs.Support(WeatherParameters.Outages).Min == 0;
            yield return $"Missed WAL assumes that writes continue{(canLackOutage ? ", and is 0 without an outage" : "")}.";
        }

        if (plan.Config.Durability.IsDrawn && !IsUsed(DurabilitySpec.Column))
        {
            yield return "Durability modes are mixed.";
        }

        var retention = VolumeParameters.RetentionBytes;
        if (plan.HasDefaultAxes && !IsUsed(retention.Column) && plan.Fields.Varied.Any(field => field.Parameter == retention))
        {
            yield return "Retentions are mixed.";
        }
    }
}
