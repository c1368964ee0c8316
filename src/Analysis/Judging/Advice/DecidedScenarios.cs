using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Sampling;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>Compares a design with a limit and without it, in the scenarios that the limit decides.</summary>
internal sealed class DecidedScenarios(Tuning tuning)
{
    /// <summary>The search gets a third of an experiment's events, and ten times that while it has found only a few scenarios.</summary>
    private const int _partsOfBudget = 3, _budgetsForRareLimit = 10;

    private static readonly Change _noBursts = Change.Tuning("", (WeatherParameters.BurstProbability, new ConstantSpec(0)));

    /// <summary>The causes that each scenario saw under a design, so that limits with the same design need only one run of it.</summary>
    private readonly Dictionary<Design, List<ulong>> _causesSeen = [];

    private readonly SweepConfig _config = tuning.Scenarios.Config;

    /// <summary>The course of a trial. A limit decides a scenario if lifting it changes this.</summary>
    public static (bool Recovers, int Rebuilds, int Aborts) CourseOf(in Outcome outcome) =>
        (outcome.Ended == Ending.Completed, outcome.Rebuilds, outcome.Aborts);

    public LimitFinding Compare(V2Limit limit)
    {
        var design = tuning.Configured.With(limit.Setup);
        var experiment = Tuning.ExperimentOn(tuning.Scenarios with { SkipsBestEffort = false }, design);
        TrialTally? with = null, without = null;
        VersionTrials? withoutBursts = null;
        MeanSums logsWith = default, logsWithout = default;
        int stranded = 0, strandedByBursts = 0;
        void Add(long scenario, FinishedTrial limited, FinishedTrial free)
        {
            (with ??= new(experiment)).Add(limited);
            (without ??= new(experiment)).Add(free);
            if (free.StrandedBy is null && limited.StrandedBy is not null)
            {
                withoutBursts ??= TrialsOf(design.With(_noBursts));
                stranded++;
                strandedByBursts += withoutBursts.Finish(scenario).StrandedBy is null ? 1 : 0;
            }
            else if (free.StrandedBy is null && free.Outcome.WorstRecoveryS > 0 && limited.Outcome.WorstRecoveryS > 0)
            {
                logsWith.Add(DeterministicMath.Log(limited.Outcome.WorstRecoveryS));
                logsWithout.Add(DeterministicMath.Log(free.Outcome.WorstRecoveryS));
            }
        }

        var (_, studied) = Search(limit, design, Add);
        var none = ExperimentResult.Empty;
        var finding = LimitFinding.Judge(limit, studied, with?.Finish() ?? none, without?.Finish() ?? none);
        return finding with { Pairs = new(stranded, strandedByBursts, logsWith, logsWithout) };
    }

    /// <summary>How many scenarios a limit decides once the other settings have these values.</summary>
    public int Count(V2Limit limit, IEnumerable<SettingChange> changes) =>
        Search(limit, tuning.DesignWith(changes.Where(change => change.Setting != limit.Setting)), found: null).Decided;

    /// <summary>Passes on each decided scenario, with its trials with and without the limit. It stops when the events run out.</summary>
    private (int Decided, int Studied) Search(V2Limit limit, Design design, Action<long, FinishedTrial, FinishedTrial>? found)
    {
        var lifted = design.With(limit.Lift);
        var isUnset = limit.Setting is not null && IsUnset(limit.Setting);
        if (isUnset || !design.Suits(_config.Specs) || !lifted.Suits(_config.Specs))
        {
            return (0, tuning.Scenarios.Count);
        }

        var with = TrialsOf(design);
        var without = TrialsOf(lifted);

        // One side shows whether a scenario meets the limit at all. A full device is noted only by the side that blocks writes.
        var watched = limit == V2Limit.FullDevice ? lifted : design;
        var decided = 0;
        var events = 0L;
        foreach (var (scenario, causes) in (_causesSeen.GetValueOrDefault(watched) ?? SimulateCauses(watched)).Index())
        {
            if (_partsOfBudget * events >= (decided < Sample.Least ? _budgetsForRareLimit : 1) * tuning.MostEvents)
            {
                return (decided, Studied: scenario);
            }

            if (limit.IsAmong(causes))
            {
                var (limited, free) = (with.Finish(scenario), without.Finish(scenario));
                events += free.Outcome.Events;
                if (CourseOf(in free.Outcome) != CourseOf(in limited.Outcome))
                {
                    decided++;
                    found?.Invoke(scenario, limited, free);
                }
            }
        }

        return (decided, tuning.Scenarios.Count);
    }

    /// <summary>The causes are remembered once a caller has read them all.</summary>
    private IEnumerable<ulong> SimulateCauses(Design design)
    {
        List<ulong> causes = [];
        foreach (var trial in tuning.Runner.Shortcut!(tuning.Scenarios.Count, design))
        {
            causes.Add(trial.CausesSeen);
            yield return trial.CausesSeen;
        }

        _causesSeen[design] = causes;
    }

    private VersionTrials TrialsOf(Design design) =>
        tuning.Runner.Saved.Shared.ForSingleScenarios(_config, design.AsVariant(), tuning.Runner.Stop);

    /// <summary>Whether the config has "auto" or "none" for a number, so that there is nothing to lift.</summary>
    private bool IsUnset(ParameterDefinition setting) =>
        tuning.Specs[setting] is AutoSpec || double.IsInfinity(tuning.Specs.Support(setting).Min);
}
