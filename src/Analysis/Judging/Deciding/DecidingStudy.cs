using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Deciding;

internal enum RowRole
{
    AsConfigured,
    Settings,
    Hardware,

    /// <summary>Without a fault or the latency. Nobody can choose that, so it is never advised.</summary>
    Cause,

    /// <summary>What a version does if the writes and the copy share one link.</summary>
    SharedLink,

    /// <summary>A design that only serves for comparison.</summary>
    Reference,
}

/// <summary>A row of the answer's table: a version with some changes, on the same scenarios as every other row.</summary>
internal sealed record DecidingRow(ProtocolVersion Version, RowRole Kind, List<ComparedValue> Changes, ExperimentResult Result);

/// <summary>A change in the form that a report saves. Only a constant has a number.</summary>
internal sealed record SavedChange(string Key, string Text, double? Number);

/// <summary>The one study that picks the rows of the answer, and so its advice. It simulates each row on the whole sweep.</summary>
/// <param name="sweep">It ends where the sweep has got to.</param>
/// <param name="saved">Keeps the results.</param>
/// <param name="stop">Cancels the trials.</param>
internal sealed class DecidingStudy(SweepConfig sweep, SavedTrials saved, CancellationToken stop)
{
    private const int _mostScenarios = 200_000;

    /// <summary>A long sweep gets more than the usual scenarios for its search.</summary>
    private const int _usualSearched = 5_000, _sweptPerSearched = 4_000;

    /// <summary>About how many rows a table has, and how many experiments their search takes.</summary>
    private const int _usualRows = 12, _usualExperiments = 200;

    private static readonly Measure[] _measures =
    [
        .. Measure.OfAnswer, Measure.WalKept, Measure.FirstMean, Measure.LongerStop,
        .. CheapCopies.Measures,
    ];

    /// <summary>The whole sweep, or its first 200,000 scenarios. They are fewer if trials take thousands of events.</summary>
    public ScenarioSet Scenarios { get; } =
        new(sweep, WorkBudget.ScenariosOf(sweep, _mostScenarios, stop: stop)) { SkipsBestEffort = sweep.Durability.Modes.Count > 1 };

    /// <summary>
    /// The version that gets the advice: V2, or else its first variant, or else the one that the others are compared with.
    /// </summary>
    public static ProtocolVersion AdvisedIn(SweepConfig sweep)
    {
        var likeV2 = sweep.Protocols.Where(version => version.Base == ProtocolVersion.V2);
        return likeV2.MinBy(version => version.IsVariant) ?? sweep.Protocols[ProtocolPair.ReferenceOf(sweep.Protocols)];
    }

    public static long TrialsFor(long swept) => (_usualRows * Math.Min(swept, _mostScenarios)) + (_usualExperiments * SearchedOf(swept));

    /// <summary>The best of a version's rows of one kind that clearly help and do no harm. Null if there is none.</summary>
    public static DecidingRow? BestOf(List<DecidingRow> rows, RowRole kind)
    {
        var asConfigured = rows[0].Result;
        DecidingRow? best = null;
        foreach (var row in rows.Where(row => row.Kind == kind))
        {
            var isGood = RowRules.Helps(row.Result, asConfigured) && !RowRules.DoesHarm(row.Result, asConfigured);
            if (isGood && (best is null || RowRules.IsBetter(row.Result, best.Result)))
            {
                best = row;
            }
        }

        return best;
    }

    /// <summary>Settings, unless they leave a severe harm that hardware cures. Null if no row can be advised.</summary>
    public static DecidingRow? AdviceAmong(List<DecidingRow> rows)
    {
        var settings = BestOf(rows, RowRole.Settings);
        var hardware = BestOf(rows, RowRole.Hardware);
        var needsHardware = settings is null || (hardware is not null && RowRules.CutsSevereHarm(hardware.Result, settings.Result));
        return needsHardware ? hardware : settings;
    }

    /// <summary>The version as configured, and then the changes worth showing. A sweep that is too small gets no changes.</summary>
    public List<DecidingRow> RowsOf(ProtocolVersion version)
    {
        var list = new ChangeList(sweep, version);
        var searched = Scenarios.Take(Math.Max(_usualSearched / 10, (int)(SearchedOf(sweep.Count) * ShareAffordable())));
        var key = new SavedKey(Study.DecidingSettings, sweep, searched.Count, version);
        List<List<SavedChange>> Search() => new RowSearch(list, searched, stop).Find().ConvertAll(row => row.ConvertAll(Save));

        var found = sweep.Count < Sample.Least ? [] : saved.GetOrSimulate(key, Search);
        List<List<ComparedValue>> listed = [[], .. found.Select(row => row.ConvertAll(change => Restore(change, list)))];
        List<DecidingRow> rows = [.. InParallel.Map(listed, changes => Simulate(version, KindOf(changes, list), changes), stop)];
        if (sweep.Count >= Sample.Least)
        {
            StopRareLoss(rows, list);
        }

        return rows;
    }

    /// <summary>The <c>rebuild_rate</c> at which a version strands no more replicas on a shared link. Empty if none is enough.</summary>
    public string FindSharedLink(DecidingRow onOwnLink)
    {
        var config = ChangeList.With(sweep, onOwnLink.Version, [ChangeList.SharedLink]);
        var mostStranded = onOwnLink.Result.TotalOf(Measure.NotRecovered).Count;
        var key = new SavedKey(Study.SharedLink, config, Scenarios.Count, config.Protocols[0]) { Options = [mostStranded] };
        var search = new LinkSearch(new(config, config.Protocols[0]), mostStranded, stop);
        return saved.GetOrSimulate(key, () => search.Find(Scenarios.Count)?.Text ?? "");
    }

    public DecidingRow Simulate(ProtocolVersion version, RowRole kind, params List<ComparedValue> changes)
    {
        var config = ChangeList.With(sweep, version, changes);
        var experiment = new Experiment(config.Protocols[0], Scenarios with { Config = config }, _measures);
        var key = new SavedKey(Study.RowsOfTheAnswer, config, Scenarios.Count, config.Protocols[0]);
        return new(version, kind, changes, saved.GetOrSimulate(key, () => new ExperimentRunner(stop).SimulateAll([experiment])[0]));
    }

    private static long SearchedOf(long swept) => Math.Min(swept, Math.Clamp(swept / _sweptPerSearched, _usualSearched, _mostScenarios));

    private static SavedChange Save(ComparedValue change) => new(change.Key, change.Text, (change.Spec as ConstantSpec)?.Value);

    private static ComparedValue Restore(SavedChange change, ChangeList list) => change.Number is { } number
        ? new(change.Text, ParameterSpace.Find(change.Key), new ConstantSpec(number))
        : list.All.Prepend(ChangeList.MostOfDevice).First(listed => listed.Key == change.Key);

    private static RowRole KindOf(List<ComparedValue> changes, ChangeList list)
    {
        bool HasAnyOf(List<ComparedValue> group) => changes.Exists(change => group.Exists(listed => listed.Key == change.Key));
        if (changes.Count == 0)
        {
            return RowRole.AsConfigured;
        }

        if (HasAnyOf(list.Causes))
        {
            return RowRole.Cause;
        }

        return HasAnyOf(list.Hardware) ? RowRole.Hardware : RowRole.Settings;
    }

    /// <summary>The search passes over a rare loss. If the best row has one that keeping the old data stops, it gets that change.</summary>
    private void StopRareLoss(List<DecidingRow> rows, ChangeList list)
    {
        var best = AdviceAmong(rows) ?? rows[0];
        var losesWrites = best.Result[Measure.Lost] > 0;
        if (list.Beside is not { } beside || !losesWrites || best.Changes.Exists(change => change.Key == beside.Key))
        {
            return;
        }

        List<ComparedValue> changes = [.. best.Changes, beside];
        var safer = Simulate(best.Version, KindOf(changes, list), changes);
        var isNew = !rows.Exists(row => row.Changes.Select(change => change.Key).SequenceEqual(changes.Select(change => change.Key)));
        if (!isNew || !RowRules.LosesLess(safer.Result, best.Result) || RowRules.DoesHarm(safer.Result, best.Result))
        {
            return;
        }

        rows.Insert(rows.IndexOf(best) + 1, safer);
        if (best.Kind != RowRole.AsConfigured)
        {
            rows.Remove(best);
        }
    }

    /// <summary>Long trials shrink the search as much as they shrink the table.</summary>
    private double ShareAffordable() => (double)Scenarios.Count / Math.Min(sweep.Count, _mostScenarios);
}
