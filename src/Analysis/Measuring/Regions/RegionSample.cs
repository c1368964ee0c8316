using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Regions;

/// <summary>
/// A sweep's first scenarios, simulated again to test the formula "catch up if outage × write rate ≤ retention". Stored counts cannot do
/// that, because they lack the values of single scenarios.
/// </summary>
/// <param name="Scenarios">How many ran. Those without an outage have no trials here.</param>
/// <param name="Versions">The trials of each version.</param>
/// <param name="Main">The version that titles are about.</param>
/// <param name="WithoutTimer">V1.5 with <c>retention_time: none</c>; null unless the timer costs it catch-ups.</param>
internal sealed record RegionSample(int Scenarios, List<VersionRegions> Versions, VersionRegions Main, VersionRegions? WithoutTimer)
{
    internal const string WithoutTimerName = "v1_5_without_timer";

    /// <summary>A sweep with more values than this has a range of retentions.</summary>
    private const int _mostRetentions = 12;

    private const double _leastCostOfTimer = 0.01;
    private const int _mostScenarios = 200_000;

    /// <summary>A long sweep can afford more scenarios: one in this many.</summary>
    private const int _sweepScenariosPerSample = 100;

    private static readonly Change _noTimer =
        Change.Tuning("no timer", (VolumeParameters.RetentionTime, new ConstantSpec(double.PositiveInfinity)));

    /// <summary>The main version's retentions, ascending. Empty if they are a range.</summary>
    internal List<double> Retentions { get; } = FewValues(Main.Trials.ConvertAll(trial => trial.RetentionBytes), _mostRetentions);

    /// <summary>Null if too few scenarios have an outage, or if this program cannot simulate the sweep.</summary>
    internal static RegionSample? Simulate(
        SweepConfig config, IReadOnlyList<ProtocolVersion> versions, ProtocolVersion mainVersion, SavedTrials saved, CancellationToken stop)
    {
        const int LeastScenarios = 100;
        if (!versions.All(config.CanRepeat))
        {
            return null;
        }

        var wanted = (int)Math.Clamp(config.Count / _sweepScenariosPerSample, WorkBudget.Scenarios, _mostScenarios);
        var count = WorkBudget.ScenariosOf(config, wanted, stop: stop);
        var untimed = Design.Of(ProtocolVersion.V15).With(_noTimer);
        var hasTimer = versions.Contains(ProtocolVersion.V15) && double.IsFinite(config.Specs.Support(VolumeParameters.RetentionTime).Min);
        List<ProtocolVersion> designs = [.. versions];
        if (hasTimer && untimed.Suits(config.Specs))
        {
            designs.Add(untimed.AsVariant(WithoutTimerName, "V1.5 without its timer"));
        }

        var terms = FormulaTerms.Draw(config.CreateSource(), count);
        var results = InParallel.Map(designs, design => VersionRegions.Simulate(config, design, terms, saved, stop), stop);
        List<VersionRegions> shown = [.. results.Take(versions.Count)];
        var main = shown.Single(result => result.Version == mainVersion);
        var withoutTimer = results.ElementAtOrDefault(versions.Count);
        var withTimer = shown.Find(result => result.Version == ProtocolVersion.V15);
        var timerMatters =
            withoutTimer?.Outcomes.ShareOf(OutcomeKind.CaughtUp) - withTimer?.Outcomes.ShareOf(OutcomeKind.CaughtUp) >= _leastCostOfTimer;
        return main.Trials.Count < LeastScenarios ? null : new(count, shown, main, timerMatters ? withoutTimer : null);
    }

    /// <summary>The distinct values in ascending order, or none if there are too many.</summary>
    internal static List<double> FewValues(IEnumerable<double> values, int most)
    {
        List<double> distinct = [.. values.Distinct().Take(most + 1).Order()];
        return distinct.Count > most ? [] : distinct;
    }

    internal static double Median(List<double> values)
    {
        double[] sorted = [.. values];
        Array.Sort(sorted);
        return sorted[sorted.Length / 2];
    }
}
