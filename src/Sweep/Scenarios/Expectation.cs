using WalSweep.Sweep.Rows;

namespace WalSweep.Sweep.Scenarios;

/// <summary>The expected value of one column in a trial's row.</summary>
/// <param name="Column">The column.</param>
/// <param name="Number">
/// In the column's unit; the index of an enumeration's name; 0 or 1 for false or true; NaN where NULL is expected.
/// </param>
/// <param name="Comparison">How the value is compared with the number.</param>
/// <param name="Within">The tolerance for equality, in the column's unit.</param>
public sealed record Expectation(RowColumn Column, double Number, Comparison Comparison = Comparison.Equal, double Within = 0)
{
    /// <summary>Longer signs come first, so that a prefix never matches instead.</summary>
    internal static readonly (string Sign, Comparison Comparison)[] Signs =
        [(">=", Comparison.AtLeast), ("<=", Comparison.AtMost), (">", Comparison.Above), ("<", Comparison.Below)];

    /// <summary>Whether a value meets the expectation. NULL (NaN) matches only an expected NULL.</summary>
    public bool Holds(double value) => Comparison switch
    {
        Comparison.Above => value > Number,
        Comparison.AtLeast => value >= Number,
        Comparison.Below => value < Number,
        Comparison.AtMost => value <= Number,
        _ => value.Equals(Number) || Math.Abs(value - Number) <= Within,
    };

    /// <summary>
    /// Whether any value of the column would fail. Expectations are intervals, so testing the column's limits and NULL is enough.
    /// </summary>
    public bool CanFail => !Holds(Column.Min) || !Holds(Column.Max) || (Column.NullMeans is not null && !Holds(double.NaN));

    /// <summary>What is expected, in words: completed, 3, &gt; 0, 2.5 ± 0.001, NULL.</summary>
    public string Text
    {
        get
        {
            var sign = Array.Find(Signs, sign => sign.Comparison == Comparison).Sign;
            var tolerance = Within > 0 ? string.Create(CultureInfo.InvariantCulture, $" ± {Within:R}") : "";
            return (sign is null ? "" : sign + " ") + Column.Text(Number) + tolerance;
        }
    }
}

/// <summary>How a value is compared with an expected number.</summary>
public enum Comparison
{
    /// <summary>Equal within a tolerance.</summary>
    Equal,

    /// <summary>Greater.</summary>
    Above,

    /// <summary>Greater or equal.</summary>
    AtLeast,

    /// <summary>Less.</summary>
    Below,

    /// <summary>Less or equal.</summary>
    AtMost,
}
