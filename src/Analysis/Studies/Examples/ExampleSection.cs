using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The proposal's three examples, each as one outage of the sweep.</summary>
internal static class ExampleSection
{
    internal const string Id = "examples";

    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.Limits is not { HasLimits: true } advised || findings.Get(new ExampleStudy(advised)) is not [_, ..] examples)
        {
            return null;
        }

        var figure = new ReportFigure(ExampleFigure.Of(examples, advised.Version, advised.Config.Specs));
        return new(Id, "What happens in a single outage?") { Figures = [figure] };
    }
}

/// <summary>Finds the examples under V1, V1.5 and V2. There are none unless the sweep has V1.5.</summary>
internal sealed record ExampleStudy(AdvisedLimits Limits) : IStudy<List<ProposalExample>>
{
    public List<ProposalExample> Run(Lab lab)
    {
        List<ProtocolVersion> generations =
            [.. Limits.Config.Protocols.Intersect([ProtocolVersion.V1, ProtocolVersion.V15]), Limits.Version];
        var recommended = RecommendedChanges.MadeBy(Limits.Version, sweep: []);
        return generations.Contains(ProtocolVersion.V15) ? ProposalExample.Find(Limits.Config, generations, recommended, lab) : [];
    }
}
