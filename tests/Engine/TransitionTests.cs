namespace WalSweep.Tests.Engine;

/// <summary>The two tables behind the column <c>explicit</c>: the legal transitions, and which causes are rules.</summary>
public class TransitionTests
{
    private static readonly ProtocolVersion[] _full = [.. ProtocolVersion.Generations, ProtocolVersion.V21];

    [Fact]
    public void Failed_is_final_and_only_a_catch_up_or_a_hold_leads_to_InSync()
    {
        foreach (var from in Enum.GetValues<ReplicaState>())
        {
            Assert.False(Transitions.IsLegal(ReplicaState.Failed, from));
            Assert.False(Transitions.IsLegal(from, from));
            Assert.Equal(from is ReplicaState.CatchingUp or ReplicaState.CatchUpAfterRebuild or ReplicaState.PromotionHold,
                Transitions.IsLegal(from, ReplicaState.InSync));
        }
    }

    [Fact]
    [Nightly]
    public void The_transitions_page_matches_the_transitions_and_causes_of_every_version() =>
        Golden.Check("tests/Engine/transitions.md", Table(CoverageSweep.OfRandomScenarios.Causes));

    private static string Table(Dictionary<(ProtocolVersion Version, ReplicaState From, ReplicaState To), SortedSet<Cause>> seen)
    {
        var text = new StringBuilder();
        text.Append(string.Create(CultureInfo.InvariantCulture, $"""
            # Transitions and causes

            The first table lists every change of a replica's state that occurs under a version, with its causes. It is
            collected from {CoverageSweep.TotalCount:N0} random scenarios.
            [coverage.md](coverage.md) names the first scenario that reaches each.

            `src/Engine/Simulator/State/ReplicaState.cs` lists the legal transitions. A trial that makes any other stops the run.

            A test writes this page. After a change of the engine, write it again:

                WALSWEEP_UPDATE_GOLDEN=1 dotnet test tests --filter TransitionTests

            ## Transitions


            """).ReplaceLineEndings("\n"));
        text.Append(CultureInfo.InvariantCulture, $"| from | to | {string.Join(" | ", _full.Select(version => version.Label))} |\n");
        text.Append(CultureInfo.InvariantCulture, $"|---|---|{string.Concat(_full.Select(_ => "---|"))}\n");
        foreach (var pair in PairsIn(seen))
        {
            var cells = _full.Select(version => Words(CausesOf(seen, version, pair)));
            text.Append(CultureInfo.InvariantCulture, $"| {pair.From} | {pair.To} | {string.Join(" | ", cells)} |\n");
        }

        AppendAblations(text, seen);
        text.Append("""

            ## Which causes are rules

            A cause is a rule if a decision was made on current facts, before what it depends on was lost. It is an
            accident if WAL or time ran out, an old address was retried, or a replica was excluded without a look at its
            backlog. The column `explicit` of a row is true if all causes of the trial are rules and the trial did not just
            run out of time ([exact definition](../../spec/model.md#11-what-is-measured)).

            | cause | kind |
            |---|---|

            """.ReplaceLineEndings("\n"));
        foreach (var cause in Enum.GetValues<Cause>())
        {
            text.Append(CultureInfo.InvariantCulture, $"| {Spelling.Of(cause)} | {(Causes.IsExplicit(cause) ? "rule" : "accident")} |\n");
        }

        return text.ToString();
    }

    private static void AppendAblations(
        StringBuilder text, Dictionary<(ProtocolVersion Version, ReplicaState From, ReplicaState To), SortedSet<Cause>> seen)
    {
        text.Append("""

            ## Where the ablations differ from V2

            An [ablation](../../docs/versions.md#other-versions) is V2 with one rule replaced.

            | ablation | from | to | causes only of the ablation | causes only of V2 |
            |---|---|---|---|---|

            """.ReplaceLineEndings("\n"));
        foreach (var version in ProtocolVersion.All.Except(_full))
        {
            var differences = from pair in PairsIn(seen)
                              let own = CausesOf(seen, version, pair)
                              let ofV2 = CausesOf(seen, ProtocolVersion.V2, pair)
                              where !own.SequenceEqual(ofV2)
                              select $"{pair.From} | {pair.To} | {Words(own.Except(ofV2))} | {Words(ofV2.Except(own))}";
            foreach (string difference in differences.DefaultIfEmpty("— | — | — | —"))
            {
                text.Append(CultureInfo.InvariantCulture, $"| `{version}` | {difference} |\n");
            }
        }
    }

    private static IEnumerable<(ReplicaState From, ReplicaState To)> PairsIn(
        Dictionary<(ProtocolVersion Version, ReplicaState From, ReplicaState To), SortedSet<Cause>> seen) =>
        seen.Keys.Select(key => (key.From, key.To)).Distinct().Order();

    private static SortedSet<Cause> CausesOf(
        Dictionary<(ProtocolVersion Version, ReplicaState From, ReplicaState To), SortedSet<Cause>> seen, ProtocolVersion version,
        (ReplicaState From, ReplicaState To) pair) =>
        seen.TryGetValue((version, pair.From, pair.To), out var causes) ? causes : [];

    private static string Words(IEnumerable<Cause> causes) => string.Join(", ", causes.Select(Spelling.Of).DefaultIfEmpty("—"));
}
