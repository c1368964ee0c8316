namespace WalSweep.Tests.Repository;

/// <summary>The table in docs/rules.md that answers "Can we just backport the promotion rule?".</summary>
public sealed class BackportTests
{
    private static readonly SweepConfig _config = ConfigReader.Load(Golden.PathOf("configs/backport.json"));

    [Fact]
    public void Its_config_has_the_clusters_and_faults_of_overnight()
    {
        var overnight = ConfigReader.Load(Golden.PathOf("configs/overnight.json"));
        Assert.Equal(["protocols", "rows"], ConfigDifference.Between(overnight, _config).Changes.Select(change => change.Split(' ')[0]));
    }

    [Fact]
    public void The_manual_has_the_results_of_its_safety_test()
    {
        var test = SafetyTest.Of(_config, CancellationToken.None)!;
        string[] order = ["v1_5", "v1_5_built", "v1_5_promotion", "v1_5_safe", "v2", "v2_3"];
        Assert.Equal(
            DerivedTable.Read("docs/rules.md", "## Can we just backport the promotion rule?").Select(row => string.Join(' ', row[1..4])),
            order.Select(name => test.CountsOf(ProtocolVersion.Find(name, _config.Protocols)!, Durability.SyncQuorum))
                .Select(one => FormattableString.Invariant($"{one.Losses.Count} {one.Leaks.Count} {one.MeanWithoutWritesS:#,0} s")));
    }
}
