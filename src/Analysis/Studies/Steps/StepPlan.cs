namespace WalSweep.Analysis.Studies;

/// <summary>
/// The steps that turn one version into another. Settings come first, because they need no code: lifting the time limit on WAL,
/// streaming, and then the others that differ. The rules that differ follow, with one step for each axis of V2's design. Nothing here is
/// simulated.
/// </summary>
internal sealed class StepPlan
{
    // The names of steps. A step that changes one setting is named after that setting.
    public const string NoTimeLimit = "no_time_limit", Streaming = "streaming", AllSettings = "settings";
    public const string Lagging = "lagging", Reservations = "reservations", Restarts = "restarts";
    public const string TailChasing = "tail_chasing", Lineage = "lineage";

    /// <summary>More settings than these make one step together, so that they do not crowd out the rules.</summary>
    private const int _mostSettingSteps = 3;

    /// <summary>The time limit on keeping WAL, which only V1.5's rule of retention obeys.</summary>
    private static readonly ParameterDefinition _timer = VolumeParameters.RetentionTime;

    private static readonly ParameterDefinition _tail = RecoveryParameters.RebuildTail;

    private static readonly (string Name, Rule[] Rules)[] _axes =
    [
        (Lagging, [Rule.Lagging]),
        (Reservations, [Rule.Recoverability, Rule.Retention, Rule.RebuildGrant, Rule.RebuildRetries]),
        (Restarts, [Rule.Rejoin, Rule.RebuildOrders]),
        (TailChasing, [Rule.Convergence, Rule.Turns, Rule.PromotionHold]),
        (Lineage, [Rule.Promotion, Rule.Fencing, Rule.EpochOnRestart, Rule.Truncation]),
    ];

    private readonly Design _fromDesign, _toDesign;

    /// <summary>Both versions must have rules.</summary>
    public StepPlan(SpaceSpecs specs, ProtocolVersion from, ProtocolVersion to)
    {
        Specs = specs;
        From = from;
        To = to;
        _fromDesign = Design.Of(from);
        _toDesign = Design.Of(to);

        var timerSteps = TimerSteps();
        Steps = [.. timerSteps, .. TailSteps(), .. SettingSteps(skipsTimer: timerSteps.Count > 0), .. RuleSteps()];
    }

    public SpaceSpecs Specs { get; }

    public ProtocolVersion From { get; }

    public ProtocolVersion To { get; }

    /// <summary>In their usual order. Empty if both versions have the same design.</summary>
    public List<ChangeSet> Steps { get; }

    /// <summary>The first version, and then the design after each step.</summary>
    public List<ProtocolVersion> Versions => [.. Enumerable.Range(0, Steps.Count + 1).Select(count => VersionAfter(Steps[..count]))];

    /// <summary>Null if this program cannot simulate both versions, or if they do not differ.</summary>
    public static StepPlan? Between(SweepConfig sweep, ProtocolVersion from, ProtocolVersion to)
    {
        var canSimulate = from.Rules is not null && to.Rules is not null && sweep.ModelVersion == Simulation.ModelVersion;
        return canSimulate && new StepPlan(sweep.Specs, from, to) is { Steps.Count: > 0 } plan ? plan : null;
    }

    public static IEnumerable<Rule> RulesOf(string axisName) => _axes.Where(axis => axis.Name == axisName).SelectMany(axis => axis.Rules);

    /// <summary>The first version with some of the steps, which must be in their usual order.</summary>
    public ProtocolVersion VersionAfter(List<ChangeSet> taken)
    {
        if (taken.Count == 0)
        {
            return From;
        }

        if (taken.Count == Steps.Count)
        {
            return To;
        }

        var design = _fromDesign.With(taken);
        var hasLiftedTimer = taken.Exists(step => step.Name == NoTimeLimit);
        if (hasLiftedTimer && !HasTimer(design))
        {
            // The timer no longer matters to the rules, but an automatic horizon depends on it. So it gets the last version's value.
            design = design.With(new SettingChange(_timer, Specs.For(To)[_timer]));
        }

        var hasChangedTail = taken.Exists(step => step.Settings.ContainsKey(_tail));
        design = WithTail(design, Specs.RebuildTailOf(hasChangedTail ? To : From));

        // Undoing a variant's settings can lead back to the built-in version that it starts from.
        design = WithoutSettingsOfConfig(design);
        if (design == Design.Of(From.Origin))
        {
            return From.Origin;
        }

        return design.AsVariant($"step_{taken.Count}_{taken[^1].Name}", $"step {taken.Count}", From);
    }

    private static bool HasTimer(Design design) => design.Rules[Rule.Retention] == Behaviour.V15;

    /// <summary>Under "auto", a step that changes rules could also start or stop streaming. This keeps it from doing so.</summary>
    private Design WithTail(Design design, RebuildTail tail)
    {
        var unset = design with { Settings = design.Settings.Remove(_tail) };
        return Specs.RebuildTailOf(unset.AsVariant()) == tail ? unset : unset.With(new SettingChange(_tail, (double)tail));
    }

    /// <summary>Drops the settings that only repeat the config's values.</summary>
    private Design WithoutSettingsOfConfig(Design design)
    {
        var asInConfig = design.Settings.Keys.Where(setting => design.Settings[setting] == Specs[setting]);
        return design with { Settings = design.Settings.RemoveRange(asInConfig) };
    }

    /// <summary>V2's retention has no timer. V1.5 can do without it too, so lifting it is a step apart from the rules.</summary>
    private List<ChangeSet> TimerSteps()
    {
        var liftTimer = new ChangeSet(NoTimeLimit, ChangeKind.Tuning, SettingChange.Lifting(_timer));
        var isTimerSet = double.IsFinite(Specs.For(From).Support(_timer).Min);
        var losesTimer = HasTimer(_fromDesign) && !HasTimer(_toDesign) && _toDesign.Rules.Retention != RetentionRule.CheckpointOnly;
        return isTimerSet && losesTimer && _fromDesign.With(liftTimer).Suits(Specs) ? [liftTimer] : [];
    }

    /// <summary>Any version can stream during a copy, so the rules of one that does so by default must not get the credit.</summary>
    private List<ChangeSet> TailSteps()
    {
        var tail = Specs.RebuildTailOf(To);
        var name = tail == RebuildTail.Streamed ? Streaming : _tail.Key;
        return Specs.RebuildTailOf(From) == tail ? [] : [new(name, ChangeKind.Tuning, new SettingChange(_tail, (double)tail))];
    }

    /// <summary>A step for each setting that differs. They make one step together if they are many, or depend on each other.</summary>
    private List<ChangeSet> SettingSteps(bool skipsTimer)
    {
        var before = Specs.For(From);
        var after = Specs.For(To);
        bool Differs(ParameterDefinition setting) =>
            ConfigLock.Write(before[setting], setting.Unit) != ConfigLock.Write(after[setting], setting.Unit);

        var setByEitherVersion = _fromDesign.Settings.Keys.Union(_toDesign.Settings.Keys).Except([_tail]);
        var differing = ParameterSpace.All.Intersect(setByEitherVersion).Where(Differs).ToList();
        if (skipsTimer)
        {
            differing.Remove(_timer);
        }

        var changes = differing.ConvertAll(setting => new SettingChange(setting, after[setting]));
        var steps = changes.ConvertAll(change => new ChangeSet(change.Key, ChangeKind.Tuning, change));
        if (steps.Count <= 1 || (steps.Count <= _mostSettingSteps && CanBeTakenApart(steps)))
        {
            return steps;
        }

        return [new(AllSettings, ChangeKind.Tuning, changes)];
    }

    /// <summary>
    /// One setting may be valid only together with another. So each step must be valid alone, and so must all the others without it. For up
    /// to three steps, that covers every mix.
    /// </summary>
    private bool CanBeTakenApart(List<ChangeSet> steps) =>
        steps.TrueForAll(step => _fromDesign.With(step).Suits(Specs) && _fromDesign.With(steps.Except([step])).Suits(Specs));

    /// <summary>A step for each axis in which any rule differs.</summary>
    private IEnumerable<ChangeSet> RuleSteps()
    {
        var differing = _toDesign.Rules.DifferencesFrom(_fromDesign.Rules).ToList();
        foreach (var (name, rules) in _axes)
        {
            var changed = rules.Intersect(differing).ToList();
            if (changed.Count > 0)
            {
                yield return ChangeSet.OfRules(name, ChangeKind.Rule, changed, _toDesign);
            }
        }
    }
}
