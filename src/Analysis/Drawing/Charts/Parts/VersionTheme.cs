namespace WalSweep.Analysis.Charts;

/// <summary>
/// Styles of the versions' curves, first in the palette colours that outcomes do not use. Each curve also has its own dashes and a
/// label, so nothing depends on colour alone. The first is solid and drawn first, so it shows through the gaps of the others.
/// </summary>
internal static class VersionTheme
{
    private static readonly string[] _dashes = ["none", "9 4", "2 3", "9 3 2 3", "14 3", "5 5", "9 3 2 3 2 3", "1 5"];

    /// <summary>The versions with a style of their own, at its index.</summary>
    private static readonly ProtocolVersion[] _owners =
    [
        ProtocolVersion.V1, ProtocolVersion.V15, ProtocolVersion.V2, ProtocolVersion.V23, ProtocolVersion.V2Recommended,
        ProtocolVersion.V21, ProtocolVersion.V22, ProtocolVersion.V2SharedControl,
    ];

    /// <summary>
    /// The index of a version's style. The main versions have the same in every report. Variants and ablations take the styles that
    /// are left in their sweep.
    /// </summary>
    internal static int IndexOf(ProtocolVersion version, IEnumerable<ProtocolVersion> sweep)
    {
        var ownStyle = Array.IndexOf(_owners, version);
        if (ownStyle >= 0)
        {
            return ownStyle;
        }

        var place = sweep.Except(_owners).TakeWhile(other => other != version).Count();
        var spare = Enumerable.Range(Array.IndexOf(_owners, ProtocolVersion.V23), _owners.Length).Select(index => index % _owners.Length)
            .OrderBy(index => sweep.Contains(_owners[index])).ToList();
        return spare[place % spare.Count];
    }

    /// <summary>The style of a version's curve. From the ninth version on, styles repeat.</summary>
    internal static string StyleOf(int protocolIndex) => string.Create(CultureInfo.InvariantCulture, $"v{protocolIndex % _dashes.Length}");

    internal static string BandOf(int protocolIndex) => StyleOf(protocolIndex) + "band";

    /// <summary>The style of shapes filled with a version's colour.</summary>
    internal static string FillOf(int protocolIndex) => StyleOf(protocolIndex) + "label";

    internal static string ColourOf(int protocolIndex, bool isDark)
    {
        string[] colours =
        [
            Palette.OrangeLine(isDark), Palette.PurpleLine(isDark), Palette.GreenLine(isDark), Palette.SkyBlueLine(isDark),
            Palette.Ink(isDark), Palette.Muted(isDark), Palette.VermillionText(isDark), Palette.GreenLine(isDark),
        ];
        return colours[protocolIndex % colours.Length];
    }

    internal static string Rules(bool isDark) => string.Concat(_dashes.Select((dashes, i) => $$"""
        .ws .{{StyleOf(i)}}{fill:none;stroke:{{ColourOf(i, isDark)}};stroke-width:2.2px;stroke-dasharray:{{dashes}};stroke-linejoin:round}
        .ws .{{BandOf(i)}}{fill:{{ColourOf(i, isDark)}};fill-opacity:0.22}
        .ws .{{FillOf(i)}}{fill:{{ColourOf(i, isDark)}}}

        """));
}
