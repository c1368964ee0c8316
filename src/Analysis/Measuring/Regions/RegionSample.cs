using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Regions;

/// <summary>
/// A sweep's first scenarios, simulated again to test the formula "catch up if outage × write rate ≤ retention". Stored counts cannot do
/// that, because they lack the values of single scenarios.
/// </summary>
/// <param name="Scenarios">How many ran. Those without an outage have no trials here.</param>
/// <param name="Versions">The trials of the main version, and those of V1.5 for the line of its timer.</param>
/// <param name="Main">The version that titles are about.</param>
internal sealed record RegionSample(int Scenarios, List<VersionRegions> Versions, VersionRegions Main)
{
    /// <summary>A sweep with more values than this has a range of retentions.</summary>
    private const int _mostRetentions = 12;

    /// <summary>The main version's retentions, ascending. Empty if they are a range.</summary>
    internal List<double> Retentions { get; } = FewValues(Main.Trials.ConvertAll(trial => trial.RetentionBytes), _mostRetentions);

    /// <summary>Null if too few scenarios have an outage, or if this program cannot simulate the sweep.</summary>
    internal static RegionSample? Simulate(SweepConfig config, ProtocolVersion mainVersion, SavedTrials saved, CancellationToken stop)
    {
        const int LeastScenarios = 100;
        if (!config.CanRepeat(mainVersion))
        {
            return null;
        }

        var count = ReportSample.SizeOf(config, stop);
        var terms = FormulaTerms.Draw(config, version: null, count);
        List<ProtocolVersion> versions = [mainVersion, .. config.Shown.Intersect([ProtocolVersion.V15]).Except([mainVersion])];
        var results = InParallel.Map(versions, version => VersionRegions.Simulate(config, version, terms, saved, stop), stop);
        return results[0].Trials.Count < LeastScenarios ? null : new(count, [.. results], results[0]);
    }

    /// <summary>The distinct values in ascending order, or none if there are too many.</summary>
    internal static List<double> FewValues(IEnumerable<double> values, int most)
    {
        List<double> distinct = [.. values.Distinct().Take(most + 1).Order()];
        return distinct.Count > most ? [] : distinct;
    }

    internal static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);
}
