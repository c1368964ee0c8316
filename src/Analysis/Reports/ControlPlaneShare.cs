using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// How much of V2's lead comes from its faster control plane. That speed is an assumption, not a rule of V2, so the report mentions it
/// wherever it reports the lead.
/// </summary>
internal static class ControlPlaneShare
{
    /// <summary>V2 with the control plane of the older versions.</summary>
    internal static ProtocolVersion Shared => ProtocolVersion.V2SharedControl;

    /// <summary>Whether V2 is also compared with an older version on the same control plane. The opening then has a row for that.</summary>
    internal static bool IsCompared(SweepFindings findings) =>
        findings.Config.Protocols.Contains(ProtocolVersion.V2)
        && ComparedPair.All(findings).Any(pair => pair.Second == Shared && pair.First != ProtocolVersion.V2);

    /// <summary>Explains the label of <see cref="Shared"/>, if the sweep has that version.</summary>
    internal static IEnumerable<string> Explained(SweepFindings findings) => findings.Config.Protocols.Contains(Shared)
        ? [$"{Shared.Label}: V2 whose new addresses and rebuild orders wait for the control plane, as under V1.5."]
        : [];

    /// <summary>Whether figures and wide tables omit a version because the opening already covers it.</summary>
    internal static bool IsInOpening(SweepFindings findings, ProtocolVersion version) =>
        version == Shared && findings.Knobs is null && IsCompared(findings);

    /// <summary>V2's lead over an older version, with each control plane; null if the sweep does not compare that.</summary>
    internal static string? Lead(SweepFindings findings, string name, TimeDifference lead, ProtocolVersion older)
    {
        if (!IsCompared(findings) || lead.IsAlwaysEqual || TimeDifference.Of(findings, Shared, older) is not { } ofRules)
        {
            return null;
        }

        return $"{DisplayText.Capital(name)} recovers {lead.SoonerLabel} than {older.Label} in {lead.SoonerShare} of the scenarios"
            + $"{lead.ByAnyAmount}, {(2 * ofRules.Shown.Sooner < lead.Shown.Sooner ? "but in only" : "and in")} "
            + $"{ofRules.SoonerShare} with {older.Label}'s control plane.";
    }

    /// <summary>A finding on V2's times with the older control plane, if the sweep compares them.</summary>
    internal static IEnumerable<string> Times(SweepFindings findings, ProtocolVersion older) =>
        IsCompared(findings) && TimeDifference.Of(findings, Shared, older) is { IsAlwaysEqual: false } ofRules
            ? [ofRules.InFull($"With {older.Label}'s control plane, V2", older)]
            : [];

    /// <summary>A finding on V2's outcomes with the older control plane, if the sweep compares them.</summary>
    internal static IEnumerable<string> Outcomes(SweepFindings findings)
    {
        if (!IsCompared(findings) || findings.Summary.TellsSafety)
        {
            yield break;
        }

        ProtocolSummary Of(ProtocolVersion version) => findings.Summary.Protocols.Single(line => line.Protocol == version);
        var (v2, shared) = (Of(ProtocolVersion.V2), Of(Shared));
        if (v2.Fates.CaughtUp == shared.Fates.CaughtUp && v2.Fates.RebuiltByAccident == shared.Fates.RebuiltByAccident)
        {
            yield break;
        }

        string Percent(ProtocolSummary line, Fate outcome) => NumberText.Percent(line.ShareOf(outcome));
        yield return $"With V1.5's control plane, V2 catches up in {Percent(shared, Fate.CaughtUp)} of the scenarios instead of "
            + $"{Percent(v2, Fate.CaughtUp)}, and rebuilds by accident in {Percent(shared, Fate.RebuiltByAccident)}.";
    }

    /// <summary>A caveat on V2's lead, if the sweep cannot tell how much comes from the control plane.</summary>
    internal static IEnumerable<string> Caveat(SweepFindings findings, TimeDifference? lead) =>
        lead is { MeanS: < 0, IsClear: true } && !IsCompared(findings)
            ? [$"V2 is simulated with a faster control plane. To compare without it, add {Shared} to the config's protocols."]
            : [];
}
