using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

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
    /// <summary>The share of the sweep's scenarios in which writes outrun the replay.</summary>
    public double Share { get; init; }
}

/// <summary>Runs the <see cref="Chase"/>, if the sweep has V1.5 and enough scenarios in which writes outrun the replay.</summary>
internal sealed record ChaseStudy(AdvisedLimits Limits) : IStudy<Chase?>
{
    private const int _leastScenarios = 30;

    /// <summary>An endless replay takes many events, so a chase gets one scenario for this many of the study's.</summary>
    private const int _studiedPerScenario = 10;

    public Chase? Run(Lab lab)
    {
        var config = Limits.Config;
        var v2 = Limits.Version;
        var scenarios = config.Protocols.Contains(ProtocolVersion.V15) ? FindScenarios(lab) : [];
        if (scenarios.Count < _leastScenarios)
        {
            return null;
        }

        ChasedVersion Under(ProtocolVersion version) => new(version, lab.Get(new Strandings(Limits.Sample, scenarios, version)));
        var patched = PatchedV15.In(config);
        var hasOwnLink = config.Specs.StreamsOnOwnLink(v2);
        var shared =
            Design.Of(v2).With(RecommendedChanges.StreamOnSharedLink).AsVariant($"{v2.Name}_shared", $"{v2.Label} on a shared link", v2);
        var ofPatched = patched is null ? null : Under(patched);
        var ofShared = hasOwnLink ? Under(shared) : null;
        var searched = scenarios.Count == Limits.Scenarios / _studiedPerScenario ? scenarios[^1] + 1 : config.Count;
        return new(scenarios.Count, Under(ProtocolVersion.V15), ofPatched, Under(v2), ofShared)
        {
            Share = (double)scenarios.Count / searched,
        };
    }

    private List<long> FindScenarios(Lab lab)
    {
        var specs = Limits.Config.Specs.For(Limits.Version);
        var canOutrun = specs.Support(VolumeParameters.WriteRate).Max > specs.Support(VolumeParameters.CatchupRate).Min;
        var trials = lab.TrialsOf(Limits.Config, Limits.Version);
        List<long> found = [];
        var wanted = canOutrun ? Limits.Scenarios / _studiedPerScenario : 0;
        for (var scenario = 0L; scenario < Limits.Config.Count && found.Count < wanted; scenario++)
        {
            trials.Drawn.Draw(scenario);
            if (trials.Parameters.WriteRatePerS > trials.Parameters.CatchupRatePerS)
            {
                found.Add(scenario);
            }
        }

        return found;
    }

    /// <summary>How many of some scenarios strand a replica.</summary>
    private sealed record Strandings(ScenarioSet Sample, List<long> Scenarios, ProtocolVersion Version) : ISavedStudy<int>
    {
        public string Name => "the chase";

        public JsonTypeInfo Format => PlainFormats.Default.Int32;

        public int Run(Lab lab)
        {
            var trials = lab.TrialsOf(Sample.Config, Version);
            return Scenarios.Count(scenario => trials.Finish(scenario).StrandedBy is not null);
        }
    }
}

internal static class ChaseFindings
{
    extension(SweepFindings findings)
    {
        internal Chase? Chase => findings.Limits is { HasLimits: true } limits ? findings.Get(new ChaseStudy(limits)) : null;
    }
}
