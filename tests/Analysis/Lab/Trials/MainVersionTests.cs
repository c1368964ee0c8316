using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Trials;

public sealed class MainVersionTests
{
    [Theory]
    [InlineData("'v1', 'v1_5', 'v2', 'v2_recommended'", "v2")]
    [InlineData("'v1_5', 'v2_recommended'", "v2_recommended")]
    [InlineData("'v1_5', 'v2_amended'", "v2_amended")]
    [InlineData("'v1_5_patched', 'v1_5', 'v1'", "v1_5")]
    [InlineData("'v1_5', { 'name': 'z', 'of': 'v1_5', 'parameters': { 'retention_time': '1h' } }", "v1_5")]
    [InlineData("'v2_recommended', { 'name': 'mine', 'of': 'v2', 'parameters': { 'max_rounds': 9 } }", "mine")]
    public void The_slides_and_the_advice_are_about_V2_or_else_the_newest_version(string protocols, string expected)
    {
        var sweep = Configs.With($"'protocols': [{protocols}]".Replace('\'', '"'));
        Assert.Equal((expected, expected), (sweep.MainVersion.Name, sweep.AdvisedVersion.Name));
    }

    [Fact]
    public void Another_programs_protocol_gets_the_slides_but_V2_keeps_the_advice()
    {
        var own = ProtocolVersion.Create<Unchanged>("own", "Own");
        var sweep = Configs.With("\"seed\": 1").With([ProtocolVersion.V2, own]);
        Assert.Equal((own, ProtocolVersion.V2), (sweep.MainVersion, sweep.AdvisedVersion));
        Assert.Equal(own, sweep.With([ProtocolVersion.V15, own]).AdvisedVersion);
    }

    private readonly struct Unchanged : IVariantOfV2;
}
