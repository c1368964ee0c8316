using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>The three choices that V2's design leaves open (results/README.md).</summary>
internal static class ThreeChoices
{
    internal const string Label = "with the three choices";
    internal const string Meaning = "The choices: stream WAL, keep old data, wait for the epoch.";

    internal static readonly Move Streaming = new(RecoveryParameters.RebuildTail, (double)RebuildTail.Streamed);
    internal static readonly Change Stream = Streaming.Change;
    internal static readonly Change Beside = new Move(RecoveryParameters.RebuildTarget, (double)RebuildTarget.Beside).Change;
    internal static readonly Change Establish = Change.Of(Rule.Promotion, Behaviour.Established);

    /// <summary>Streaming without a link of its own.</summary>
    internal static readonly Change StreamOnSharedLink = new Move(RecoveryParameters.RebuildTail, (double)RebuildTail.Shared).Change;

    internal static IReadOnlyList<Change> All { get; } = [Stream, Beside, Establish];

    /// <summary>One choice or all three, as an action; null for none.</summary>
    internal static string? ActionOf(IReadOnlyList<Change> choices) => choices switch
    {
        [] => null,
        [var only] when only == Stream => "streaming WAL during a copy",
        [var only] when only == Beside => "keeping the old data until a copy ends",
        [_] => "letting a new primary wait for replicas",
        _ => "making the three open choices",
    };
}
