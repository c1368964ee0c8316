using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Plotting;

/// <summary>A row has a fault's parameters even if the fault did not happen, so a plot over them must leave such rows out.</summary>
/// <param name="Prefix">How the keys of its parameters begin.</param>
/// <param name="Key">The parameter that decides whether it happens.</param>
/// <param name="Least">It happened if the column is at least this, and is certain if that parameter is.</param>
/// <param name="Column">Counts it in a row.</param>
/// <param name="Name">For the footer.</param>
internal sealed record NeededFault(string Prefix, string Key, int Least, RowColumn Column, string Name)
{
    /// <summary>The first prefix that fits a key applies.</summary>
    private static readonly NeededFault[] _all =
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

    /// <summary>The faults whose parameters a plot uses, unless it already keeps rows with and without them apart.</summary>
    internal static IEnumerable<NeededFault> Of(SweepFields fields, RowField[] axes, RowFilter[] filters)
    {
        var faults = from field in axes.Concat(filters.Select(filter => filter.Field))
                     where field.Parameter is not null && !SeparatesMissingOutages(field, fields, axes, filters)
                     let fault = Array.Find(_all, one => field.Key.StartsWith(one.Prefix, StringComparison.Ordinal))
                     where fault is not null && field.Key != fault.Key && fields.All.Any(fault.IsCountedBy)
                     where fields.Specs[0].Support(ParameterSpace.Find(fault.Key)!).Min < fault.Least
                     where !axes.Any(fault.IsCountedBy) && !filters.Any(fault.IsDecidedBy)
                     select fault;
        return faults.Distinct();
    }

    internal RowFilter FilterIn(SweepFields fields) => RowFilter.AtLeast(fields.All.First(IsCountedBy), Least);

    /// <summary>A missing outage has the length 0, which has a bin of its own unless the axis is linear.</summary>
    private static bool SeparatesMissingOutages(RowField field, SweepFields fields, RowField[] axes, RowFilter[] filters)
    {
        if (field.Parameter != WeatherParameters.Outage)
        {
            return false;
        }

        var isLinear = FieldExtent.InConfig(field, fields.Specs, filters) is { Scale: AxisScale.Linear, Values: null };
        var isDecided = filters.Any(filter => filter.Field == field && (!filter.Passes(0) || filter.Bounds.Max == 0));
        return isDecided || (axes.Contains(field) && !isLinear);
    }

    private bool IsCountedBy(RowField field) => field.Column == Column || (field.IsWhole && field.Key == Key);

    /// <summary>Whether the filter keeps only rows with the fault, or only rows without it.</summary>
    private bool IsDecidedBy(RowFilter filter)
    {
        var counts = Enumerable.Range(0, filter.Field.Names?.Count ?? (WeatherParameters.MaxOutages + 1));
        return IsCountedBy(filter.Field) && counts.Where(count => filter.Passes(count)).DistinctBy(count => count >= Least).Count() == 1;
    }
}
