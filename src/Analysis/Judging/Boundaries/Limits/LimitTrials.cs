using System.Collections.Concurrent;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Sampling;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Runs the experiments of a <see cref="LimitStudy"/>: a config's own design with changes, on consecutive scenarios.</summary>
internal sealed class LimitTrials(SweepConfig config, Design own, int scenarios, CancellationToken stop)
{
    /// <summary>Without a limit, a trial can take a hundred times the events. An experiment stops growing at this many.</summary>
    private readonly long _mostEvents = Math.Max(WorkBudget.Events / 10, 500L * scenarios);

    private readonly ConcurrentDictionary<Design, TrialSample> _samples = [];
    private readonly Dictionary<Design, List<ulong>> _causesSeen = [];

    public SpaceSpecs Specs { get; } = config.Specs.With(own.Settings);

    private long First { get; init; }

    public LimitTrials OnFirst(int count) => new(config, own, Math.Min(count, scenarios), stop);

    public LimitTrials OnOtherScenarios() => new(config, own, scenarios, stop) { First = config.Count };

    /// <summary>Fewer scenarios, if these moves make trials very long. A twentieth of the scenarios shows that.</summary>
    public LimitTrials AffordableWith(List<Move> moves)
    {
        const int ScenariosPerProbe = 20;
        var (trials, probes) = (TrialsOf(With(moves)), 0);
        for (var events = 0L; ScenariosPerProbe * probes < scenarios && ScenariosPerProbe * events < _mostEvents; probes++)
        {
            events += trials.Run(probes).Result.Events;
        }

        return OnFirst(ScenariosPerProbe * probes);
    }

    public bool Suits(List<Move> moves) => With(moves).Suits(config.Specs);

    public bool IsRaise(Move move) => move.Value > Specs.Support(move.Setting).Min && Suits([move]);

    public List<double> ValuesOf(ParameterDefinition setting) =>
        V2Limit.ValuesOf(setting, Specs).FindAll(value => Suits([new(setting, value)]));

    /// <summary>Each design is simulated only once. Several threads may call this.</summary>
    public TrialSample Simulate(List<Move> moves) =>
        _samples.GetOrAdd(With(moves), design => StudyPoint.NewSample(scenarios, skipsBestEffort: true).Fill(TrialsOf(design), First));

    /// <summary>The design with a limit and without it, in the scenarios that it decides.</summary>
    public LimitFinding Lift(V2Limit limit)
    {
        var design = own.With(limit.Setup);
        var (cases, studied) = Decided(limit, design);
        TrialSample SampleOf(Design side) =>
            cases.Count == 0 ? StudyPoint.NewSample(0) : StudyPoint.NewSample(cases.Count).Fill(TrialsOf(side), cases);
        var (with, without) = (SampleOf(design), SampleOf(design.With(limit.Lift)));
        return LimitFinding.Of(limit, studied, with, without) with { Pairs = cases.Count == 0 ? default : Pair(limit, design, cases) };
    }

    /// <summary>How many scenarios a limit decides once the other settings have these values.</summary>
    public int CountDecided(V2Limit limit, IEnumerable<Move> moves) =>
        Decided(limit, With(moves.Where(move => move.Setting != limit.Setting))).Cases.Count;

    public List<TrialSample> SimulateValues(V2Limit limit, List<double> values, IEnumerable<Change> others)
    {
        var trials = values.ConvertAll(value => TrialsOf(own.With([.. others, new Move(limit.Setting!, value).Change])));
        var samples = values.ConvertAll(_ => StudyPoint.NewSample(scenarios, skipsBestEffort: true));

        // A trial that does not meet a limit is the same with any higher one, unless that keeps more WAL or moves another setting.
        var canReuse = limit != V2Limit.Retention
            && !ParameterSpace.All.Any(one => (Specs[one] as RelativeSpec)?.BaseParameter == limit.Setting);
        for (var scenario = 0; scenario < scenarios; scenario++)
        {
            ref readonly var trial = ref trials[0].Run(scenario);
            for (var at = 0; at < values.Count; at++)
            {
                if (at > 0 && (!canReuse || limit.IsAmong(trial.CausesSeen)))
                {
                    trial = ref trials[at].Run(scenario);
                }

                samples[at].Add(in trial);
            }
        }

        return samples;
    }

    /// <summary>The decisions in a trial.</summary>
    internal static (bool, int, int) CourseOf(in Outcome outcome) => (outcome.Ended == Ending.Completed, outcome.Rebuilds, outcome.Aborts);

    private Design With(IEnumerable<Move> moves) => own.With(moves.Select(move => move.Change));

    private VersionTrials TrialsOf(Design design) => new(config, design.AsVariant(), stop);

    private (List<long> Cases, int Studied) Decided(V2Limit limit, Design design)
    {
        var lifted = design.With(limit.Lift);
        var isUnset = limit.Setting is { } setting && (Specs[setting] is AutoSpec || double.IsInfinity(Specs.Support(setting).Min));
        if (isUnset || !design.Suits(config.Specs) || !lifted.Suits(config.Specs))
        {
            return ([], scenarios);
        }

        // Only the side that blocks writes notes a full device.
        var (with, without) = (TrialsOf(design), TrialsOf(lifted));
        var (watched, watcher) = limit == V2Limit.FullDevice ? (lifted, without) : (design, with);
        _causesSeen.TryAdd(watched, []);
        var (seen, cases, scenario) = (_causesSeen[watched], new List<long>(), 0);
        for (var events = 0L; scenario < scenarios && events < _mostEvents * (cases.Count < Sample.Least ? 10 : 1); scenario++)
        {
            if (scenario == seen.Count)
            {
                seen.Add(watcher.Run(scenario).CausesSeen);
            }

            if (limit.IsAmong(seen[scenario]))
            {
                ref readonly var free = ref without.Run(scenario).Result;
                events += 3L * free.Events;
                ref readonly var limited = ref with.Run(scenario).Result;
                if (CourseOf(in free) != CourseOf(in limited))
                {
                    cases.Add(scenario);
                }
            }
        }

        return (cases, scenario);
    }

    private TrialPairs Pair(V2Limit limit, Design design, List<long> cases)
    {
        var noBursts = Change.Tuning("", (WeatherParameters.BurstProbability, new ConstantSpec(0)));
        var (with, without, calm) = (TrialsOf(design), TrialsOf(design.With(limit.Lift)), TrialsOf(design.With(noBursts)));
        var (logsWith, logsWithout, stranded, byBursts) = (default(MeanSums), default(MeanSums), 0, 0);
        foreach (var scenario in cases)
        {
            var (limited, free) = (with.Run(scenario).Result, without.Run(scenario).Result);
            if (free.Ended == Ending.Completed && limited.Ended != Ending.Completed)
            {
                stranded++;
                var withoutBursts = calm.Run(scenario).Result;
                byBursts += withoutBursts.Ended == Ending.Completed ? 1 : 0;
            }
            else if (free is { Ended: Ending.Completed, WorstRecoveryS: > 0 } && limited.WorstRecoveryS > 0)
            {
                logsWith.Add(DeterministicMath.Log(limited.WorstRecoveryS));
                logsWithout.Add(DeterministicMath.Log(free.WorstRecoveryS));
            }
        }

        return new(stranded, byBursts, logsWith, logsWithout);
    }
}
