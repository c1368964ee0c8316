using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Steps;

/// <summary>A step in words.</summary>
/// <param name="Label">Its row in the chart, such as "reserve WAL".</param>
/// <param name="Action">The subject of a title, such as "reserving WAL".</param>
/// <param name="Cause">What a gap comes from, such as "V2's reservations".</param>
/// <param name="Note">Small print below the label; may be empty.</param>
internal sealed record StepWords(string Label, string Action = "", string Cause = "", string Note = "")
{
    private const string _settingNote = "a setting, not a rule";

    public static StepWords For(StepPlan plan, Change step)
    {
        if (step.Name == StepPlan.NoTimeLimit)
        {
            return ForTimer(plan);
        }

        if (step.Kind == ChangeKind.Tuning)
        {
            return ForSettings(plan, step);
        }

        if (step.Rules.Contains((Rule.RebuildGrant, Behaviour.LiveCopy)))
        {
            return ForStreaming(plan.To.Label, changesOtherRules: step.Rules.Count > 1);
        }

        return LeadsToV2(plan, step) ? ForRulesOfV2(step.Name, plan.To.Label) : ForOtherRules(step.Name, plan.To.Label);
    }

    /// <summary>Streaming shares an axis with the rules for keeping WAL, which must not get the credit for it.</summary>
    private static StepWords ForStreaming(string owner, bool changesOtherRules) => changesOtherRules
        ? new("stream during a copy", "streaming, with new WAL rules,", "streaming during a copy, with new WAL rules", "and new WAL rules")
        : new("stream during a copy", "streaming during a copy", "streaming during a copy", $"as in {owner}");

    private static StepWords ForTimer(StepPlan plan)
    {
        var (least, most) = plan.Specs.For(plan.From).Support(VolumeParameters.RetentionTime);
        var limit = least == most ? NumberText.Duration(least) : "time";
        return new("no time limit on WAL", "lifting a timer", $"{plan.From.Label}'s {limit} limit on keeping WAL", _settingNote);
    }

    /// <summary>Whether a step takes all rules of its axis from V1.5's to V2's.</summary>
    private static bool LeadsToV2(StepPlan plan, Change step)
    {
        bool BehavesLike(ProtocolVersion version, ProtocolVersion model) =>
            StepPlan.RulesOf(step.Name).All(rule => version.Rules!.Value[rule] == model.Rules!.Value[rule]);
        return BehavesLike(plan.To, ProtocolVersion.V2) && BehavesLike(plan.From, ProtocolVersion.V15);
    }

    private static StepWords ForRulesOfV2(string axis, string owner) => axis switch
    {
        StepPlan.Reservations => new("reserve WAL", "reserving WAL", $"{owner}'s reservations", "or refuse if too big"),
        StepPlan.Restarts => new(
            "faster restarts", "speeding up restarts", $"{owner}'s faster restarts, whose speed we assume", "their speed is assumed"),
        StepPlan.TailChasing => new("abort slow replays", "aborting slow replays", $"{owner}'s limits on a tail chase"),
        _ => new("strict failover", "strict failover", $"{owner}'s strict failover rules", "fence, check logs"),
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
        return new($"rules for {topic}", $"changing the rules for {topic}", $"their rules for {topic}", note);
    }

    private static StepWords ForSettings(StepPlan plan, Change step)
    {
        if (step.Settings.Count > 1)
        {
            return new($"{step.Settings.Count} settings", "changing the settings", "their settings", $"as in {plan.To.Label}");
        }

        var (setting, spec) = step.Settings.Single();
        var name = SettingNames.Of(setting);

        // The cause names the version that has a value of its own, and that value.
        var owner = Design.Of(plan.To).Settings.ContainsKey(setting) ? plan.To : plan.From;
        var ownValue = plan.Specs.For(owner)[setting].Text(setting.Unit);
        return new($"{name}: {spec.Text(setting.Unit)}", $"changing the {name}", $"{owner.Label}'s {name} ({ownValue})", _settingNote);
    }
}
