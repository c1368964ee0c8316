using WalSweep.Analysis.Counting;

namespace WalSweep.Analysis.Studies;

/// <summary>One failure under one version, in the sweep or in its safety test.</summary>
internal sealed record FailureLine(bool IsInTest, ProtocolVersion Version, RareFailure Failure, FailureCases Cases, long Scenarios)
{
    /// <summary>The answer's table rounds a smaller share away.</summary>
    private const double _mostRareShare = 0.001;

    internal double Share => (double)Cases.Count / Scenarios;

    internal bool IsRare => Cases.Count > 0 && Share < _mostRareShare;
}

/// <summary>The failures that a sweep and its safety test have counted, with their scenario numbers.</summary>
internal sealed class RareFailures(SweepFindings findings)
{
    /// <summary>For the versions that the report shows. Lost and returned writes leave out best effort, as in the answer.</summary>
    internal List<FailureLine> Lines => field ??=
    [
        .. LinesOf(findings.Versions, VersionMeasure.ModesOf(findings)).Zip(
            LinesOf(findings.Versions, findings.Config.Durability.Modes),
            (promised, all) => all.Failure is RareFailure.LostWrites or RareFailure.ReturnedWrites ? promised : all)
            .Where(IsTelling),
    ];

    /// <summary>The rare failure for the title; null if there is none. V2's come first, and the sweep's before the test's.</summary>
    internal FailureLine? Featured => Lines.FindAll(line => line.IsRare)
        .Preferring(line => line.Version == ProtocolVersion.V2)
        .Preferring(line => !line.IsInTest)
        .FirstOrDefault();

    /// <summary>The sweep's lines are missing if an earlier release counted it.</summary>
    internal List<FailureLine> LinesOf(IReadOnlyList<ProtocolVersion> versions, IReadOnlyList<Durability> modes)
    {
        List<FailureLine> lines = [];
        void Add(bool isInTest, ProtocolVersion version, VersionFailures failures, long scenarios)
        {
            foreach (var failure in Enum.GetValues<RareFailure>())
            {
                lines.Add(new(isInTest, version, failure, failures[failure], scenarios));
            }
        }

        foreach (var version in versions)
        {
            if (findings.Counts.Find<RareCounts>() is { } counts)
            {
                Add(false, version, counts.FailuresOf(findings.IndexOf(version), modes), modes.Sum(findings.TotalsOf(version).CountOf));
            }

            if (findings.SafetyTest is { } test && test.Covers(version))
            {
                var tested = test.CountsOf(version, modes);
                Add(true, version, tested.Failures, tested.Scenarios);
            }
        }

        return [.. lines.OrderBy(line => line.IsInTest).ThenBy(line => (int)line.Failure)];
    }

    /// <summary>A dead disk leaves too few copies under any version, and the safety test has dead disks.</summary>
    private bool IsTelling(FailureLine line) =>
        line.Failure != RareFailure.TooFewCopies || !(line.IsInTest || findings.Config.CanLoseDisk);
}
