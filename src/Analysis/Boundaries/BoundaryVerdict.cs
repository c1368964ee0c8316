using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// Describes a boundary: where it lies, where V2 does better and worse than other versions, and which setting moves it. Page, slides
/// and tables share this wording.
/// </summary>
internal sealed class BoundaryVerdict
{
    private const int _mostVersions = 3;

    private readonly SweepConfig _config;

    internal BoundaryVerdict(V2Boundary boundary, SweepConfig config)
    {
        (Boundary, _config) = (boundary, config);
        Versions = VersionsOf(config, boundary.Main);
        (Gains, Costs) = (Differences(isBetter: true), Differences(isBetter: false));
    }

    internal V2Boundary Boundary { get; }

    /// <summary>Indexes of the versions that are drawn and compared.</summary>
    internal IReadOnlyList<int> Versions { get; }

    /// <summary>The finding in one line.</summary>
    internal string Title => Boundary.Limit is null ? $"{Name} has no sharp boundary in {RatioOf(Boundary.Kind)}" : Boundary.Kind switch
    {
        BoundaryKind.Retention => $"{Name} catches up until the missed WAL reaches {Share}the retention",
        BoundaryKind.ReplayRate =>
            $"{Name} stops {(Boundary.EndsRecovery ? "recovering" : "catching up")} when writes reach {Share}the replay rate",
        BoundaryKind.ReservationTime => $"{Name} stops catching up when the replay needs more than {Share}the reservation time",
        _ => $"{Name} stops recovering when the WAL written during a copy fills {Share}the device",
    };

    /// <summary>Where the boundary lies, and how much changes there.</summary>
    internal string Where
    {
        get
        {
            var measure = BoundaryMeasure.ShownAt(Boundary)[0];
            var inside = Zones()[0];
            string ValueIn(Zone zone) => measure.Text(measure.Of(Boundary.SampleOf(Boundary.Main, zone.Ranges)).Value);
            var place = Boundary.Limit is { } limit ? $"At a ratio of {LimitText(limit)}." : "Nowhere in this sweep.";
            var others = Zones().Skip(1).Select(zone => $" {zone.Words}: {ValueIn(zone)}.");
            return $"{place} {inside.Words}, {Name} {measure.Clause(ValueIn(inside))}.{string.Concat(others)}";
        }
    }

    /// <summary>Where V2 does better than another version, the most important first.</summary>
    internal IReadOnlyList<string> Gains { get; }

    /// <summary>Where it does worse.</summary>
    internal IReadOnlyList<string> Costs { get; }

    /// <summary>The settings that move it.</summary>
    internal string Setting => Boundary.Kind switch
    {
        BoundaryKind.WalDevice when Boundary.IsStreamed => "rebuild_tail is streamed here, so the device does not have to hold this WAL.",
        _ when Boundary.Limit is null => $"None, because {Name} has no boundary here.",
        BoundaryKind.Retention => $"{Key(VolumeParameters.RetentionBytes)}. Twice the retention covers outages twice as long.",
        BoundaryKind.ReplayRate when MainVersion.CatchesUpInRounds && Boundary.Limit is { Value: < 1 }
            && double.IsFinite(_config.Specs.Support(RecoveryParameters.MaxRounds).Min) =>
            $"{Key(RecoveryParameters.MaxRounds)}{(Boundary.IsStreamed ? "" : ", which also ends the replay after a copy")}. "
            + $"More rounds move the boundary towards 1. Above 1, it takes a higher catchup_rate{OrStreaming}.",
        BoundaryKind.ReplayRate => $"A higher catchup_rate{OrStreaming}.{OrPacing}",
        BoundaryKind.ReservationTime =>
            $"{Key(RecoveryParameters.ReservationTtl)}. A replay that outlasts it is thrown away, and the copy only begins then.",
        _ => $"{Key(RoomForACopy)}, or a higher rebuild_rate. With rebuild_tail set to streamed, this boundary is gone.{OrPacing}",
    };

    private string OrPacing =>
        MainVersion == ProtocolVersion.V22 ? $" A lower {Key(RecoveryParameters.MinWriteShare)} moves it too, at the cost of writes." : "";

    private string OrStreaming => Boundary.IsStreamed ? "" : ", or rebuild_tail set to streamed";

    private ParameterDefinition RoomForACopy => Boundary.Limit is { Value: < 1 }
        && _config.Specs[RecoveryParameters.RebuildReservationBytes] is not AutoSpec
            ? RecoveryParameters.RebuildReservationBytes
            : VolumeParameters.WalCapacityBytes;

    private ProtocolVersion MainVersion => _config.Protocols[Boundary.Main];

    private string Name => MainVersion.Label;

    /// <summary>"84 % of ", or nothing where the boundary lies at 1.</summary>
    private string Share => Boundary.Limit is { Value: not 1 } limit
        ? string.Create(CultureInfo.InvariantCulture, $"{100 * NumberText.TwoDigits(limit.Value):0.#}\u00a0% of ")
        : "";

    /// <summary>The ratio of a boundary in words.</summary>
    internal static string RatioOf(BoundaryKind kind) => kind switch
    {
        BoundaryKind.Retention => "missed WAL ÷ retention",
        BoundaryKind.ReplayRate => "write rate ÷ replay rate",
        BoundaryKind.ReservationTime => "replay time ÷ reservation time",
        _ => "WAL written during a copy ÷ WAL device",
    };

    /// <summary>Its name in files.</summary>
    internal static string NameOf(BoundaryKind kind) => kind switch
    {
        BoundaryKind.Retention => "retention",
        BoundaryKind.ReplayRate => "replay_rate",
        BoundaryKind.ReservationTime => "reservation_time",
        _ => "wal_device",
    };

    internal static string RatioText(double ratio) => NumberText.Plain(NumberText.TwoDigits(ratio));

    private static string LimitText(Measured limit) => double.IsNaN(limit.Interval.HalfWidth)
        ? $"about {RatioText(limit.Value)}"
        : $"{RatioText(limit.Value)} (between {EndText(limit.Interval.Low)} and {EndText(limit.Interval.High)})";

    private static string EndText(double ratio) => ratio.ToString(ratio < 0.1 ? "0.###" : "0.##", CultureInfo.InvariantCulture);

    /// <summary>V2 with its predecessor and newest successor. V1 never catches up, so it is drawn only if there are no others.</summary>
    private static int[] VersionsOf(SweepConfig config, int main)
    {
        var others = config.Protocols.Index().Where(version => version.Index != main).ToList();
        var successor = others.Exists(version => version.Item == ProtocolVersion.V22) ? ProtocolVersion.V22 : ProtocolVersion.V21;
        bool IsRival(ProtocolVersion version) =>
            version == ProtocolVersion.V15 || version == successor || !ProtocolVersion.All.Contains(version);
        var shown = others.Exists(version => IsRival(version.Item)) ? others.FindAll(version => IsRival(version.Item)) : others;
        return [.. shown.Select(version => version.Index).TakeLast(_mostVersions - 1).Append(main).Order()];
    }

    private string Key(ParameterDefinition parameter) => _config.Specs[parameter] is ConstantSpec constant
        ? $"{parameter.Key} ({NumberText.Value(constant.Value, MapPlan.UnitOf(parameter.Unit))} here)"
        : parameter.Key;

    /// <summary>Up to three zones: just inside the boundary, between the boundary and 1, and beyond both.</summary>
    private List<Zone> Zones()
    {
        var crossed = Boundary.FirstCrossed;
        var (first, last) = (Math.Min(crossed, BoundaryCounts.FirstBeyond), Math.Max(crossed, BoundaryCounts.FirstBeyond));
        var inside = Boundary.Points.Where(point => point.Ranges.End.Value <= first).ToList();
        var beyond = new Zone(last..Boundary.Points[^1].Ranges.End);
        var near = inside.FirstOrDefault(point => point.At >= BoundaryCounts.StartOf(first) / 2, inside[^1]);
        return [new(near.Ranges.Start.Value..first), .. first < last ? [new Zone(first..last)] : Array.Empty<Zone>(), beyond];
    }

    /// <summary>A sentence for each measure in which V2 clearly differs from another version.</summary>
    private List<string> Differences(bool isBetter)
    {
        List<(BoundaryMeasure Measure, string Sentence)> differences = [];
        foreach (var zone in Zones())
        {
            var samples = Versions.ToDictionary(version => version, version => Boundary.SampleOf(version, zone.Ranges));
            var mostlyFails = samples[Boundary.Main].ShareOf(Fate.NotRecovered).Value > 0.5;
            foreach (var measure in BoundaryMeasure.All)
            {
                var own = measure.Of(samples[Boundary.Main]);
                var others = Versions.Select(version => (_config.Protocols[version].Label, Found: measure.Of(samples[version])))
                    .Where(other => isBetter ? measure.IsClearlyBetter(own, other.Found) : measure.IsClearlyBetter(other.Found, own))
                    .Select(other => $"{other.Label}: {measure.Text(other.Found.Value)}").ToList();

                // Failing a little less often than another version is no gain.
                if (others.Count > 0 && !(isBetter && measure == BoundaryMeasure.NotRecovered && mostlyFails))
                {
                    var clause = measure.Clause(measure.Text(own.Value));
                    differences.Add((measure, $"{zone.Words}, {Name} {clause} ({string.Join(", ", others)})."));
                }

                // Where most replicas never recover, the other measures only repeat that.
                if (measure == BoundaryMeasure.Blocked && mostlyFails)
                {
                    break;
                }
            }
        }

        // Prefer the last zone, because a verdict is about what lies beyond the boundary.
        BoundaryMeasure[] byWeight =
            [BoundaryMeasure.NotRecovered, .. Enumerable.Reverse(BoundaryMeasure.ShownAt(Boundary)), .. BoundaryMeasure.All];
        return
        [
            .. Enumerable.Reverse(differences).DistinctBy(difference => difference.Measure)
                .OrderBy(difference => Array.IndexOf(byWeight, difference.Measure)).Select(difference => difference.Sentence),
        ];
    }

    private readonly record struct Zone(Range Ranges)
    {
        internal string Words => Ranges.End.Value == BoundaryCounts.RangeCount
            ? $"At ratios above {Edge(Ranges.Start)}"
            : $"At ratios {Edge(Ranges.Start)}–{Edge(Ranges.End)}";

        private static string Edge(Index range) => NumberText.Plain(BoundaryCounts.StartOf(range.Value));
    }
}
