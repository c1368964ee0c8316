using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Trials;

/// <summary>Chooses the version that an answer is about.</summary>
internal static class MainVersions
{
    /// <summary>Another program's only protocol, or else V2, or else its first variant, or else the newest, if any.</summary>
    internal static ProtocolVersion? Among(IEnumerable<ProtocolVersion> versions)
    {
        List<ProtocolVersion> inOrder = [.. versions.OrderBy(ProtocolList.ReadingPlaceOf)];
        var likeV2 = inOrder.Where(version => version.Base == ProtocolVersion.V2).MinBy(version => version.IsVariant);
        return inOrder.FindAll(version => !version.IsBuiltIn) is [var own] ? own : likeV2 ?? inOrder.LastOrDefault();
    }

    extension(SweepConfig sweep)
    {
        internal ProtocolVersion MainVersion => Among(sweep.Shown)!;

        /// <summary>The advice is about V2's limits, so a version that has them gets it even beside another program's protocol.</summary>
        internal ProtocolVersion AdvisedVersion =>
            Among(sweep.Shown.Where(version => version.Base == ProtocolVersion.V2)) ?? sweep.MainVersion;
    }
}
