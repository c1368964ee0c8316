namespace WalSweep.Analysis.Studies;

/// <summary>The three changes that make V2 recommended, and streaming for a config in which V2 does not (docs/versions.md).</summary>
internal static class RecommendedChanges
{
    internal const string Definition =
        "V2 recommended rebuilds at the break-even gap, keeps the old data during a copy, and lets a new primary wait.";

    /// <summary>What streaming needs.</summary>
    internal const string Condition = "The link must carry more than the write rate, for each replica that recovers at once.";

    internal const string Formula = "(replay rate − write rate) × (plan delay + copy time)";

    internal static readonly SettingChange Stream = new(RecoveryParameters.RebuildTail, (double)RebuildTail.Streamed);
    internal static readonly SettingChange Beside = new(RecoveryParameters.RebuildTarget, (double)RebuildTarget.Beside);
    internal static readonly RuleChange Establish = new(Rule.Promotion, Behaviour.Established);

    /// <summary>Streaming without a link of its own.</summary>
    internal static readonly SettingChange StreamOnSharedLink = new(RecoveryParameters.RebuildTail, (double)RebuildTail.Shared);

    /// <summary>Streaming and keeping the old data, as one rule. Unlike <see cref="Stream"/>, it keeps a config's shared link.</summary>
    internal static readonly RuleChange LiveCopy = new(Rule.RebuildGrant, Behaviour.LiveCopy);

    private static readonly RuleChange[] _breakEven =
        [new(Rule.Retention, Behaviour.BreakEven), new(Rule.Convergence, Behaviour.BreakEven)];

    /// <summary>V2 recommended. It is a variant if the version differs from V2, or the sweep uses that name for another.</summary>
    internal static ProtocolVersion MadeBy(ProtocolVersion version, IEnumerable<ProtocolVersion> sweep)
    {
        var recommended = ProtocolVersion.V2Recommended;
        var design = Design.Of(version).With([LiveCopy, Establish, .. _breakEven]);
        var isNameTaken = sweep.Except([recommended]).Any(other => other.IsCalled(recommended.Name) || other.IsCalled(recommended.Label));
        return design == Design.Of(recommended) && !isNameTaken
            ? recommended
            : design.AsVariant("v2_with_changes", "V2 with our changes", recommended);
    }
}
