using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Analysis.Reports;

/// <summary>Simulates the scorecard: the same experiments for every column, on the report's sample.</summary>
internal sealed class ScoreStudy(SweepFindings findings, ExperimentRunner runner)
{
    /// <summary>A restart lasts at least this long, and at least two leases, so that every version has replaced the primary.</summary>
    private const double _leastRestartS = 60, _leasesPerRestart = 2;

    private readonly SpaceSpecs _specs = findings.Config.Specs;

    internal Scores Run()
    {
        var versions = findings.Compared;
        var leaseS = versions.Max(version => _specs.For(version).Support(RecoveryParameters.LeaseTimeout).Max);
        var restartS = Math.Min(Math.Max(_leastRestartS, _leasesPerRestart * leaseS), Outage.Max);
        var restarts = RestartsOf(restartS);
        VersionScores ScoresOf(ProtocolVersion version)
        {
            var inFailovers = runner.Run(version, findings.Failovers);
            return new(OnSharedLink(version), RunIfValid(version, restarts), inFailovers, KeepsWrites(version, inFailovers));
        }

        var scores = InParallel.Map(versions, ScoresOf, runner.Stop);
        return new(versions.Zip(scores).ToDictionary(), restartS);
    }

    /// <summary>The sample's clusters, with no fault but a crash of the primary.</summary>
    private ScenarioSet RestartsOf(double restartS)
    {
        var weather = WeatherParameters.All.ToDictionary(key => key, key => key.Default);
        weather[Outage] = new ConstantSpec(restartS);
        weather[RestartProbability] = new ConstantSpec(1);
        var sample = findings.First;
        return sample with { Config = sample.Config.With(PrimaryOutage.Of(_specs.With(weather)), sample.Config.Durability) };
    }

    private ExperimentResult RunIfValid(ProtocolVersion version, ScenarioSet scenarios) =>
        scenarios.Config.CanRepeat(version) && SpaceRules.Check(scenarios.Config.Specs.For(version)).Count == 0
            ? runner.Run(new(version, scenarios, [Measure.NoRebuild]))
            : ExperimentResult.Empty;

    private ExperimentResult? OnSharedLink(ProtocolVersion version)
    {
        if (!_specs.StreamsOnOwnLink(version))
        {
            return null;
        }

        // The answer's table has simulated this design for its advised version.
        var shared = version.Rules is null ? null : Design.Of(version).With(RecommendedChanges.StreamOnSharedLink).AsVariant();
        return shared is null || !findings.Config.CanRepeat(version) ? ExperimentResult.Empty : runner.Run(shared, findings.First);
    }

    /// <summary>A version that the sweep lacks gets the same search as the others.</summary>
    private Kept KeepsWrites(ProtocolVersion version, ExperimentResult inFailovers)
    {
        if (findings.Versions.Contains(version))
        {
            return VersionFlaws.HasOnlyKnownLoss(findings, version) ? Kept.No : findings.Keeps(version, Promise.Lost);
        }

        if (findings.Safety.Check is not { } check)
        {
            return Kept.Undecided;
        }

        var plan = CheckPlan.OfReport(findings.Config, [version], check.Plan.Modes[0]);
        var found = SafetyStudy.Ask(findings.Config, plan, runner.Saved, runner.Stop).Versions[0];
        var isLost = inFailovers[Measure.Lost] > 0 || LossTimeline.LossesOf(version, _specs).Count > 0;
        return isLost ? Kept.No : found.Keeps(Promise.Lost);
    }
}
