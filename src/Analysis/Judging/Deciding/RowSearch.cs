using System.Collections.Concurrent;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using static WalSweep.Analysis.Deciding.RowRules;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Deciding;

/// <summary>Picks the changes that a version's rows show, on a few scenarios (docs/report.md).</summary>
internal sealed class RowSearch
{
    /// <summary>A full device holds a little more than its size, through rounding.</summary>
    private const double _outgrownDevices = 1.01;

    /// <summary>The smallest retention to try. Less would turn the shortest disconnects into rebuilds.</summary>
    private const double _leastRetentionBytes = 64 * Units.MiB;

    private readonly ChangeList _list;
    private readonly ScenarioSet _scenarios;
    private readonly ExperimentRunner _runner;
    private readonly ConcurrentDictionary<string, ExperimentResult> _results = [];
    private readonly ExperimentResult _asConfigured;

    /// <summary>The trials whose WAL outgrows the config's device, and is still growing at the horizon.</summary>
    private readonly Measure _endlessWal;

    public RowSearch(ChangeList list, ScenarioSet scenarios, CancellationToken stop)
    {
        _list = list;
        _scenarios = scenarios;
        _runner = new(stop);
        var deviceBytes = list.Specs.Support(WalCapacityBytes).Max;
        bool IsEndless(FinishedTrial trial) => !trial.IsSettled && trial.Outcome.WalPeakBytes > _outgrownDevices * deviceBytes;
        _endlessWal = Measure.Share("endless_wal", "endless WAL", TrialValue.Simulated(IsEndless));
        _asConfigured = Simulate([]);
    }

    /// <summary>The changes of each row, in the table's order.</summary>
    public List<List<ComparedValue>> Find()
    {
        var alone = _list.All.ConvertAll(change => new List<ComparedValue> { change });
        InParallel.Map(alone, Simulate, _runner.Stop);
        var clear = alone.FindAll(row => CutsHarm(Simulate(row), _asConfigured));
        var rows = clear.FindAll(row => _list.Lifts.Contains(row[0]));

        var (settings, fastest) = CombineSettings();
        var addsToLifts = rows.TrueForAll(lift => AddsAPoint(Simulate(settings), Simulate(lift)));
        var savesTime = settings.Exists(change => SavesTime(change, Simulate(settings), _asConfigured));
        if (savesTime || (addsToLifts && CutsHarm(Simulate(settings), _asConfigured)))
        {
            rows.AddRange([.. WithLessRetention(settings), settings]);
        }

        var ofLargerDevice = _list.Retention is null ? null : ChangeList.MostOfDevice;
        rows.AddRange(FindHardware(alone, Simulate(settings), fastest ?? ofLargerDevice));

        var causes = clear.FindAll(row => _list.Causes.Contains(row[0]));
        if (rows.Count == 0)
        {
            var faster = alone.Except(causes).Where(row => IsClear(Simulate(row), _asConfigured, Time) && !HasEndlessWal(row));
            rows.AddRange(faster.Take(1));
        }

        return [.. InParallel.Map(rows, Tighten, _runner.Stop), .. causes];
    }

    /// <summary>With the largest retention, or with a smaller one if that is better. Only then is that one returned too.</summary>
    private (List<ComparedValue> Settings, ComparedValue? Fastest) CombineSettings()
    {
        var withLargest = Combine(hardware: [], _list.Retention);
        if (FindFastestRetention() is not { } fastest)
        {
            return (withLargest, null);
        }

        var withFastest = Combine(hardware: [], fastest);
        return IsBetter(Simulate(withFastest), Simulate(withLargest)) ? (withFastest, fastest) : (withLargest, null);
    }

    /// <summary>
    /// Halves the largest retention for as long as the copies that this adds are cheap. Null if the first ones are not. The limits are
    /// lifted meanwhile, because they would end the replays.
    /// </summary>
    private ComparedValue? FindFastestRetention()
    {
        if (_list.Retention is not { } largest || !_list.Allows([.. _list.Lifts, largest]))
        {
            return null;
        }

        ComparedValue? fastest = null;
        var before = Simulate([.. _list.Lifts, largest]);
        foreach (var smaller in RetentionsBelow(largest))
        {
            var result = Simulate([.. _list.Lifts, smaller]);
            var isCheap = CheapCopies.Explain(result, before);
            if (!isCheap && result[Measure.NoRebuild] > before[Measure.NoRebuild])
            {
                break;
            }

            fastest = isCheap || fastest is not null ? smaller : null;
            before = result;
        }

        return fastest;
    }

    /// <summary>The powers of two that the config allows, in descending order.</summary>
    private IEnumerable<ComparedValue> RetentionsBelow(ComparedValue largest)
    {
        var mostBytes = _list.Specs.With(RetentionBytes, largest.Spec).Support(RetentionBytes).Min;
        for (var bytes = Math.ScaleB(1, Math.ILogB(Math.BitDecrement(mostBytes))); bytes >= _leastRetentionBytes; bytes /= 2)
        {
            var retention = ChangeList.To(RetentionBytes, bytes);
            if (_list.Allows([.. _list.Lifts, retention]))
            {
                yield return retention;
            }
        }
    }

    /// <summary>A smaller retention cannot save rebuilds, so it is judged by time.</summary>
    private bool SavesTime(ComparedValue change, ExperimentResult with, ExperimentResult without)
    {
        var isSmaller = change is { Spec: ConstantSpec } && change.Number < _list.Specs.Support(RetentionBytes).Max;
        return change.Parameter == RetentionBytes && isSmaller && IsClear(with, without, Time);
    }

    /// <summary>If the row's retention slows the slowest recoveries, the largest one that does not gets a row too, if it helps.</summary>
    private List<List<ComparedValue>> WithLessRetention(List<ComparedValue> generous)
    {
        var others = generous.FindAll(change => change.Parameter != RetentionBytes);
        if (others.Count == generous.Count || !DoesHarm(Simulate(generous), _asConfigured))
        {
            return [];
        }

        var most = _list.With(generous).Specs.Support(RetentionBytes).Min;
        var search = new SettingSearch(_list.Sweep, _list.Version, RetentionBytes, most);
        var own = _list.Specs.Support(RetentionBytes).Max;
        bool Harms(ComparedValue value) => value.Number > own && DoesHarm(Simulate([.. others, value]), _asConfigured);
        var harmful = search.Smallest(Harms);
        if (search.Values.FindLast(value => value.Number > own && value.Number < harmful?.Number) is not { } harmless)
        {
            return [];
        }

        var row = TakeBack([.. others, harmless], GainsAnything);
        return CutsHarm(Simulate(row), _asConfigured) && !DoesHarm(Simulate(row), _asConfigured) ? [row] : [];
    }

    /// <summary>The hardware that adds to the settings, and any that alone saves replicas: tuning often only works around it.</summary>
    private List<List<ComparedValue>> FindHardware(List<List<ComparedValue>> alone, ExperimentResult withSettings, ComparedValue? retention)
    {
        bool SavesReplicas(List<ComparedValue> row) => IsClear(Simulate(row), _asConfigured, Measure.NotRecovered) && !HasEndlessWal(row);

        var saving = alone.FindAll(row => _list.Hardware.Contains(row[0]) && SavesReplicas(row));
        var combined = Combine(_list.Hardware, retention);
        var result = Simulate(combined);
        var isNew = combined.Exists(_list.Hardware.Contains) && !saving.Exists(combined.SequenceEqual);
        var isWorthIt = CutsSevereHarm(result, _asConfigured) || (CutsHarm(result, _asConfigured) && !DoesHarm(result, _asConfigured));
        return isNew && isWorthIt && CutsHarm(result, withSettings) ? [.. saving, combined] : saving;
    }

    /// <summary>
    /// Limits hide each other, so all changes are made at once. Then each is taken back unless it pays: the hardware first, because a
    /// setting is cheaper. Keeping the old data comes last, because other settings may only make its loss rare.
    /// </summary>
    private List<ComparedValue> Combine(List<ComparedValue> hardware, ComparedValue? retention)
    {
        List<ComparedValue> row = [];
        var beside = _asConfigured[Measure.Lost] > 0 ? _list.Beside : null;
        List<ComparedValue?> all = [.. hardware, .. _list.OtherSettings, .. Enumerable.Reverse(_list.Lifts), retention, beside];
        foreach (var change in all.OfType<ComparedValue>().Where(change => _list.Allows([.. row, change])))
        {
            row.Add(change);
        }

        // The first round takes back only what gains nothing. That leaves the second to weigh gains against costs.
        row = TakeBack(row, GainsAnything);
        return TakeBack(row, Pays);
    }

    private List<ComparedValue> TakeBack(List<ComparedValue> row, Func<ComparedValue, ExperimentResult, ExperimentResult, bool> isNeeded)
    {
        bool IsNeeded(ComparedValue change, List<ComparedValue> others) =>
            !_list.Allows(others) || isNeeded(change, Simulate([.. others, change]), Simulate(others));
        return NeededChanges.Among(row, IsNeeded);
    }

    private bool GainsAnything(ComparedValue change, ExperimentResult with, ExperimentResult without)
    {
        if (change == _list.Beside)
        {
            return LosesLess(with, without);
        }

        var avertsHarm = DoesHarm(without, _asConfigured) && !DoesHarm(with, _asConfigured);
        var cutsHarm = _list.Hardware.Contains(change) ? CutsHarm(with, without) : AddsAPoint(with, without);
        return avertsHarm || SavesTime(change, with, without) || cutsHarm;
    }

    private bool Pays(ComparedValue change, ExperimentResult with, ExperimentResult without)
    {
        // No device is large enough for a replay that never ends. Its gain would only measure the horizon.
        if (change.Parameter == WalCapacityBytes && with[_endlessWal] > 0)
        {
            return false;
        }

        var (harmsWith, harmsWithout) = (DoesHarm(with, _asConfigured), DoesHarm(without, _asConfigured));
        if (harmsWith != harmsWithout && Helps(harmsWith ? without : with, _asConfigured))
        {
            return harmsWithout;
        }

        return GainsAnything(change, with, without) && (change == _list.Beside || IsBetter(with, without));
    }

    /// <summary>Gives each raised setting its smallest value. The retention comes first, and the hardware that it needs last.</summary>
    private List<ComparedValue> Tighten(List<ComparedValue> generous)
    {
        var best = Simulate(generous);
        var mayHarm = DoesHarm(best, _asConfigured);
        bool Passes(List<ComparedValue> tighter)
        {
            if (!_list.Allows(tighter) || !LeavesRoom(tighter) || HasEndlessWal(tighter))
            {
                return false;
            }

            var result = Simulate(tighter);
            return IsNearlyAsGood(result, best) && Helps(result, _asConfigured) && (mayHarm || !DoesHarm(result, _asConfigured));
        }

        List<ComparedValue> row = [.. Enumerable.Reverse(generous)];
        foreach (var (place, change) in row.Index().Where(one => IsRaised(one.Item)).ToList())
        {
            var setting = change.Parameter!;
            var least = _list.Specs.Support(setting).Min;
            var most = _list.With(row).Specs.With(setting, change.Spec).Support(setting).Min;
            bool PassesWith(ComparedValue value) => value.Number > least && Passes([.. row[..place], value, .. row[(place + 1)..]]);
            row[place] = new SettingSearch(_list.Sweep, _list.Version, setting, most).Smallest(PassesWith) ?? change;
        }

        // People read the hardware first, because it costs most.
        var hardwareFirst = generous.Where(_list.Hardware.Contains).Concat(row);
        return [.. hardwareFirst.Select(change => row.Find(one => one.Key == change.Key)!).Distinct()];
    }

    /// <summary>Whether a smaller value may do. V1.5's timer needs none, because the retention already bounds the same WAL.</summary>
    private bool IsRaised(ComparedValue change)
    {
        if (change.Parameter is not { } setting || setting == RetentionTime || Units.Words(setting.Unit).Length > 0)
        {
            return false;
        }

        return change == ChangeList.MostOfDevice || (change.Spec is ConstantSpec && change.Number > _list.Specs.Support(setting).Min);
    }

    /// <summary>A new device must leave an eighth of itself to the writes during a recovery.</summary>
    private static bool LeavesRoom(List<ComparedValue> row)
    {
        var device = row.Find(change => change.Parameter == WalCapacityBytes);
        var retention = row.Find(change => change.Parameter == RetentionBytes && change.Spec is ConstantSpec);
        return device is null || retention is null || retention.Number <= Change.MostOfDevice * device.Number;
    }

    private bool HasEndlessWal(List<ComparedValue> row) => Simulate(row)[_endlessWal] > 0;

    private ExperimentResult Simulate(List<ComparedValue> row)
    {
        var config = _list.With(row);
        Measure[] measures = [.. Harms, Time, .. CheapCopies.Measures, _endlessWal];
        var experiment = new Experiment(config.Protocols[0], _scenarios with { Config = config }, measures);
        return _results.GetOrAdd(ConfigLock.Digest(config), _ => _runner.SimulateAll([experiment])[0]);
    }
}
