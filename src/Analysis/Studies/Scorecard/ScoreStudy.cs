using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>Simulates the scorecard: the same experiments for every column, on the report's sample.</summary>
internal sealed record ScoreStudy(SweepFindings Findings) : IStudy<Scores>
{
    /// <summary>A restart lasts at least this long, and at least two leases, so that every version has replaced the primary.</summary>
    private const double _leastRestartS = 60, _leasesPerRestart = 2;

    /// <summary>The control plane is down this long beyond the longest lease, so that a primary that needs one clearly stalls.</summary>
    private const double _downBeyondLeaseS = 290;

    private SpaceSpecs Specs => Findings.Config.Specs;

    public Scores Run(Lab lab)
    {
        var versions = Findings.Compared;
        var leaseS = versions.Max(version => Specs.For(version).Support(RecoveryParameters.LeaseTimeout).Max);
        var restartS = Math.Min(Math.Max(_leastRestartS, _leasesPerRestart * leaseS), Outage.Max);
        var restarts = RestartsOf(restartS);
        var controlOutageS = leaseS + _downBeyondLeaseS;
        var controlOutages = ControlOutagesOf(controlOutageS);
        VersionScores ScoresOf(ProtocolVersion version)
        {
            var inFailovers = lab.ResultOf(version, Findings.Failovers);
            var withoutControlPlane = RunIfValid(version, controlOutages, Measure.WriteStall, lab);
            var afterRestart = RunIfValid(version, restarts, Measure.NoRebuild, lab);
            return new(OnSharedLink(version, lab), withoutControlPlane, afterRestart, inFailovers, KeepsWrites(version, inFailovers, lab));
        }

        var scores = lab.Map(versions, ScoresOf);
        return new(versions.Zip(scores).ToDictionary(), controlOutageS, restartS);
    }

    /// <summary>The sample's clusters, with no fault but a crash of the primary.</summary>
    private ScenarioSet RestartsOf(double restartS)
    {
        var weather = WeatherParameters.All.ToDictionary(key => key, key => key.Default);
        weather[Outage] = new ConstantSpec(restartS);
        weather[RestartProbability] = new ConstantSpec(1);
        return SampleWith(PrimaryOutage.Of(Specs.With(weather)));
    }

    /// <summary>The sample's clusters, with no fault but an outage of the control plane.</summary>
    private ScenarioSet ControlOutagesOf(double downS)
    {
        var weather = WeatherParameters.All.ToDictionary(key => key, key => key.Default);
        weather[Outages] = new ConstantSpec(0);
        weather[ControlOutageProbability] = new ConstantSpec(1);
        weather[ControlOutage] = new ConstantSpec(downS);
        return SampleWith(Specs.With(weather));
    }

    private ScenarioSet SampleWith(SpaceSpecs specs)
    {
        var sample = Findings.First;
        return sample with { Config = sample.Config.With(specs, sample.Config.Durability) };
    }

    private static ExperimentResult RunIfValid(ProtocolVersion version, ScenarioSet scenarios, Measure measure, Lab lab) =>
        scenarios.Config.CanRepeat(version) && SpaceRules.Check(scenarios.Config.Specs.For(version)).Count == 0
            ? lab.Get(new Experiment(version, scenarios, [measure]))
            : ExperimentResult.Empty;

    private ExperimentResult? OnSharedLink(ProtocolVersion version, Lab lab)
    {
        if (!Specs.StreamsOnOwnLink(version))
        {
            return null;
        }

        // The answer's table has simulated this design for its advised version.
        var shared = version.Rules is null ? null : Design.Of(version).With(RecommendedChanges.StreamOnSharedLink).AsVariant();
        return shared is null || !Findings.Config.CanRepeat(version) ? ExperimentResult.Empty : lab.ResultOf(shared, Findings.First);
    }

    /// <summary>A version that the sweep lacks gets the same search as the others, unless a loss is known already.</summary>
    private Kept KeepsWrites(ProtocolVersion version, ExperimentResult inFailovers, Lab lab)
    {
        if (Findings.Versions.Contains(version))
        {
            return Findings.HasOnlyKnownLoss(version) ? Kept.No : Findings.Keeps(version, Promise.Lost);
        }

        if (Findings.Safety.Check is not { } check)
        {
            return Kept.Undecided;
        }

        if (inFailovers[Measure.Lost] > 0 || LossTimeline.LossesOf(version, Specs).Count > 0)
        {
            return Kept.No;
        }

        return lab.Get(new SequenceStudy(Findings.Config, [version], check.Plan.Modes[0])).Versions[0].Keeps(Promise.Lost);
    }
}

internal static class ScoreFindings
{
    extension(SweepFindings findings)
    {
        internal Scores Scores => findings.Get(new ScoreStudy(findings));
    }
}
