using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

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
    /// <summary>Under the modes that promise to keep writes, and for the versions that the report shows.</summary>
    internal List<FailureLine> Lines => field ??= LinesOf(findings.Versions, VersionMeasure.ModesOf(findings));

    /// <summary>The rare failure for the title; null if there is none. V2's come first, and the sweep's before the test's.</summary>
    internal FailureLine? Featured =>
        Lines.Where(line => line.IsRare).MinBy(line => (line.Version != findings.Limits?.Version, line.IsInTest));

    /// <summary>The sweep's lines are missing if an earlier release counted it.</summary>
    internal List<FailureLine> LinesOf(IReadOnlyList<ProtocolVersion> versions, IReadOnlyList<Durability> modes)
    {
        List<FailureLine> lines = [];
        void Add(bool isInTest, ProtocolVersion version, VersionFailures failures, long scenarios) =>
            lines.AddRange(Enum.GetValues<RareFailure>().Select(one => new FailureLine(isInTest, version, one, failures[one], scenarios)));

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

        return [.. lines.OrderBy(line => (line.IsInTest, line.Failure))];
    }

    /// <summary>Runs the known examples of V2's rare failures again with its choices, and counts those that fail in the same way.</summary>
    internal (int Tried, int Failed) RetryWith(OpenChoices choices)
    {
        var (tried, failed) = (0, 0);
        foreach (var line in Lines.Where(line => line.IsRare && line.Version == choices.Version))
        {
            var sweep = findings.Config.With([choices.Chosen]);
            var failures = Simulate(line.IsInTest ? SafetyTest.ConfigOf(sweep) : sweep, line.Cases.Examples);
            tried += line.Cases.Examples.Count;
            failed += (int)failures[line.Failure].Count;
        }

        return (tried, failed);
    }

    private VersionFailures Simulate(SweepConfig sweep, List<long> scenarios)
    {
        var simulator = new BatchSimulator(sweep, sweep.CreateSource());
        var failures = new VersionFailures();
        foreach (var scenario in scenarios)
        {
            var batch = simulator.Simulate(scenario, count: 1, findings.Extra.Stop);
            failures.Add(batch, row: 0, batch.Ordinals[0]);
        }

        return failures;
    }
}
