using System.Collections.Concurrent;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Sampling;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Runs the experiments of a <see cref="LimitStudy"/>: a config's own design with changes, on consecutive scenarios.</summary>
internal sealed class LimitTrials(SweepConfig config, Design configured, int scenarios, SharedTrials shared, CancellationToken stop)
{
    private const long _mostEventsPerScenario = 500;

    /// <summary>While a limit has decided only a few scenarios, the search for more gets this many times its usual budget.</summary>
    private const int _budgetsForRareLimit = 10;

    /// <summary>A decided scenario runs this often without the limit: to find it, for its sample, and for its pair.</summary>
    private const long _runsPerCase = 3;

    /// <summary>Without a limit, a trial can take a hundred times the events. An experiment stops growing at this many.</summary>
    private readonly long _mostEvents = Math.Max(WorkBudget.Events / 10, _mostEventsPerScenario * scenarios);

    private readonly ConcurrentDictionary<Design, TrialSample> _samples = [];

    /// <summary>The causes that each scenario saw under a design, so that limits with the same design need only one run of it.</summary>
    private readonly Dictionary<Design, List<ulong>> _causesSeen = [];

    /// <summary>The config's parameters, with the version's own settings.</summary>
    public SpaceSpecs Specs { get; } = config.Specs.With(configured.Settings);

    private long FirstScenario { get; init; }

    private bool SkipsBestEffort { get; init; } = true;

    private RaisedLimits Raised { get; init; } = new(config, configured, shared, stop);

    public LimitTrials OnFirst(int count) => new(config, configured, Math.Min(count, scenarios), shared, stop) { Raised = Raised };

    /// <summary>As many scenarios again, which follow the config's last.</summary>
    public LimitTrials OnOtherScenarios() => new(config, configured, scenarios, shared, stop) { FirstScenario = config.Count };

    /// <summary>The same scenarios, as if the config had these values.</summary>
    public LimitTrials StartingFrom(List<Move> moves) => new(config, DesignWith(moves), scenarios, shared, stop);

    /// <summary>Best effort promises nothing, so its losses do not rule a change out. If it is the only mode, they are a price.</summary>
    public LimitTrials ForEffects() => config.Durability.Modes is [Durability.BestEffort]
        ? new(config, configured, scenarios, shared, stop) { FirstScenario = FirstScenario, SkipsBestEffort = false }
        : this;

    /// <summary>Fewer scenarios, if these moves make trials very long. It probes up to a twentieth of the scenarios.</summary>
    public LimitTrials AffordableWith(List<Move> moves)
    {
        const int ScenariosPerProbe = 20;
        var trials = TrialsOf(DesignWith(moves));
        var probes = 0;
        var events = 0L;
        while (ScenariosPerProbe * probes < scenarios && ScenariosPerProbe * events < _mostEvents)
        {
            events += trials.Run(probes).Result.Events;
            probes++;
        }

        return OnFirst(ScenariosPerProbe * probes);
    }

    /// <summary>Whether the config is still valid with these moves.</summary>
    public bool Suits(List<Move> moves) => DesignWith(moves).Suits(config.Specs);

    /// <summary>Whether these moves set a retention that leaves no room on the smallest WAL device.</summary>
    public bool FillsDevice(List<Move> moves)
    {
        var deviceBytes = config.Specs.With(DesignWith(moves).Settings).Support(VolumeParameters.WalCapacityBytes).Min;
        return moves.Exists(move => move.Setting == VolumeParameters.RetentionBytes && move.Value >= deviceBytes);
    }

    /// <summary>Whether a move is valid, and above the config's lowest value.</summary>
    public bool IsRaise(Move move) => move.Value > Specs.Support(move.Setting).Min && Suits([move]);

    /// <summary>The valid values to try for a setting, in ascending order.</summary>
    public List<double> ValuesOf(ParameterDefinition setting) =>
        V2Limit.ValuesOf(setting, Specs).FindAll(value => Suits([new(setting, value)]));

    /// <summary>Without moves, this is the config as it is. Each design is simulated only once. Several threads may call this.</summary>
    public TrialSample Simulate(List<Move> moves) => _samples.GetOrAdd(DesignWith(moves), SimulateDesign);

    /// <summary>Compares the design with a limit and without it, in the scenarios that the limit decides.</summary>
    public LimitFinding CompareWithLifted(V2Limit limit)
    {
        var design = configured.With(limit.Setup);
        var (cases, studied) = FindDecided(limit, design);
        if (cases.Count == 0)
        {
            return LimitFinding.FromSamples(limit, studied, StudyPoint.NewSample(0), StudyPoint.NewSample(0));
        }

        var with = StudyPoint.NewSample(cases.Count).Fill(cases.Select(TrialsOf(design).Finish));
        var without = StudyPoint.NewSample(cases.Count).Fill(cases.Select(TrialsOf(design.With(limit.Lift)).Finish));
        var finding = LimitFinding.FromSamples(limit, studied, with, without);
        return finding with { Pairs = SimulatePairs(limit, design, cases) };
    }

    /// <summary>How many scenarios a limit decides once the other settings have these values.</summary>
    public int CountDecided(V2Limit limit, IEnumerable<Move> moves)
    {
        var design = DesignWith(moves.Where(move => move.Setting != limit.Setting));
        return FindDecided(limit, design).Cases.Count;
    }

    /// <summary>A sample for each value of a limit, with the other changes made. The values must ascend.</summary>
    public List<TrialSample> SimulateValues(V2Limit limit, List<double> values, List<Change> otherChanges)
    {
        Design DesignAt(double value) => configured.With([.. otherChanges, new Move(limit.Setting!, value).Change]);

        if (!Raised.MattersOnlyIfMet(limit))
        {
            return values.ConvertAll(value => SimulateDesign(DesignAt(value)));
        }

        var trials = values.ConvertAll(value => TrialsOf(DesignAt(value)));
        var samples = values.ConvertAll(_ => StudyPoint.NewSample(scenarios, SkipsBestEffort));
        for (var scenario = 0; scenario < scenarios; scenario++)
        {
            var trial = trials[0].Finish(scenario);
            samples[0].Add(trial);
            for (var index = 1; index < values.Count; index++)
            {
                if (limit.IsAmong(trial.CausesSeen))
                {
                    trial = trials[index].Finish(scenario);
                }

                samples[index].Add(trial);
            }
        }

        return samples;
    }

    /// <summary>The course of a trial. A limit decides a scenario if lifting it changes this.</summary>
    internal static (bool Recovers, int Rebuilds, int Aborts) CourseOf(in Outcome outcome) =>
        (outcome.Ended == Ending.Completed, outcome.Rebuilds, outcome.Aborts);

    private Design DesignWith(IEnumerable<Move> moves) => configured.With(moves.Select(move => move.Change));

    private VersionTrials TrialsOf(Design design) => shared.ForSingleScenarios(config, design.AsVariant(), stop);

    private IEnumerable<FinishedTrial> AllTrialsOf(Design design) =>
        FirstScenario == 0 ? Raised.First(scenarios, design) : TrialsOf(design).FinishRange(FirstScenario, scenarios);

    private TrialSample SimulateDesign(Design design) => StudyPoint.NewSample(scenarios, SkipsBestEffort).Fill(AllTrialsOf(design));

    /// <summary>The causes that each scenario sees under a design. They are remembered once a caller has read them all.</summary>
    private IEnumerable<ulong> CausesSeenUnder(Design design) => _causesSeen.GetValueOrDefault(design) ?? SimulateCauses(design);

    private IEnumerable<ulong> SimulateCauses(Design design)
    {
        List<ulong> causes = [];
        foreach (var trial in AllTrialsOf(design))
        {
            causes.Add(trial.CausesSeen);
            yield return trial.CausesSeen;
        }

        _causesSeen[design] = causes;
    }

    /// <summary>Whether the config has "auto" or "none" for a number, so that there is nothing to lift.</summary>
    private bool IsUnset(ParameterDefinition setting) => Specs[setting] is AutoSpec || double.IsInfinity(Specs.Support(setting).Min);

    private long MostEventsAfter(int cases) => cases < Sample.Least ? _budgetsForRareLimit * _mostEvents : _mostEvents;

    /// <summary>The scenarios that a limit decides, and how many scenarios were searched for them before the events ran out.</summary>
    private (List<long> Cases, int Studied) FindDecided(V2Limit limit, Design design)
    {
        var lifted = design.With(limit.Lift);
        var isUnset = limit.Setting is not null && IsUnset(limit.Setting);
        if (isUnset || !design.Suits(config.Specs) || !lifted.Suits(config.Specs))
        {
            return ([], scenarios);
        }

        var with = TrialsOf(design);
        var without = TrialsOf(lifted);

        // One side shows whether a scenario meets the limit at all. A full device is noted only by the side that blocks writes.
        var watched = limit == V2Limit.FullDevice ? lifted : design;

        List<long> cases = [];
        var events = 0L;
        foreach (var (scenario, causes) in CausesSeenUnder(watched).Index())
        {
            if (events >= MostEventsAfter(cases.Count))
            {
                return (cases, Studied: scenario);
            }

            if (!limit.IsAmong(causes))
            {
                continue;
            }

            ref readonly var free = ref without.Run(scenario).Result;
            ref readonly var limited = ref with.Finish(scenario).Outcome;
            events += _runsPerCase * free.Events;
            if (CourseOf(in free) != CourseOf(in limited))
            {
                cases.Add(scenario);
            }
        }

        return (cases, Studied: scenarios);
    }

    private TrialPairs SimulatePairs(V2Limit limit, Design design, List<long> cases)
    {
        var noBursts = Change.Tuning("", (WeatherParameters.BurstProbability, new ConstantSpec(0)));
        var with = TrialsOf(design);
        var without = TrialsOf(design.With(limit.Lift));
        var withoutBursts = TrialsOf(design.With(noBursts));
        var logsWith = default(MeanSums);
        var logsWithout = default(MeanSums);
        var stranded = 0;
        var strandedByBursts = 0;
        foreach (var scenario in cases)
        {
            ref readonly var limited = ref with.Finish(scenario).Outcome;
            ref readonly var free = ref without.Run(scenario).Result;
            if (free.Ended != Ending.Completed)
            {
                continue;
            }

            if (limited.Ended != Ending.Completed)
            {
                stranded++;
                ref readonly var calm = ref withoutBursts.Run(scenario).Result;
                strandedByBursts += calm.Ended == Ending.Completed ? 1 : 0;
            }
            else if (free.WorstRecoveryS > 0 && limited.WorstRecoveryS > 0)
            {
                logsWith.Add(DeterministicMath.Log(limited.WorstRecoveryS));
                logsWithout.Add(DeterministicMath.Log(free.WorstRecoveryS));
            }
        }

        return new(stranded, strandedByBursts, logsWith, logsWithout);
    }
}
