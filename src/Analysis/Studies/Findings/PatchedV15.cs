namespace WalSweep.Analysis.Studies;

/// <summary>Finds <see cref="Variant.V15Patched"/> for a sweep, whose own variants may have taken its name.</summary>
internal static class PatchedV15
{
    internal const string Definition = "V1.5 patched has a safe failover, copies as V2 does, and keeps its retention at all times.";

    /// <summary>On any kind of link.</summary>
    internal static bool Is(ProtocolVersion version) => version.Equals(Variant.V15Patched) && version.Rules == Variant.V15Patched.Rules
        && ((Variant)version).Settings.Keys.All(setting => setting == RecoveryParameters.RebuildTail);

    /// <summary>The sweep's own, or else one that copies as its V2 does. Null if the sweep has another design of that name.</summary>
    internal static Variant? In(SweepConfig sweep)
    {
        var patched = Variant.V15Patched;
        if (sweep.Protocols.FirstOrDefault(version => version.IsCalled(patched.Name) || version.IsCalled(patched.Label)) is { } namesake)
        {
            return Is(namesake) ? (Variant)namesake : null;
        }

        // A variant of V2 can have a link of its own choice. The comparison is fair only on the same one.
        var advised = sweep.AdvisedVersion;
        var tail = sweep.Specs.RebuildTailOf(advised);
        var differs = advised.Base == ProtocolVersion.V2 && tail != sweep.Specs.RebuildTailOf(patched);
        var onSameLink = Design.Of(patched).With(new SettingChange(RecoveryParameters.RebuildTail, (double)tail));
        return differs ? patched.WithSettings(onSameLink.Settings) : patched;
    }
}
