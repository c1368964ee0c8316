using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Statistics;

/// <summary>A closed interval. An end that is NaN leaves that side unbounded.</summary>
/// <param name="Low">Lower end, or NaN.</param>
/// <param name="High">Upper end, or NaN.</param>
internal readonly record struct Interval(double Low, double High)
{
    /// <summary>The confidence of all intervals, unless stated otherwise.</summary>
    public const double DefaultConfidence = 0.95;

    /// <summary>The interval without ends.</summary>
    public static Interval Unbounded { get; } = new(double.NaN, double.NaN);

    /// <summary>The interval of an exact value.</summary>
    public static Interval At(double value) => new(value, value);

    /// <summary>Half the width; NaN if an end is missing.</summary>
    public double HalfWidth => (High - Low) / 2;

    /// <summary>Whether the interval lies strictly below another. False if either facing end is missing.</summary>
    public bool IsBelow(Interval other) => High < other.Low;

    /// <summary>Whether a number lies in the interval, its ends included.</summary>
    public bool Contains(double value) => !(value < Low) && !(value > High);

    /// <summary>Its ends as shares: 12 % – 15 %.</summary>
    public string Percents() => $"{NumberText.Percent(Low)} – {NumberText.Percent(High)}";

    /// <summary>Its ends; null if one is missing or both read the same.</summary>
    public string? Ends(Func<double, string> text) =>
        double.IsNaN(Low) || double.IsNaN(High) || text(Low) == text(High) ? null : $"{text(Low)} – {text(High)}";

    /// <summary>A value, followed by the interval in brackets if that adds anything.</summary>
    public string Around(double value, Func<double, string> text) => Ends(text) is { } ends ? $"{text(value)} ({ends})" : text(value);

    /// <summary>The error probability of each tail.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The confidence is not between 0 and 1, both excluded.</exception>
    internal static double ErrorOfOneSide(double confidence) =>
        confidence > 0 && confidence < 1
            ? (1 - confidence) / 2
            : throw new ArgumentOutOfRangeException(nameof(confidence), confidence, "a confidence is between 0 and 1, both excluded");

    /// <summary>The half-width of a normal interval in standard errors, such as 1.96 for 0.95.</summary>
    /// <exception cref="ArgumentOutOfRangeException">As for <see cref="ErrorOfOneSide"/>.</exception>
    internal static double StandardErrors(double confidence) => -StandardNormal.Quantile(ErrorOfOneSide(confidence));
}
