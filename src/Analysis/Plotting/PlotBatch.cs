using System.Runtime.CompilerServices;
using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Plotting;

/// <summary>One thread's current rows, which are whole scenarios, and the cell of each.</summary>
internal sealed class PlotBatch(RowColumn[] columns, RowField[] derived, int rowsPerScenario, Action<PlotBatch> take)
    : RowBlock(columns), IRowSink
{
    private readonly double[] _terms = new double[Capacity], _windows = new double[Capacity], _devices = new double[Capacity];
    private readonly int[] _cells = new int[Capacity], _bins = new int[Capacity];

    /// <summary>The cell of each row; negative if the row is left out.</summary>
    internal Span<int> Cells => _cells.AsSpan(0, Count);

    /// <summary>Room for a number of each row. Reading a derived value overwrites it.</summary>
    internal Span<double> Scratch => _terms.AsSpan(0, Count);

    public void Take(RowCursor batch)
    {
        var most = Capacity / rowsPerScenario * rowsPerScenario;
        for (var first = 0; first < batch.RowCount; first += most)
        {
            MoveTo(batch, first, Math.Min(most, batch.RowCount - first));
            take(this);
        }
    }

    /// <summary>Starts each row's cell at the place of its version, or at −1 if a filter rejects the row.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void Select(int[] placeOfVersion, RowFilter[] filters)
    {
        var cells = Cells;
        placeOfVersion.CopyTo(cells);
        for (var filled = placeOfVersion.Length; filled < cells.Length; filled *= 2)
        {
            cells[..Math.Min(filled, cells.Length - filled)].CopyTo(cells[filled..]);
        }

        foreach (var filter in filters)
        {
            var values = this[filter.Field.Value];
            for (var row = 0; row < cells.Length; row++)
            {
                cells[row] |= (filter.Passes(values[row]) ? 1 : 0) - 1;
            }
        }
    }

    /// <summary>Splits each cell into these bins. A row that is in no bin gets −1.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void Split(PlotBins bins)
    {
        var (found, count) = (_bins, bins.Count);
        var values = this[bins.Field.Value];
        values.CopyTo(Scratch);
        bins.Find(Scratch, found);
        var cells = Cells;
        for (var row = 0; row < cells.Length; row++)
        {
            cells[row] = ((cells[row] * count) + found[row]) | ((cells[row] | found[row]) >> 31);
        }
    }

    protected override bool TryLoad(TrialValue value, Span<double> column)
    {
        foreach (var field in derived)
        {
            if (field.Value == value)
            {
                Derive(field.Derived!, field.Terms, column);
                return true;
            }
        }

        return base.TryLoad(value, column);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Derive(DerivedValue formula, RowTerm[] terms, Span<double> values)
    {
        values.Fill(1);
        foreach (var term in terms.AsSpan(0, formula.Factors.Length))
        {
            var factors = ValuesOf(term, _terms);
            for (var row = 0; row < values.Length; row++)
            {
                values[row] *= factors[row];
            }
        }

        var divisors = formula.Divisor is null ? [] : ValuesOf(terms[formula.Factors.Length], _terms);
        if (formula.Divisor == VolumeParameters.RetentionBytes)
        {
            var windows = ValuesOf(terms[^2], _windows);
            var devices = ValuesOf(terms[^1], _devices);
            for (var row = 0; row < divisors.Length; row++)
            {
                divisors[row] = RetainedWal.Bytes(divisors[row], windows[row], devices[row]);
            }
        }

        for (var row = 0; row < divisors.Length; row++)
        {
            values[row] = DerivedValue.Ratio(values[row], divisors[row]);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Span<double> ValuesOf(RowTerm term, double[] buffer)
    {
        var values = buffer.AsSpan(0, Count);
        if (term.Column is null)
        {
            values.Fill(term.Times);
            return values;
        }

        Copy(term.Column, values);
        foreach (ref var value in term is { Times: 1, Least: 0 } ? [] : values)
        {
            value = Math.Max(term.Least, SpaceSpecs.Multiple(value, term.Times, term.IsRounded));
        }

        return values;
    }
}
