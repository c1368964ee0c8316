using System.Runtime.CompilerServices;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Plotting;

/// <summary>One thread's current rows, and the cell of each. Every call that returns values reuses the same buffer.</summary>
internal sealed class PlotBatch(RowColumn[] columns, Action<PlotBatch> take) : IRowSink
{
    private const int _pathBits = 3;

    private static readonly int _notRecovered = PlotMeasure.NotRecovered.Kind;

    /// <summary>The outcome for each ending and path. Looking it up avoids branches that the CPU cannot predict.</summary>
    private static readonly int[] _outcomes =
        [.. Enumerable.Range(0, Enum.GetValues<Ending>().Length << _pathBits).Select(OutcomeOf)];

    private RowCursor _rows = null!;
    private double[] _values = [], _terms = [], _windows = [], _devices = [];
    private int[] _cells = [], _bins = [];

    /// <summary>The cell of each row; negative if the row is left out.</summary>
    internal Span<int> Cells => _cells.AsSpan(0, _rows.RowCount);

    public void Take(RowCursor batch)
    {
        if (batch.RowCount > _cells.Length)
        {
            (_values, _cells, _bins) = (new double[batch.RowCount], new int[batch.RowCount], new int[batch.RowCount]);
        }

        _rows = batch;
        take(this);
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
            var values = ValuesOf(filter.Field);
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
        bins.Find(ValuesOf(bins.Field), found);
        var cells = Cells;
        for (var row = 0; row < cells.Length; row++)
        {
            cells[row] = ((cells[row] * count) + found[row]) | ((cells[row] | found[row]) >> 31);
        }
    }

    /// <summary>NULL is NaN, and "never" is ∞.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal Span<double> ValuesOf(RowField field)
    {
        var values = _values.AsSpan(0, _rows.RowCount);
        if (field.Derived is { } derived)
        {
            Derive(derived, field.Terms, values);
            return values;
        }

        if (field.Formula is { } formula)
        {
            var firsts = ValuesOf(field.Terms[0], ref _terms);
            var seconds = ValuesOf(field.Terms[1], ref _windows);
            for (var row = 0; row < values.Length; row++)
            {
                values[row] = formula(firsts[row], seconds[row]);
            }

            return values;
        }

        RowTrials.Copy(_rows[Array.IndexOf(columns, field.Column)], first: 0, step: 1, values);
        if (field.CanBeNever)
        {
            // A trial can have a recovery time and still fail after a later fault. The report counts that as "never" too.
            var isOfRecovery = field.Column == RowColumns.RecoveryS || field.Column == RowColumns.WorstRecoveryS;
            var outcomes = Outcomes();
            for (var row = 0; row < values.Length; row++)
            {
                if (outcomes[row] == _notRecovered && (isOfRecovery || double.IsNaN(values[row])))
                {
                    values[row] = double.PositiveInfinity;
                }
            }
        }

        return values;
    }

    /// <summary>Each row's outcome, as an index of <see cref="PlotMeasure.Outcomes"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Span<int> Outcomes()
    {
        var (endings, paths, table) = (BytesOf(RowColumns.Ended), BytesOf(RowColumns.Path), _outcomes);
        var outcomes = _bins.AsSpan(0, _rows.RowCount);
        for (var row = 0; row < outcomes.Length; row++)
        {
            outcomes[row] = table[(endings[row] << _pathBits) | paths[row]];
        }

        return outcomes;
    }

    /// <summary>Each row's counter for a share: its outcome, or the share's <see cref="PlotMeasure.Kind"/> if its flag is set.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal Span<int> KindsFor(PlotMeasure share)
    {
        if (share.Flag is null)
        {
            return Outcomes();
        }

        var flagged = share.Kind;
        var flags = ValuesOf(share.Flag);
        var kinds = _bins.AsSpan(0, flags.Length);
        for (var row = 0; row < kinds.Length; row++)
        {
            kinds[row] = flagged * (int)flags[row];
        }

        return kinds;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Derive(DerivedValue derived, RowTerm[] terms, Span<double> values)
    {
        values.Fill(1);
        foreach (var term in terms.AsSpan(0, derived.Factors.Length))
        {
            var factors = ValuesOf(term, ref _terms);
            for (var row = 0; row < values.Length; row++)
            {
                values[row] *= factors[row];
            }
        }

        var divisors = derived.Divisor is null ? [] : ValuesOf(terms[derived.Factors.Length], ref _terms);
        if (derived.Divisor == VolumeParameters.RetentionBytes)
        {
            var windows = ValuesOf(terms[^2], ref _windows);
            var devices = ValuesOf(terms[^1], ref _devices);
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
    private Span<double> ValuesOf(RowTerm term, ref double[] buffer)
    {
        Array.Resize(ref buffer, _values.Length);
        var values = buffer.AsSpan(0, _rows.RowCount);
        if (term.Column is null)
        {
            values.Fill(term.Times);
            return values;
        }

        RowTrials.Copy(_rows[Array.IndexOf(columns, term.Column)], first: 0, step: 1, values);
        foreach (ref var value in term is { Times: 1, Least: 0 } ? [] : values)
        {
            value = Math.Max(term.Least, SpaceSpecs.Multiple(value, term.Times, term.IsRounded));
        }

        return values;
    }

    private byte[] BytesOf(RowColumn column) => _rows[Array.IndexOf(columns, column)].Bytes;

    private static int OutcomeOf(int code) => Array.IndexOf(
        PlotMeasure.Outcomes,
        OutcomeKinds.Of((Ending)(code >> _pathBits), (RecoveryPath)(code % (1 << _pathBits)), isExplicit: true) switch
        {
            OutcomeKind.CaughtUp => PlotMeasure.CaughtUp,
            OutcomeKind.NotRecovered => PlotMeasure.NotRecovered,
            _ => PlotMeasure.Rebuilt,
        });
}
