using WalSweep.Analysis.Measures;
using WalSweep.Questions.Alternatives;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Questions.Fleet;

/// <summary>The sentences without which a fleet's tables would mislead.</summary>
internal static class FleetNotes
{
    private const string _leftOut = "The tables leave out incidents that overlap by chance, handing over a primary before a deploy, and "
        + "volumes that share a link. For the load on one machine, start from walsweep configs server.";

    private const string _onSafety =
        "That includes faults that overlap. For how often they lose writes, run an experiment on a replica, and read its scorecard.";

    private const string _onStranded =
        "A replica that never recovers counts as one rebuild, and as the slowest. The data sent and the time are then unknown (–).";

    private const string _waits = "makes writes wait while a replica is away or recovers. So it misses little WAL.";

    /// <summary>What follows the tables, a line each.</summary>
    public static List<string> Of(FleetStudy study)
    {
        var parts = study.Years.SelectMany(year => year.Parts).ToList();
        string[] IfAny(Measure harm, string note) => parts.Exists(part => part.Result[harm] > 0) ? [note] : [];
        string[] Cause(Measure measure, string what, bool namesClass) =>
            FleetText.Cause(study.Years.MaxBy(year => year.Sum(measure))!, measure, what, namesClass);

        var (experiment, _, values, _) = parts.MaxBy(part => part.Values.Length)!;
        var sweep = experiment.Config.With([.. study.Fleet.Common.Protocols]);
        var link = $"{ComparisonNotes.OnOwnLink} To let every version stream them on the copy's link, add "
            + $"--set {RecoveryParameters.RebuildTail.Key}=shared";
        return
        [
            .. Cause(Measure.Lost, "the losses follow", namesClass: true),
            .. Cause(Measure.NotRecovered, "the replicas that never recover follow", namesClass: true),
            .. Cause(Measure.MeanStall, "the time without writes follows", namesClass: false),
            .. IfAny(Measure.NotRecovered, _onStranded),
            .. IfAny(Measure.Stuck, ComparisonNotes.OnStuck),
            .. OnClasses(parts, part => ModesOf(part).Contains(Durability.SyncAll), $"sync_all {_waits}"),
            .. OnClasses(parts, HasQuorumOfAll, $"a quorum with one replica {_waits}"),
            .. OnClasses(parts, IsCapped, $"{RetentionBytes.Key} exceeds {WalCapacityBytes.Key}, so the device caps it."),
            .. OnFullDevices(parts),
            .. ComparisonNotes.OnSafety(study.Safety),
            .. study.Safety.Count > 0 ? [_onSafety] : Array.Empty<string>(),
            .. parts.Exists(part => part.StreamsOnOwnLink) ? [link] : Array.Empty<string>(),
            .. values.OfType<SettingChange>().SelectMany(value => ComparisonNotes.OnTiedSettings(sweep, values, value.Setting)),
            _leftOut,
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
}
