namespace WalSweep.Analysis.Trials;

/// <summary>Chooses the version that an answer is about.</summary>
internal static class MainVersions
{
    /// <summary>Another program's only protocol, or else V2, or else the newest. A version comes before its variants.</summary>
    internal static ProtocolVersion? Among(IEnumerable<ProtocolVersion> versions)
    {
        List<ProtocolVersion> inOrder = [.. versions.OrderBy(ProtocolList.ReadingPlaceOf)];
        if (inOrder.FindAll(version => !version.IsBuiltIn) is [var own])
        {
            return own;
        }

        var likeV2 = inOrder.FindAll(version => version.Base == ProtocolVersion.V2);
        var family = likeV2.Count > 0 ? likeV2 : inOrder.FindAll(version => version.Origin == inOrder[^1].Origin);
        return family.MinBy(version => version.IsVariant);
    }

    extension(SweepConfig sweep)
    {
        internal ProtocolVersion MainVersion => Among(sweep.Protocols)!;

        /// <summary>The advice is about V2's limits, so a version that has them gets it even beside another program's protocol.</summary>
        internal ProtocolVersion AdvisedVersion =>
            Among(sweep.Protocols.Where(version => version.Base == ProtocolVersion.V2)) ?? sweep.MainVersion;
    }
}
