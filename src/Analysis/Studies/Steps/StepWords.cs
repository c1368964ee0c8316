namespace WalSweep.Analysis.Studies;

/// <summary>A step in words.</summary>
/// <param name="Label">Its row in the chart, such as "reserve WAL".</param>
/// <param name="Action">How a title names it, such as "reserving WAL".</param>
/// <param name="Note">Small print below the label; may be empty.</param>
internal sealed record StepWords(string Label, string Action = "", string Note = "")
{
    private const string _settingNote = "a setting, not a rule";

    public static StepWords For(StepPlan plan, ChangeSet step)
    {
        if (step.Name == StepPlan.NoTimeLimit)
        {
            return new("no time limit on WAL", "lifting a timer", _settingNote);
        }

        if (step.Name == StepPlan.Streaming)
        {
            return new("stream during a copy", "streaming during a copy", "any version can do this");
        }

        if (step.Kind == ChangeKind.Tuning)
        {
            return ForSettings(plan, step);
        }

        var holdsWithoutRule = plan.Specs.RebuildTailOf(plan.To) is RebuildTail.Held or RebuildTail.Rolling;
        if (holdsWithoutRule && step.Changes.Contains(new RuleChange(Rule.RebuildGrant, Behaviour.LiveCopy)))
        {
            return ForStreaming(plan.To.Label, changesOtherRules: step.Rules.Count > 1);
        }

        return LeadsToV2(plan, step) ? ForRulesOfV2(step.Name) : ForOtherRules(step.Name, plan.To.Label);
    }

    /// <summary>Streaming shares an axis with the rules for keeping WAL, which must not get the credit for it.</summary>
    private static StepWords ForStreaming(string owner, bool changesOtherRules) => changesOtherRules
        ? new("stream during a copy", "streaming and new WAL rules", "and new WAL rules")
        : new("stream during a copy", "streaming during a copy", $"as in {owner}");

    /// <summary>Whether a step takes all rules of its axis from V1.5's to V2's.</summary>
    private static bool LeadsToV2(StepPlan plan, ChangeSet step)
    {
        bool BehavesLike(ProtocolVersion version, ProtocolVersion model) =>
            StepPlan.RulesOf(step.Name).All(rule => version.Rules!.Value[rule] == model.Rules!.Value[rule]);
        return BehavesLike(plan.To, ProtocolVersion.V2) && BehavesLike(plan.From, ProtocolVersion.V15);
    }

    private static StepWords ForRulesOfV2(string axis) => axis switch
    {
        StepPlan.Reservations => new("reserve WAL", "reserving WAL", "or refuse if too big"),
        StepPlan.Restarts => new("faster restarts", "speeding up restarts", "their speed is assumed"),

        // The reservation already ends a hopeless replay, so this step is only a part of the limit "abort a slow replay".
        StepPlan.TailChasing => new("count replay rounds", "counting replay rounds"),
        _ => new("strict failover", "strict failover", "fence, check logs"),
    };

    private static StepWords ForOtherRules(string axis, string owner)
    {
        var topic = axis switch
        {
            StepPlan.Lagging => "late replicas",
            StepPlan.Reservations => "keeping WAL",
            StepPlan.Restarts => "restarts",
            StepPlan.TailChasing => "tail chasing",
            _ => "failover",
        };
        var note = axis == StepPlan.Restarts ? "their speed is assumed" : $"as in {owner}";
        return new($"rules for {topic}", $"changing the rules for {topic}", note);
    }

    private static StepWords ForSettings(StepPlan plan, ChangeSet step)
    {
        if (step.Settings.Count > 1)
        {
            return new($"{step.Settings.Count} settings", "changing the settings", $"as in {plan.To.Label}");
        }

        var (setting, spec) = step.Settings.Single();
        var name = SettingNames.Of(setting);
        return new($"{name}: {spec.Text(setting.Unit)}", $"changing the {name}", _settingNote);
    }
}
