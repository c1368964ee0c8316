using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>V1.5 with what any version could have, so that V2 gets no credit for it: a safe failover, streaming and no timer.</summary>
internal static class PatchedV15
{
    private static readonly Design _design = Design.Of(ProtocolVersion.V15).With(
        RecommendedChanges.Establish, Change.Of(Rule.EpochOnRestart, Behaviour.V2), Change.Of(Rule.Truncation, Behaviour.V2),
        Change.Of(Rule.Fencing, Behaviour.V2), SettingChange.Lifting(VolumeParameters.RetentionTime).Change);

    /// <summary>It streams on the same kind of link as V2. Null if the config has a version of that name, or rules it out.</summary>
    internal static Variant? In(SweepConfig sweep)
    {
        var sharesLink = ChangeList.StreamingIn(sweep) == ChangeList.SharedLink;
        var design = _design.With(sharesLink ? RecommendedChanges.StreamOnSharedLink : RecommendedChanges.Stream);
        var patched = design.AsVariant("v1_5_patched", "V1.5 patched", ProtocolVersion.V15);
        var isNameTaken = sweep.Protocols.Any(version => version.IsCalled(patched.Name) || version.IsCalled(patched.Label));
        return isNameTaken || !design.Suits(sweep.Specs) ? null : patched;
    }
}
