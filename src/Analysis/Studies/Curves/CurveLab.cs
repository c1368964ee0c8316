using System.Collections.Immutable;
using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>Gives the curves of a version that has V2's limits. The lab keeps their results, so each is simulated once.</summary>
internal sealed class CurveLab(ScenarioSet sample, ProtocolVersion version, Lab lab)
{
    /// <summary>The limits that have a curve.</summary>
    public static V2Limit[] Limits { get; } = [V2Limit.Retention, V2Limit.Expiry, V2Limit.Progress];

    /// <summary>Another program's protocol can have them too.</summary>
    public static bool HasLimits(ProtocolVersion version) =>
        version is { Retention: RetentionRule.WindowAndReservations, CatchesUpInRounds: true };

    public SpaceSpecs Specs { get; } = sample.Config.Specs.For(version);

    /// <summary>Without rules, which another program's protocol lacks.</summary>
    private Design OwnSettings => new(default, (version as Variant)?.Settings.ToImmutableDictionary() ?? []);

    /// <summary>Whether the config lets a limit vary alone. If its variants differ in it, the verdict on the versions chooses.</summary>
    public bool CanVary(V2Limit limit)
    {
        var setting = limit.Setting!;
        var variants = sample.Config.Protocols.OfType<Variant>();
        var isCompared = variants.Count(one => one.Base == version.Base && one.Settings.ContainsKey(setting)) > 1;
        var example = limit == V2Limit.Progress ? SettingChange.Lifting(setting) : new(setting, AutoSpec.Instance);
        var movesDevice = new Design(default, []).With(example).AsVariant().ChangesIn(Specs).Contains(VolumeParameters.WalCapacityBytes);
        return !isCompared && !movesDevice && OwnSettings.With(example).Suits(sample.Config.Specs);
    }

    /// <summary>The curve of a limit that <see cref="CanVary"/>, around these changes. Its own value among them is a point.</summary>
    public LimitCurve Of(V2Limit limit, List<Change> changes) => Simulate(sample, limit, changes);

    /// <summary>The progress check, which must be one that <see cref="CanVary"/>.</summary>
    public CheckEffect ProgressWith(List<Change> changes)
    {
        // Advice to keep the old data during a copy would hide the harm of a needless copy.
        var others = changes.FindAll(change => !change.Sets(RecoveryParameters.RebuildTarget));
        var test = DeadDiskTest.Of(sample, version);
        return new(Of(V2Limit.Progress, others), test is null ? null : Simulate(test, V2Limit.Progress, others));
    }

    private LimitCurve Simulate(ScenarioSet scenarios, V2Limit limit, List<Change> changes)
    {
        var (setting, config) = (limit.Setting!, scenarios.Config);
        var others = changes.FindAll(change => !change.Sets(setting));
        var design = OwnSettings.With(others);
        var specs = config.Specs.With(design.Settings);
        var own = new SettingChange(setting, specs[setting], specs[setting].Text(setting.Unit));
        var tried = CurveValues.Of(limit, config, specs).Concat(changes.Except(others).Cast<SettingChange>())
            .Where(value => design.With(value).Suits(config.Specs));
        List<SettingChange> values = [.. tried.Prepend(own).DistinctBy(value => value.Canonical)];
        Variant VariantWith(SettingChange value) =>
            new(version.Name, version.Label, version.Origin, version.Rules, design.With(value).Settings);
        var results = lab.Get(new CurveStudy(scenarios, limit.Name, values.ConvertAll(VariantWith)));
        return new(limit, others, [.. values.Zip(results, (value, result) => new CurvePoint(value, result))]);
    }
}
