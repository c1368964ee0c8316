using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>How many replicas never recover under a version, among the scenarios of a <see cref="Chase"/>.</summary>
internal sealed record ChasedVersion(ProtocolVersion Version, int Stranded);

/// <summary>The sweep's first scenarios in which writes outrun the replay, under V1.5 and V2.</summary>
/// <param name="Scenarios">How many there are.</param>
/// <param name="Old">V1.5.</param>
/// <param name="Patched">Null if a variant has taken its name.</param>
/// <param name="Own">V2, or its variant.</param>
/// <param name="OnSharedLink">Null unless V2 streams on a link of its own.</param>
internal sealed record Chase(int Scenarios, ChasedVersion Old, ChasedVersion? Patched, ChasedVersion Own, ChasedVersion? OnSharedLink)
{
    private const int _leastScenarios = 30;

    /// <summary>The share of the sweep's scenarios in which writes outrun the replay.</summary>
    public double Share { get; private init; }

    /// <summary>An endless replay takes many events, so a chase gets one scenario for this many of the study's.</summary>
    private const int _studiedPerScenario = 10;

    /// <summary>Null unless the sweep has V1.5, and enough scenarios in which writes outrun the replay.</summary>
    public static Chase? Simulate(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        var (config, v2) = (study.Config, study.Version);
        var scenarios = config.Shown.Contains(ProtocolVersion.V15) ? FindScenarios(study, stop) : [];
        if (scenarios.Count < _leastScenarios)
        {
            return null;
        }

        bool[] FindStranded(ProtocolVersion version)
        {
            var trials = new VersionTrials(config, version, stop);
            return [.. scenarios.Select(scenario => trials.Finish(scenario).StrandedBy is not null)];
        }

        ChasedVersion Under(ProtocolVersion version)
        {
            var key = new SavedKey(Study.Chase, config, scenarios.Count, version) { Options = [Design.Of(v2).SettingsKey] };
            return new(version, saved.GetOrSimulate(key, () => FindStranded(version)).Count(isStranded => isStranded));
        }

        var patched = PatchedV15.In(config);
        var hasOwnLink = config.Specs.StreamsOnOwnLink(v2);
        var shared =
            Design.Of(v2).With(RecommendedChanges.StreamOnSharedLink).AsVariant($"{v2.Name}_shared", $"{v2.Label} on a shared link", v2);
        var ofPatched = patched is null ? null : Under(patched);
        var ofShared = hasOwnLink ? Under(shared) : null;
        var searched = scenarios.Count == study.Scenarios / _studiedPerScenario ? scenarios[^1] + 1 : config.Count;
        return new(scenarios.Count, Under(ProtocolVersion.V15), ofPatched, Under(v2), ofShared)
        {
            Share = (double)scenarios.Count / searched,
        };
    }

    private static List<long> FindScenarios(LimitStudy study, CancellationToken stop)
    {
        var specs = study.Config.Specs.For(study.Version);
        var canOutrun = specs.Support(VolumeParameters.WriteRate).Max > specs.Support(VolumeParameters.CatchupRate).Min;
        var trials = new VersionTrials(study.Config, study.Version, stop);
        List<long> found = [];
        var wanted = canOutrun ? study.Scenarios / _studiedPerScenario : 0;
        for (var scenario = 0L; scenario < study.Config.Count && found.Count < wanted; scenario++)
        {
            trials.Drawn.Draw(scenario);
            if (trials.Parameters.WriteRatePerS > trials.Parameters.CatchupRatePerS)
            {
                found.Add(scenario);
            }
        }

        return found;
    }
}
