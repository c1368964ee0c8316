using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Unless the answer changes a limit, its verdict follows from its own gains and costs.</summary>
public sealed class LimitVerdictTests
{
    /// <summary>The signs are those of the write stall, the WAL, the traffic, the recovery time and stranded replicas.</summary>
    [Theory]
    [InlineData("=+=?=", "keep")]
    [InlineData("-+++=", "trade_off")]
    [InlineData("-===+", "keep")]
    [InlineData("++++-", "trade_off")]
    [InlineData("==--?", "only_costs")]
    [InlineData("=?=?=", "no_clear_effect")]
    public void A_limit_with_costs_is_kept_only_if_it_strands_fewer_replicas(string signs, string advice)
    {
        static Impact ImpactOf(char sign) => sign switch
        {
            '+' => Impact.Better,
            '-' => Impact.Worse,
            '=' => Impact.Similar,
            _ => Impact.Unclear,
        };
        var costs = FinalCosts.Measures.Zip(signs, (measure, sign) => new PairedCost(measure, new(1, 0), new(1, 0), ImpactOf(sign)));
        var study = new AdvisedLimits(Configs.With("\"seed\": 1"), ProtocolVersion.V2);
        Assert.Equal(advice, Spelling.Of(study.VerdictOn(new(V2Limit.Abort, 100, 10, [.. costs]))));
    }
}
