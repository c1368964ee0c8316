using System.IO.Compression;
using System.Security.Cryptography;
using WalSweep.Benchmarks.Reference;

namespace WalSweep.Tests.Repository;

/// <summary>The fixed work beside which the baselines are recorded.</summary>
public sealed class ReferenceTests
{
    [Fact]
    public void The_reference_always_compresses_the_same_text()
    {
        var text = new byte[ReferenceWork.InputBytes];
        Assert.True(BrotliDecoder.TryDecompress(new ReferenceWork().Compress(), text, out _));
        var hash = Convert.ToHexStringLower(SHA256.HashData(text));
        Assert.Equal("4a65cc71f8c10a5137c429c932e3368bd050afe814d08cf931ee75e787f07887", hash);
    }

    [Fact]
    public void A_slower_machine_leaves_the_relative_time_as_it_is_and_the_warm_up_does_not_count()
    {
        string[] lines = [ReferenceTurn.LineFor(99), "// 8.00 events per trial", ReferenceTurn.LineFor(40.5), ReferenceTurn.LineFor(81)];
        var turns = ReferenceTurn.Pair([(5000, false), (810, true), (1620, true)], lines).ToList();
        Assert.Equal([40.5, 81], turns.Select(turn => turn.ReferenceNs));
        Assert.Equal([20, 20], turns.Select(turn => turn.Relative));
    }

    [Fact]
    public void An_iteration_without_its_reference_is_an_error() =>
        Assert.Throws<InvalidOperationException>(() => ReferenceTurn.Pair([(1, false), (2, true)], [ReferenceTurn.LineFor(40)]));
}
