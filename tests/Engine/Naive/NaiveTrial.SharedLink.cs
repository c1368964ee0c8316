namespace WalSweep.Tests.Engine.Naive;

/// <summary>Copies that share their link with the live writes (spec/model.md §26).</summary>
internal sealed partial class NaiveTrial
{
    private bool AnotherCopyWouldAdvance =>
        !_p.SharesLink || _rebuildRate > (_replicas.Count(r => r.Copying) + 1) * _p.LinkBytesOf(JudgedRate);

    /// <summary>Bytes per tick that a decision expects of a single copy. On a shared link, it can be 0 or less.</summary>
    private double BelievedCopyRate(double writeRate) => (KnowsCopyRate ? 1 : _p.RateEstimate) * (_rebuildRate - _p.LinkBytesOf(writeRate));

    private double BelievedCopyTicks(double bytes, double writeRate) =>
        BelievedCopyRate(writeRate) > 0 ? _grid.Divide(bytes, BelievedCopyRate(writeRate), "the time of a copy") : _noLimit;

    /// <summary>One tick of a copy. Only progress beyond its highest so far counts as bytes sent.</summary>
    private void AdvanceCopy(Replica r)
    {
        var gain = _copyBytesPerTick - _p.LinkBytesOf(_volume.Admitted);
        r.CopiedBytes += gain;
        _measures.BytesCopied += Math.Max(0, r.CopiedBytes - r.MostCopiedBytes);
        r.MostCopiedBytes = Math.Max(r.MostCopiedBytes, r.CopiedBytes);
        if (_p.SharesLink)
        {
            Note(gain < 0, "writes exceed the link");
            Note(gain == 0, "writes fill the link");
            Note(gain > 0 && r.CopiedBytes < r.MostCopiedBytes, "delayed writes are sent");
            Note(_volume.Admitted < _volume.Offered, "copy gains from writes that wait");
            Note(_copyBytesPerTick < _rebuildRate, "copies share the link");
        }
    }
}
