namespace WalSweep.Questions.RuleOrder;

/// <summary>The smallest things that a team can do to get from one version to another.</summary>
internal static class CandidateChanges
{
    /// <summary>The rules in which a target differs, and then the settings that are worth a try.</summary>
    public static List<ChangeSet> Between(ProtocolVersion start, ProtocolVersion target)
    {
        var from = Design.Of(start);
        var to = Design.Of(target);

        // V1 always knows a replica's address. That is a simplification, and nothing that a team could build.
        List<Rule> rules = [.. to.Rules.DifferencesFrom(from.Rules).Where(rule => (rule, to.Rules[rule]) != (Rule.Rejoin, Behaviour.V1))];
        var faster = rules.FindAll(rule => !IsFast(from.Rules, rule) && IsFast(to.Rules, rule));
        var targetSettings = to.Settings.Select(setting => new SettingChange(setting.Key, setting.Value));
        List<ChangeSet> all =
        [
            .. rules.Except(faster).Select(rule => ChangeSet.OfRules(rule.Name, ChangeKind.Rule, [rule], to)),
            ChangeSet.OfRules("a faster control plane", ChangeKind.Assumption, faster, to),
            ChangeSet.KeepMoreWal,
            new("allow more rounds", ChangeKind.Tuning, SettingChange.Lifting(RecoveryParameters.MaxRounds)),
            new("let reservations last", ChangeKind.Tuning, SettingChange.Lifting(RecoveryParameters.ReservationTtl)),
            new($"the settings of {target.Label}", ChangeKind.Tuning, [.. targetSettings]),
        ];
        return all.FindAll(change => from.With(change) != from);
    }

    /// <summary>Under V2, both rules of the control plane take a fixed short delay. Under V1.5, both wait for the next cycle.</summary>
    private static bool IsFast(RuleSet rules, Rule rule) =>
        (rule == Rule.Rejoin && rules.Registers) || (rule == Rule.RebuildOrders && rules.Orchestrates);
}
