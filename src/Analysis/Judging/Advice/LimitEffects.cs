using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Advice;

/// <summary>Runs V2 against the fairest alternative to each limit that it reaches. Every trial runs to its end.</summary>
internal sealed class LimitEffects(LimitStudy study, CancellationToken stop)
{
    /// <summary>A mean of fewer scenarios would say little.</summary>
    private const int _leastAffected = 10;

    /// <summary>A trial gets at least this many events, and a limit's search this many for each scenario of the study.</summary>
    private const long _eventsPerTrial = 50_000, _eventsPerScenario = 300;

    /// <summary>A replay that barely gains needs far more events, and can decide a mean. All such trials share the spare events.</summary>
    private const long _eventsOfLongTrial = 1_000_000, _spareEventsPerScenario = 30;

    /// <summary>This many attempts stand for no limit, which would use up all events.</summary>
    private const int _manyAttempts = 100;

    /// <summary>An endless retention would fill the device with WAL that nobody needs.</summary>
    private static readonly Change _keepWhatIsNeeded =
        Change.Tuning("", (RetentionBytes, new RelativeSpec(CheckpointWindow, new ConstantSpec(1)))) with
        { Rules = [(Rule.Retention, Behaviour.V23)] };

    /// <summary>That rule of retention starts every copy. This grant refuses those that cannot fit, as V2 does.</summary>
    private static readonly Change _copyMustFit = new Move(MinWriteShare, 1).Change with { Rules = [(Rule.RebuildGrant, Behaviour.V23)] };

    private readonly SpaceSpecs _specs = study.Config.Specs.For(study.Version);

    private long _events, _spareEvents = _spareEventsPerScenario * study.Scenarios;

    public static List<LimitEffect> For(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        // The study's own trials end at the horizon, so they must not decide which limits get a row.
        var key = new SavedKey(Study.EffectsOfLimits, study.Config, study.Scenarios, study.Version);
        return study.Findings.Count == 0 ? [] : saved.GetOrSimulate(key, new LimitEffects(study, stop).CompareAll);
    }

    /// <summary>The changes to V2 on both sides. Its retention usually ends before its device is full, so that row has none.</summary>
    public static (Change[] With, Change[] Without) SidesOf(V2Limit limit) => limit switch
    {
        _ when limit == V2Limit.Retention => ([], [_keepWhatIsNeeded, _copyMustFit]),
        _ when limit == V2Limit.FullDevice => ([_keepWhatIsNeeded], [limit.Setup with { Rules = limit.Lift.Rules }]),
        _ when limit.Setting == RebuildAttempts => ([], [new Move(RebuildAttempts, _manyAttempts).Change]),
        _ => ([], [limit.Lift]),
    };

    private List<LimitEffect> CompareAll()
    {
        if (!CanRun([]))
        {
            return [];
        }

        var ofV2 = AffordableScenarios(study.Scenarios).Select(ToTheEnd([], retriesForEver: false)).ToList();
        var reached = V2Limit.All.Where(limit => IsSet(limit) && ofV2.Count(trial => Meets(limit, trial)) >= _leastAffected);
        return [.. reached.Select(limit => Compare(limit, ofV2)).OfType<LimitEffect>()];
    }

    /// <summary>V2 notes no cause when its device is full.</summary>
    private static bool Meets(V2Limit limit, FinalCosts trial) =>
        limit == V2Limit.FullDevice ? trial.GivesUpAtFullDevice : limit.IsAmong(trial.CausesSeen);

    /// <summary>A number that is "auto" or "none" leaves nothing to lift.</summary>
    private bool IsSet(V2Limit limit) =>
        limit.Setting is null || (_specs[limit.Setting] is not AutoSpec && double.IsFinite(_specs.Support(limit.Setting).Min));

    /// <summary>The first scenarios, until the trials that the caller runs on them have used up one search's events.</summary>
    private IEnumerable<int> AffordableScenarios(int most)
    {
        var lastEvent = _events + (_eventsPerScenario * study.Scenarios);
        for (var scenario = 0; scenario < most && _events < lastEvent; scenario++)
        {
            yield return scenario;
        }
    }

    private LimitEffect? Compare(V2Limit limit, List<FinalCosts> ofV2)
    {
        var sides = SidesOf(limit);
        var retriesForEver = limit.Setting == RebuildAttempts;
        if (!CanRun(sides.With) || !CanRun(sides.Without) || (retriesForEver && _specs.Support(RebuildAttempts).Max >= _manyAttempts))
        {
            return null;
        }

        var runWith = sides.With.Length == 0 ? scenario => ofV2[scenario] : ToTheEnd(sides.With, retriesForEver: false);
        var runWithout = ToTheEnd(sides.Without, retriesForEver);
        var changesRetention = limit == V2Limit.Retention || limit == V2Limit.FullDevice;
        List<FinalCosts> with = [], without = [];
        var studied = 0;
        foreach (var scenario in AffordableScenarios(ofV2.Count))
        {
            studied++;

            // Lifting any other limit changes only the trials that met it.
            var limited = runWith(scenario);
            var free = changesRetention || limit.IsAmong(limited.CausesSeen) ? runWithout(scenario) : limited;
            if (free.DiffersFrom(limited))
            {
                with.Add(limited);
                without.Add(free);
            }
        }

        if (with.Count < _leastAffected)
        {
            return null;
        }

        var effect = LimitEffect.Of(limit, studied, with, without);
        var ownShare = (double)ofV2.Take(studied).Count(trial => trial.GivesUpAtFullDevice) / studied;
        return limit == V2Limit.FullDevice ? effect with { FullDeviceShare = ownShare } : effect;
    }

    /// <summary>A device that is a multiple of the retention would change with it, and the two sides would differ in hardware.</summary>
    private bool CanRun(Change[] changes)
    {
        var movesDevice = Design.Of(ProtocolVersion.V2).With(changes).AsVariant().ChangesIn(_specs).Contains(WalCapacityBytes);
        return !movesDevice && Extended(changes, lengths: 1).Suits(study.Config.Specs);
    }

    /// <summary>One length is five years. Two are the most that a config allows.</summary>
    private Design Extended(Change[] changes, int lengths, long leastEvents = _eventsPerTrial)
    {
        var events = Math.Clamp(_specs.Support(EventBudget).Max, leastEvents, EventBudget.Max / 2);
        var design = Design.Of(study.Version).With(changes);
        return design.With(new Move(Horizon, lengths * Horizon.Max / 2).Change, new Move(EventBudget, lengths * events).Change);
    }

    private Func<int, FinalCosts> ToTheEnd(Change[] changes, bool retriesForEver)
    {
        Change[] longer = retriesForEver ? [new Move(RebuildAttempts, 2 * _manyAttempts).Change] : changes;
        var trials = new VersionTrials(study.Config, Extended(changes, lengths: 1).AsVariant(), stop);
        var twiceAsLong = new VersionTrials(study.Config, Extended(longer, lengths: 2).AsVariant(), stop);
        VersionTrials? longTrials = null;
        return scenario =>
        {
            var trial = trials.Finish(scenario);
            _events += trial.Outcome.Events;
            if (!trial.IsSettled && trial.Outcome.Events >= _eventsPerTrial && _spareEvents > 0)
            {
                longTrials ??= new(study.Config, Extended(changes, lengths: 1, _eventsOfLongTrial).AsVariant(), stop);
                var longTrial = longTrials.Finish(scenario);
                _spareEvents -= longTrial.Outcome.Events;
                trial = longTrial.IsSettled ? longTrial : trial;
            }

            var costs = new FinalCosts(trial, trials.Parameters.WalCapacityBytes);
            if (!trial.IsSettled || (retriesForEver && trial.StrandedBy == Stranding.GivenUp))
            {
                costs.MarkEndless(new(twiceAsLong.Finish(scenario), trials.Parameters.WalCapacityBytes));
            }

            return costs;
        };
    }
}
