namespace WalSweep.Sweep.Space;

/// <summary>
/// A size or a time that follows from a cluster's rates. A config can give one limit as a multiple of it, such as
/// <c>{ "of": "copy_time", "times": 2 }</c>.
/// </summary>
/// <param name="Name">What a config writes after "of".</param>
/// <param name="SettingKey">The limit that can be a multiple of it.</param>
/// <param name="RuleOf">Computes that limit for a factor.</param>
internal sealed record ClusterUnit(string Name, string SettingKey, Func<double, AutoRule> RuleOf)
{
    /// <summary>The range of a factor. A limit of 0 would be invalid.</summary>
    public const double LeastTimes = 1e-3, MostTimes = 1e3;

    public static ClusterUnit BreakEvenGap { get; } = new("break_even_gap", "retention_bytes", AutoRule.RetentionOfGaps);

    public static ClusterUnit CopyTime { get; } = new("copy_time", "reservation_ttl", AutoRule.ReservationOfCopies);

    public static IReadOnlyList<ClusterUnit> All { get; } = [BreakEvenGap, CopyTime];

    /// <summary>Null unless the setting can be a multiple of a unit.</summary>
    public static ClusterUnit? Of(ParameterDefinition setting) => All.FirstOrDefault(unit => unit.SettingKey == setting.Key);

    /// <summary>One gap is the retention's "auto", and has only that spelling.</summary>
    public AutoSpec Times(double factor) => this == BreakEvenGap && factor == 1 ? AutoSpec.Instance : new(this, factor);
}
