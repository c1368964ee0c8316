using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Deciding;

/// <summary>
/// The finding that the durability mode stops writes in most of a config's outages. Hardly any backlog builds up then, and every
/// retention looks large enough. So <c>size</c> and <c>run</c> say this before they advise one.
/// </summary>
internal sealed class WriteStops
{
    /// <summary>Enough to tell "most" from "few".</summary>
    private const int _scenarios = 1_000;

    private const long _mostEvents = WorkBudget.Events / 100;

    /// <summary>An outage stops writes if they wait for this part of it longer than under best_effort.</summary>
    private const double _leastPartOfOutage = 0.5;

    /// <summary>The finding applies above this share of the outages. At a half, chance would decide an even mix of modes.</summary>
    private const double _leastStoppedShare = 0.55;

    /// <summary>A change cures it below this share.</summary>
    private const double _fewShare = 0.25;

    private const int _replicasForQuorum = 2;

    private readonly SweepConfig _config;
    private readonly ProtocolVersion _version;
    private readonly SpaceSpecs _specs;
    private readonly CancellationToken _stop;
    private bool? _quorumHelps;

    private WriteStops(SweepConfig config, ProtocolVersion version, CancellationToken stop)
    {
        _config = config;
        _version = version;
        _specs = config.Specs.For(version);
        _stop = stop;
        Share = ShareStopped(_specs, config.Durability);
    }

    /// <summary>The share of the outages in which writes stop.</summary>
    public double Share { get; }

    public string Text => $"{Fact} {Cure()}";

    public string Fact => _config.Durability.Modes switch
    {
        [Durability.SyncQuorum] when MostReplicas == 1 => "With one replica, sync_quorum stops writes for the whole outage.",
        [Durability.SyncAll] => $"Under sync_all, {_version.Label} stops writes for the whole outage.",
        [var mode] => $"{Spelling.Of(mode)} stops writes in {NumberText.Percent(Share)} of the outages.",
        _ => $"The durability mode stops writes in {NumberText.Percent(Share)} of the outages.",
    };

    /// <summary>Whether writes go on with a quorum of two replicas. They do not if both fail together.</summary>
    private bool QuorumHelps => _quorumHelps ??= ShareStopped(WithEnoughReplicas(_specs), new(Durability.SyncQuorum)) < _fewShare;

    private bool LacksReplica => _specs.Support(VolumeParameters.Replicas).Min < _replicasForQuorum;

    private double MostReplicas => _specs.Support(VolumeParameters.Replicas).Max;

    /// <summary>Simulates the newest version. Null if writes mostly go on, or if this program cannot simulate the config.</summary>
    public static WriteStops? Find(SweepConfig config, CancellationToken stop)
    {
        var newest = config.Shown.Where(config.CanRepeat).MaxBy(ProtocolList.ReadingPlaceOf);
        if (newest is null)
        {
            return null;
        }

        var found = new WriteStops(config, newest, stop);
        return found.Share > _leastStoppedShare ? found : null;
    }

    private SpaceSpecs WithEnoughReplicas(SpaceSpecs specs) =>
        LacksReplica ? specs.With(VolumeParameters.Replicas, new ConstantSpec(_replicasForQuorum)) : specs;

    private string Cure()
    {
        const string BestEffort = "set durability to best_effort, which can lose acknowledged writes";
        if (!QuorumHelps)
        {
            return $"To keep writing, {BestEffort}.";
        }

        var quorum = (_config.Durability.Modes, LacksReplica) switch
        {
            ([Durability.SyncQuorum], _) => "add a replica",
            (_, true) => "use sync_quorum with two replicas",
            _ => "use sync_quorum",
        };
        return $"To keep writing, {quorum}, or {BestEffort}.";
    }

    private double ShareStopped(SpaceSpecs specs, DurabilitySpec durability)
    {
        var trials = new VersionTrials(new ScenarioSource(specs, durability, _config.Seed), _version, _stop);
        var outages = 0;
        var stopped = 0;
        var events = 0L;
        for (var scenario = 0; scenario < _scenarios && events < _mostEvents; scenario++)
        {
            var outageS = trials.Drawn.Draw(scenario).Weather.FirstOutageS;
            if (outageS == 0)
            {
                continue;
            }

            var asConfigured = trials.RunDrawn().Result;
            trials.Drawn.Parameters.Durability = Durability.BestEffort;
            var withBestEffort = trials.RunDrawn().Result;
            events += asConfigured.Events + withBestEffort.Events;
            outages++;
            stopped += asConfigured.BlockedS - withBestEffort.BlockedS >= _leastPartOfOutage * outageS ? 1 : 0;
        }

        return outages == 0 ? 0 : (double)stopped / outages;
    }
}
