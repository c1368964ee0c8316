namespace WalSweep.Analysis.Charts;

/// <summary>
/// The part of <see cref="Theme"/> for timelines: all eight colours of Okabe and Ito, lightened so that text on them is readable.
/// Nothing depends on colour alone: bands and curves are labelled, curves have their own dashes, and changes are numbered.
/// </summary>
internal static class TimelineTheme
{
    internal const string WritesStyle = "writes";
    internal const string BlockedStyle = "blocked";
    internal const string PacedStyle = "paced";
    internal const string StaleStyle = "stale";
    internal const string UpStyle = "up";
    internal const string DownStyle = "down";
    internal const string IsolatedStyle = "isolated";
    internal const string SlowStyle = "slow";
    internal const string BreakStyle = "break";
    internal const string HeadStyle = "head";
    internal const string StaleHeadStyle = "stalehead";
    internal const string TailStyle = "tail";
    internal const string CommittedStyle = "committed";

    /// <summary>The style of text in bands.</summary>
    internal const string LaneLabelStyle = "lanelabel";

    /// <summary>A primary that takes no writes is hatched, like missing data elsewhere.</summary>
    internal const string UnservedStyle = Theme.NoDataStyle;

    internal const double BandSizePx = 11;

    internal const double MarkSizePx = 10;

    private static readonly (ReplicaState State, string Colour, int LightPercent, int DarkPercent)[] _states =
    [
        (ReplicaState.InSync, Palette.BluishGreen, 45, 55),
        (ReplicaState.Lagging, Palette.Yellow, 70, 38),
        (ReplicaState.CatchingUp, Palette.SkyBlue, 65, 50),
        (ReplicaState.PromotionHold, Palette.BluishGreen, 18, 25),
        (ReplicaState.NeedsRebuild, Palette.Vermillion, 60, 60),
        (ReplicaState.Rebuilding, Palette.Orange, 60, 45),
        (ReplicaState.CatchUpAfterRebuild, Palette.Blue, 42, 70),
        (ReplicaState.Degraded, Palette.ReddishPurple, 60, 50),
        (ReplicaState.Failed, Palette.Grey, 60, 60),
    ];

    /// <summary>By <see cref="NodeRole"/>.</summary>
    private static readonly (string Colour, int Percent)[] _roles =
    [
        (Palette.SkyBlue, 60), (Palette.SkyBlue, 20), (Palette.ReddishPurple, 50), (Palette.BluishGreen, 25), (Palette.Yellow, 45),
        (Palette.Orange, 55), (Palette.Grey, 50),
    ];

    private static readonly string[] _dashes = ["2 2 9 2", "none", "9 3", "3 2", "9 3 2 3"];

    /// <summary>The style of a state's band. The primary has further styles for when it cannot write.</summary>
    internal static string StyleOf(ReplicaState state) =>
        state == ReplicaState.Primary ? WritesStyle : string.Create(CultureInfo.InvariantCulture, $"s{(int)state}");

    internal static string StyleOf(int node) => string.Create(CultureInfo.InvariantCulture, $"r{node}");

    internal static string StyleOf(NodeRole role) => string.Create(CultureInfo.InvariantCulture, $"role{(int)role}");

    internal static string LabelOf(string curveStyle) => curveStyle + "label";

    internal static string Rules(bool isDark) => (isDark ? "" : ShapeRules()) + ColourRules(isDark);

    private static string ShapeRules() => string.Create(CultureInfo.InvariantCulture, $$"""
        .ws .{{LaneLabelStyle}}{font-size:{{BandSizePx}}px}
        .ws .number{font-size:{{MarkSizePx}}px;font-weight:700}
        .ws .head,.ws .stalehead,.ws .tail,.ws .committed,.ws .leader,.ws .moment{fill:none}
        .ws .head{stroke-width:1.4px}
        .ws .stalehead{stroke-width:7px}
        .ws .tail{stroke-width:6px}
        .ws .committed{stroke-width:1.4px;stroke-dasharray:1 3}
        .ws .leader{stroke-width:.8px}
        .ws .moment{stroke-width:.8px;stroke-dasharray:2 3}
        .ws .onhatch{paint-order:stroke;stroke-width:3.2px;stroke-linejoin:round}

        """);

    private static string ColourRules(bool isDark)
    {
        var (ink, muted, ground) = (Palette.Ink(isDark), Palette.Muted(isDark), Palette.Ground(isDark));
        string Tint(string colour, int percent) => Theme.OnGround(colour, percent, isDark);
        var states = _states.Select(one =>
            $".ws .{StyleOf(one.State)}{{fill:{Tint(one.Colour, isDark ? one.DarkPercent : one.LightPercent)}}}\n");
        var nodes = Enumerable.Range(0, ScenarioParameters.MaxReplicas + 1).Select(node => NodeRules(node, isDark));
        var roles = _roles.Select((one, role) =>
            $".ws .{StyleOf((NodeRole)role)}{{fill:{Tint(one.Colour, one.Percent * (isDark ? 3 : 4) / 4)}}}\n");
        return string.Concat([.. states, .. nodes, .. roles]) + $$"""
            .ws .{{HeadStyle}},.ws .{{CommittedStyle}}{stroke:{{ink}}}
            .ws .{{StaleHeadStyle}}{stroke:{{Tint(Palette.Vermillion, 50)}}}
            .ws .{{LabelOf(StaleHeadStyle)}}{fill:{{Palette.VermillionText(isDark)}}}
            .ws .{{TailStyle}}{stroke:{{Tint(muted, 45)}}}
            .ws .leader,.ws .moment{stroke:{{muted}}}
            .ws .headlabel,.ws .committedlabel{fill:{{ink}}}
            .ws .taillabel{fill:{{muted}}}
            .ws .{{WritesStyle}}{fill:{{Tint(ink, 22)}}}
            .ws .{{BlockedStyle}}{fill:{{Tint(Palette.Vermillion, 60)}}}
            .ws .{{PacedStyle}}{fill:{{Tint(Palette.Vermillion, 28)}}}
            .ws .{{StaleStyle}}{fill:{{Tint(ink, 80)}}}
            .ws .ondark,.ws .faultnumber,.ws .on-{{Theme.Worse}}{fill:{{ground}}}
            .ws .onhatch{stroke:{{ground}}}
            .ws .{{UpStyle}}{fill:{{Tint(ink, 5)}}}
            .ws .{{IsolatedStyle}}{fill:{{Palette.Vermillion}}}
            .ws .{{DownStyle}}{fill:{{ink}}}
            .ws .{{SlowStyle}}{fill:{{muted}}}
            .ws .{{BreakStyle}}{fill:{{Tint(ink, 10)}}}
            .ws .faultmark{fill:{{ink}}}
            .ws .mark{fill:{{ground}};stroke:{{ink}};stroke-width:1px}

            """;
    }

    private static string NodeRules(int node, bool isDark)
    {
        string[] colours =
        [
            Palette.YellowLine(isDark), Palette.BlueLine(isDark), Palette.VermillionLine(isDark), Palette.PurpleLine(isDark),
            Palette.GreenLine(isDark),
        ];
        var shape = isDark ? "" : $"fill:none;stroke-width:3px;stroke-dasharray:{_dashes[node]};";
        return $".ws .{StyleOf(node)}{{{shape}stroke:{colours[node]}}}\n.ws .{LabelOf(StyleOf(node))}{{fill:{colours[node]}}}\n";
    }
}
