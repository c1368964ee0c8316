using WalSweep.Analysis.Experiments;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>Runs V2 against the fairest alternative to a limit, on one block of scenarios.</summary>
internal sealed class LimitTrials(AdvisedLimits advice, int start, int count, Lab lab)
{
    /// <summary>A trial gets at least this many events, and a limit's search this many for each scenario of the block.</summary>
    private const long _eventsPerTrial = 50_000, _eventsPerScenario = 300;

    /// <summary>A replay that barely gains needs far more events, and can decide a mean. All such trials share the spare events.</summary>
    private const long _eventsOfLongTrial = 1_000_000, _spareEventsPerScenario = 200;

    /// <summary>This many attempts stand for no limit, which would use up all events.</summary>
    private const int _manyAttempts = 100;

    /// <summary>An endless retention would fill the device with WAL that nobody needs.</summary>
    private static readonly Change[] _keepWhatIsNeeded =
    [
        new RuleChange(Rule.Retention, Behaviour.V23),
        new SettingChange(RetentionBytes, new RelativeSpec(CheckpointWindow, new ConstantSpec(1))),
    ];

    /// <summary>That rule of retention starts every held copy. This grant refuses those that cannot fit, as V2 does.</summary>
    private static readonly Change[] _copyMustFit = [new RuleChange(Rule.RebuildGrant, Behaviour.V23), new SettingChange(MinWriteShare, 1)];

    private readonly SpaceSpecs _specs = advice.Config.Specs.For(advice.Version);

    private long _events, _spareEvents = _spareEventsPerScenario * count;

    /// <summary>V2's own trials, from the start of the block. They are simulated on first use.</summary>
    private List<FinalCosts> OfV2 =>
        field ??= CanRun([]) ? [.. AffordableScenarios(count).Select(ToTheEnd([], retriesForEver: false))] : [];

    /// <summary>The changes to V2 on both sides. Its retention usually ends before its device is full, so that row has none.</summary>
    public static (Change[] With, Change[] Without) SidesOf(V2Limit limit, AdvisedLimits advice)
    {
        // Whether V2 streams follows from its grant, so a side with another grant must name the tail.
        var tail = advice.Config.Specs.RebuildTailOf(advice.Version);
        var sameTail = new SettingChange(RecoveryParameters.RebuildTail, (double)tail);
        var streams = advice.Config.Specs.Streams(advice.Version);
        return limit switch
        {
            _ when limit == V2Limit.Retention => ([], streams ? _keepWhatIsNeeded : [.. _keepWhatIsNeeded, .. _copyMustFit]),
            _ when limit == V2Limit.FullDevice => (_keepWhatIsNeeded, limit.Lift),
            _ when limit == V2Limit.Grant => ([], [.. limit.Lift, sameTail]),
            _ when limit.Setting == RebuildAttempts => ([], [new SettingChange(RebuildAttempts, _manyAttempts)]),
            _ => ([], limit.Lift),
        };
    }

    /// <summary>These two change the retention. Lifting any other limit changes only the trials that met it.</summary>
    public static bool ChangesEveryTrial(V2Limit limit) => limit == V2Limit.Retention || limit == V2Limit.FullDevice;

    public bool IsSet(V2Limit limit) => limit.Setting is null || _specs.HasLimit(limit.Setting);

    /// <summary>Whether the config has this limit, and allows both sides of the comparison.</summary>
    public bool CanCompare(V2Limit limit)
    {
        var hasManyAttempts = limit.Setting == RebuildAttempts && _specs.Support(RebuildAttempts).Max >= _manyAttempts;
        var sides = SidesOf(limit, advice);
        return IsSet(limit) && !hasManyAttempts && CanRun(sides.With) && CanRun(sides.Without);
    }

    /// <summary>How many of V2's own trials meet a limit. V2 notes no cause when its device is full.</summary>
    public int CountMeeting(V2Limit limit) =>
        OfV2.Count(trial => limit == V2Limit.FullDevice ? trial.GivesUpAtFullDevice : limit.IsAmong(trial.CausesSeen));

    /// <summary>Lifts nothing, and takes every trial that meets the limit as affected.</summary>
    public LimitSums Count(V2Limit limit)
    {
        var met = CountMeeting(limit);
        return new() { Studied = OfV2.Count, Met = met, Affected = met, FullDevices = limit == V2Limit.FullDevice ? met : 0 };
    }

    public LimitSums Compare(V2Limit limit)
    {
        var sums = new LimitSums { Met = CountMeeting(limit) };
        var changesEveryTrial = ChangesEveryTrial(limit);
        if (sums.Met == 0 && !changesEveryTrial)
        {
            return Count(limit);
        }

        var sides = SidesOf(limit, advice);
        var runWith = sides.With.Length == 0 ? scenario => OfV2[scenario - start] : ToTheEnd(sides.With, retriesForEver: false);
        var runWithout = ToTheEnd(sides.Without, retriesForEver: limit.Setting == RebuildAttempts);
        foreach (var scenario in AffordableScenarios(OfV2.Count))
        {
            sums.Studied++;
            sums.FullDevices += OfV2[scenario - start].GivesUpAtFullDevice ? 1 : 0;
            var limited = runWith(scenario);
            var free = changesEveryTrial || limit.IsAmong(limited.CausesSeen) ? runWithout(scenario) : limited;
            if (free.DiffersFrom(limited))
            {
                sums.Add(scenario, limited, free);
            }
        }

        return sums;
    }

    /// <summary>The block's first scenarios, until the trials that the caller runs on them have used up one search's events.</summary>
    private IEnumerable<int> AffordableScenarios(int most)
    {
        var lastEvent = _events + (_eventsPerScenario * count);
        for (var scenario = start; scenario < start + most && _events < lastEvent; scenario++)
        {
            yield return scenario;
        }
    }

    /// <summary>A device that is a multiple of the retention would change with it, and the two sides would differ in hardware.</summary>
    private bool CanRun(Change[] changes)
    {
        var movesDevice = Design.Of(ProtocolVersion.V2).With(changes).AsVariant().ChangesIn(_specs).Contains(WalCapacityBytes);
        return !movesDevice && Extended(changes, lengths: 1).Suits(advice.Config.Specs);
    }

    /// <summary>One length is five years. Two are the most that a config allows.</summary>
    private Design Extended(Change[] changes, int lengths, long leastEvents = _eventsPerTrial)
    {
        var events = Math.Clamp(_specs.Support(EventBudget).Max, leastEvents, EventBudget.Max / 2);
        var design = Design.Of(advice.Version).With(changes);
        var horizon = new SettingChange(Horizon, lengths * Horizon.Max / 2);
        var budget = new SettingChange(EventBudget, lengths * events);
        return design.With(horizon, budget);
    }

    /// <summary>
    /// A replica must recover within the config's horizon, as everywhere in a report. But a write stall or traffic that the horizon cuts
    /// short runs on to its end.
    /// </summary>
    private Func<int, FinalCosts> ToTheEnd(Change[] changes, bool retriesForEver)
    {
        var trials = lab.TrialsOf(advice.Config, Design.Of(advice.Version).With(changes).AsVariant());
        var runOn = PastTheHorizon(changes, retriesForEver);
        return scenario =>
        {
            var trial = trials.Finish(scenario);
            _events += trial.Outcome.Events;
            var costs = new FinalCosts(trial, trials.Parameters.WalCapacityBytes);
            return trial.StrandedBy is null ? costs : runOn(scenario).Stranded();
        };
    }

    private Func<int, FinalCosts> PastTheHorizon(Change[] changes, bool retriesForEver)
    {
        Change[] longer = retriesForEver ? [new SettingChange(RebuildAttempts, 2 * _manyAttempts)] : changes;
        var trials = lab.TrialsOf(advice.Config, Extended(changes, lengths: 1).AsVariant());
        var twiceAsLong = lab.TrialsOf(advice.Config, Extended(longer, lengths: 2).AsVariant());
        VersionTrials? longTrials = null;
        return scenario =>
        {
            var trial = trials.Finish(scenario);
            _events += trial.Outcome.Events;
            var deviceBytes = trials.Parameters.WalCapacityBytes;
            var costs = new FinalCosts(trial, deviceBytes);
            if (!trial.IsSettled && trial.Outcome.Events >= _eventsPerTrial && _spareEvents > 0)
            {
                longTrials ??= lab.TrialsOf(advice.Config, Extended(changes, lengths: 1, _eventsOfLongTrial).AsVariant());
                var longTrial = longTrials.Finish(scenario);
                _spareEvents -= longTrial.Outcome.Events;
                if (longTrial.IsSettled)
                {
                    trial = longTrial;
                    costs = new(longTrial, deviceBytes);
                }
                else
                {
                    costs.MarkEndless(new(longTrial, deviceBytes));
                }
            }

            if (!trial.IsSettled || (retriesForEver && trial.StrandedBy == Stranding.GivenUp))
            {
                costs.MarkEndless(new(twiceAsLong.Finish(scenario), deviceBytes));
            }

            return costs;
        };
    }
}
