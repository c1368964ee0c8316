using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.ClusterMaps;

/// <summary>The regions of the map of right and wrong choices, as indexes into <see cref="Looks"/>.</summary>
internal static class ChoiceKind
{
    internal const int CatchesUp = 0, Rebuilds = 1, RebuildsTooSoon = 2, ReplaysTooLong = 3, NeverRecovers = 4;

    /// <summary>One of the trials used up its events.</summary>
    internal const int CutOff = 5;

    internal static IReadOnlyList<RegionLook> Looks { get; } =
    [
        Look("catches up", OutcomeColours.CaughtUp),
        Look("rebuilds", OutcomeColours.Rebuilt),
        Look("rebuilds\ntoo soon", OutcomeColours.RebuiltTooSoon, "too soon"),
        Look("replays\ntoo long", OutcomeColours.ReplayedTooLong, "too long"),
        Look("never\nrecovers", OutcomeColours.NotRecovered(isDark: false)) with { Dark = OutcomeColours.NotRecovered(isDark: true) },
        PointKind.Looks[PointKind.CutOff],
    ];

    /// <summary>Its name in data files.</summary>
    internal static string Column(int kind) => Looks[kind].Style.Replace('-', '_');

    private static RegionLook Look(string name, string colour, params string[] shorter)
    {
        var label = name.Replace('\n', ' ');
        string[] names = [name, label, .. shorter];
        return new(label.Replace(' ', '-'), label, colour, colour) { Names = [.. names.Distinct()], MayTurnName = true };
    }
}
