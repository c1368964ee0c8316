using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Advice;

[Heavy]
public sealed class LimitChartTests
{
    /// <summary>The outage misses 7 GiB, and their replay outlasts the reservation. So neither change helps alone.</summary>
    private static readonly Lazy<LimitStudy> _twoChanges = new(() => LimitStudy.For(
        Configs.With("""
            "parameters": { "write_rate": "1k/s", "catchup_rate": "4k/s", "wal_capacity_bytes": "100GiB", "volume_bytes": "4TiB" },
            "weather": { "outage": "31min" }
            """),
        new(), default)!);

    [Fact]
    public void A_title_credits_all_the_changes()
    {
        var study = _twoChanges.Value;
        Assert.Equal(2, study.Moves.Count);
        string[] titles = [RetentionRow().Title, AdviceRow.Of(study)!.Title];
        Assert.All(titles, title => Assert.All(study.Moves, move => MessageAssert.Names(title, LimitText.ValueOf(move))));
    }

    [Fact]
    public void A_curve_has_its_values_on_a_log_axis()
    {
        var row = RetentionRow();
        Assert.Equal(AxisScale.Logarithmic, row.Charts[0].X.Axis.Scale);
        Assert.Equal(row.Plotted[0].Curves[0].Points.Select(point => point.X), row.Charts[0].Series[0].Points.Select(point => point.X));
    }

    [Fact]
    public void A_rule_that_blocks_writes_for_good_is_not_simply_kept()
    {
        var config = ConfigReader.Load(Golden.PathOf("configs/boundaries.json")).With([ProtocolVersion.V2]).EndingAt(2000);
        var grant = new SimulatedFindings(config, 2000).Findings.WithLimits().Limits.Single(found => found.Limit == V2Limit.Grant);
        Assert.All([grant, grant with { Costs = [] }], (LimitFinding one) => Assert.Equal("trade-off", LimitText.Advice(one)));
        MessageAssert.InOrder(grant.Stalls!.Text, "the copy that commits wait for", "the primary fails during an outage", "of 2,000");
    }

    private static BoundaryRow RetentionRow()
    {
        var found = _twoChanges.Value.Findings.Single(one => one.Limit == V2Limit.Retention);
        return ValueRow.Of(_twoChanges.Value, found, found.Curve!);
    }
}
