using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>One value of a limit, and the <see cref="LimitCurve.Measures"/> with it.</summary>
internal sealed record CurvePoint(SettingChange Value, ExperimentResult Result)
{
    internal double Late => Result[LimitCurve.Late];

    /// <summary>Null unless all scenarios have the same number.</summary>
    internal double? Number => (Value.Spec as ConstantSpec)?.Value;

    /// <summary>Its multiple of a unit of the cluster; null if it is given otherwise.</summary>
    internal double? Multiple => Value.Spec switch
    {
        AutoSpec { Unit: not null } auto => auto.Times,
        AutoSpec when Value.Sets(VolumeParameters.RetentionBytes) => 1,
        _ => null,
    };

    internal bool HasMore(Measure harm, CurvePoint than) => Result.IsWorseThan(than.Result, harm);

    internal bool IsLaterThan(CurvePoint other) => Result.Against(other.Result, LimitCurve.Late).MayBeWorse;

    /// <summary>Whether it is worse neither in time nor in any harm.</summary>
    internal bool IsAsGoodAs(CurvePoint other) =>
        !LimitCurve.Harms.Append(LimitCurve.Late).Any(measure => Result.Against(other.Result, measure).MayBeWorse);
}

/// <summary>The same scenarios with several values of one of V2's limits (docs/boundaries.md).</summary>
/// <param name="Limit">The limit that varies.</param>
/// <param name="Others">The changes of other settings, which all points have.</param>
/// <param name="Points">The config's own value comes first.</param>
internal sealed record LimitCurve(V2Limit Limit, List<Change> Others, List<CurvePoint> Points)
{
    /// <summary>The slowest replica takes clearly longer than with the best of the values for that scenario.</summary>
    internal static Measure Late { get; } = Measure.Share("late", "recovers late", flag: null) with { Margin = Margin.OfDelay };

    /// <summary>Late, and a larger value would have cured that.</summary>
    internal static Measure TooSoon { get; } = Measure.Share("rebuilt_too_soon", "rebuilds too soon", flag: null);

    /// <summary>Late, and no larger value would have cured that.</summary>
    internal static Measure TooLong { get; } = Measure.Share("replayed_too_long", "replays too long", flag: null);

    /// <summary>For some time, fewer nodes than promised have the acknowledged writes.</summary>
    internal static Measure TooFewCopies { get; } =
        Measure.Share("too_few_copies", "too few copies", TrialValue.Simulated(trial => trial.Outcome.ExposedS > 0)) with
        { Margin = Margin.OfSafety };

    /// <summary>The worst first.</summary>
    internal static Measure[] Harms { get; } = [Measure.Lost, TooFewCopies, Measure.NotRecovered];

    internal static Measure[] Measures { get; } =
        [Late, TooSoon, TooLong, Measure.CompletedRecovery, Measure.MeanPeakWal, Measure.NoRebuild, .. Harms];

    internal CurvePoint Own => Points[0];

    internal int Scenarios => Own.Result.Scenarios;

    internal bool IsCalm =>
        Points.TrueForAll(point => point.Result[Measure.CompletedRecovery] == 0 && point.Result[Measure.NoRebuild] == 0);

    /// <summary>The point of the limit's "auto". Only the retention and the reservation time have one.</summary>
    internal CurvePoint Auto => At(new(Limit.Setting!, AutoSpec.Instance));

    /// <summary>The point without the limit. The retention has none.</summary>
    internal CurvePoint Lifted => At(SettingChange.Lifting(Limit.Setting!));

    /// <summary>The points that are a finite number, in ascending order.</summary>
    internal List<CurvePoint> Numbers => [.. Points.Where(point => point.Number < double.PositiveInfinity).OrderBy(point => point.Number)];

    /// <summary>The points that are a multiple of a unit of the cluster, in ascending order.</summary>
    internal List<CurvePoint> Multiples => [.. Points.Where(point => point.Multiple is not null).OrderBy(point => point.Multiple)];

    internal CurvePoint At(SettingChange value) => Points.First(point => point.Value.Canonical == value.Canonical);

    /// <summary>The point that these changes choose. It is the config's own unless they set the limit.</summary>
    internal CurvePoint In(IEnumerable<Change> changes) =>
        changes.OfType<SettingChange>().FirstOrDefault(change => change.Sets(Limit.Setting)) is { } value ? At(value) : Own;
}
