using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Goals;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Questions.Fleet;

/// <summary>What <c>--goal</c> finds for one class under one version. It judges the class's year, with its incidents weighed.</summary>
/// <param name="Class">The class.</param>
/// <param name="Rows">The version's own row, and then those that say more.</param>
/// <param name="Values">What the year's table uses: the edge of the answer, and any larger device. Empty keeps the config's.</param>
internal sealed record ClassGoal(VolumeClass Class, List<GoalRow> Rows, Change[] Values)
{
    /// <summary>
    /// An experiment gets this fraction of the scenarios that the search asks for. A year has several experiments, and each has so few
    /// draws that even sampling gains most. The rarest share that a goal allows still gets a dozen cases.
    /// </summary>
    private const int _askedPerSimulated = 8;

    private const int _mostAddedScenarios = 1 << 20;

    public GoalRow Own => Rows[0];

    public ProtocolVersion Version => Own.Version;

    /// <summary>The row with the larger device; null if the class needs none, or if none helps.</summary>
    public GoalRow? WithDevice { get; private init; }

    /// <summary>The size of each experiment that confirms an answer.</summary>
    public static int ScenariosFor(GoalQuestion question, long count) =>
        (int)Math.Max(count, Math.Min(question.WantedScenarios / _askedPerSimulated, _mostAddedScenarios));

    /// <summary>A class's config with only its own form of a version.</summary>
    public static SweepConfig Alone(SweepConfig config, ProtocolVersion version) => config.With([config.Protocols.First(version.Equals)]);

    public static ClassGoal Find(
        FleetSpec fleet, VolumeClass volumes, ProtocolVersion version, GoalQuestion question, Lab lab)
    {
        ExperimentResult YearOf(ScenarioSet asked, Change[] values)
        {
            var planned = fleet.ExperimentsOf(volumes, asked.Config, values).Select(experiment => (experiment, values));
            return FleetYear.Simulate(planned, version, asked with { Count = asked.Count / _askedPerSimulated }, lab).Result;
        }

        var scenarios = _askedPerSimulated * ScenariosFor(question, volumes.Config.Count);
        var rows = GoalRow.Of(Alone(volumes.Config, version), question, config => new(config, question, scenarios, lab, YearOf));
        return !rows[0].IsMet && WithLargerDevice(rows[0].Search.Trials) is var (row, values)
            ? new(volumes, [.. rows, row], values) { WithDevice = row }
            : new(volumes, rows, EdgeOf(rows[0]));
    }

    /// <summary>Empty if any value will do, or none.</summary>
    private static Change[] EdgeOf(GoalRow row) => row is { IsMet: true, SearchesKey: true } ? [.. row.Search.Edges.Take(1)] : [];

    /// <summary>
    /// Finds the key's value on the largest device, with any limit lifted that then stands in the way. Then it finds the smallest device
    /// for that. Null if no device helps, or if the class's own is large enough.
    /// </summary>
    private static (GoalRow Row, Change[] Values)? WithLargerDevice(GoalTrials trials)
    {
        var (question, list) = (trials.Question, new ChangeList(trials.Sweep, trials.Version));
        var largest = list.Hardware.Find(change => change.Sets(WalCapacityBytes));
        if (largest is null || question.Setting == WalCapacityBytes)
        {
            return null;
        }

        var roomy = new GoalSearch(trials.For(trials.Sweep, largest), question.Setting, question.WithChange).Run();
        var row = roomy.IsMet ? new(GoalRowKind.Changed, roomy) : new GoalChanges(roomy).Find();

        // The years of the versions are compared, so all must keep the config's durability.
        if (row is null || row.Changes.Exists(change => change is DurabilityChange))
        {
            return null;
        }

        Change[] values = [.. EdgeOf(row), .. row.Changes];
        var devices = new GoalSearch(trials.For(trials.Sweep, values), WalCapacityBytes, question.WithChange).Run();
        var retention = values.OfType<SettingChange>().FirstOrDefault(value => value.Sets(RetentionBytes));
        var leastBytes = (retention?.Number ?? 0) / ChangeSet.MostOfDevice;
        var device = devices.Values.Find(value => value.Number >= leastBytes && devices.Includes(value));
        return device?.Number > list.Specs.Support(WalCapacityBytes).Min
            ? (row with { Changes = [device, .. row.Changes] }, [.. values, device])
            : null;
    }
}
