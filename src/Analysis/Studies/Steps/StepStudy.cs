using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>Simulates the steps between the two versions that the answer compares, if we know the rules of both.</summary>
internal sealed record StepStudy(SweepFindings Findings) : IStudy<StepChart?>
{
    public StepChart? Run(Lab lab)
    {
        if (Findings.Judgement?.Pair is not { } pair || PlanOf(pair) is not { } plan)
        {
            return null;
        }

        var startsWithV1 = plan.From == ProtocolVersion.V15 && Findings.Versions.Contains(ProtocolVersion.V1);
        StepRow[] before = startsWithV1 ? [StepRow.StartingAt(ProtocolVersion.V1)] : [];
        var after = Findings.Choices is { } choices && choices.Version == plan.To ? RowsAfterV2(choices) : [];
        return new(StepTable.Simulate(plan, Findings.First, Findings.Failovers, lab, before, after), pair.Harm?.Measure);
    }

    /// <summary>The steps from the older of the two versions to the newer.</summary>
    internal StepPlan? PlanOf(HeadlinePair pair)
    {
        var ends = Findings.Versions.Intersect(pair.Stepped).ToList();
        return StepPlan.Between(Findings.Config, ends[0], ends[1]);
    }

    private static IEnumerable<StepRow> RowsAfterV2(OpenChoices choices)
    {
        if (choices.WithStreaming is { } streaming)
        {
            yield return new(StepTable.Streaming, new("stream during a copy", Note: "any version can do this"), streaming);
        }

        var keepingWal = OpenChoices.KeepingWal(choices.Recommended);
        yield return new(StepTable.OpenChoices, new(choices.WithNeeded.Label), choices.WithNeeded);
        yield return new(StepTable.KeepWal, new("keep the missed WAL", Note: "with two safety fixes"), keepingWal);
        yield return new(StepTable.Recommended, new("copy if that is faster"), choices.Recommended);
    }
}
