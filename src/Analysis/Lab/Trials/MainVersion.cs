using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Trials;

/// <summary>Chooses the version that an answer is about.</summary>
internal static class MainVersions
{
    extension(SweepConfig sweep)
    {
        /// <summary>The version that the slides are about: another program's only protocol, or else V2, or else the newest.</summary>
        internal ProtocolVersion MainVersion
        {
            get
            {
                List<ProtocolVersion> versions = [.. sweep.Shown.OrderBy(ProtocolList.ReadingPlaceOf)];
                return versions.FindAll(version => !version.IsBuiltIn) is [var own]
                    ? own
                    : versions.FindAll(version => version.Base == ProtocolVersion.V2).MinBy(version => version.IsVariant) ?? versions[^1];
            }
        }
    }
}
