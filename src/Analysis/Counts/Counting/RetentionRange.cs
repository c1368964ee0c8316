namespace WalSweep.Analysis.Counting;

/// <summary>A value of <c>retention_bytes</c>, or a range of them.</summary>
internal sealed record RetentionRange(double FromBytes, double ToBytes)
{
    internal string Size =>
        FromBytes == ToBytes ? NumberText.Bytes(ToBytes) : $"{NumberText.Bytes(FromBytes)} to {NumberText.Bytes(ToBytes)}";

    /// <summary>Such as "16 GiB of retention".</summary>
    internal string Words => $"{Size} of retention";

    internal bool Has(double bytes) => bytes >= FromBytes && bytes <= ToBytes;
}
