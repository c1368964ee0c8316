using WalSweep.Analysis.Experiments;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>The changes that the curves choose.</summary>
/// <param name="Changes">All changes of the advice, including those that have no curve.</param>
internal sealed record TunedLimits(List<Change> Changes)
{
    /// <summary>The config's value of a limit and the chosen one, if clearly fewer scenarios are late with that.</summary>
    internal BeforeAndAfter? LessLate { get; init; }

    /// <summary>Whether the config has a progress check that only costs.</summary>
    internal bool DropsCheck { get; init; }

    /// <summary>The value takes the place of the setting's present one, or else comes last.</summary>
    internal TunedLimits With(SettingChange value) =>
        this with { Changes = [.. Changes.Select(change => change.Key == value.Key ? value : change).Append(value).Distinct()] };

    internal TunedLimits Without(ParameterDefinition setting) => this with { Changes = Changes.FindAll(change => !change.Sets(setting)) };
}

/// <summary>Chooses the reservation time, the retention and the progress check from their curves (docs/boundaries.md).</summary>
/// <param name="curves">Those of the version.</param>
/// <param name="searched">The changes that the search of the answer's table has found.</param>
internal sealed class LimitTuner(CurveLab curves, List<Change> searched)
{
    internal static SettingChange NoCheck { get; } = SettingChange.Lifting(V2Limit.Progress.Setting!);

    private bool JudgesCheck => curves.CanVary(V2Limit.Progress) && curves.Specs.HasLimit(NoCheck.Setting);

    /// <summary>
    /// The best first: all three limits, and then only the progress check. The check can make up for too large a retention, so the others
    /// are chosen without it. It then has to earn its place.
    /// </summary>
    public IEnumerable<TunedLimits> Proposals()
    {
        var start = JudgesCheck ? new TunedLimits(searched).With(NoCheck) : new(searched);
        var tuned = WithCheck(WithRetention(WithReservationTime(start)));
        yield return tuned with { Changes = [.. tuned.Changes.OrderBy(change => !change.Sets(RetentionBytes))] };
        yield return WithCheck(start);
    }

    /// <summary>Takes the first candidate that is as good as the one with the fewest late scenarios.</summary>
    private static TunedLimits Choose(LimitCurve curve, TunedLimits present, List<CurvePoint> candidates)
    {
        var best = candidates.MinBy(point => point.Late)!;
        var chosen = candidates.First(point => point.IsAsGoodAs(best));
        var tuned = chosen == curve.Own ? present.Without(chosen.Value.Setting) : present.With(chosen.Value);
        return curve.Own.IsLaterThan(chosen) ? tuned with { LessLate = new(curve.Own.Result, chosen.Result) } : tuned;
    }

    /// <summary>The present value, or else the shortest that allows a copy's time. It is judged beside the other rule.</summary>
    private TunedLimits WithReservationTime(TunedLimits present)
    {
        if (!curves.CanVary(V2Limit.Expiry))
        {
            return present;
        }

        var byRule = curves.CanVary(V2Limit.Retention) ? present.With(new(RetentionBytes, AutoSpec.Instance)) : present;
        var curve = curves.Of(V2Limit.Expiry, byRule.Changes);
        return Choose(curve, present, [curve.In(present.Changes), curve.Auto, .. curve.Multiples.Where(point => point.Multiple >= 1)]);
    }

    /// <summary>
    /// The present value, or else the smallest size that fits every device, or else the rule. The search's size needs a second curve, so
    /// it is tried only if a size of the first will do.
    /// </summary>
    private TunedLimits WithRetention(TunedLimits present)
    {
        if (!curves.CanVary(V2Limit.Retention))
        {
            return present;
        }

        var unsearched = ChooseRetention(present.Without(RetentionBytes));
        var needsRule = unsearched.Changes.Exists(change => change is SettingChange { Spec: AutoSpec } && change.Sets(RetentionBytes));
        return needsRule ? unsearched : ChooseRetention(present);
    }

    private TunedLimits ChooseRetention(TunedLimits present)
    {
        var curve = curves.Of(V2Limit.Retention, present.Changes);
        var fittingBytes = AutoRule.MostOfDevice * curves.Specs.Support(WalCapacityBytes).Min;
        var fitting = curve.Numbers.Where(point => point.Number <= fittingBytes);
        return Choose(curve, present, [curve.In(present.Changes), .. fitting, curve.Auto]);
    }

    /// <summary>Gives the check back, as the search had it, unless it only costs.</summary>
    private TunedLimits WithCheck(TunedLimits withoutCheck)
    {
        if (!JudgesCheck)
        {
            return withoutCheck;
        }

        if (curves.ProgressWith(withoutCheck.Changes).OnlyCosts)
        {
            return withoutCheck with { DropsCheck = true };
        }

        var raised = searched.Find(change => change.Sets(NoCheck.Setting));
        return raised is SettingChange rounds ? withoutCheck.With(rounds) : withoutCheck.Without(NoCheck.Setting);
    }
}
