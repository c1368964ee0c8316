using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>Simulates V1.5 with a lag limit, if V1.5 loses writes in these failovers.</summary>
internal sealed record LagLimitStudy(ScenarioSet Failovers) : IStudy<ExperimentResult?>
{
    public ExperimentResult? Run(Lab lab) =>
        lab.ResultOf(ProtocolVersion.V15, Failovers)[Measure.Lost] > 0 ? lab.ResultOf(Variant.V15WithLagLimit, Failovers) : null;
}

internal static class LossFindings
{
    extension(SweepFindings findings)
    {
        internal ExperimentResult? WithLagLimit =>
            findings.Versions.Contains(ProtocolVersion.V15) ? findings.Get(new LagLimitStudy(findings.Failovers)) : null;
    }
}
