using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>Writes the answer, once the long studies that it rests on have run side by side.</summary>
internal sealed record AnswerStudy(SweepFindings Findings) : IStudy<SweepAnswer>
{
    public SweepAnswer Run(Lab lab)
    {
        if (Findings.Scenarios > 0)
        {
            IStudy<object?>[] studies =
            [
                new TableStudy(Findings.Done), new FirstMap(Findings), new SafetyStudy(Findings), new ChoiceStudy(Findings),
                new VersionStudy(Findings), new CutOffStudy(Findings), new WriteStopStudy(Findings.Config),
            ];
            lab.Begin(studies).GetAwaiter().GetResult();
        }

        return SweepAnswer.For(Findings);
    }
}
