namespace WalSweep.Tests.Analysis.Pairs;

/// <summary>Which versions of a sweep are compared.</summary>
public sealed class ProtocolPairTests
{
    /// <summary>Saved counts have these pairs in this order, also those of sweeps from before some versions existed.</summary>
    [Theory]
    [InlineData("v2", "")]
    [InlineData("v1 v1_5", "v1>v1_5")]
    [InlineData("v1 v1_5 v2", "v1>v2 v1_5>v2")]
    [InlineData("v1 v2 v2_no_reservation v2_no_promotion_hold", "v1>v2 v2_no_reservation>v2 v2_no_promotion_hold>v2")]
    [InlineData("v1 v2_no_reservation v2_no_promotion_hold", "v1>v2_no_promotion_hold v2_no_reservation>v2_no_promotion_hold")]
    public void Older_sweeps_keep_their_pairs(string versions, string pairs) => Assert.Equal(pairs, PairsOf(versions));

    [Theory]
    [InlineData("v1 v1_5 v2 v2_shared_control v2_in_turn v2_1 v2_no_reservation",
        "v1>v2 v1_5>v2 v1_5>v2_shared_control v2>v2_in_turn v2>v2_1 v2_no_reservation>v2")]
    [InlineData("v1 v2 v2_shared_control", "v1>v2 v1>v2_shared_control")]
    [InlineData("v2 v2_shared_control", "v2>v2_shared_control")]
    [InlineData("v1 v1_5 v2_1", "v1>v1_5 v1_5>v2_1")]
    [InlineData("v2_1 v2_no_reservation", "v2_no_reservation>v2_1")]
    [InlineData("v2_shared_control v2_1", "v2_shared_control>v2_1")]
    public void A_version_is_compared_with_the_one_it_names_or_the_next(string versions, string pairs) =>
        Assert.Equal(pairs, PairsOf(versions));

    [Theory]
    [InlineData("v1 v1_5 v2 v2_1 v2_2", "v1>v2 v1_5>v2 v2>v2_1 v2>v2_2 v1_5>v2_2 v2_1>v2_2")]
    [InlineData("v1 v2 v2_2", "v1>v2 v2>v2_2")]
    [InlineData("v1_5 v2_2", "v1_5>v2_2")]
    [InlineData("v2_2 v2_1", "v2_2>v2_1")]
    public void V2_2_is_also_compared_once_with_V1_5_and_V2_1(string versions, string pairs) => Assert.Equal(pairs, PairsOf(versions));

    private static string PairsOf(string names)
    {
        ProtocolVersion[] versions = [.. names.Split(' ').Select(name => ProtocolVersion.Find(name)!)];
        return string.Join(' ', ProtocolPair.Of(versions).Select(pair => $"{versions[pair.First]}>{versions[pair.Second]}"));
    }
}
