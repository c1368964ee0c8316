using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Describes a boundary from a sweep's counts: where it lies, and how the versions differ there. It gives no advice.</summary>
internal sealed class BoundaryVerdict
{
    private const int _mostVersions = 3;

    internal BoundaryVerdict(V2Boundary boundary, SweepConfig config)
    {
        (Boundary, Config) = (boundary, config);
        Versions = VersionsOf(config, boundary.Main);
        (Gains, Costs) = (Differences(isBetter: true), Differences(isBetter: false));
    }

    internal V2Boundary Boundary { get; }

    /// <summary>Indexes of the versions that are drawn and compared.</summary>
    internal IReadOnlyList<int> Versions { get; }

    /// <summary>False for the WAL device if WAL is streamed during a copy. Only tables list such a boundary.</summary>
    internal bool Exists => Boundary is not { Kind: BoundaryKind.WalDevice, IsStreamed: true };

    /// <summary>The finding in one line.</summary>
    internal string Title => Boundary.Limit is null ? $"{Name} has no sharp boundary in {RatioOf(Boundary.Kind)}" : Boundary.Kind switch
    {
        BoundaryKind.Retention => $"{Name} catches up until the missed WAL reaches {Share}the retention",
        BoundaryKind.ReplayRate =>
            $"{Name} stops {(Boundary.EndsRecovery ? "recovering" : "catching up")} when writes reach {Share}the catch-up rate",
        BoundaryKind.ReservationTime => $"{Name} stops catching up when the replay needs more than {Share}the reservation time",
        _ => $"{Name} stops recovering when the WAL written during a copy fills {Share}the device",
    };

    /// <summary>What happens to V2 past the boundary, compared with V1.5 or with the scenarios just inside.</summary>
    internal string Effect
    {
        get
        {
            var zones = Zones();
            var zone = Boundary.Kind == BoundaryKind.ReplayRate ? zones[1] : zones[^1];
            var (measure, own) = (Decisive, ValueOf(Decisive, Boundary.Main, zone));
            var start = $"{zone.Words}, {Name} {measure.Clause(measure.Text(own.Value))}";
            if (Drawn(ProtocolVersion.V15) is { } older && ValueOf(measure, older, zone) is var other
                && (measure.IsClearlyBetter(own, other) || measure.IsClearlyBetter(other, own)))
            {
                var price = zone == zones[^1] && Blocking(older, zone) is { } time ? $", but it blocks writes for {time}" : "";
                return $"{start} (V1.5: {measure.Text(other.Value)}{price}).";
            }

            return $"{start}, against {measure.Text(ValueOf(measure, Boundary.Main, zones[0]).Value)} just inside the boundary.";
        }
    }

    /// <summary>Where V2 does better than another version, the most important first.</summary>
    internal IReadOnlyList<string> Gains { get; }

    /// <summary>Where it does worse.</summary>
    internal IReadOnlyList<string> Costs { get; }

    /// <summary>The measure that shows what crossing the boundary costs.</summary>
    private BoundaryMeasure Decisive => BoundaryMeasure.ShownAt(Boundary)[Boundary.Kind == BoundaryKind.ReservationTime ? 1 : 0];

    private ProtocolVersion MainVersion => Config.Protocols[Boundary.Main];

    private string Name => MainVersion.Label;

    /// <summary>"84 % of ", or nothing where the boundary lies at 1.</summary>
    private string Share => Boundary.Limit is { Value: not 1 } limit
        ? string.Create(CultureInfo.InvariantCulture, $"{100 * NumberText.TwoDigits(limit.Value):0.#}\u00a0% of ")
        : "";

    /// <summary>The config of the sweep that the boundary is from.</summary>
    internal SweepConfig Config { get; }

    /// <summary>The ratio of a boundary in words.</summary>
    internal static string RatioOf(BoundaryKind kind) => kind switch
    {
        BoundaryKind.Retention => "missed WAL ÷ retention",
        BoundaryKind.ReplayRate => "write rate ÷ catch-up rate",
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

    /// <summary>V2 with its predecessor and newest successor. V1 never catches up, so it is drawn only if there are no others.</summary>
    private static int[] VersionsOf(SweepConfig config, int main)
    {
        var others = config.Protocols.Index().Where(version => version.Index != main && config.Shown.Contains(version.Item)).ToList();
        var successor = ProtocolVersion.Successors.LastOrDefault(one => others.Exists(version => version.Item == one));
        bool IsRival(ProtocolVersion version) =>
            version == ProtocolVersion.V15 || version == successor || !version.IsBuiltIn;
        var shown = others.Exists(version => IsRival(version.Item)) ? others.FindAll(version => IsRival(version.Item)) : others;

        // Variants get whatever room is left.
        shown = [.. others.Where(version => version.Item.IsVariant).Except(shown), .. shown];
        return [.. shown.Select(version => version.Index).TakeLast(_mostVersions - 1).Append(main).Order()];
    }

    /// <summary>The index of another version on the chart; null if it is not there.</summary>
    private int? Drawn(ProtocolVersion version) =>
        Versions.Where(index => index != Boundary.Main && Config.Protocols[index] == version).Cast<int?>().FirstOrDefault();

    private Measured ValueOf(BoundaryMeasure measure, int version, Zone zone) => measure.Of(Boundary.SampleOf(version, zone.Ranges));

    /// <summary>The mean time for which another version blocks writes; null unless that is clearly longer than under V2.</summary>
    private string? Blocking(int version, Zone zone)
    {
        var (measure, blocked) = (BoundaryMeasure.Blocked, ValueOf(BoundaryMeasure.Blocked, version, zone));
        return measure.IsClearlyBetter(ValueOf(measure, Boundary.Main, zone), blocked) ? measure.Text(blocked.Value) : null;
    }

    /// <summary>Up to three zones: just inside the boundary, between the boundary and 1, and beyond both.</summary>
    private List<Zone> Zones()
    {
        var crossed = Boundary.FirstCrossed;
        var (first, last) = (Math.Min(crossed, BoundaryCounts.FirstBeyond), Math.Max(crossed, BoundaryCounts.FirstBeyond));
        var inside = Boundary.Points.Where(point => point.Ranges.End.Value <= first).ToList();
        var words = last > BoundaryCounts.FirstBeyond ? $"Above {Edge(last)}" : Boundary.Kind switch
        {
            BoundaryKind.Retention => "Beyond the retention",
            BoundaryKind.ReplayRate => "Once writes outpace replay",
            BoundaryKind.ReservationTime => "If the replay outlasts the reservation",
            _ => "When that WAL does not fit",
        };
        var near = inside.FirstOrDefault(point => point.At >= BoundaryCounts.StartOf(first) / 2, inside[^1]);
        return
        [
            new(near.Ranges.Start.Value..first, "Just inside the boundary"),
            .. first < last ? [new Zone(first..last, $"Between {Edge(first)} and {Edge(last)}")] : Array.Empty<Zone>(),
            new(last..Boundary.Points[^1].Ranges.End, words),
        ];
        static string Edge(int range) => NumberText.Plain(BoundaryCounts.StartOf(range));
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
                var others = Versions.Select(version => (Config.Protocols[version].Label, Found: measure.Of(samples[version])))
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

    private readonly record struct Zone(Range Ranges, string Words);
}
