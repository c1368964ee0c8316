using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Plotting;

/// <summary>Says when a plot mixes rows that a reader would expect to be apart.</summary>
internal static class PlotCaveats
{
    /// <summary>A row has a fault's length and delay even if the fault did not happen. The first prefix that fits a key applies.</summary>
    private static readonly FaultKeys[] _faults =
    [
        new("outage_gap", "outages", 2, RowColumns.Outages, "a second outage"),
        new("outage", "outages", 1, RowColumns.Outages, "an outage"),
        new("primary_loss_gap", "primary_losses", 2, RowColumns.PrimaryLosses, "a second node loss"),
        new("primary_loss", "primary_losses", 1, RowColumns.PrimaryLost, "a lost primary"),
        new("correlated", "correlated_probability", 1, RowColumns.Correlated, "a correlated outage"),
        new("burst", "burst_probability", 1, RowColumns.Burst, "a burst"),
        new("spike", "spike_probability", 1, RowColumns.Spike, "a latency spike"),
        new("control_outage", "control_outage_probability", 1, RowColumns.ControlOutage, "a control outage"),
        new("payload_loss", "payload_loss_probability", 1, RowColumns.PayloadLost, "lost payloads"),
        new("base_newer", "base_newer_probability", 1, RowColumns.BaseNewer, "a newer base"),
    ];

    internal static IEnumerable<string> Of(PlotPlan plan)
    {
        List<RowField> used = [.. plan.Splits.Select(bins => bins.Field), .. plan.Filters.Select(filter => filter.Field)];
        bool IsUsed(string column) => used.Exists(field => field.Column.Name == column);
        var mixed = from field in used
                    where field.Parameter is not null && !SeparatesMissingOutages(plan, field)
                    let fault = Array.Find(_faults, one => field.Key.StartsWith(one.Prefix, StringComparison.Ordinal))
                    where fault is not null && !IsUsed(fault.Column.Name) && !IsUsed(fault.Key)
                    where plan.Config.Specs.Support(ParameterSpace.Find(fault.Key)!).Min < fault.CertainFrom
                    select fault;
        foreach (var fault in mixed.Distinct())
        {
            var condition = fault.Column.Name == fault.Key ? $"\"{fault.Column}>={fault.CertainFrom}\"" : $"{fault.Column}=true";
            yield return $"Includes scenarios without {fault.Name}; --where {condition} leaves them out.";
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

    /// <summary>A missing outage has the length 0, so it gets a bin of its own, and a lower bound removes it.</summary>
    private static bool SeparatesMissingOutages(PlotPlan plan, RowField field) => field.Parameter == WeatherParameters.Outage
        && (plan.Splits.Any(bins => bins.Field == field) || plan.Filters.Any(filter => filter.Field == field && !filter.Passes(0)));

    /// <summary>The fault happens in every scenario if the parameter <c>Key</c> is at least <c>CertainFrom</c>.</summary>
    private sealed record FaultKeys(string Prefix, string Key, int CertainFrom, RowColumn Column, string Name);
}
