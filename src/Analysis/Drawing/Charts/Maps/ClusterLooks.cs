using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>How each <see cref="PointKind"/>, <c>ChoiceKind</c> and <see cref="OutcomeRegion"/> is painted.</summary>
internal static class ClusterLooks
{
    internal static IReadOnlyList<RegionLook> OfPoints { get; } =
    [
        .. Pair(OutcomeKind.CaughtUp, "caught up", OutcomeColours.CaughtUp, OutcomeColours.CaughtUpSlowed),
        .. Pair(OutcomeKind.RebuiltByDecision, "rebuilt", OutcomeColours.Rebuilt, OutcomeColours.RebuiltSlowed),
        .. Pair(OutcomeKind.RebuiltByAccident, "rebuilt", OutcomeColours.RebuiltByAccident, OutcomeColours.RebuiltByAccidentSlowed),
        new("not-recovered", OutcomeKinds.Label(OutcomeKind.NotRecovered), OutcomeColours.Harm)
        {
            Names = [OutcomeKinds.Label(OutcomeKind.NotRecovered)],
        },
        new("cut-off", PointKind.LabelOf(PointKind.CutOff), Palette.Grey) { Names = ["unknown"] },
    ];

    internal static IReadOnlyList<RegionLook> OfChoices { get; } =
    [
        Look("catches up", OutcomeColours.CaughtUp),
        Look("rebuilds", OutcomeColours.Rebuilt),
        Look("rebuilds\ntoo soon", OutcomeColours.RebuiltTooSoon, "too soon"),
        Look("replays\ntoo long", OutcomeColours.ReplayedTooLong, "too long"),
        Look("never\nrecovers", OutcomeColours.Harm),
        OfPoints[PointKind.CutOff],
    ];

    /// <summary>The last is <see cref="CountedOutlines.Blank"/>.</summary>
    internal static IReadOnlyList<RegionLook> OfRegions { get; } =
    [
        .. Enum.GetValues<OutcomeRegion>().Select(region => OfChoices.Single(look => look.Label == OutcomeRegions.NameOf(region))),
        new("ground", "", Palette.Ground(isDark: false)),
    ];

    private static RegionLook[] Pair(OutcomeKind kind, string briefly, string plain, string slowed)
    {
        var (style, label) = (OutcomeKinds.Column(kind).Replace('_', '-'), OutcomeKinds.Label(kind));
        return
        [
            new(style, label, plain) { Names = [label, briefly] },
            new($"{style}-slowed", label + PointKind.HeldUp, slowed) { Names = [briefly + PointKind.HeldUp, briefly] },
        ];
    }

    private static RegionLook Look(string name, string colour, params string[] shorter)
    {
        var label = name.Replace('\n', ' ');
        string[] names = [name, label, .. shorter];
        return new(label.Replace(' ', '-'), label, colour) { Names = [.. names.Distinct()], MayTurnName = true };
    }
}
