namespace WalSweep.Analysis.Maps;

internal static class AxisText
{
    internal static string Title(Axis axis) => axis.Scale == AxisScale.Logarithmic ? $"{axis.Label} (log scale)" : axis.Label;

    /// <summary>An axis with its ends, or with all values of a choice: outage (100 ms to 1 h).</summary>
    internal static string Span(Axis axis) => axis.HasListedValues
        ? $"{axis.Label} ({DisplayText.Listed(Enumerable.Range(0, axis.CellCount).Select(cell => Range(axis, cell)))})"
        : $"{axis.Label} ({axis.Text(axis.Min)} to {axis.Text(axis.Max)})";

    /// <summary>A cell's range on an axis: 54 MiB – 128 MiB, or a single value.</summary>
    internal static string Range(Axis axis, int cellIndex)
    {
        var (from, to) = axis.RangeOf(cellIndex);
        return from == to ? axis.Text(from) : $"{axis.Text(from)} – {axis.Text(to)}";
    }
}
