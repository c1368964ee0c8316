using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Steps;

/// <summary>
/// The steps from one version to another: first the settings in which they differ, which need no code, and then their rules, grouped by
/// the axes of V2's design. Nothing here is simulated.
/// </summary>
internal sealed class StepPlan
{
    public const string NoTimeLimit = "no_time_limit", AllSettings = "settings";
    public const string Lagging = "lagging", Reservations = "reservations", Restarts = "restarts";
    public const string TailChasing = "tail_chasing", Lineage = "lineage";

    /// <summary>More settings than these make one step together.</summary>
    private const int _mostSettingSteps = 3;

    private static readonly ParameterDefinition _timer = VolumeParameters.RetentionTime;

    private static readonly (string Name, Rule[] Rules)[] _axes =
    [
        (Lagging, [Rule.Lagging]),
        (Reservations, [Rule.Recoverability, Rule.Retention, Rule.RebuildGrant, Rule.RebuildRetries]),
        (Restarts, [Rule.Rejoin, Rule.RebuildOrders]),
        (TailChasing, [Rule.Convergence, Rule.Turns, Rule.PromotionHold]),
        (Lineage, [Rule.Promotion, Rule.Fencing, Rule.EpochOnRestart, Rule.Truncation]),
    ];

    private readonly Design _from, _to;

    /// <summary>Both versions must have rules.</summary>
    public StepPlan(SpaceSpecs specs, ProtocolVersion from, ProtocolVersion to)
    {
        (Specs, From, To) = (specs, from, to);
        (_from, _to) = (Design.Of(from), Design.Of(to));
        var timerSteps = TimerSteps();
        Steps = [.. timerSteps, .. SettingSteps(skipsTimer: timerSteps.Count > 0), .. RuleSteps()];
    }

    public SpaceSpecs Specs { get; }

    public ProtocolVersion From { get; }

    public ProtocolVersion To { get; }

    /// <summary>Each is named after its axis or setting. Empty if both versions have the same design.</summary>
    public List<Change> Steps { get; }

    /// <summary>The first version, and then the design after each step.</summary>
    public List<ProtocolVersion> Versions => [.. Enumerable.Range(0, Steps.Count + 1).Select(count => VersionAfter(Steps[..count]))];

    public static IEnumerable<Rule> RulesOf(string axis) => _axes.Where(one => one.Name == axis).SelectMany(one => one.Rules);

    /// <summary>The first version with some of the steps, which must be in their usual order.</summary>
    public ProtocolVersion VersionAfter(List<Change> taken)
    {
        if (taken.Count == 0 || taken.Count == Steps.Count)
        {
            return taken.Count == 0 ? From : To;
        }

        var design = _from.With(taken);
        var hasLiftedTimer = taken.Exists(step => step.Name == NoTimeLimit);
        if (hasLiftedTimer && !HasTimer(design))
        {
            // The setting no longer matters to the rules, but an automatic horizon depends on it.
            design = design.With(Change.Tuning("", (_timer, Specs.For(To)[_timer])));
        }

        var asInConfig = design.Settings.Keys.Where(setting => design.Settings[setting] == Specs[setting]);
        design = design with { Settings = design.Settings.RemoveRange(asInConfig) };
        return design == Design.Of(From.Origin)
            ? From.Origin
            : design.AsVariant($"step_{taken.Count}_{taken[^1].Name}", $"step {taken.Count}", From);
    }

    private static bool HasTimer(Design design) => design.Rules[Rule.Retention] == Behaviour.V15;

    /// <summary>V2's retention has no timer. V1.5 can do without it too, so that step comes apart from the rules.</summary>
    private List<Change> TimerSteps()
    {
        var step = Change.Tuning(NoTimeLimit, (_timer, new ConstantSpec(double.PositiveInfinity)));
        var isSet = double.IsFinite(Specs.For(From).Support(_timer).Min);
        var losesTimer = HasTimer(_from) && _to.Rules[Rule.Retention] >= Behaviour.V2;
        return isSet && losesTimer && _from.With(step).Suits(Specs) ? [step] : [];
    }

    private List<Change> SettingSteps(bool skipsTimer)
    {
        var (before, after) = (Specs.For(From), Specs.For(To));
        bool Differs(ParameterDefinition setting) =>
            ConfigLock.Write(before[setting], setting.Unit) != ConfigLock.Write(after[setting], setting.Unit);
        var settings = ParameterSpace.All.Intersect(_from.Settings.Keys.Union(_to.Settings.Keys)).Where(Differs).ToList();
        if (skipsTimer)
        {
            settings.Remove(_timer);
        }

        var steps = settings.ConvertAll(setting => Change.Tuning(setting.Key, (setting, after[setting])));
        if (steps.Count <= 1 || (steps.Count <= _mostSettingSteps && CanBeTakenApart(steps)))
        {
            return steps;
        }

        return [Change.Tuning(AllSettings, [.. settings.Select(setting => (setting, after[setting]))])];
    }

    /// <summary>One setting may be valid only together with another. Of up to three, these are all the mixes.</summary>
    private bool CanBeTakenApart(List<Change> settings) =>
        settings.TrueForAll(setting => _from.With(setting).Suits(Specs) && _from.With(settings.Except([setting])).Suits(Specs));

    private IEnumerable<Change> RuleSteps()
    {
        var differing = _to.Rules.DifferencesFrom(_from.Rules).ToList();
        foreach (var (name, rules) in _axes)
        {
            var changed = rules.Intersect(differing).ToList();
            if (changed.Count > 0)
            {
                yield return new(name, ChangeKind.Rule) { Rules = changed.ConvertAll(rule => (rule, _to.Rules[rule])) };
            }
        }
    }
}
