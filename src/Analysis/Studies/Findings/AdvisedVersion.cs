using WalSweep.Analysis.Pairs;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Studies;

internal static class AdvisedVersions
{
    extension(SweepConfig sweep)
    {
        /// <summary>The version that gets the advice: V2, or else its first variant, or else the reference of the pairs.</summary>
        internal ProtocolVersion AdvisedVersion =>
            sweep.Protocols.Where(version => version.Base == ProtocolVersion.V2).MinBy(version => version.IsVariant)
            ?? sweep.Protocols[ProtocolPair.ReferenceOf(sweep.Protocols)];
    }
}
