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
        return limits.HasLimits ? limits with { SettingChanges = AdvisedValues(rows.RowsOf(version)) } : limits;
    }

    private static List<SettingChange> AdvisedValues(List<DecidingRow> rows)
    {
        var changes = DecidingRows.BestOf(rows, RowRole.Settings)?.Changes ?? [];
        var hasOnlyNumbers = changes.TrueForAll(change => change is SettingChange { Spec: ConstantSpec });
        return hasOnlyNumbers ? [.. changes.Cast<SettingChange>().Select(change => new SettingChange(change.Setting, change.Number))] : [];
    }
}

internal static class LimitFindings
{
    extension(SweepFindings findings)
    {
        internal AdvisedLimits? Limits => findings.Get(new AdvisedLimitsStudy(findings.Done));

        /// <summary>What each limit saves and costs. It is empty unless the sweep has a version with V2's limits.</summary>
        internal List<LimitEffect> LimitEffects =>
            findings.Limits is { HasLimits: true } limits ? findings.Get(new LimitEffectStudy(limits.Sample, limits.Version)) : [];
    }
}
