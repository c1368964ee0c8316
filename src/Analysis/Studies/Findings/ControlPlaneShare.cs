namespace WalSweep.Analysis.Studies;

/// <summary>
/// Whether a sweep can tell how much of V2's lead comes from its faster control plane. That speed is an assumption, not a rule of V2,
/// so the report's first screen mentions it.
/// </summary>
internal static class ControlPlaneShare
{
    /// <summary>V2 with the control plane of the older versions.</summary>
    internal static ProtocolVersion Shared => ProtocolVersion.V2SharedControl;

    /// <summary>Whether V2 is also compared with an older version on the same control plane.</summary>
    internal static bool IsCompared(SweepFindings findings) =>
        findings.Config.Protocols.Contains(ProtocolVersion.V2)
        && findings.Counts.Pairs.Any(
            pair => pair.Second == findings.IndexOf(Shared) && pair.First != findings.IndexOf(ProtocolVersion.V2));

    /// <summary>Null unless the sweep has versions with either control plane.</summary>
    internal static string? Assumption(SweepFindings findings)
    {
        var byIsFast = findings.Versions.Where(version => version.Base != Shared).ToLookup(version => version.HasFastControlPlane);
        var slow = byIsFast[false].OrderBy(version => version == ProtocolVersion.V15).LastOrDefault();
        return byIsFast[true].FirstOrDefault() is { } fast && slow is not null
            ? $"{fast.Label} assumes a faster control plane than {slow.Label}."
            : null;
    }

    /// <summary>Whether figures and wide tables omit a version because the opening already covers it.</summary>
    internal static bool IsInOpening(SweepFindings findings, ProtocolVersion version) =>
        version == Shared && IsCompared(findings);
}
