using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>Simulates the choices that V2's design leaves open: each one alone, and then all four as V2 recommended.</summary>
internal sealed class OpenChoices
{
    /// <summary>A design runs in the same scenarios as the steps, but in at least this many if the study has them.</summary>
    private const int _leastScenarios = 10_000;

    private const int _mostScenariosForPause = 2_000;

    private readonly SweepFindings _findings;
    private readonly LimitStudy _study;

    /// <summary>What the report's search finds for V2 without the choices.</summary>
    private readonly VersionResult _searchWithoutChoices;

    private OpenChoices(SweepFindings findings, LimitStudy study, CheckResult check, VersionResult searchWithoutChoices)
    {
        _findings = findings;
        _study = study;
        _searchWithoutChoices = searchWithoutChoices;
        Losses = findings.Safety.InPlaceLosses.FirstOrDefault(loss => loss.Version == Version);
        StreamRecoversMore = TryOutStream();
        Needed = FindNeeded();
        if (Needed.Count == 0)
        {
            return;
        }

        var chosen = Recommended;
        var plan = CheckPlan.OfReport(findings.Config, [chosen], check.Plan.Modes[0]);
        VersionResult RunSearch() =>
            check.ResultOf(chosen) ?? SafetyCase.Ask(findings.Config, plan, findings.Extra.Saved, findings.Extra.Stop).Versions[0];

        // The rest of the report waits for the search and for the failovers, so both run at once. Their results are saved.
        Func<object>[] slowParts = [RunSearch, () => findings.FirstTrials.WithFailingPrimary(chosen)];
        InParallel.Map(slowParts, simulate => simulate());

        Search = RunSearch();
        if (Search.KeepsAll)
        {
            IsSound = ConfirmSoundness(chosen);
        }
    }

    internal ProtocolVersion Version => _study.Version;

    /// <summary>The choices that each remove a harm that the report found.</summary>
    internal List<Change> Needed { get; }

    /// <summary>Null unless rebuilding beside the old data prevents a loss.</summary>
    internal InPlaceLoss? Losses { get; }

    internal bool StreamRecoversMore { get; }

    /// <summary>What the report's search finds with all four choices.</summary>
    internal VersionResult? Search { get; }

    /// <summary>Whether V2 then keeps all five promises, in the search, the first scenarios and V2's rare cases.</summary>
    internal bool IsSound { get; }

    internal ProtocolVersion Recommended => FourChoices.MadeBy(Version, _findings.Config.Protocols);

    /// <summary>V2 with only the choices that it needs, as released files have it.</summary>
    internal Variant WithNeeded => VariantWith([.. Needed]);

    /// <summary>V2 with only the choice to stream. Null if it streams already.</summary>
    internal Variant? WithStreaming
    {
        get
        {
            var leastTail = _study.Config.Specs.For(Version).Support(RecoveryParameters.RebuildTail).Min;
            var streamsAlready = leastTail >= (double)RebuildTail.Streamed || Version.Rules is { CopiesLive: true };
            var design = Design.Of(Version).With(SharesLink ? FourChoices.LiveCopy : FourChoices.Stream);
            return streamsAlready ? null : design.AsVariant("step_streaming", "streaming step", Version);
        }
    }

    internal bool SharesLink => _study.Config.Specs.For(Version).Support(RecoveryParameters.RebuildTail).Max == (double)RebuildTail.Shared;

    /// <summary>V2's rare failures, simulated again under V2 recommended.</summary>
    internal RareRetries RareRetries => new RareFailures(_findings).Retry(Version, Recommended);

    private int UsualScenarios => Math.Max((int)_findings.FirstTrials.Sweep.Count, Math.Min(_study.Scenarios, _leastScenarios));

    /// <summary>Null unless the sweep has V2, and that needs at least one of the choices.</summary>
    internal static OpenChoices? Simulate(SweepFindings findings)
    {
        var study = findings.LimitStudy;
        if (study is null || study.Findings.Count == 0)
        {
            return null;
        }

        var check = findings.Safety.Check;
        if (check?.ResultOf(study.Version) is not { } searchWithoutChoices)
        {
            return null;
        }

        var choices = new OpenChoices(findings, study, check, searchWithoutChoices);
        return choices.Needed.Count > 0 ? choices : null;
    }

    private Variant VariantWith(params Change[] changes) =>
        Design.Of(Version).With(changes).AsVariant("v2_with_choices", "V2 with these choices", Version);

    /// <summary>V2 with some changes, in the sweep's first scenarios.</summary>
    internal StudyPoint Run(params Change[] changes) => Run(Version, changes);

    internal StudyPoint Run(ProtocolVersion version, params Change[] changes) => RunFirst(UsualScenarios, Design.Of(version).With(changes));

    private StudyPoint RunFirst(int count, Design design)
    {
        var result = _findings.FirstTrials.OnFirst(count, _study.Config, design);
        return new(At: 0, count, [.. StudyPoint.Measures.Select(result.Estimate)]);
    }

    /// <summary>V2 with some changes, in scenarios in which a primary can fail. Empty if none can run.</summary>
    internal DesignResult RunFailovers(params Change[] changes)
    {
        var test = _findings.SafetyTest;
        if (test is { Obstacle: not null })
        {
            return DesignResult.Empty;
        }

        var config = test?.Config ?? _study.Config;
        var count = Math.Min(_study.Scenarios, _mostScenariosForPause);
        return _findings.FirstTrials.OnFirst(count, config, Design.Of(Version).With(changes));
    }

    /// <summary>Simulates V2 with and without streaming, and says whether more replicas recover with it.</summary>
    private bool TryOutStream()
    {
        if (_findings.TotalsOf(Version).CountOf(Fate.NotRecovered) == 0)
        {
            return false;
        }

        var withoutStream = Run();
        var withStream = Run(FourChoices.Stream);
        return withoutStream.IsWorseThan(withStream, Measure.NotRecovered);
    }

    private List<Change> FindNeeded()
    {
        List<Change> needed = [];
        var needsStream = StreamRecoversMore;
        if (!needsStream)
        {
            needsStream = FixesCounterexample(FourChoices.Stream, Promise.NotRecovered);
        }

        if (needsStream)
        {
            needed.Add(FourChoices.Stream);
        }

        if (Losses is not null)
        {
            needed.Add(FourChoices.Beside);
        }

        var needsEstablish = FixesCounterexample(FourChoices.Establish, Promise.NoPrimary);
        if (needsEstablish)
        {
            needed.Add(FourChoices.Establish);
        }

        return needed;
    }

    /// <summary>Simulates V2's counterexample to a promise with one choice. False if V2 has no such counterexample.</summary>
    private bool FixesCounterexample(Change choice, Promise promise)
    {
        if (_searchWithoutChoices.ExampleOf(promise) is not { } example)
        {
            return false;
        }

        var broken = BrokenBy(example, VariantWith(choice));
        return SettingFix.Keeps(broken, Promises.Only(promise));
    }

    /// <summary>Simulates what the search does not cover, and stops at the first harm.</summary>
    private bool ConfirmSoundness(ProtocolVersion chosen)
    {
        // The search varies the defaults, but not a variant's own settings. So V2's counterexamples run again too.
        foreach (var example in _searchWithoutChoices.Shortest.OfType<Counterexample>())
        {
            var broken = BrokenBy(example, chosen);
            if (broken != 0)
            {
                return false;
            }
        }

        if (Losses is not null && Losses.Removed != Losses.Tried)
        {
            return false;
        }

        var sample = RunFirst(Math.Max(UsualScenarios, _study.Scenarios / 2), Design.Of(chosen));
        var harms = StudyPoint.OfSafety.Append(Measure.NotRecovered);
        if (harms.Any(harm => sample[harm] != 0))
        {
            return false;
        }

        var failovers = _findings.FirstTrials.WithFailingPrimary(chosen);
        if (failovers[StepMeasures.Lost] > 0 || failovers[Measure.Leaked] > 0 || failovers[StepMeasures.LeftWithoutPrimary] > 0)
        {
            return false;
        }

        var retries = RareRetries;
        return !retries.BreaksPromise;
    }

    /// <summary>Simulates a counterexample under a changed V2, and returns the set of promises that it breaks.</summary>
    private static int BrokenBy(Counterexample example, ProtocolVersion changed)
    {
        var parameters = example.Space.Parameters;
        Change[] choices = [FourChoices.Stream, FourChoices.Beside];
        foreach (var choice in choices)
        {
            foreach (var (setting, spec) in choice.Settings)
            {
                var isChosen = spec.Equals(Design.Of(changed).Settings.GetValueOrDefault(setting));
                if (isChosen)
                {
                    setting.Field!.Value.Set(ref parameters, ((ConstantSpec)spec).Value);
                }
            }
        }

        var end = new TrialState();
        changed.Base.Run(new Scenario(in parameters, example.Timeline), Scope.Full, ref end);
        return Promises.BrokenIn(in end);
    }
}
