using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using static WalSweep.Analysis.Studies.RowRules;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>The changes of each of a version's rows. The search glances at so many scenarios, and takes all if in doubt.</summary>
internal sealed record RowChoice(ScenarioSet Sample, ProtocolVersion Version, int Glanced) : ISavedStudy<List<List<Change>>>
{
    public string Name => "the deciding settings";

    public JsonTypeInfo Format => DecidingFormats.Default.ListListChange;

    public List<List<Change>> Run(Lab lab)
    {
        var list = new ChangeList(Sample.Config, Version);
        return new RowSearch(list, new(list, Sample, Glanced, lab), lab).Find();
    }
}

[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, Converters = [typeof(ChangeAsLocked)])]
[JsonSerializable(typeof(List<List<Change>>))]
internal sealed partial class DecidingFormats : JsonSerializerContext;

/// <summary>Picks the changes that a version's rows show.</summary>
internal sealed class RowSearch(ChangeList list, SearchTrials trials, Lab lab)
{
    /// <summary>The smallest retention to try. Less would turn the shortest disconnects into rebuilds.</summary>
    private const double _leastRetentionBytes = 64 * Units.MiB;

    /// <summary>The changes of each row, in the table's order.</summary>
    public List<List<Change>> Find()
    {
        var alone = list.All.ConvertAll(change => new List<Change> { change });
        var isClear = lab.Map(alone, row => Holds(row, [], CutsHarm));
        List<List<Change>> clear = [.. alone.Where((_, index) => isClear[index])];
        var rows = clear.FindAll(row => list.Lifts.Contains(row[0]));

        var (settings, fastest) = CombineSettings();
        var addsToLifts = rows.TrueForAll(lift => Holds(settings, lift, LowersHarm));
        var savesTime = Holds(settings, [], (with, without) => settings.Exists(change => SavesTime(change, with, without)));
        if (savesTime || (addsToLifts && Holds(settings, [], CutsHarm)))
        {
            rows.AddRange([.. WithLessRetention(settings), settings]);
        }

        var ofLargerDevice = list.Retention is null ? null : ChangeSet.LargestRetention;
        rows.AddRange(FindHardware(alone, settings, fastest ?? ofLargerDevice));

        var causes = clear.FindAll(row => list.Causes.Contains(row[0]));
        if (rows.Count == 0)
        {
            rows.AddRange(alone.Except(causes).Where(row => ClearlyCuts(row, Time)).Take(1));
        }

        return [.. lab.Map(rows, Tighten), .. causes];
    }

    private bool Holds(List<Change> row, List<Change> than, Func<ExperimentResult, ExperimentResult, bool> rule) =>
        trials.Holds(row, than, pair => rule(pair.Row, pair.Than));

    private bool ClearlyCuts(List<Change> row, Measure measure) =>
        Holds(row, [], (result, asConfigured) => IsClear(result, asConfigured, measure) && !trials.HasEndlessWal(result));

    /// <summary>With the largest retention, or with a smaller one if that is better. Only then is that one returned too.</summary>
    private (List<Change> Settings, SettingChange? Fastest) CombineSettings()
    {
        var withLargest = Combine(hardware: [], list.Retention);
        if (FindFastestRetention() is not { } fastest)
        {
            return (withLargest, null);
        }

        var withFastest = Combine(hardware: [], fastest);
        return Holds(withFastest, withLargest, IsBetter) ? (withFastest, fastest) : (withLargest, null);
    }

    /// <summary>
    /// Halves the largest retention for as long as the copies that this adds are cheap. Null if the first ones are not. The limits are
    /// lifted meanwhile, because they would end the replays.
    /// </summary>
    private SettingChange? FindFastestRetention()
    {
        if (list.Retention is not { } largest || !list.Allows([.. list.Lifts, largest]))
        {
            return null;
        }

        static bool AddsSlowCopies(ExperimentResult result, ExperimentResult than) =>
            !CheapCopies.Explain(result, than) && result[Measure.NoRebuild] > than[Measure.NoRebuild];

        SettingChange? fastest = null;
        List<Change> before = [.. list.Lifts, largest];
        foreach (var smaller in RetentionsBelow(largest))
        {
            List<Change> row = [.. list.Lifts, smaller];
            if (Holds(row, before, AddsSlowCopies))
            {
                break;
            }

            fastest = fastest is not null || Holds(row, before, CheapCopies.Explain) ? smaller : null;
            before = row;
        }

        return fastest;
    }

    /// <summary>The powers of two that the config allows, in descending order.</summary>
    private IEnumerable<SettingChange> RetentionsBelow(SettingChange largest)
    {
        var mostBytes = list.Specs.With(RetentionBytes, largest.Spec).Support(RetentionBytes).Min;
        for (var bytes = Math.ScaleB(1, Math.ILogB(Math.BitDecrement(mostBytes))); bytes >= _leastRetentionBytes; bytes /= 2)
        {
            var retention = new SettingChange(RetentionBytes, bytes);
            if (list.Allows([.. list.Lifts, retention]))
            {
                yield return retention;
            }
        }
    }

    /// <summary>A smaller retention cannot save rebuilds, so it is judged by time.</summary>
    private bool SavesTime(Change change, ExperimentResult with, ExperimentResult without)
    {
        var isSmaller = change is SettingChange { Spec: ConstantSpec } value && value.Number < list.Specs.Support(RetentionBytes).Max;
        return change.Sets(RetentionBytes) && isSmaller && IsClear(with, without, Time);
    }

    /// <summary>If the row's retention slows the slowest recoveries, the largest one that does not gets a row too, if it helps.</summary>
    private List<List<Change>> WithLessRetention(List<Change> generous)
    {
        var others = generous.FindAll(change => !change.Sets(RetentionBytes));
        if (others.Count == generous.Count || !Holds(generous, [], DoesHarm))
        {
            return [];
        }

        var most = list.With(generous).Specs.Support(RetentionBytes).Min;
        var search = new SettingSearch(list.Sweep, list.Version, RetentionBytes, most);
        var own = list.Specs.Support(RetentionBytes).Max;
        bool Harms(SettingChange value) => value.Number > own && Holds([.. others, value], [], DoesHarm);
        var harmful = search.Smallest(Harms);
        if (search.Values.FindLast(value => value.Number > own && value.Number < harmful?.Number) is not { } harmless)
        {
            return [];
        }

        var row = TakeBack([.. others, harmless], GainsAnything);
        return Holds(row, [], CutsHarm) && !Holds(row, [], DoesHarm) ? [row] : [];
    }

    /// <summary>The hardware that adds to the settings, and any that alone saves replicas: tuning often only works around it.</summary>
    private List<List<Change>> FindHardware(List<List<Change>> alone, List<Change> settings, SettingChange? retention)
    {
        static bool IsWorthIt(ExperimentResult row, ExperimentResult asConfigured) =>
            CutsSevereHarm(row, asConfigured) || (CutsHarm(row, asConfigured) && !DoesHarm(row, asConfigured));

        var saving = alone.FindAll(row => list.Hardware.Contains(row[0]) && ClearlyCuts(row, Measure.NotRecovered));
        var combined = Combine(list.Hardware, retention);
        var isNew = combined.Exists(list.Hardware.Contains) && !saving.Exists(combined.SequenceEqual);
        return isNew && Holds(combined, [], IsWorthIt) && Holds(combined, settings, CutsHarm) ? [.. saving, combined] : saving;
    }

    /// <summary>
    /// Limits hide each other, so all changes are made at once. Then each is taken back unless it pays: the hardware first, because a
    /// setting is cheaper. Keeping the old data comes last, because other settings may only make its loss rare.
    /// </summary>
    private List<Change> Combine(List<Change> hardware, SettingChange? retention)
    {
        List<Change> row = [];
        var beside = trials.Glance([])[Measure.Lost] > 0 ? list.Beside : null;
        List<Change?> all = [.. hardware, .. list.OtherSettings, .. Enumerable.Reverse(list.Lifts), retention, beside];
        foreach (var change in all.OfType<Change>().Where(change => list.Allows([.. row, change])))
        {
            row.Add(change);
        }

        // The first round takes back only what gains nothing. That leaves the second to weigh gains against costs.
        row = TakeBack(row, GainsAnything);
        return TakeBack(row, Pays);
    }

    private List<Change> TakeBack(List<Change> row, Func<Change, RowPair, bool> isNeeded)
    {
        bool IsNeeded(Change change, List<Change> others) =>
            !list.Allows(others) || trials.Holds([.. others, change], others, pair => isNeeded(change, pair));
        return NeededChanges.Among(row, IsNeeded);
    }

    private bool GainsAnything(Change change, RowPair pair)
    {
        var (with, without, asConfigured) = pair;
        if (change == list.Beside)
        {
            return LosesLess(with, without);
        }

        var avertsHarm = DoesHarm(without, asConfigured) && !DoesHarm(with, asConfigured);
        var cutsHarm = list.Hardware.Contains(change) ? CutsHarm(with, without) : LowersHarm(with, without);
        return avertsHarm || SavesTime(change, with, without) || cutsHarm;
    }

    private bool Pays(Change change, RowPair pair)
    {
        var (with, without, asConfigured) = pair;

        // No device is large enough for a replay that never ends. Its gain would only measure the horizon.
        if (change.Sets(WalCapacityBytes) && trials.HasEndlessWal(with))
        {
            return false;
        }

        var (harmsWith, harmsWithout) = (DoesHarm(with, asConfigured), DoesHarm(without, asConfigured));
        if (harmsWith != harmsWithout && Helps(harmsWith ? without : with, asConfigured))
        {
            return harmsWithout;
        }

        return GainsAnything(change, pair) && (change == list.Beside || IsBetter(with, without));
    }

    /// <summary>Gives each raised setting its smallest value. The retention comes first, and the hardware that it needs last.</summary>
    private List<Change> Tighten(List<Change> generous)
    {
        bool IsEnough(RowPair pair)
        {
            var (result, best, asConfigured) = pair;
            var addsHarm = DoesHarm(result, asConfigured) && !DoesHarm(best, asConfigured);
            return !trials.HasEndlessWal(result) && IsNearlyAsGood(result, best) && Helps(result, asConfigured) && !addsHarm;
        }

        // If only the whole sample shows that the row helps, only that can tell how much of it is needed.
        var helpsAtAGlance = Helps(trials.Glance(generous), trials.Glance([]));
        bool Passes(List<Change> tighter) => list.Allows(tighter) && LeavesRoom(tighter)
            && (helpsAtAGlance ? trials.Holds(tighter, generous, IsEnough) : IsEnough(trials.InFull(tighter, generous)));

        List<Change> row = [.. Enumerable.Reverse(generous)];
        foreach (var change in row.OfType<SettingChange>().Where(IsRaised).ToList())
        {
            var place = row.IndexOf(change);
            var setting = change.Setting;
            var least = list.Specs.Support(setting).Min;
            var most = list.With(row).Specs.With(setting, change.Spec).Support(setting).Min;
            bool PassesWith(SettingChange value) => value.Number > least && Passes([.. row[..place], value, .. row[(place + 1)..]]);
            row[place] = new SettingSearch(list.Sweep, list.Version, setting, most).Smallest(PassesWith) ?? change;
        }

        // People read the hardware first, because it costs most.
        var hardwareFirst = generous.Where(list.Hardware.Contains).Concat(row);
        return [.. hardwareFirst.Select(change => row.Find(one => one.Key == change.Key)!).Distinct()];
    }

    /// <summary>Whether a smaller value may do. V1.5's timer needs none, because the retention already bounds the same WAL.</summary>
    private bool IsRaised(SettingChange change)
    {
        var setting = change.Setting;
        if (setting == RetentionTime || Units.Words(setting.Unit).Length > 0)
        {
            return false;
        }

        return change == ChangeSet.LargestRetention || (change.Spec is ConstantSpec && change.Number > list.Specs.Support(setting).Min);
    }

    /// <summary>A new device must leave an eighth of itself to the writes during a recovery.</summary>
    private static bool LeavesRoom(List<Change> row)
    {
        var constants = row.OfType<SettingChange>().Where(change => change.Spec is ConstantSpec).ToList();
        var device = constants.Find(change => change.Sets(WalCapacityBytes));
        var retention = constants.Find(change => change.Sets(RetentionBytes));
        return device is null || retention is null || retention.Number <= AutoRule.MostOfDevice * device.Number;
    }
}
