using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Sampling;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Runs the experiments of a <see cref="LimitStudy"/> on a config's first scenarios. One thread at a time may use it.</summary>
/// <param name="config">Its count is the most scenarios that a curve in doubt may use.</param>
/// <param name="own">The design as the config has it.</param>
/// <param name="scenarios">How many a limit is lifted in.</param>
/// <param name="stop">Cancels the trials.</param>
internal sealed class LimitTrials(SweepConfig config, Design own, int scenarios, CancellationToken stop)
{
    /// <summary>Without a limit, a trial can take a hundred times the events. An experiment stops growing at this many.</summary>
    private readonly long _mostEvents = Math.Max(WorkBudget.Events / 10, 500L * scenarios);

    private readonly Dictionary<(ParameterDefinition, Design), ValueCurve> _curves = [];
    private readonly Dictionary<Design, List<ulong>> _causesSeen = [];

    public SpaceSpecs Specs { get; } = config.Specs.With(own.Settings);

    /// <summary>How many scenarios a curve starts with.</summary>
    public int FirstCount { get; } = Math.Min(scenarios, Math.Max(5_000, scenarios / 4));

    public bool Suits(IEnumerable<Move> moves) => With(moves).Suits(config.Specs);

    public StudyPoint Run(IEnumerable<Move> moves, int count, long first = 0) =>
        StudyPoint.Of(StudyPoint.NewSample(count).Fill(TrialsOf(With(moves)), first));

    /// <summary>The design with a limit and without it, in the scenarios that it decides.</summary>
    public LimitFinding Lift(V2Limit limit)
    {
        var design = own.With(limit.Setup);
        var (cases, studied) = Decided(limit, design, scenarios);
        TrialSample SampleOf(Design side) =>
            cases.Count == 0 ? StudyPoint.NewSample(0) : StudyPoint.NewSample(cases.Count).Fill(TrialsOf(side), cases);
        var (with, without) = (SampleOf(design), SampleOf(design.With(limit.Lift)));
        return LimitFinding.Of(limit, studied, with, without) with { Pairs = cases.Count == 0 ? default : Pair(limit, design, cases) };
    }

    public int CountDecided(V2Limit limit, IEnumerable<Move> others) => Decided(limit, With(others), FirstCount).Cases.Count;

    /// <summary>While the advice is in doubt, it starts again with four times the scenarios.</summary>
    public ValueCurve CurveOf(V2Limit limit, List<Move> others)
    {
        var (setting, design) = (limit.Setting!, With(others));
        if (!_curves.TryGetValue((setting, design), out var curve))
        {
            var specs = config.Specs.With(design.Settings);
            var (least, most) = specs.Support(setting);
            var values = V2Limit.ValuesOf(setting, specs)
                .FindAll(value => value == least || value == most || Suits([.. others, new(setting, value)]));
            for (var count = FirstCount; curve is null; count = (int)Math.Min(config.Count, 4L * count))
            {
                var (samples, events) = SamplesOf(limit, design, values, count);
                var found = ValueCurve.Of(setting, (least, most), others, values, samples);
                curve = found.IsInDoubt && count < config.Count && events < _mostEvents ? null : found;
            }
        }

        _curves[(setting, design)] = curve;
        return curve;
    }

    /// <summary>The decisions in a trial.</summary>
    internal static (bool, int, int) CourseOf(in Outcome outcome) => (outcome.Ended == Ending.Completed, outcome.Rebuilds, outcome.Aborts);

    private Design With(IEnumerable<Move> moves) => own.With(moves.Select(move => move.Change));

    private VersionTrials TrialsOf(Design design) => new(config, design.AsVariant(), stop);

    private (List<TrialSample> Samples, long Events) SamplesOf(V2Limit limit, Design design, List<double> values, int count)
    {
        var trials = values.ConvertAll(value => TrialsOf(design.With(new Move(limit.Setting!, value).Change)));
        var (samples, events) = (values.ConvertAll(_ => StudyPoint.NewSample(count, skipsBestEffort: true)), 0L);

        // A trial that does not meet a limit is the same with any higher one, unless that keeps more WAL or moves another setting.
        var canReuse = limit != V2Limit.Retention
            && !ParameterSpace.All.Any(one => (Specs[one] as RelativeSpec)?.BaseParameter == limit.Setting);
        for (var scenario = 0; scenario < count; scenario++)
        {
            ref readonly var trial = ref trials[0].Run(scenario);
            for (var at = 0; at < values.Count; at++)
            {
                if (at > 0 && (!canReuse || limit.IsAmong(trial.CausesSeen)))
                {
                    trial = ref trials[at].Run(scenario);
                    events += trial.Result.Events;
                }

                samples[at].Add(in trial);
            }
        }

        return (samples, events);
    }

    private (List<long> Cases, int Studied) Decided(V2Limit limit, Design design, int most)
    {
        var lifted = design.With(limit.Lift);
        var isUnset = limit.Setting is { } setting && (Specs[setting] is AutoSpec || double.IsInfinity(Specs.Support(setting).Min));
        if (isUnset || !design.Suits(config.Specs) || !lifted.Suits(config.Specs))
        {
            return ([], most);
        }

        // Only the side that blocks writes notes a full device.
        var (with, without) = (TrialsOf(design), TrialsOf(lifted));
        var (watched, watcher) = limit == V2Limit.FullDevice ? (lifted, without) : (design, with);
        _causesSeen.TryAdd(watched, []);
        var (seen, cases, scenario) = (_causesSeen[watched], new List<long>(), 0);
        for (var events = 0L; scenario < most && events < _mostEvents * (cases.Count < Sample.Least ? 10 : 1); scenario++)
        {
            if (scenario == seen.Count)
            {
                seen.Add(watcher.Run(scenario).CausesSeen);
            }

            if (limit.IsAmong(seen[scenario]))
            {
                ref readonly var free = ref without.Run(scenario).Result;
                events += 3L * free.Events;
                if (CourseOf(in free) != CourseOf(in with.Run(scenario).Result))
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
                byBursts += calm.Run(scenario).Result.Ended == Ending.Completed ? 1 : 0;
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
