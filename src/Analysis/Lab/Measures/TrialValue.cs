using System.Numerics;
using System.Runtime.CompilerServices;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Measures;

/// <summary>
/// A number of each trial: a column of its row, or a formula of such numbers. A flag is 1 or 0, NaN means no value, and ∞ means never.
/// A formula is data, so it knows which columns it needs, and a <see cref="TrialBlock"/> computes it for many trials at once.
/// </summary>
internal sealed class TrialValue
{
    private readonly Operation _operation;

    private TrialValue(Operation operation, params TrialValue[] operands) => (_operation, Operands) = (operation, operands);

    private enum Operation
    {
        Read,
        Sum,
        Exceeds,
        Equals,
        Choose,
    }

    /// <summary>Empty unless it is a formula.</summary>
    public TrialValue[] Operands { get; }

    /// <summary>Null unless it is a column of the rows.</summary>
    public RowColumn? Column { get; private init; }

    public double? Constant { get; private init; }

    /// <summary>The columns from which it is computed.</summary>
    public IEnumerable<RowColumn> Columns => Column is null ? Operands.SelectMany(operand => operand.Columns) : [Column];

    public TrialValue IsMissing => !new TrialValue(Operation.Equals, this, this);

    /// <summary>Null unless it can be read directly from a simulated trial.</summary>
    internal Func<FinishedTrial, double>? Reader { get; private init; }

    public static implicit operator TrialValue(double constant) => new(Operation.Read) { Constant = constant, Reader = _ => constant };

    public static TrialValue operator +(TrialValue one, TrialValue other) => new(Operation.Sum, one, other);

    public static TrialValue operator &(TrialValue flag, TrialValue other) => If(flag, other, 0);

    public static TrialValue operator |(TrialValue flag, TrialValue other) => If(flag, 1, other);

    public static TrialValue operator !(TrialValue flag) => flag.Is(0);

    /// <summary>A column of the rows. With <paramref name="read"/>, an experiment can measure it too.</summary>
    public static TrialValue Stored(RowColumn column, Func<FinishedTrial, double>? read = null) =>
        new(Operation.Read) { Column = column, Reader = read };

    /// <summary>A flag that rows do not store, so only an experiment can measure it.</summary>
    public static TrialValue Simulated(Func<FinishedTrial, bool> isSet) => Simulated(trial => isSet(trial) ? 1 : 0);

    public static TrialValue Simulated(Func<FinishedTrial, double> read) => new(Operation.Read) { Reader = read };

    /// <summary>A flag that rows do not store. An experiment knows it, and rows and counts use a formula that comes close.</summary>
    public static TrialValue Simulated(Func<FinishedTrial, bool> isSet, TrialValue inRows) =>
        new(inRows._operation, inRows.Operands) { Reader = Simulated(isSet).Reader };

    public static TrialValue If(TrialValue flag, TrialValue then, TrialValue otherwise) => new(Operation.Choose, flag, then, otherwise);

    public TrialValue Is(double value) => new(Operation.Equals, this, value);

    public TrialValue Exceeds(double limit) => new(Operation.Exceeds, this, limit);

    public TrialValue Reaches(double limit) => Exceeds(Math.BitDecrement(limit));

    /// <summary>The other trials have no value, so a measure leaves them out.</summary>
    public TrialValue OnlyIf(TrialValue flag) => If(flag, this, double.NaN);

    public double In(FinishedTrial trial)
    {
        if (Reader is not null)
        {
            return Reader(trial);
        }

        var last = new Vector<double>(Operands[^1].In(trial));
        var middle = Operands.Length > 2 ? new(Operands[1].In(trial)) : last;
        return Apply(_operation, new(Operands[0].In(trial)), middle, last)[0];
    }

    /// <summary>Its value in a single trial of a batch, for rare trials. It must be a formula of numeric columns.</summary>
    public double In(TrialBatch batch, int row)
    {
        if (_operation == Operation.Read)
        {
            return Constant ?? batch.Columns[Column!][row];
        }

        var last = new Vector<double>(Operands[^1].In(batch, row));
        var middle = Operands.Length > 2 ? new(Operands[1].In(batch, row)) : last;
        return Apply(_operation, new(Operands[0].In(batch, row)), middle, last)[0];
    }

    /// <summary>Computes a formula from the values of its operands. With two of them, the second is both the middle and the last.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Compute(
        ReadOnlySpan<Vector<double>> first, ReadOnlySpan<Vector<double>> middle, ReadOnlySpan<Vector<double>> last,
        Span<Vector<double>> results)
    {
        var operation = _operation;
        for (var index = 0; index < results.Length; index++)
        {
            results[index] = Apply(operation, first[index], middle[index], last[index]);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<double> Apply(Operation operation, Vector<double> first, Vector<double> middle, Vector<double> last) =>
        operation switch
        {
            Operation.Sum => first + last,
            Operation.Exceeds => Vector.GreaterThan<double>(first, last) & Vector<double>.One,
            Operation.Equals => Vector.Equals<double>(first, last) & Vector<double>.One,
            _ => Vector.ConditionalSelect(Vector.Equals(first, Vector<double>.Zero), last, middle),
        };
}
