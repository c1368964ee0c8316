using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>The values of V2's limits that the answer advises.</summary>
/// <param name="Config">The sweep, cut to the report's sample.</param>
/// <param name="Version">V2, or the version that the sweep has in its place.</param>
internal sealed record AdvisedLimits(SweepConfig Config, ProtocolVersion Version)
{
    /// <summary>The values of the answer's best row that needs no new hardware. Empty if it has none.</summary>
    public List<SettingChange> SettingChanges { get; init; } = [];

    internal int Scenarios => (int)Config.Count;

    /// <summary>The report's sample, with every durability mode.</summary>
    internal ScenarioSet Sample => new(Config, Scenarios);

    internal bool HasLimits => Version.Base == ProtocolVersion.V2;

    /// <summary>The version's values, before any change.</summary>
    internal SpaceSpecs Specs => Config.Specs.For(Version);

    internal (double Min, double Max) BoundsOf(SettingChange change) => Specs.With(change.Setting, change.Spec).Support(change.Setting);

    /// <summary>The advised changes of a limit, or of the limits in a group.</summary>
    public List<SettingChange> ChangesOf(V2Limit limit) =>
        limit == V2Limit.FullDevice ? [] : SettingChanges.FindAll(change => limit.Lift.Any(lift => lift.Sets(change.Setting)));
}

/// <summary>Finds the <see cref="AdvisedLimits"/> in the answer's rows. There are none if another program defines the version.</summary>
/// <param name="Sweep">It ends where the sweep has got to.</param>
internal sealed record AdvisedLimitsStudy(SweepConfig Sweep) : IStudy<AdvisedLimits?>
{
    public AdvisedLimits? Run(Lab lab)
    {
        var version = Sweep.AdvisedVersion;
        if (version.Rules is null)
        {
            return null;
        }

        var rows = new DecidingRows(Sweep, lab);
        var limits = new AdvisedLimits(Sweep.EndingAt(rows.Scenarios.Count), version);
        var advised = limits.HasLimits ? DecidingRows.BestOf(rows.RowsOf(version), RowRole.Settings) : null;
        return limits with { SettingChanges = [.. advised?.Changes.Cast<SettingChange>() ?? []] };
    }
}

/// <summary>Simulates the curves around the advice. It needs no counts.</summary>
/// <param name="Sweep">It ends where the sweep has got to.</param>
internal sealed record AdvisedCurvesStudy(SweepConfig Sweep) : IStudy<AdvisedCurves>
{
    public AdvisedCurves Run(Lab lab)
    {
        if (Sweep.Count < Statistics.Sample.Least || lab.Get(new AdvisedLimitsStudy(Sweep)) is not { HasLimits: true } limits)
        {
            return new([], null);
        }

        var curves = new CurveLab(lab.Get(new SampleStudy(Sweep)), limits.Version, lab);
        List<Change> advice = [.. limits.SettingChanges];
        var progress = curves.CanVary(V2Limit.Progress) ? curves.ProgressWith(advice) : null;
        LimitCurve CurveOf(V2Limit limit) => limit == V2Limit.Progress ? progress!.Curve : curves.Of(limit, advice);
        return new([.. CurveLab.Limits.Where(curves.CanVary).Select(CurveOf)], progress);
    }
}

/// <summary>The curve of each limit that the config lets vary, with the other limits as advised.</summary>
internal sealed record AdvisedCurves(List<LimitCurve> Curves, CheckEffect? Progress);

internal static class LimitFindings
{
    extension(SweepFindings findings)
    {
        internal AdvisedLimits? Limits => findings.Get(new AdvisedLimitsStudy(findings.Done));

        /// <summary>Null if the sweep has no such curve, or if no replica falls behind at any point of it.</summary>
        internal LimitCurve? CurveOf(V2Limit limit) => findings.Curves?.Curves.Find(curve => curve.Limit == limit && !curve.IsCalm);

        internal CheckEffect? Progress => findings.Curves?.Progress;

        /// <summary>A sweep whose numbers cannot be trusted gets no advice, and so no curves.</summary>
        private AdvisedCurves? Curves =>
            Distrust.IfUntrustworthy(findings) is null ? findings.Get(new AdvisedCurvesStudy(findings.Done)) : null;

        /// <summary>What each limit saves and costs. It is empty unless the sweep has a version with V2's limits.</summary>
        internal List<LimitEffect> LimitEffects =>
            findings.Limits is { HasLimits: true } limits ? findings.Get(new LimitEffectStudy(limits.Sample, limits.Version)) : [];
    }
}
