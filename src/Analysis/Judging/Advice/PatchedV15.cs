using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>Finds <see cref="Variant.V15Patched"/> in a sweep, whose own variants may have taken its name.</summary>
internal static class PatchedV15
{
    internal const string Definition =
        "V1.5 patched has a safe failover, streams writes during a copy, and keeps its retention at all times.";

    internal static bool Is(ProtocolVersion version) =>
        version.Equals(Variant.V15Patched) && Design.Of(version) == Design.Of(Variant.V15Patched);

    /// <summary>The version, whether the sweep lists it or not. Null if the sweep has another design of that name.</summary>
    internal static Variant? In(SweepConfig sweep)
    {
        var patched = Variant.V15Patched;
        var namesake = sweep.Protocols.FirstOrDefault(version => version.IsCalled(patched.Name) || version.IsCalled(patched.Label));
        return namesake is null || Is(namesake) ? patched : null;
    }
}
