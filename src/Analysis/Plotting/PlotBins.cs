using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Plotting;

/// <summary>A field cut into bins, for an axis or for the panels. A bin is one value, or a range without its upper end.</summary>
/// <param name="Field">What is cut.</param>
/// <param name="Axis">Has a cell for each bin. The last includes its upper end.</param>
internal sealed record PlotBins(RowField Field, Axis Axis)
{
    private const int _mostPanelValues = 8, _panelRanges = 3;
    private const double _roundingError = 1e-9;

    internal int Count => Axis.CellCount;

    /// <summary>Whether finite bins are followed by one for "never" or "none".</summary>
    internal bool EndsInInfinity => Count > 1 && double.IsInfinity(RangeOf(Count - 1).From);

    /// <summary>Whether the first bin reaches down to 0, which a logarithmic axis cannot.</summary>
    private bool StartsAtZero { get; init; }

    /// <summary>The largest finite value, if one more bin follows it for ∞.</summary>
    private double? LastFinite { get; init; }

    internal ChartAxis ChartAxis => Axis.HasListedValues
        ? ChartAxis.OfNames(Field.Label, Enumerable.Range(0, Count).Select(TextOf))
        : new(Axis.DrawnBy(PlaceOf))
        {
            Title = Field.Label,
            LabelOf = tick => IsOnScale(tick.Value) ? tick.Label : "",
            OwnTicks = [.. OwnTicks()],
        };

    internal static PlotBins OfAxis(RowField field, FieldExtent extent, int count)
    {
        if (extent.Values is { } values)
        {
            return new(field, Axis.OfValues(field.Column.Name, field.Label, field.Unit, values).InEntriesOf(field.EntryBytes));
        }

        count = Math.Min(count, Axis.MaxCellCount - extent.ExtraBins);
        var axis = EvenAxis(field, extent, count);
        if (field.Derived?.Divisor is not null && extent is { Min: < 1, Max: > 1 })
        {
            // Outcomes change where a ratio passes 1, so no bin may straddle it.
            var below = Math.Clamp((int)Math.Round(count * axis.FractionOf(1)), 1, count - 1);
            var lower = Enumerable.Range(0, below).Select(EvenAxis(field, extent with { Max = 1 }, below).EdgeAt);
            var upper = Enumerable.Range(0, count - below + 1).Select(EvenAxis(field, extent with { Min = 1 }, count - below).EdgeAt);
            axis = axis.WithEdges([.. lower, .. upper], isDrawnEvenly: false);
        }

        return OfRanges(field, extent, axis);
    }

    internal static PlotBins OfPanels(RowField field, FieldExtent extent) =>
        field.Names is not null || extent.Values is { Count: <= _mostPanelValues }
            || (field.Derived?.Divisor is not null && extent is { Values: null, Min: < 1, Max: > 1 })
            ? OfAxis(field, extent, _panelRanges)
            : OfRanges(field, extent, RoundEdges.OfMap(EvenAxis(field, extent, _panelRanges)));

    /// <summary>Writes the bin of each value, or −1. It may change the values.</summary>
    internal void Find(Span<double> values, Span<int> bins)
    {
        foreach (ref var value in StartsAtZero ? values : [])
        {
            value = Math.Max(value, Axis.Min);
        }

        foreach (ref var value in LastFinite is null ? [] : values)
        {
            if (value > LastFinite)
            {
                value = double.IsInfinity(value) ? Axis.Max : double.NaN;
            }
        }

        Axis.FindCells(values, bins);
    }

    internal (double From, double To) RangeOf(int bin)
    {
        var (from, to) = Axis.RangeOf(bin);
        return from > LastFinite
            ? (double.PositiveInfinity, double.PositiveInfinity)
            : (StartsAtZero && bin == 0 ? 0 : from, Math.Min(to, LastFinite ?? to));
    }

    /// <summary>Such as "1 GiB" or "10 s to 5 min".</summary>
    internal string TextOf(int bin) => RangeOf(bin) switch
    {
        var (from, to) when from == to => Text(from),
        var (from, to) when Field is { IsWhole: true, Unit: AxisUnit.None } && bin < Count - 1 =>
            from == to - 1 ? Text(from) : $"{Text(from)} to {Text(to - 1)}",
        var (from, to) => $"{Text(from)} to {Text(to)}",
    };

    /// <summary>The value that <see cref="ChartAxis"/> draws in the middle of a bin.</summary>
    internal double MiddleOf(int bin)
    {
        if (StepsOf(bin) is not { } steps)
        {
            return Axis.HasListedValues ? bin + 0.5 : Axis.ValueAt((bin + 0.5) / Count);
        }

        // The step from n to n + 1 has the same middle as the bin. On a logarithmic scale, that means n × (n + 1) = Min × Max.
        return Axis.Scale == AxisScale.Linear ? (steps.Min + steps.Max - 1) / 2 : Math.Sqrt((steps.Min * steps.Max) + 0.25) - 0.5;
    }

    /// <summary>A whole number n fills the step from n to n + 1, so it is drawn in the middle of that step.</summary>
    private double PlaceOf(double value)
    {
        var bin = Axis.CellOf(value);
        if (bin < 0 || StepsOf(bin) is not { } steps)
        {
            return Axis.FractionOf(value);
        }

        var withinBin = (steps.FractionOf(value) + steps.FractionOf(value + 1)) / 2;
        return (bin + withinBin) / Count;
    }

    /// <summary>The scale from a bin's first whole number to one beyond its last. Null if the bin is not such a range.</summary>
    private Axis? StepsOf(int bin)
    {
        if (!Field.IsWhole || Axis.HasListedValues || (StartsAtZero && bin == 0))
        {
            return null;
        }

        var (from, to) = Axis.RangeOf(bin);
        return new(Axis.Column, Axis.Label, Axis.Unit, Axis.Scale, from, bin == Count - 1 ? to + 1 : to, cellCount: 1);
    }

    private bool IsOnScale(double value)
    {
        var isBetweenWholeNumbers = Field.IsWhole && !double.IsInteger(value);
        var isInBinOfZero = StartsAtZero && value < Axis.EdgeAt(1) * (1 - _roundingError);
        return !(value > LastFinite || isBetweenWholeNumbers || isInBinOfZero);
    }

    private string Text(double value) => Axis.EntryBytes is null || double.IsInfinity(value) ? Field.Text(value) : Axis.Text(value);

    private IEnumerable<(double Value, string Label)> OwnTicks()
    {
        if (StartsAtZero)
        {
            yield return (MiddleOf(0), "0");
        }

        if (LastFinite is not null)
        {
            yield return (Axis.ValueAt(1 - (0.5 / Count)), Field.WordForInfinity);
        }
    }

    private static Axis EvenAxis(RowField field, FieldExtent extent, int count) =>
        new Axis(field.Column.Name, field.Label, field.Unit, extent.Scale, extent.Min, extent.Max, count).InEntriesOf(field.EntryBytes);

    private static PlotBins OfRanges(RowField field, FieldExtent extent, Axis axis)
    {
        // Whole edges leave no bin between two whole numbers, where it would always be empty.
        var exact = Enumerable.Range(0, axis.CellCount + 1).Select(axis.EdgeAt);
        List<double> edges = [.. (field.IsWhole ? exact.Select(Math.Ceiling) : exact).Distinct()];
        if (extent.StartsAtZero)
        {
            edges.Insert(0, edges[0] * edges[0] / edges[1]);
        }

        double? lastFinite = extent.HasInfinity ? edges[^1] : null;
        if (lastFinite is { } last)
        {
            edges = [.. edges[..^1], Math.BitIncrement(last), last + (last - edges[^2])];
        }

        return new(field, axis.WithEdges([.. edges], isDrawnEvenly: false)) { StartsAtZero = extent.StartsAtZero, LastFinite = lastFinite };
    }
}
