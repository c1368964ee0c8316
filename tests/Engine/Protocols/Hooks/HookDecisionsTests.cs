namespace WalSweep.Tests.Engine.Hooks;

/// <summary>
/// Writes a committed page of what the five hooks of every version decide in the same situations. A change of policy shows in its diff.
/// </summary>
public class HookDecisionsTests
{
    private const string Page = "tests/Engine/Protocols/Hooks/hook-decisions.md";

    private static readonly ProtocolVersion[] _full = [.. ProtocolVersion.Generations, .. ProtocolVersion.Successors];

    private static readonly VersionHooks[] _versions = [.. _full.Select(VersionHooks.Of)];

    private static readonly VersionHooks _v2 = VersionHooks.Of(ProtocolVersion.V2);

    /// <summary>The ablations, each with the rows in which it differs from V2, in page order.</summary>
    private readonly List<(ProtocolVersion Version, VersionHooks Hooks, List<string> Rows)> _ablations =
        [.. ProtocolVersion.All.Except(_full).Select(version => (version, VersionHooks.Of(version), new List<string>()))];

    private static readonly string[] _noYes = ["no", "yes"];

    [Fact]
    public void The_hook_decisions_page_matches_the_answers_of_every_version()
    {
        var page = new StringBuilder(
            """
            # What the hooks decide

            A version answers five main hooks, and some smaller ones (`src/Engine/Protocols/Hooks/IProtocol.cs`). The tables put
            the same situations to the hooks of V1 to V2.3 and V2 recommended, and show their answers side by side.

            Hook 5 chooses a new primary from what the remaining nodes report. Node 0 is the lost primary, and its epoch
            is 5. Unless a row says otherwise, a node is in sync and took part in epoch 5. It has all entries up to 100 on
            disk with their payloads, and any of them may be committed.

            Two more tables follow: where the [ablations](../../../../docs/versions.md#other-versions) decide otherwise than V2,
            and how a real node would know each value that a hook is shown.

            A test writes this page by asking the hooks. After a change of a hook, write it again:

                WALSWEEP_UPDATE_GOLDEN=1 dotnet test tests --filter HookDecisionsTests

            """);
        Constants(page);
        Contacts(page);
        Replays(page);
        Gaps(page);
        Rebuilds(page);
        Copies(page);
        Absences(page);
        Restarts(page);
        PromotionSituations.Write((title, heads, rows) => Table(page, title, heads, rows));
        Ablations(page);
        Sources(page);
        Golden.Check(Page, page.ToString());
    }

    private void Ablations(StringBuilder page)
    {
        page.Append("\n## Where the ablations differ from V2\n\n| ablation | hook | situation | V2 decides | the ablation decides |\n"
            + "|---|---|---|---|---|\n");
        foreach (var (version, _, rows) in _ablations)
        {
            Assert.True(rows.Count > 0, $"{version} decides everything as V2 does");
            foreach (string row in rows)
            {
                page.Append(CultureInfo.InvariantCulture, $"| `{version}` | {row} |\n");
            }
        }
    }

    private static void Sources(StringBuilder page)
    {
        page.Append("\n## What a hook is shown\n\n| view | member | how a real node knows it |\n|---|---|---|\n");
        foreach (var (view, member, source) in ViewSources.All)
        {
            page.Append(CultureInfo.InvariantCulture, $"| `{view.Name}` | `{member}` | {source} |\n");
        }
    }

    private void Constants(StringBuilder page) => Table(
        page, "Rules that hold in every situation", ["rule"],
        _v2.Constants().Select((rule, index) =>
            (new[] { rule.Name }, (Func<VersionHooks, string>)(version => version.Constants().ElementAt(index).Value))));

    private void Contacts(StringBuilder page) => Table(
        page, "1. CanAttemptCatchup", ["the replica answers at its known address"],
        from answers in (bool[])[false, true]
        select (new[] { _noYes[answers ? 1 : 0] }, (Func<VersionHooks, string>)(version => version.Contact(new ContactView(answers)))));

    private void Replays(StringBuilder page) => Table(
        page, "2. CatchupConvergencePolicy", ["after a rebuild's copy", "situation"],
        from after in (bool[])[false, true]
        from situation in ReplaySituation.All
        select (new[] { _noYes[after ? 1 : 0], situation.Name }, (Func<VersionHooks, string>)(version => situation.Ask(version, after))));

    private void Gaps(StringBuilder page) => Table(
        page, "3. RecoverabilityPolicy, for a catch-up",
        [
            "backlog",
            "all of it still kept",
            "entries beyond the window (a reservation covers 1000)",
            "divergent entries",
            "payloads can be read",
        ],
        from gap in (double[])[0, 500]
        from kept in (bool[])[false, true]
        from beyond in (double[])[-500, 0, 1000, 1001]
        from divergent in (double[])[0, 10]
        from resolvable in (bool[])[true, false]
        where gap > 0 || (kept && beyond < 0)
        where (divergent == 0 && resolvable) || beyond is < 0 or 1001
        select (
            new[] { Number(gap), _noYes[kept ? 1 : 0], Number(beyond), Number(divergent), _noYes[resolvable ? 1 : 0] },
            (Func<VersionHooks, string>)(version => version.Gap(new GapView(gap, kept, beyond, 1000, divergent, resolvable)))));

    private void Rebuilds(StringBuilder page) => Table(
        page, "3. GrantsRebuild", ["entries written during a copy of 1 s (a reservation covers 1000)", "the base has the LSN it claims"],
        from tail in (double[])[999, 1000, 1001, 3999, 4000]
        from correct in (bool[])[true, false]
        let view = Copy(tail) with { BaseIsVersionCorrect = correct }
        select (new[] { Number(tail), _noYes[correct ? 1 : 0] }, (Func<VersionHooks, string>)(version => version.Rebuild(view))));

    private void Copies(StringBuilder page) => Table(
        page, "3. GrantsRebuild, by what follows the copy", ["situation (800 writes/s, and the WAL of the copy fits)"],
        from row in ((string Name, RebuildView View)[])
        [
            ("the replay will be faster than the writes", Copy(800) with { ReplayRatePerS = 801 }),
            ("it will not, during a burst", Copy(800) with { ReplayRatePerS = 800, UsualRatePerS = 400 }),
            ("it will not, and these are the usual writes", Copy(800) with { ReplayRatePerS = 800 }),
            ("even the least share of the writes will outrun it", Copy(800) with { ReplayRatePerS = 200 }),
            ("another replica replays", Copy(800) with { OthersReplay = true }),
            ("the replica cannot follow the writes", Copy(800) with { CanFollowWrites = false }),
            ("the same, but writes wait for a copy", Copy(800) with { CanFollowWrites = false, WritesWait = true }),
        ]
        select (new[] { row.Name }, (Func<VersionHooks, string>)(version => version.Rebuild(row.View))));

    /// <summary>A copy of 1 s. The reservation and the device have room for 1,000 entries.</summary>
    private static RebuildView Copy(double writesPerS) => new(writesPerS, 1000)
    {
        OfferedRatePerS = writesPerS,
        UsualRatePerS = writesPerS,
        LeastRatePerS = writesPerS / 4,
        FittingRatePerS = 1000,
        CopyS = 1,
        DeviceRoomEntries = 1000,
        ReplayRatePerS = 10_000,
        CanFollowWrites = true,
    };

    private void Absences(StringBuilder page) => Table(
        page, "3. ReserveWhileAway", ["rebuild_tail", "usual writes/s (replay: 1000/s, copy: 51.2 s)", "wal_slow_bytes, in entries"],
        from tail in (RebuildTail[])[RebuildTail.Held, RebuildTail.Streamed]
        from usualPerS in (double[])[500, 1000]
        from slow in (double[])[double.PositiveInfinity, 8000]
        let limits = new ScenarioParameters { RebuildTail = tail, WalSlowBytes = slow * 4096 }
        select (new[] { Spelling.Of(tail), Number(usualPerS), double.IsFinite(slow) ? Number(slow) : "none" },
            (Func<VersionHooks, string>)(version => AskAbsence(version, limits, usualPerS))));

    private static string AskAbsence(VersionHooks version, ScenarioParameters limits, double usualPerS)
    {
        var seen = version.Overrule(limits);
        return version.Absence(new AbsenceView(in seen) { ReplayRatePerS = 1000, UsualRatePerS = usualPerS });
    }

    private void Restarts(StringBuilder page) => Table(
        page, "4. RestartRejoinPolicy", ["restarted at a new address"],
        from newAddress in (bool[])[false, true]
        select (new[] { _noYes[newAddress ? 1 : 0] },
            (Func<VersionHooks, string>)(version => version.Restart(new RestartView(newAddress)))));

    private static string Number(double value) => value.ToString(CultureInfo.InvariantCulture);

    private void Table(
        StringBuilder page, string title, string[] heads, IEnumerable<(string[] Situation, Func<VersionHooks, string> Ask)> rows)
    {
        string[] columns = [.. heads, .. _full.Select(version => version.Label)];
        page.Append(CultureInfo.InvariantCulture,
            $"\n## {title}\n\n| {string.Join(" | ", columns)} |\n|{string.Concat(columns.Select(_ => "---|"))}\n");
        foreach (var (situation, ask) in rows)
        {
            page.Append(
                CultureInfo.InvariantCulture, $"| {string.Join(" | ", situation)} | {string.Join(" | ", _versions.Select(ask))} |\n");
            string decided = ask(_v2);
            foreach (var ablation in _ablations.Where(ablation => ask(ablation.Hooks) != decided))
            {
                string facts =
                    string.Join("; ", situation.Select((fact, index) => heads[index] == "rule" ? fact : $"{heads[index]}: {fact}"));
                ablation.Rows.Add($"{title} | {facts} | {decided} | {ask(ablation.Hooks)}");
            }
        }
    }
}
