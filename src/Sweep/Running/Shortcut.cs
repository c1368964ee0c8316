using System.Runtime.CompilerServices;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Running;

/// <summary>
/// How a sweep saves work on one version. A trial copies the outcome of an earlier version, its twin, if the scenario leaves their
/// differences <see cref="Unreached"/>. And without a failover, a mix runs as a compiled version that differs only in failovers.
/// </summary>
internal sealed class Shortcut
{
    private readonly ProtocolVersion _rules, _withoutFailover;
    private readonly Difference _difference;
    private readonly bool _hasSettings, _ignoresLease;

    private Shortcut(ProtocolVersion version, ProtocolVersion withoutFailover, int twin = -1, Difference difference = Difference.Unknown)
    {
        (_rules, _withoutFailover, Twin, _difference) = (version.Base, withoutFailover, twin, difference);
        _hasSettings = version is Variant { Settings.Count: > 0 };
        var fencing = _rules.Rules?[Rule.Fencing];
        _ignoresLease = !_hasSettings && (fencing == Behaviour.V1 || fencing == Behaviour.V15);
    }

    /// <summary>In the order of how often a scenario leaves them unreached.</summary>
    private enum Difference
    {
        Failovers,
        RulesOfV23,
        RulesOfV22,
        Retention,
        Unknown,
    }

    /// <summary>The twin's place among the versions; −1 if there is none.</summary>
    public int Twin { get; }

    /// <summary>Simulates every trial, under the version's own rules.</summary>
    public static Shortcut None(ProtocolVersion version) => new(version, version.Base);

    /// <summary>For a version that has no twin.</summary>
    public static Shortcut Alone(ProtocolVersion version) =>
        new(version, ProtocolVersion.All.FirstOrDefault(other => DiffersOnlyInFailovers(version, other)) ?? version.Base);

    /// <summary>One for each version. Only a version that <paramref name="runs"/> can be a twin.</summary>
    public static Shortcut[] AllOf(SweepConfig config, Func<ProtocolVersion, bool> runs)
    {
        var all = new Shortcut[config.Protocols.Count];
        for (var index = 0; index < all.Length; index++)
        {
            var version = config.Protocols[index];
            all[index] = Alone(version);
            for (var earlier = 0; earlier < index; earlier++)
            {
                var other = config.Protocols[earlier];
                if (!runs(other))
                {
                    continue;
                }

                var difference = DifferenceOf(version, other, config.Specs);
                if (difference < all[index]._difference)
                {
                    all[index] = new(version, all[index]._withoutFailover, earlier, difference);
                }
            }
        }

        return all;
    }

    /// <summary>What to run a trial under.</summary>
    public ProtocolVersion RulesIn(Scope scope) => scope >= Scope.Failover ? _rules : _withoutFailover;

    /// <summary>A trial's outcome: its twin's if that must be the same, and otherwise simulated in <paramref name="state"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ref readonly Outcome OutcomeOf(ScenarioBatch batch, scoped in DrawnScenario drawn, int protocolIndex, ref TrialState state)
    {
        // A variant's settings can need a wider scope than the sweep's.
        var scenario = ScenarioOf(batch, in drawn, protocolIndex);
        var scope = _hasSettings ? Scopes.ForOutcomeOf(in scenario) : drawn.Scope;
        if (CanCopy(in scenario, scope, batch, in drawn))
        {
            return ref batch.OutcomeAt(drawn.Place, Twin);
        }

        RulesIn(scope).Run(in scenario, _ignoresLease ? drawn.ScopeWithoutLease : scope, ref state);
        return ref state.Result;
    }

    /// <summary>A scenario as this version meets it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Scenario ScenarioOf(ScenarioBatch batch, in DrawnScenario drawn, int protocolIndex) =>
        _hasSettings ? batch.VariantScenarioOf(in drawn, protocolIndex) : batch.ScenarioOf(in drawn);

    /// <summary>Whether a trial, on the scenario as this version meets it, has the outcome of its twin.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool CanCopy(in Scenario own, Scope scope, ScenarioBatch batch, in DrawnScenario drawn) => _difference switch
    {
        Difference.Unknown => false,
        Difference.Failovers => scope < Scope.Failover,
        Difference.RulesOfV23 => Unreached.RulesOfV23(in own, scope, in batch.OutcomeAt(drawn.Place, Twin)),
        Difference.RulesOfV22 => Unreached.RulesOfV22(in own, scope, in batch.OutcomeAt(drawn.Place, Twin)),
        _ => Unreached.Retentions(in own, scope, in batch.ScenarioOf(in drawn).Parameters, in batch.OutcomeAt(drawn.Place, Twin)),
    };

    private static Difference DifferenceOf(ProtocolVersion version, ProtocolVersion other, SpaceSpecs specs)
    {
        if (DiffersOnlyInFailovers(version, other))
        {
            ParameterDefinition[] retention = [VolumeParameters.RetentionBytes, VolumeParameters.RetentionTime];
            var keepsMore = version is Variant { HasWalTimer: true } variant && variant.ChangesIn(specs).IsSubsetOf(retention);
            return SettingsOf(version) == SettingsOf(other) ? Difference.Failovers
                : keepsMore && SettingsOf(other).Length == 0 ? Difference.Retention
                : Difference.Unknown;
        }

        return version == ProtocolVersion.V23 && other == ProtocolVersion.V22 ? Difference.RulesOfV23
            : version == ProtocolVersion.V22 && other == ProtocolVersion.V21 ? Difference.RulesOfV22
            : Difference.Unknown;
    }

    private static bool DiffersOnlyInFailovers(ProtocolVersion one, ProtocolVersion other) =>
        one.Rules is { } own && other.Rules is { } its && Unreached.WithoutFailover(own) == Unreached.WithoutFailover(its);

    /// <summary>A text that is equal for equal settings, and empty for none.</summary>
    private static string SettingsOf(ProtocolVersion version) => version is Variant { Settings.Count: > 0 } variant
        ? ConfigLock.ToJson(variant, withLabel: false)[ConfigKeys.Parameters]!.ToJsonString()
        : "";
}
