using System.Numerics;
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
    /// draws that even sampling gains most.
    /// </summary>
    public const int AskedPerSimulated = 8;

    /// <summary>
    /// A search begins with samples of a quarter or less, for dozens of values. They only sort out what is far from the goal, and a year
    /// has several experiments for that. So they can be smaller still.
    /// </summary>
    private const int _fewerAtFirstLook = 4, _leastAtFirstLook = 128;

    /// <summary>If the rarest share that a goal allows came from one experiment, that would still have so many cases.</summary>
    private const double _leastCases = 12;

    private const int _mostAddedScenarios = 1 << 20;

    public GoalRow Own => Rows[0];

    public ProtocolVersion Version => Own.Version;

    /// <summary>The row with the larger device; null if the class needs none, or if none helps.</summary>
    public GoalRow? WithDevice { get; private init; }

    /// <summary>The row whose values the year has.</summary>
    public GoalRow Used => WithDevice ?? Own;

    /// <summary>Whether <see cref="Values"/> meet the goal, if need be with a larger device.</summary>
    public bool IsMet => Used.IsMet;

    /// <summary>The larger device, and what else it takes besides the searched key.</summary>
    public Change[] Besides => [.. WithDevice?.Changes ?? []];

    /// <summary>Like <see cref="Values"/>, but with the end of the answer's range that is no edge, if it has one.</summary>
    public Change[] FarEnd
    {
        get
        {
            var ends = Used.SearchesKey ? Used.Search.EndsOf(Used.Search.Ranges).Where(end => !end.IsEdge).ToList() : [];
            return ends is [var only] ? [only.Value, .. Besides] : Values;
        }
    }

    /// <summary>The goal of a class that needs no larger device.</summary>
    public static ClassGoal Of(VolumeClass volumes, GoalSearch search)
    {
        var own = new GoalRow(GoalRowKind.Version, search);
        return new(volumes, [own], own.Edge);
    }

    /// <summary>The size of each experiment that confirms an answer.</summary>
    public static int ScenariosFor(FleetSpec fleet, GoalQuestion question)
    {
        double HeaviestIn(VolumeClass volumes)
        {
            var weights = fleet.ExperimentsOf(volumes, volumes.Config, values: []).ConvertAll(experiment => experiment.PerYear);
            return weights.Max() / weights.Sum();
        }

        var needed = Math.Min(_leastCases * fleet.Classes.Max(HeaviestIn) / question.RarestShare, _mostAddedScenarios);
        return (int)Math.Max(fleet.Common.Count, BitOperations.RoundUpToPowerOf2((uint)needed));
    }

    /// <summary>A class's config with only its own form of a version.</summary>
    public static SweepConfig WithOnly(SweepConfig config, ProtocolVersion version) =>
        config.With([config.Protocols.First(version.Equals)]);

    /// <summary>Searches on lone volumes. The class's config has one version, and the count of <see cref="ScenariosFor"/>.</summary>
    public static ClassGoal Find(FleetSpec fleet, VolumeClass volumes, GoalQuestion question, YearSimulator simulator, Lab lab)
    {
        var scenarios = AskedPerSimulated * (int)volumes.Config.Count;
        ExperimentResult YearOf(ScenarioSet asked, Change[] values)
        {
            var planned = fleet.ExperimentsOf(volumes, asked.Config, values).Select(experiment => (experiment, values));
            var size = asked.Count / AskedPerSimulated;
            var isFirstLook = asked.Count <= scenarios / _fewerAtFirstLook;
            var count = isFirstLook ? Math.Max(size / _fewerAtFirstLook, Math.Min(size, _leastAtFirstLook)) : size;
            return simulator.WithoutNodes(planned, asked with { Count = count }).Result;
        }

        var rows = GoalRow.Of(volumes.Config, question, config => new(config, question, scenarios, lab, YearOf));
        return !rows[0].IsMet && WithLargerDevice(rows[0].Search.Trials) is var (row, values)
            ? new(volumes, [.. rows, row], values) { WithDevice = row }
            : new(volumes, rows, rows[0].Edge);
    }

    /// <summary>The goal with a new search of the key, in place of the one that <see cref="Used"/> has.</summary>
    public ClassGoal SearchedAgain(GoalSearch search)
    {
        if (WithDevice is null)
        {
            return Of(Class, search);
        }

        var row = new GoalRow(GoalRowKind.Changed, search, WithDevice.Changes);
        return row.IsMet ? new(Class, [Own, row], [.. row.Edge, .. Besides]) { WithDevice = row } : new(Class, [Own], Values: []);
    }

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

        var roomy = new GoalSearch(trials.For(trials.Sweep, largest), question.Setting, question.WithChange);
        if (roomy.Scanned.Count == 0 && !MightAllChangesHelp(trials, list))
        {
            return null;
        }

        roomy.Run();
        var row = roomy.IsMet ? new(GoalRowKind.Changed, roomy) : new GoalChanges(roomy).Find();

        // The years of the versions are compared, so all must keep the config's durability.
        if (row is null || row.Changes.Exists(change => change is DurabilityChange))
        {
            return null;
        }

        Change[] values = [.. row.Edge, .. row.Changes];
        var devices = new GoalSearch(trials.For(trials.Sweep, values), WalCapacityBytes, question.WithChange).Run();
        var retention = values.OfType<SettingChange>().FirstOrDefault(value => value.Sets(RetentionBytes))?.Spec as ConstantSpec;
        var leastBytes = (retention?.Value ?? 0) / AutoRule.MostOfDevice;
        var device = devices.Values.Find(value => value.Number >= leastBytes && devices.Includes(value));
        return device?.Number > list.Specs.Support(WalCapacityBytes).Min
            ? (row with { Changes = [device, .. row.Changes] }, [.. values, device])
            : null;
    }

    /// <summary>Trying each change takes long, and is in vain if even all of them together leave the goals far off.</summary>
    private static bool MightAllChangesHelp(GoalTrials trials, ChangeList list)
    {
        var question = trials.Question;
        var all = list.All.FindAll(change => change is SettingChange && !change.Sets(question.Setting) && !list.Causes.Contains(change));
        return !list.Allows(all) || new GoalSearch(trials.For(list.With(all)), question.Setting, [.. question.Goals]).Scanned.Count > 0;
    }
}
