using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Describes a boundary from a sweep's counts: where it lies, and how the versions differ there. It gives no advice.</summary>
internal sealed class BoundaryVerdict
{
    /// <summary>A chart has at most this many versions, including V2.</summary>
    private const int _mostVersions = 3;

    /// <summary>V2 mostly fails in a zone if more than this share of its replicas never recover.</summary>
    private const double _mostlyFailsShare = 0.5;

    /// <summary>The zone just inside the boundary reaches down to the boundary's ratio divided by this.</summary>
    private const double _justInsideDivisor = 2;

    internal BoundaryVerdict(V2Boundary boundary, SweepConfig config)
    {
        Boundary = boundary;
        Config = config;
        Versions = ChooseVersions(config, boundary.Main);
        Gains = Differences(isBetter: true);
        Costs = Differences(isBetter: false);
    }

    internal V2Boundary Boundary { get; }

    /// <summary>The config of the sweep that the boundary is from.</summary>
    internal SweepConfig Config { get; }

    /// <summary>Indexes of the versions that are drawn and compared.</summary>
    internal IReadOnlyList<int> Versions { get; }

    /// <summary>False for the WAL device if WAL is streamed during a copy, and for a retention that is ignored.</summary>
    internal bool Exists => Boundary is not { Kind: BoundaryKind.WalDevice, IsStreamed: true }
        && !(Boundary.Kind == BoundaryKind.Retention && Config.Protocols[Boundary.Main].ReservesToBreakEven);

    /// <summary>The finding in one line.</summary>
    internal string Title
    {
        get
        {
            if (Boundary.Limit is not { } limit)
            {
                return $"{Name} has no sharp boundary in {RatioOf(Boundary.Kind)}";
            }

            var share = ShareText(limit.Value);
            var activity = Boundary.EndsRecovery ? "recovering" : "catching up";
            return Boundary.Kind switch
            {
                BoundaryKind.Retention => $"{Name} catches up until the missed WAL reaches {share}the retention",
                BoundaryKind.ReplayRate => $"{Name} stops {activity} when writes reach {share}the catch-up rate",
                BoundaryKind.ReservationTime => $"{Name} stops catching up when the replay needs more than {share}the reservation time",
                _ => $"{Name} stops recovering when the WAL written during a copy fills {share}the device",
            };
        }
    }

    /// <summary>What happens to V2 past the boundary, compared with V1.5 or with the scenarios just inside.</summary>
    internal string Effect
    {
        get
        {
            var zones = Zones();
            var zone = Boundary.Kind == BoundaryKind.ReplayRate ? zones[1] : zones[^1];
            var measure = DecisiveMeasure;
            var beyond = ValueOf(measure, Boundary.Main, zone);
            var statement = Statement(zone, measure, beyond);
            var contrast = ContrastWithV15(measure, beyond, zone, isLastZone: zone == zones[^1]);
            if (contrast is not null)
            {
                return $"{statement} ({contrast}).";
            }

            var inside = ValueOf(measure, Boundary.Main, zones[0]);
            return $"{statement}, against {measure.Text(inside.Value)} just inside the boundary.";
        }
    }

    /// <summary>Where V2 does better than another version, the most important first.</summary>
    internal IReadOnlyList<string> Gains { get; }

    /// <summary>Where V2 does worse.</summary>
    internal IReadOnlyList<string> Costs { get; }

    /// <summary>The measure that shows what crossing the boundary costs.</summary>
    private BoundaryMeasure DecisiveMeasure =>
        Boundary.Kind == BoundaryKind.ReservationTime ? BoundaryMeasure.Recovery : BoundaryMeasure.ShownAt(Boundary)[0];

    /// <summary>The label of V2, or of the version in its role.</summary>
    private string Name => Config.Protocols[Boundary.Main].Label;

    /// <summary>The ratio of a boundary in words.</summary>
    internal static string RatioOf(BoundaryKind kind) => kind switch
    {
        BoundaryKind.Retention => "missed WAL ÷ retention",
        BoundaryKind.ReplayRate => "write rate ÷ catch-up rate",
        BoundaryKind.ReservationTime => "replay time ÷ reservation time",
        _ => "WAL written during a copy ÷ WAL device",
    };

    /// <summary>A boundary's name in files.</summary>
    internal static string NameOf(BoundaryKind kind) => kind switch
    {
        BoundaryKind.Retention => "retention",
        BoundaryKind.ReplayRate => "replay_rate",
        BoundaryKind.ReservationTime => "reservation_time",
        _ => "wal_device",
    };

    internal static string RatioText(double ratio) => NumberText.Plain(NumberText.TwoDigits(ratio));

    /// <summary>"84 % of ", or nothing where the boundary lies at 1.</summary>
    private static string ShareText(double ratio) =>
        ratio == 1 ? "" : string.Create(CultureInfo.InvariantCulture, $"{100 * NumberText.TwoDigits(ratio):0.#}\u00a0% of ");

    /// <summary>The ratio at which a range begins.</summary>
    private static string EdgeText(int range) => NumberText.Plain(BoundaryCounts.StartOf(range));

    /// <summary>V2 with its predecessor and newest successor. V1 never catches up, so it is drawn only if there are no others.</summary>
    private static int[] ChooseVersions(SweepConfig config, int main)
    {
        var versions = config.Protocols;
        var others = Enumerable.Range(0, versions.Count).Where(index => index != main && config.Shown.Contains(versions[index])).ToList();
        var newestSuccessor = ProtocolVersion.Successors.LastOrDefault(successor => others.Exists(index => versions[index] == successor));
        bool IsRival(ProtocolVersion version) => version == ProtocolVersion.V15 || version == newestSuccessor || !version.IsBuiltIn;

        var rivals = others.FindAll(index => IsRival(versions[index]));
        if (rivals.Count == 0)
        {
            rivals = others;
        }

        // The last candidates are chosen, so variants get whatever room the rivals leave.
        var variants = others.FindAll(index => versions[index].IsVariant && !rivals.Contains(index));
        int[] candidates = [.. variants, .. rivals];
        var room = Math.Min(candidates.Length, _mostVersions - 1);
        int[] chosen = [.. candidates[^room..], main];
        Array.Sort(chosen);
        return chosen;
    }

    /// <summary>The index of a version that is drawn beside V2; null if it is not on the chart.</summary>
    private int? FindDrawn(ProtocolVersion version)
    {
        foreach (var index in Versions)
        {
            if (index != Boundary.Main && Config.Protocols[index] == version)
            {
                return index;
            }
        }

        return null;
    }

    private Measured ValueOf(BoundaryMeasure measure, int version, Zone zone) => measure.ValueIn(Boundary.SampleOf(version, zone.Ranges));

    /// <summary>The start of a sentence, such as "Beyond the retention, V2 catches up in 3 % of the scenarios".</summary>
    private string Statement(Zone zone, BoundaryMeasure measure, Measured underV2) =>
        $"{zone.Words}, {Name} {measure.Clause(measure.Text(underV2.Value))}";

    /// <summary>
    /// V1.5's value in a zone; null unless V1.5 is drawn and clearly differs from V2. In the last zone, the text also says if V1.5 blocks
    /// writes clearly longer.
    /// </summary>
    private string? ContrastWithV15(BoundaryMeasure measure, Measured underV2, Zone zone, bool isLastZone)
    {
        if (FindDrawn(ProtocolVersion.V15) is not { } v15)
        {
            return null;
        }

        var underV15 = ValueOf(measure, v15, zone);
        var differs = measure.IsClearlyBetter(underV2, underV15) || measure.IsClearlyBetter(underV15, underV2);
        if (!differs)
        {
            return null;
        }

        var contrast = $"V1.5: {measure.Text(underV15.Value)}";
        var blockedTime = isLastZone ? LongerBlockedTime(v15, zone) : null;
        return blockedTime is null ? contrast : $"{contrast}, but it blocks writes for {blockedTime}";
    }

    /// <summary>The mean time for which another version blocks writes; null unless that is clearly longer than under V2.</summary>
    private string? LongerBlockedTime(int version, Zone zone)
    {
        var measure = BoundaryMeasure.Blocked;
        var underOther = ValueOf(measure, version, zone);
        var underV2 = ValueOf(measure, Boundary.Main, zone);
        return measure.IsClearlyBetter(underV2, underOther) ? measure.Text(underOther.Value) : null;
    }

    /// <summary>Up to three zones: just inside the boundary, between the boundary and 1, and beyond both.</summary>
    private List<Zone> Zones()
    {
        var lowerEdge = Math.Min(Boundary.FirstCrossed, BoundaryCounts.FirstBeyond);
        var upperEdge = Math.Max(Boundary.FirstCrossed, BoundaryCounts.FirstBeyond);
        List<Zone> zones = [ZoneJustInside(lowerEdge)];
        if (lowerEdge < upperEdge)
        {
            zones.Add(new(lowerEdge..upperEdge, $"Between {EdgeText(lowerEdge)} and {EdgeText(upperEdge)}"));
        }

        zones.Add(new(upperEdge..Boundary.Points[^1].Ranges.End, WordsBeyond(upperEdge)));
        return zones;
    }

    /// <summary>The points near an edge and below it. If none is near, the zone has the last point below the edge.</summary>
    private Zone ZoneJustInside(int edge)
    {
        var inside = Boundary.Points.Where(point => point.Ranges.End.Value <= edge).ToList();
        var leastRatio = BoundaryCounts.StartOf(edge) / _justInsideDivisor;
        var firstPoint = inside.FirstOrDefault(point => point.At >= leastRatio, inside[^1]);
        return new(firstPoint.Ranges.Start.Value..edge, "Just inside the boundary");
    }

    private string WordsBeyond(int edge)
    {
        if (edge > BoundaryCounts.FirstBeyond)
        {
            return $"Above {EdgeText(edge)}";
        }

        return Boundary.Kind switch
        {
            BoundaryKind.Retention => "Beyond the retention",
            BoundaryKind.ReplayRate => "Once writes outpace replay",
            BoundaryKind.ReservationTime => "If the replay outlasts the reservation",
            _ => "When that WAL does not fit",
        };
    }

    /// <summary>A sentence for each measure in which V2 is clearly better than another version, or else clearly worse.</summary>
    private List<string> Differences(bool isBetter)
    {
        // A later zone replaces an earlier one, because a verdict is about what lies beyond the boundary.
        Dictionary<BoundaryMeasure, string> sentences = [];
        foreach (var zone in Zones())
        {
            foreach (var (measure, sentence) in DifferencesIn(zone, isBetter))
            {
                sentences[measure] = sentence;
            }
        }

        var shown = BoundaryMeasure.ShownAt(Boundary);
        BoundaryMeasure[] byImportance = [BoundaryMeasure.NotRecovered, .. Enumerable.Reverse(shown), .. BoundaryMeasure.All];
        return [.. sentences.Keys.OrderBy(measure => Array.IndexOf(byImportance, measure)).Select(measure => sentences[measure])];
    }

    private List<(BoundaryMeasure Measure, string Sentence)> DifferencesIn(Zone zone, bool isBetter)
    {
        List<(BoundaryMeasure Measure, string Sentence)> differences = [];
        var samples = Versions.ToDictionary(version => version, version => Boundary.SampleOf(version, zone.Ranges));
        var mostlyFails = samples[Boundary.Main].ShareOf(OutcomeKind.NotRecovered).Value > _mostlyFailsShare;
        foreach (var measure in BoundaryMeasure.All)
        {
            var underV2 = measure.ValueIn(samples[Boundary.Main]);
            List<string> rivals = [];
            foreach (var version in Versions)
            {
                var underRival = measure.ValueIn(samples[version]);
                var differs = isBetter ? measure.IsClearlyBetter(underV2, underRival) : measure.IsClearlyBetter(underRival, underV2);
                if (differs)
                {
                    rivals.Add($"{Config.Protocols[version].Label}: {measure.Text(underRival.Value)}");
                }
            }

            // Failing a little less often than another version is no gain.
            var isEmptyGain = isBetter && measure == BoundaryMeasure.NotRecovered && mostlyFails;
            if (rivals.Count > 0 && !isEmptyGain)
            {
                differences.Add((measure, $"{Statement(zone, measure, underV2)} ({string.Join(", ", rivals)})."));
            }

            // Where most replicas never recover, the remaining measures only repeat that.
            if (measure == BoundaryMeasure.Blocked && mostlyFails)
            {
                break;
            }
        }

        return differences;
    }

    /// <summary>A stretch of the boundary's ratio, with the words that open a sentence about it.</summary>
    private readonly record struct Zone(Range Ranges, string Words);
}
