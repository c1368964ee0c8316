using static WalSweep.Tests.Analysis.Sizing.SizeCalls;

namespace WalSweep.Tests.Analysis.Sizing;

/// <summary>What a copy of a real server takes.</summary>
public sealed class SystemCopyTests
{
    [Theory]
    [InlineData("postgres")]
    [InlineData("postgres --retention max_slot_wal_keep_size=1GB")]
    [InlineData("redis")]
    [InlineData("galera")]
    public void A_faster_copy_comes_first(string system)
    {
        var options = $"--system {system} --write-rate 4MB/s --catchup-rate 6MB/s --outage 2h --rebuild-rate 100MB/s --volume";
        Assert.StartsWith("A copy is faster than a catch-up:", Answer(options, "3GB"), StringComparison.Ordinal);
        Assert.DoesNotContain("A copy is faster", Answer(options, "1TB"), StringComparison.Ordinal);
    }
}
