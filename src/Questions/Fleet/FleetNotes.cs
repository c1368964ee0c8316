using WalSweep.Analysis.Measures;
using WalSweep.Questions.Alternatives;
using WalSweep.Questions.Nodes;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Questions.Fleet;

/// <summary>The sentences without which a fleet's tables would mislead.</summary>
internal static class FleetNotes
{
    private const string _leftOut = "The tables leave out handing over a primary before a deploy.";

    private const string _onStranded =
        "A replica that never recovers counts as one rebuild, and as the slowest. The data sent and the time are then unknown (–).";

    /// <summary>A cause of at least this share of an incident's rebuilds gets a note.</summary>
    private const double _notableShare = 0.1;

    private const string _waits = "makes writes wait while a replica is away or recovers. So it misses little WAL.";

    /// <summary>The notes that are the same for most fleets. Only the page has them.</summary>
    public static List<string> General(FleetStudy study)
    {
        var link = $"{ComparisonNotes.OnOwnLink} To let every version stream them on the copy's link, add "
            + $"--set {RecoveryParameters.RebuildTail.Key}=shared";
        var streams = study.Years.SelectMany(year => year.Parts).Any(part => part.StreamsOnOwnLink);
        return streams ? [link, _leftOut] : [_leftOut];
    }

    /// <summary>What follows the tables, a line each.</summary>
    public static List<string> Of(FleetStudy study)
    {
        const string Stranded = "replicas that never recover";
        var parts = study.Years.SelectMany(year => year.Parts).ToList();
        string[] IfAny(Measure harm, string note) => parts.Exists(part => part.Result[harm] > 0) ? [note] : [];
        string[] Cause(Measure measure, string what, bool namesClass) =>
            FleetText.Cause(study.Years.MaxBy(year => year.Sum(measure))!, measure, what, namesClass);

        var (experiment, _, values, _) = parts.MaxBy(part => part.Values.Length)!;
        var sweep = experiment.Config.With([.. study.Fleet.Common.Protocols]);
        return
        [
            .. FleetTables.HasStranded(study) ? Cause(Measure.NotRecovered, $"the {Stranded} follow", namesClass: true) : [],
            .. Cause(Measure.MeanStall, "the time without writes follows", namesClass: false),
            .. IfAny(Measure.NotRecovered, _onStranded),
            .. IfAny(Measure.Stuck, ComparisonNotes.OnStuck),
            .. OnClasses(parts, part => ModesOf(part).Contains(Durability.SyncAll), $"sync_all {_waits}"),
            .. OnClasses(parts, HasQuorumOfAll, $"a quorum with one replica {_waits}"),
            .. OnClasses(parts, IsCapped, $"{RetentionBytes.Key} exceeds {WalCapacityBytes.Key}, so the device caps it."),
            .. OnFullDevices(parts),
            .. OnNodes(study),
            .. values.OfType<SettingChange>().SelectMany(value => ComparisonNotes.OnTiedSettings(sweep, values, value.Setting)),
            .. ComparisonNotes.OnSafety(study.Safety),
        ];
    }

    private static IEnumerable<Durability> ModesOf(FleetPart part) => part.Experiment.Config.Durability.Modes;

    private static bool HasQuorumOfAll(FleetPart part) =>
        ModesOf(part).Contains(Durability.SyncQuorum) && part.Specs.Support(VolumeParameters.Replicas).Max == 1;

    private static bool IsCapped(FleetPart part) =>
        part.Experiment.Config.Specs.Support(RetentionBytes).Min > part.Specs.Support(WalCapacityBytes).Max;

    private static string[] OnClasses(List<FleetPart> parts, Func<FleetPart, bool> holds, string fact) =>
        ClassesOf(parts.Where(holds)) is { Length: > 0 } classes ? [$"In {classes}, {fact}"] : [];

    private static string ClassesOf(IEnumerable<FleetPart> parts) =>
        FleetText.Few([.. parts.Select(part => part.Experiment.Class.Name).Distinct()]);

    private static string[] OnFullDevices(List<FleetPart> parts)
    {
        static bool Fills(FleetPart part) =>
            part.Result[Measure.PeakWal] >= ComparisonNotes.NearlyFullShare * part.Specs.Support(WalCapacityBytes).Max;
        var byClasses = parts.Where(Fills).GroupBy(part => part.Version.Label).GroupBy(ClassesOf, ofVersion => ofVersion.Key);
        var places = string.Join("; ", byClasses.Select(same => $"in {same.Key} under {FleetText.Few([.. same])}"));
        return places.Length > 0 ? [$"The WAL device fills {places}."] : [];
    }

    /// <summary>What the link and the limits on recoveries do to the main version, each after the first incident that shows it.</summary>
    private static IEnumerable<string> OnNodes(FleetStudy study)
    {
        static string? OnWaiting(NodeResult nodes) => nodes.CopiedForWaiting / nodes.Copied is >= _notableShare and var share
            ? $"{NumberText.Percent(share)} of the rebuilt volumes would have caught up, without the wait for a turn and the shared link."
            : null;
        IEnumerable<string> First(Func<NodeResult, string?> noteOf) =>
            (from year in study.Years.Where(year => year.Version.Equals(study.Main))
             from part in year.ByIncident.Select(incident => incident.Parts[0])
             let note = noteOf(part.Nodes!)
             where note is not null
             select $"Under {year.Name}, after \"{part.Experiment.Incident.Name}\": {note}").Take(1);
        return First(nodes => nodes.OnLink).Concat(First(OnWaiting));
    }
}
