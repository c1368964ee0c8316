using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>How each <see cref="PointKind"/> and each <see cref="ChoiceKind"/> is painted.</summary>
internal static class ClusterLooks
{
    internal static IReadOnlyList<RegionLook> OfPoints { get; } =
    [
        .. Pair(Fate.CaughtUp, "caught up", OutcomeColours.CaughtUp, OutcomeColours.CaughtUpSlowed),
        .. Pair(Fate.RebuiltByDecision, "rebuilt", OutcomeColours.Rebuilt, OutcomeColours.RebuiltSlowed),
        .. Pair(Fate.RebuiltByAccident, "rebuilt", OutcomeColours.RebuiltByAccident, OutcomeColours.RebuiltByAccidentSlowed),
        new("not-recovered", Fates.Label(Fate.NotRecovered),
            OutcomeColours.NotRecovered(isDark: false), OutcomeColours.NotRecovered(isDark: true))
        {
            Names = [Fates.Label(Fate.NotRecovered)],
        },
        new("cut-off", PointKind.LabelOf(PointKind.CutOff), Palette.Grey, Palette.Grey) { Names = ["unknown"] },
    ];

    internal static IReadOnlyList<RegionLook> OfChoices { get; } =
    [
        Look("catches up", OutcomeColours.CaughtUp),
        Look("rebuilds", OutcomeColours.Rebuilt),
        Look("rebuilds\ntoo soon", OutcomeColours.RebuiltTooSoon, "too soon"),
        Look("replays\ntoo long", OutcomeColours.ReplayedTooLong, "too long"),
        Look("never\nrecovers", OutcomeColours.NotRecovered(isDark: false)) with { Dark = OutcomeColours.NotRecovered(isDark: true) },
        OfPoints[PointKind.CutOff],
    ];

    private static RegionLook[] Pair(Fate fate, string briefly, string plain, string slowed)
    {
        var (style, label) = (Fates.Column(fate).Replace('_', '-'), Fates.Label(fate));
        return
        [
            new(style, label, plain, plain) { Names = [label, briefly] },
            new($"{style}-slowed", label + PointKind.HeldUp, slowed, slowed) { Names = [briefly + PointKind.HeldUp, briefly] },
        ];
    }

    private static RegionLook Look(string name, string colour, params string[] shorter)
    {
        var label = name.Replace('\n', ' ');
        string[] names = [name, label, .. shorter];
        return new(label.Replace(' ', '-'), label, colour, colour) { Names = [.. names.Distinct()], MayTurnName = true };
    }
}
