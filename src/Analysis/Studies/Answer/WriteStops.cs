using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// The finding that the durability mode stalls writes in most of a config's outages. Hardly any backlog builds up then, and every
/// retention looks large enough. So <c>size</c> and <c>run</c> say this before they advise one.
/// </summary>
internal sealed class WriteStops
{
    /// <summary>Enough to tell "most" from "few".</summary>
    private const int _scenarios = 1_000;

    private const long _mostEvents = WorkBudget.Events / 100;

    /// <summary>An outage stalls writes if they wait for this part of it longer than under best_effort.</summary>
    private const double _leastPartOfOutage = 0.5;

    /// <summary>The finding applies above this share of the outages. At a half, chance would decide an even mix of modes.</summary>
    private const double _leastStoppedShare = 0.55;

    private readonly SweepConfig _config;
    private readonly ProtocolVersion _version;
    private readonly SpaceSpecs _specs;

    private WriteStops(SweepConfig config, ProtocolVersion version, Lab lab)
    {
        _config = config;
        _version = version;
        _specs = config.Specs.For(version);
        Share = ShareStopped(lab.TrialsOf(config, version));
    }

    /// <summary>The share of the outages in which writes stop.</summary>
    public double Share { get; }

    public string Fact => _config.Durability.Modes switch
    {
        [Durability.SyncQuorum] when MostReplicas == 1 => "With one replica, sync_quorum stalls writes for the whole outage.",
        [Durability.SyncAll] => $"Under sync_all, {_version.Label} stalls writes for the whole outage.",
        [var mode] => SayShare(Spelling.Of(mode)),
        _ => SayShare("The durability mode"),
    };

    private double MostReplicas => _specs.Support(VolumeParameters.Replicas).Max;

    /// <summary>Simulates the main version. Null if writes mostly go on, or if this program cannot simulate the config.</summary>
    public static WriteStops? Find(SweepConfig config, Lab lab)
    {
        if (MainVersions.Among(config.Protocols.Where(config.CanRepeat)) is not { } version)
        {
            return null;
        }

        var found = new WriteStops(config, version, lab);
        return found.Share > _leastStoppedShare ? found : null;
    }

    private static double ShareStopped(VersionTrials trials)
    {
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

    /// <summary>The answer's table has a share of stalls too. It can be far smaller, so this says what each counts.</summary>
    private string SayShare(string cause) =>
        $"{cause} stalls writes in {NumberText.Percent(Share)} of the outages, short ones too. "
        + $"The table counts only the {SweepFindings.NounOf(_config)}s with a stall of over 1\u00a0min.";
}

internal sealed record WriteStopStudy(SweepConfig Sweep) : IStudy<WriteStops?>
{
    public WriteStops? Run(Lab lab) => WriteStops.Find(Sweep, lab);
}
