using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// Which part of a version's unrecovered trials a limit of the simulator cut off. That is no failure of the protocol. Saved counts do not
/// say how a trial ended, so the first scenarios run again.
/// </summary>
/// <param name="ByEvents">The part that used up its events.</param>
/// <param name="ByHorizon">The part that recovers once the horizon is lifted.</param>
internal readonly record struct CutOffTrials(double ByEvents, double ByHorizon)
{
    /// <summary>The least share of all scenarios that is worth a remark, as for any other share.</summary>
    internal const double LeastShare = 0.001;

    /// <summary>The share of all scenarios from which they can move a median, and "none lost" says nothing.</summary>
    internal const double ManyShare = 0.05;

    /// <summary>Enough unrecovered trials to know their parts to within five points. Each can take a millisecond.</summary>
    private const int _mostFailures = 400;

    /// <summary>Ten years, the longest horizon that a config allows.</summary>
    private const double _liftedHorizonS = 3650 * 86_400.0;

    /// <summary>The most frequent end of the unrecovered trials; null if none was seen.</summary>
    internal Stranding? Usual { get; private init; }

    /// <summary>The part that stops writes for long only after the horizon. An endless replay can take days to fill a device.</summary>
    internal double StopsLater { get; private init; }

    internal double All => ByEvents + ByHorizon;

    /// <summary>The setting that cut off more.</summary>
    internal string Key => (ByEvents >= ByHorizon ? RecoveryParameters.EventBudget : RecoveryParameters.Horizon).Key;

    /// <summary>Whether they are worth a remark, if this share of all trials did not recover.</summary>
    internal bool Matter(double notRecovered) => All >= 0.1 && All * notRecovered >= LeastShare;

    /// <summary>Looks at the sweep's first scenarios. It finds nothing for a version that this program cannot simulate.</summary>
    internal static CutOffTrials Of(SweepConfig config, ProtocolVersion version, long scenarios, Lab lab)
    {
        var first = new ScenarioSet(config, (int)Math.Min(scenarios, WorkBudget.Scenarios));
        return config.CanRepeat(version) ? lab.Get(new Retrial(first, version)) : default;
    }

    private static CutOffTrials Simulate(VersionTrials trials, int most)
    {
        var (failures, byEvents, byHorizon, events) = (new List<Stranding>(), 0.0, 0.0, 0L);
        var stopsLater = 0.0;
        for (var index = 0; index < most && failures.Count < _mostFailures && events < WorkBudget.Events; index++)
        {
            ref readonly var trial = ref trials.Run(index);
            var ended = trial.Result.Ended;
            events += trial.Result.Events;
            if (ended == Ending.Completed)
            {
                continue;
            }

            var (stranding, needsTime) = (FinishedTrial.StrandingOf(in trial), false);
            if (ended is Ending.Stalled or Ending.Degraded or Ending.Unavailable)
            {
                var hasStopped = FinishedTrial.StopsLong(in trial.Result);
                trials.Drawn.Parameters.HorizonS = Math.Max(trials.Parameters.HorizonS, _liftedHorizonS);
                ref readonly var longer = ref trials.RunDrawn().Result;
                events += longer.Events;
                needsTime = longer.Ended == Ending.Completed;
                stopsLater += !hasStopped && FinishedTrial.StopsLong(in longer) ? 1 : 0;
            }

            failures.Add(needsTime ? Stranding.CutOff : stranding);
            byEvents += ended == Ending.EventBudget ? 1 : 0;
            byHorizon += needsTime ? 1 : 0;
        }

        return failures.Count == 0 ? default : new(byEvents / failures.Count, byHorizon / failures.Count)
        {
            Usual = failures.CountBy(one => one).MaxBy(same => same.Value).Key,
            StopsLater = stopsLater / failures.Count,
        };
    }

    private sealed record Retrial(ScenarioSet Scenarios, ProtocolVersion Version) : ISavedStudy<CutOffTrials>
    {
        public string Name => "the unrecovered replicas";

        public JsonTypeInfo Format => FindingFormats.Default.CutOffTrials;

        public CutOffTrials Run(Lab lab) => Simulate(lab.TrialsOf(Scenarios.Config, Version), Scenarios.Count);
    }
}

/// <summary>Finds each version's <see cref="CutOffTrials"/>. It simulates nothing if too few trials are unrecovered to matter.</summary>
internal sealed record CutOffStudy(SweepFindings Findings) : IStudy<Dictionary<ProtocolVersion, CutOffTrials>>
{
    public Dictionary<ProtocolVersion, CutOffTrials> Run(Lab lab)
    {
        CutOffTrials CutOffUnder(ProtocolVersion version)
        {
            var totals = Findings.TotalsOf(version);
            var hasFewFailures = totals.CountOf(OutcomeKind.NotRecovered) < CutOffTrials.LeastShare * totals.TrialCount;
            return hasFewFailures ? default : CutOffTrials.Of(Findings.Config, version, totals.TrialCount, lab);
        }

        return Findings.Versions.ToDictionary(version => version, CutOffUnder);
    }
}
