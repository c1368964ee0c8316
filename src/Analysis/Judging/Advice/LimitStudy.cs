using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Advice;

/// <summary>The values of V2's limits that the answer advises, and the retention's curve.</summary>
/// <param name="Config">The sweep, cut to the report's sample.</param>
/// <param name="Version">V2, or the version that the sweep has in its place.</param>
internal sealed record LimitStudy(SweepConfig Config, ProtocolVersion Version)
{
    internal int Scenarios => (int)Config.Count;

    internal bool HasLimits => Version.Base == ProtocolVersion.V2;

    /// <summary>Null if the retention may not vary.</summary>
    public ValueCurve? Retention { get; private init; }

    /// <summary>The values of the answer's best row that needs no new hardware. Empty if it has none.</summary>
    public List<SettingChange> SettingChanges { get; private init; } = [];

    /// <summary>The sweep must end where it has got to. Null if another program defines the version.</summary>
    public static LimitStudy? For(SweepConfig sweep, SavedTrials saved, CancellationToken stop)
    {
        var version = DecidingStudy.AdvisedIn(sweep);
        if (version.Rules is null)
        {
            return null;
        }

        var table = new DecidingStudy(sweep, saved, stop);
        var study = new LimitStudy(sweep.EndingAt(table.Scenarios.Count), version);
        if (!study.HasLimits)
        {
            return study;
        }

        var changes = AdvisedValues(table.RowsOf(version));
        var runner = new ExperimentRunner(stop, saved);
        var curve = study.CanVary(RetentionBytes) ? ValueCurve.Simulate(version, changes, table.Scenarios, runner) : null;
        return study with { SettingChanges = changes, Retention = curve };
    }

    /// <summary>The advised changes of a limit, or of the limits in a group.</summary>
    public List<SettingChange> ChangesOf(V2Limit limit) =>
        limit == V2Limit.FullDevice ? [] : SettingChanges.FindAll(change => limit.Lift.Any(lift => lift.Sets(change.Setting)));

    private static List<SettingChange> AdvisedValues(List<DecidingRow> rows)
    {
        var best = DecidingStudy.BestOf(rows, RowRole.Settings);
        var hasValues = best is not null && best.Changes.TrueForAll(change => change is SettingChange { Spec: ConstantSpec });
        return hasValues ? [.. best!.Changes.Cast<SettingChange>().Select(change => new SettingChange(change.Setting, change.Number))] : [];
    }

    /// <summary>Whether a setting can get a curve.</summary>
    private bool CanVary(ParameterDefinition setting)
    {
        // If the config's variants differ in a setting, the verdict on the versions chooses its value.
        var variants = Config.Protocols.OfType<Variant>();
        if (variants.Count(variant => variant.Base == Version.Base && variant.Settings.ContainsKey(setting)) > 1)
        {
            return false;
        }

        var specs = Config.Specs.For(Version);
        var (least, most) = specs.Support(setting);
        var movesDevice = specs[WalCapacityBytes] is RelativeSpec device && device.BaseParameter == setting;
        var hasNumber = specs[setting] is not AutoSpec && double.IsFinite(least);
        bool Suits(double value) => Design.Of(Version).With(new SettingChange(setting, value)).Suits(Config.Specs);
        return !movesDevice && hasNumber && Suits(least) && Suits(most);
    }
}
