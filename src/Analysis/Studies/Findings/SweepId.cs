namespace WalSweep.Analysis.Studies;

/// <summary>Which sweep a printed command is for, such as <c>5e8e292d-1000</c>.</summary>
/// <param name="Digits">The start of <see cref="ConfigLock.DigestWithMap"/>.</param>
/// <param name="Count">The number of scenarios.</param>
internal readonly record struct SweepId(string Digits, long Count)
{
    internal const string Option = "--sweep-id";

    private const int _digitCount = 8;

    internal static SweepId Of(SweepConfig config) => new(ConfigLock.DigestWithMap(config)[.._digitCount], config.Count);

    /// <summary>Null if the text is no id.</summary>
    internal static SweepId? Parse(string text) =>
        text.Split('-') is [{ Length: _digitCount } digits, var count] && digits.All(char.IsAsciiHexDigitLower)
        && long.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? new(digits, number)
            : null;

    /// <summary>A sweep that was extended still has the scenarios of its earlier commands.</summary>
    internal bool Covers(SweepId other) => Digits == other.Digits && Count >= other.Count;

    public override string ToString() => FormattableString.Invariant($"{Digits}-{Count}");
}
