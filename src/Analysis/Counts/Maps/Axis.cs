using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Maps;

/// <summary>
/// The range of one quantity, divided into cells that are equally long on its scale. If a config lists a parameter's values, each value
/// has its own cell. A sweep's axes have round edges, so their cells are only nearly equal, but positions treat them as equal.
/// <para>Edges and positions come from bisection with square roots, which every machine rounds alike. Logarithms differ between
/// machines, and equal rows must give equal maps.</para>
/// </summary>
internal sealed class Axis
{
    public const int MaxCellCount = 256;

    /// <summary>Positions extend this many axis lengths beyond either end.</summary>
    public const int MaxLengthsOutside = 8;

    private const double _magnitudeLimit = 1e100;

    /// <summary>Approximate size of the lookup table, in slices per cell.</summary>
    private const int _slicesPerCell = 64;

    /// <summary>Lower edges, then +∞.</summary>
    private readonly double[] _lowerEdges;

    private readonly long _minBits;

    /// <summary>Slices for each unit of a linear axis, or for each double of a logarithmic one.</summary>
    private readonly double _slicesPerStep;

    /// <summary>For each slice, the first cell that it overlaps.</summary>
    private readonly byte[] _firstCells;

    /// <summary>The values of the cells; null if cells are ranges.</summary>
    private readonly ListedValues? _listed;

    /// <summary>Whether the edges were given. Positions are then interpolated within each cell.</summary>
    private readonly bool _hasOwnEdges;

    /// <summary>Whether the edges are close enough to even to be drawn evenly.</summary>
    private readonly bool _isDrawnEvenly;

    /// <summary>Replaces the usual rule of <see cref="DrawnAt"/>.</summary>
    private Func<double, double>? _placeOf;

    /// <summary>Cuts <paramref name="min"/>…<paramref name="max"/> into <paramref name="cellCount"/> cells.</summary>
    /// <param name="column">The column's name, such as outage_s.</param>
    /// <param name="label">Display name, such as outage.</param>
    /// <param name="unit">What it measures.</param>
    /// <param name="scale">Its scale; a logarithmic one needs <paramref name="min"/> > 0.</param>
    /// <param name="min">Lower end, part of the first cell.</param>
    /// <param name="max">Upper end, part of the last cell; above <paramref name="min"/>.</param>
    /// <param name="cellCount">1…<see cref="MaxCellCount"/>.</param>
    /// <exception cref="ArgumentException">The range or the count is invalid.</exception>
    public Axis(string column, string label, AxisUnit unit, AxisScale scale, double min, double max, int cellCount)
    {
        if (!(min < max) || !(Math.Abs(min) < _magnitudeLimit) || !(Math.Abs(max) < _magnitudeLimit))
        {
            throw new ArgumentException(
                $"Axis {column}: expected finite min < max, found {Invariant(min)} and {Invariant(max)}.", nameof(min));
        }

        if (scale == AxisScale.Logarithmic && !(min > 1 / _magnitudeLimit))
        {
            throw new ArgumentException(
                $"Axis {column}: a logarithmic axis needs a positive minimum, found {Invariant(min)}.", nameof(min));
        }

        if (cellCount is < 1 or > MaxCellCount)
        {
            throw new ArgumentException($"Axis {column}: expected 1 to {MaxCellCount} cells, found {cellCount}.", nameof(cellCount));
        }

        (Column, Label, Unit, Scale, Min, Max, CellCount) = (column, label, unit, scale, min, max, cellCount);
        _lowerEdges = [.. Enumerable.Range(0, cellCount).Select(edge => ValueAt((double)edge / cellCount)), double.PositiveInfinity];
        _minBits = BitConverter.DoubleToInt64Bits(min);
        var steps = scale == AxisScale.Linear ? max - min : BitConverter.DoubleToInt64Bits(max) - _minBits;

        // On an extremely narrow axis the quotient is infinite, and 0 × ∞ would be NaN.
        _slicesPerStep = Math.Min(_slicesPerCell * cellCount / steps, double.MaxValue);
        _firstCells = new byte[SliceOf(max) + 1];
        FindFirstCells();
    }

    private Axis(Axis even, double[] edges, bool isDrawnEvenly)
        : this(even.Column, even.Label, even.Unit, even.Scale, edges[0], edges[^1], edges.Length - 1)
    {
        (_lowerEdges, _hasOwnEdges, _isDrawnEvenly) = ([.. edges[..^1], double.PositiveInfinity], true, isDrawnEvenly);
        EntryBytes = even.EntryBytes;
        FindFirstCells();
    }

    private Axis(string column, string label, AxisUnit unit, IReadOnlyList<double> values)
        : this(column, label, unit, AxisScale.Linear, 0, values.Count, values.Count)
    {
        (Min, Max) = (values[0], values[^1]);
        _listed = new ListedValues([.. values]);
        _lowerEdges = [.. values, double.PositiveInfinity];
    }

    /// <summary>One cell per value. Values ascend; the last may be +∞, for no limit.</summary>
    internal static Axis OfValues(string column, string label, AxisUnit unit, IReadOnlyList<double> values) =>
        new(column, label, unit, values);

    /// <summary>The same quantity with other edges, which ascend and include both ends.</summary>
    internal Axis WithEdges(double[] edges, bool isDrawnEvenly) => new(this, edges, isDrawnEvenly);

    /// <summary>The same range in cells of equal length. Listed values keep their cells.</summary>
    internal Axis CutEvenly(int cellCount) =>
        HasListedValues ? this : new(Column, Label, Unit, Scale, Min, Max, cellCount) { EntryBytes = EntryBytes };

    /// <summary>Makes one cell of every so many neighbours.</summary>
    internal Axis Merged(int cells) => cells == 1
        ? this
        : WithEdges([.. Enumerable.Range(0, (CellCount / cells) + 1).Select(edge => EdgeAt(edge * cells))], isDrawnEvenly: true);

    internal Axis InEntriesOf(double? bytes)
    {
        var copy = (Axis)MemberwiseClone();
        copy.EntryBytes = bytes;
        return copy;
    }

    /// <summary>The same cells, but ticks and curves draw each value at the fraction that <paramref name="placeOf"/> gives.</summary>
    internal Axis DrawnBy(Func<double, double> placeOf)
    {
        var copy = (Axis)MemberwiseClone();
        copy._placeOf = placeOf;
        return copy;
    }

    /// <summary>The size of an entry, if its values are entries per second and people read them as bytes per second.</summary>
    internal double? EntryBytes { get; private set; }

    /// <summary>A value as people read it.</summary>
    internal string Text(double value) =>
        EntryBytes is { } bytes ? NumberText.Value(value * bytes, AxisUnit.BytesPerSecond) : NumberText.Value(value, Unit);

    public string Column { get; }

    public string Label { get; }

    public AxisUnit Unit { get; }

    public AxisScale Scale { get; }

    public double Min { get; }

    public double Max { get; }

    public int CellCount { get; }

    /// <summary>Identifies the cells in the format of saved counts.</summary>
    internal string Name => _hasOwnEdges ? $"{Column} cut at {string.Join(", ", _lowerEdges[..^1].Append(Max).Select(Invariant))}"
        : _listed is null
        ? string.Create(
            CultureInfo.InvariantCulture, $"{CellCount} {Scale.ToString().ToLowerInvariant()} cells of {Column} in [{Min:R}, {Max:R}]")
        : string.Create(CultureInfo.InvariantCulture,
            $"{Column} of {string.Join(", ", Enumerable.Range(0, CellCount).Select(cell => Invariant(_listed[cell])))}");

    /// <summary>Whether each cell is a single value listed in the config.</summary>
    internal bool HasListedValues => _listed is not null;

    /// <summary>
    /// The cell with lower edge ≤ value &lt; upper edge; the last cell is closed. −1 for NaN, and for values outside the range or not
    /// listed.
    /// </summary>
    public int CellOf(double value)
    {
        var cell = 0;
        FindCells([value], new Span<int>(ref cell));
        return cell;
    }

    /// <summary>Writes <see cref="CellOf"/> of each value to <paramref name="cells"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void FindCells(ReadOnlySpan<double> values, Span<int> cells)
    {
        cells = cells[..values.Length];
        if (_listed is not null)
        {
            _listed.FindCells(values, cells);
            return;
        }

        var (min, max, edges, firstCells) = (Min, Max, _lowerEdges, _firstCells);
        for (int index = 0; index < values.Length; index++)
        {
            // Few slices contain an edge, so this loop rarely runs and is well predicted.
            var value = Branchless.Min(Branchless.Max(values[index], min), max);
            int cell = firstCells[SliceOf(value)];
            while (edges[cell + 1] <= value)
            {
                cell++;
            }

            cells[index] = cell | ((value == values[index] ? 1 : 0) - 1);
        }
    }

    /// <summary>An edge, 0…<see cref="CellCount"/>. A listed value is its cell's lower edge.</summary>
    public double EdgeAt(int edgeIndex) => edgeIndex == CellCount ? Max : _lowerEdges[edgeIndex];

    /// <summary>A cell's ends. The upper end of a range belongs to the next cell.</summary>
    internal (double From, double To) RangeOf(int cell) => (EdgeAt(cell), EdgeAt(HasListedValues ? cell : cell + 1));

    /// <summary>The value at a fraction 0…1 of the axis.</summary>
    public double ValueAt(double fraction)
    {
        if (_listed is not null)
        {
            return _listed.ValueAt(fraction);
        }

        if (fraction <= 0 || fraction >= 1)
        {
            return fraction <= 0 ? Min : Max;
        }

        if (!_hasOwnEdges || double.IsNaN(fraction))
        {
            return ValueBetween(Min, Max, fraction);
        }

        var cells = fraction * CellCount;
        var cell = (int)Math.Min(cells + 1e-12, CellCount);
        return cells - cell < 1e-12 ? EdgeAt(cell) : ValueBetween(EdgeAt(cell), EdgeAt(cell + 1), cells - cell);
    }

    private double ValueBetween(double low, double high, double fraction)
    {
        if (Scale == AxisScale.Linear)
        {
            return low + (fraction * (high - low));
        }

        (double lowFraction, double highFraction) = (0, 1);
        while (true)
        {
            double middleFraction = 0.5 * (lowFraction + highFraction);
            double middle = Math.Sqrt(low * high);
            if (middleFraction == fraction || !(middle > low && middle < high))
            {
                return middle;
            }

            (low, lowFraction) = middleFraction < fraction ? (middle, middleFraction) : (low, lowFraction);
            (high, highFraction) = middleFraction < fraction ? (high, highFraction) : (middle, middleFraction);
        }
    }

    /// <summary>
    /// The position of a value on the axis: 0 at <see cref="Min"/>, 1 at <see cref="Max"/>, to within 10⁻¹². Values
    /// outside have positions below 0 or above 1, up to <see cref="MaxLengthsOutside"/> lengths away. NaN gives NaN.
    /// </summary>
    public double FractionOf(double value)
    {
        if (!_hasOwnEdges)
        {
            return EvenFractionOf(value);
        }

        var cell = CellOf(value);
        if (cell < 0)
        {
            return EvenFractionOf(value);
        }

        var (low, high) = RangeOf(cell);
        var withinCell = Scale == AxisScale.Linear ? (value - low) / (high - low) : FractionWithin(low, high, value);
        return (cell + withinCell) / CellCount;
    }

    /// <summary>Where ticks and curves draw a value. Maps ignore the round edges here, or straight lines would wobble.</summary>
    internal double DrawnAt(double value) => _placeOf?.Invoke(value) ?? (_isDrawnEvenly ? EvenFractionOf(value) : FractionOf(value));

    private double EvenFractionOf(double value)
    {
        if (_listed is not null)
        {
            return _listed.FractionOf(value);
        }

        if (Scale == AxisScale.Linear)
        {
            return Math.Clamp((value - Min) / (Max - Min), -MaxLengthsOutside, 1 + MaxLengthsOutside);
        }

        double ratio = Max / Min;
        double fraction = 0;
        for (; value > Max && fraction < MaxLengthsOutside; fraction++)
        {
            value /= ratio;
        }

        for (; value < Min && fraction > -MaxLengthsOutside; fraction--)
        {
            value *= ratio;
        }

        return double.IsNaN(value) ? double.NaN : fraction + FractionWithin(Min, Max, value);
    }

    /// <summary>The values at which to evaluate a curve. For a listed value, the curve is drawn across the whole cell.</summary>
    internal IEnumerable<(double Value, double DrawnAt)> CurveValues(int segments) => _listed is null
        ? Enumerable.Range(0, segments + 1).Select(segment => ValueAt((double)segment / segments)).Select(value => (value, value))
        : _listed.Sides().SelectMany(side => ((double, double)[])[(side.Value, side.Below), (side.Value, side.Above)]);

    /// <summary>
    /// A value's slice, monotonic in the value. A logarithmic axis uses the double's bits, which approximate its logarithm.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int SliceOf(double value) =>
        double.ConvertToIntegerNative<int>(
            (Scale == AxisScale.Linear ? value - Min : BitConverter.DoubleToInt64Bits(value) - _minBits) * _slicesPerStep);

    private void FindFirstCells()
    {
        Array.Clear(_firstCells);
        for (var cell = 1; cell < CellCount; cell++)
        {
            _firstCells.AsSpan(SliceOf(Math.Min(_lowerEdges[cell], Max)) + 1).Fill((byte)cell);
        }
    }

    private static double FractionWithin(double low, double high, double value)
    {
        if (value >= high || value <= low)
        {
            return value >= high ? 1 : 0;
        }

        double fraction = 0;
        for (double step = 0.5; step > 1e-13; step *= 0.5)
        {
            double middle = Math.Sqrt(low * high);
            bool above = value >= middle;
            (low, high) = above ? (middle, high) : (low, middle);
            fraction += above ? step : 0;
        }

        return fraction;
    }

    private static string Invariant(double value) => value.ToString("R", CultureInfo.InvariantCulture);
}

internal enum AxisScale : byte
{
    /// <summary>Equal steps have equal differences.</summary>
    Linear,

    /// <summary>Equal steps have equal ratios.</summary>
    Logarithmic,
}
