using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.ClusterMaps;

/// <summary>
/// The kinds of regions on the map of one cluster, as indexes into <see cref="Looks"/>. Each outcome has two: an even one if writes went on
/// at full speed, and the next if they were slowed or blocked.
/// </summary>
internal static class PointKind
{
    internal const int NotRecovered = 2 * (int)Fate.NotRecovered;

    /// <summary>The trial used up its events, so its outcome is unknown.</summary>
    internal const int CutOff = NotRecovered + 1;

    /// <summary>Less than this is rounding.</summary>
    private const double _leastBlockedS = 1e-3;

    internal static IReadOnlyList<RegionLook> Looks { get; } =
    [
        .. Pair(Fate.CaughtUp, "caught up", OutcomeColours.CaughtUp, OutcomeColours.CaughtUpSlowed),
        .. Pair(Fate.RebuiltByDecision, "rebuilt", OutcomeColours.Rebuilt, OutcomeColours.RebuiltSlowed),
        .. Pair(Fate.RebuiltByAccident, "rebuilt", OutcomeColours.RebuiltByAccident, OutcomeColours.RebuiltByAccidentSlowed),
        new("not-recovered", Fates.Label(Fate.NotRecovered),
            OutcomeColours.NotRecovered(isDark: false), OutcomeColours.NotRecovered(isDark: true))
        {
            Names = [Fates.Label(Fate.NotRecovered)],
        },
        new("cut-off", "unknown: raise event_budget", Palette.Grey, Palette.Grey) { Names = ["unknown"] },
    ];

    internal static int Of(in Outcome outcome)
    {
        var fate = Fates.Of(outcome.Ended, outcome.Path, outcome.Explicit);
        var isSecond = fate == Fate.NotRecovered ? outcome.Ended == Ending.EventBudget : outcome.BlockedS >= _leastBlockedS;
        return (2 * (int)fate) + (isSecond ? 1 : 0);
    }

    internal static Fate FateOf(int kind) => (Fate)(kind / 2);

    internal static bool EndsCatchup(Edge edge) => FateOf(edge.Left) == Fate.CaughtUp && FateOf(edge.Right) != Fate.CaughtUp;

    internal static bool SlowsWrites(int kind) => kind % 2 == 1 && kind != CutOff;

    private static RegionLook[] Pair(Fate fate, string briefly, string plain, string slowed)
    {
        var (style, label) = (Fates.Column(fate).Replace('_', '-'), Fates.Label(fate));
        return
        [
            new(style, label, plain, plain) { Names = [label, briefly] },
            new($"{style}-slowed", $"{label}, writes held up", slowed, slowed) { Names = [$"{briefly}, writes held up", briefly] },
        ];
    }
}
