using WalSweep.Analysis.Maps;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;
using static WalSweep.Sweep.Space.WeatherParameters;
using Changes = System.Collections.Generic.Dictionary<WalSweep.Sweep.Space.ParameterDefinition, WalSweep.Sweep.Space.ParameterSpec>;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Studies;

/// <summary>The scenarios of one row of the <see cref="RightChoice"/> map: the typical cluster, over outage and one parameter.</summary>
/// <param name="Cluster">A single scenario, in which both axes are constants.</param>
/// <param name="Across">The outage.</param>
/// <param name="Up">The write rate, or the size of the volume.</param>
internal sealed record ChoicePlane(SweepConfig Cluster, MapAxis Across, MapAxis Up)
{
    /// <summary>The times are kept for the centres of this many cells.</summary>
    internal const int Columns = 16, Rows = 10;

    /// <summary>The volumes span at least this range, since a narrow one could not show that the boundary depends on them.</summary>
    private const double _smallVolumeBytes = Units.GiB, _largeVolumeBytes = Units.TiB;

    /// <summary>Over volumes, the outages reach this factor beyond the first and the last expected edge.</summary>
    private const double _beyondEdges = 2.5;

    private const double _longestOutageS = 7 * Units.Day, _leastOutageRatio = 100;

    internal bool IsOverVolumes => Up.Parameter == VolumeBytes;

    internal double KeptBytes => KeptBytesOf(Cluster.Specs);

    /// <summary>Whether commits need the absent replica. It then misses only the writes in flight.</summary>
    internal bool WritesWait => Cluster.Durability.Modes[0] switch
    {
        Durability.SyncAll => true,
        Durability.SyncQuorum => ValueOf(VolumeParameters.Replicas) == 1,
        _ => false,
    };

    /// <summary>Row by row from the lower left, in fractions of the axes.</summary>
    internal static PointPx CentreOf(int cell) => new(((cell % Columns) + 0.5) / Columns, ((cell / Columns) + 0.5) / Rows);

    /// <summary>Over write rates, and then over volumes with the advised limits. Empty if some point would be invalid.</summary>
    internal static List<ChoicePlane> Both(SweepConfig sweep, List<SettingChange> advice)
    {
        // The axes can reach beyond the sweep's horizon. The default one does not allow for a copy that writes slow down.
        Changes held = new() { [Horizon] = SharesLink(sweep.Specs) ? new ConstantSpec(Horizon.Max) : Horizon.Default };
        var typical = new OneCluster(sweep.Specs, [], new(Outage, WriteRate, held));
        if (typical.Problem is not null)
        {
            return [];
        }

        // A device that is a multiple of the retention must not grow when a replay is forced.
        held[WalCapacityBytes] = Held(typical.Specs, WalCapacityBytes);
        held[RetentionBytes] = Held(typical.Specs, RetentionBytes);
        if (Over(WriteRate, sweep, held) is not { } upper)
        {
            return [];
        }

        advice.ForEach(change => held[change.Setting] = change.Spec);
        var volumes = MapPlan.Range(sweep.Specs, VolumeBytes);
        var smallestBytes = Math.Floor(Math.Min(volumes.Min, _smallVolumeBytes));
        var largestBytes = Math.Ceiling(Math.Max(volumes.Max, _largeVolumeBytes));
        held[VolumeBytes] = new ChoiceSpec([smallestBytes, largestBytes], [], VolumeBytes.IsWhole);
        if (!upper.WritesWait)
        {
            held[Outage] = OutagesAroundEdges(typical.Specs.With(held));
        }

        // A size that follows the volume may be invalid at the ends of that wide range.
        var lower = Over(VolumeBytes, sweep, held) ?? Over(VolumeBytes, sweep, held.Where(one => one.Key != VolumeBytes).ToDictionary());
        return lower is null ? [] : [upper, lower];
    }

    internal static bool FollowsVolume(SpaceSpecs specs, ParameterDefinition size) =>
        size == VolumeBytes || (specs[size] is RelativeSpec multiple && FollowsVolume(specs, multiple.BaseParameter));

    internal static bool SharesLink(SpaceSpecs specs) =>
        specs.Support(RecoveryParameters.RebuildTail).Min == (double)Engine.RebuildTail.Shared;

    internal ClusterTrials TrialsOf(ProtocolVersion version, CancellationToken stop) => new(Cluster, version, Across, Up, stop);

    internal double ValueOf(ParameterDefinition parameter) => Cluster.Specs.Support(parameter).Min;

    internal string TextOf(ParameterDefinition parameter) =>
        MapAxis.Text(ValueOf(parameter), parameter.Unit, MapPlan.EntryBytesOf(parameter, Cluster.Specs, []));

    /// <summary>A size with its typical value. It keeps its rule, or a tie to the volume, but no other tie.</summary>
    private static ParameterSpec Held(SpaceSpecs typical, ParameterDefinition size)
    {
        if (typical[size] is AutoSpec auto)
        {
            return auto;
        }

        var bytes = typical.Support(size).Min;
        return FollowsVolume(typical, size)
            ? new RelativeSpec(VolumeBytes, new ConstantSpec(bytes / typical.Support(VolumeBytes).Min))
            : new ConstantSpec(Math.Round(bytes));
    }

    private static double KeptBytesOf(SpaceSpecs specs) =>
        RetainedWal.Bytes(specs.Support(RetentionBytes).Min, specs.Support(CheckpointWindow).Min, specs.Support(WalCapacityBytes).Min);

    /// <summary>From an outage that misses less than the retention and the smallest volume, to one that overflows the device.</summary>
    private static ChoiceSpec OutagesAroundEdges(SpaceSpecs specs)
    {
        var bytesPerS = specs.Support(WriteRate).Min * specs.Support(EntryBytes).Min;
        var smallestBytes = specs.Support(VolumeBytes).Min;
        var keptBytes = KeptBytesOf(specs.With(VolumeBytes, new ConstantSpec(smallestBytes)));
        var firstEdgeS = Math.Min(keptBytes, smallestBytes) / bytesPerS;
        var lastEdgeS = specs.Support(WalCapacityBytes).Max / bytesPerS;
        var longestS = Math.Clamp(_beyondEdges * lastEdgeS, 1, Math.Min(_longestOutageS, Outage.Max));
        var shortestS = Math.Min(firstEdgeS / _beyondEdges, longestS / _leastOutageRatio);
        return new([Math.Max(shortestS, Outage.Min), longestS], [], whole: false);
    }

    private static ChoicePlane? Over(ParameterDefinition up, SweepConfig sweep, Changes held)
    {
        // A forced copy has the settings of the forced replay.
        var forced = RightChoice.Versions.Select(version => ReplayOrCopy.ForcedReplay(Design.Of(version)).AsVariant());
        var cluster = new OneCluster(sweep.Specs, forced, new(Outage, up, held));
        if (cluster.Problem is not null)
        {
            return null;
        }

        var specs = cluster.Specs.With(Outage, new ConstantSpec(cluster.Across!.Min)).With(up, new ConstantSpec(cluster.Up!.Min));
        return new(sweep.HeldAt(specs), new(cluster.Across, entryBytes: null), new(cluster.Up, MapPlan.EntryBytesOf(up, specs, [])));
    }
}
