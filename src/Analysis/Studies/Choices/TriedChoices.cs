using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Studies;

/// <summary>Simulates each open choice alone, and then all as V2 recommended.</summary>
/// <param name="findings">The sweep.</param>
/// <param name="ofV2">What the report's search finds for V2 without the choices.</param>
/// <param name="lab">Runs the experiments.</param>
internal sealed class TriedChoices(SweepFindings findings, VersionResult ofV2, Lab lab)
{
    private readonly ProtocolVersion _version = ofV2.Version;
    private readonly ProtocolVersion _recommended = RecommendedChanges.MadeBy(ofV2.Version, findings.Config.Protocols);

    /// <summary>Null if V2 needs none of the choices.</summary>
    internal OpenChoices? Run()
    {
        var losses = findings.Safety.InPlaceLosses.FirstOrDefault(loss => loss.Version == _version);
        Change?[] needed =
        [
            StreamingHelps() || FixesCounterexample(RecommendedChanges.Stream, Promise.NotRecovered) ? RecommendedChanges.Stream : null,
            losses is not null ? RecommendedChanges.Beside : null,
            FixesCounterexample(RecommendedChanges.Establish, Promise.NoPrimary) ? RecommendedChanges.Establish : null,
        ];
        if (Array.TrueForAll(needed, choice => choice is null))
        {
            return null;
        }

        var search = InParallel.Begin(SearchRecommended);
        var results = new BothResults(lab.ResultOf(_recommended, findings.First), lab.ResultOf(_recommended, findings.Failovers));
        var streamsAlready = findings.Config.Specs.Streams(_version);
        var streaming = streamsAlready ? null : Design.Of(_version).With(RecommendedChanges.Stream)
            .AsVariant("step_streaming", "streaming step", _version);
        var choices = new OpenChoices(_version, _recommended, [.. needed.OfType<Change>()], search.GetAwaiter().GetResult(), results)
        {
            Losses = losses,
            RareRetries = RetryRareCases(findings, _version, _recommended, lab.Stop),
            WithStreaming = streaming,
        };
        return choices with { IsSound = choices.Search.KeepsAll && IsSoundBeyondSearch(choices) };
    }

    /// <summary>Runs the known examples of a version's rare failures again, under a variant of it.</summary>
    internal static RareRetries RetryRareCases(
        SweepFindings findings, ProtocolVersion version, ProtocolVersion variant, CancellationToken stop)
    {
        var sweep = findings.Config.With([variant]);
        var retries = default(RareRetries);
        foreach (var line in new RareFailures(findings).Lines.Where(line => line.IsRare && line.Version == version))
        {
            var config = line.IsInTest ? SafetyTestConfig.Of(sweep) : sweep;
            var simulator = new BatchSimulator(config, config.CreateSource());
            foreach (var scenario in line.Cases.Examples)
            {
                var failures = new VersionFailures();
                failures.Add(simulator.Simulate(scenario, count: 1, stop), row: 0, ordinal: scenario + 1);

                // Any lost disk leaves too few copies for a while, so that breaks no promise.
                var breaksPromise = Enum.GetValues<RareFailure>().Any(one => one != RareFailure.TooFewCopies && failures[one].Count > 0);
                var hasFailed = breaksPromise || failures[line.Failure].Count > 0;
                retries = new(retries.Tried + 1, retries.Failed + (hasFailed ? 1 : 0), retries.BreaksPromise || breaksPromise);
            }
        }

        return retries;
    }

    private VersionResult SearchRecommended()
    {
        var check = findings.Safety.Check!;
        return check.ResultOf(_recommended) ?? lab.Get(new SequenceStudy(findings.Config, [_recommended], check.Plan.Modes[0])).Versions[0];
    }

    /// <summary>Whether more replicas recover if V2 streams on a link of its own.</summary>
    private bool StreamingHelps()
    {
        if (findings.TotalsOf(_version).CountOf(OutcomeKind.NotRecovered) == 0)
        {
            return false;
        }

        var streaming = lab.ResultOf(Design.Of(_version).With(RecommendedChanges.Stream), findings.First);
        return lab.ResultOf(_version, findings.First).Against(streaming, Measure.NotRecovered).MayBeWorse;
    }

    /// <summary>Simulates V2's counterexample to a promise with one choice. False if V2 has no such counterexample.</summary>
    private bool FixesCounterexample(Change choice, Promise promise) => ofV2.ExampleOf(promise) is { } example
        && SettingFix.Keeps(BrokenBy(example, Design.Of(_version).With(choice)), Promises.Only(promise));

    /// <summary>V2 recommended must also keep its promises in the sample, in its failovers and in V2's listed rare failures.</summary>
    private bool IsSoundBeyondSearch(OpenChoices choices)
    {
        // The search varies the defaults, but not a variant's own settings. So V2's counterexamples run again too.
        var failsLikeV2 = ofV2.Shortest.OfType<Counterexample>().Any(example => BrokenBy(example, Design.Of(_recommended)) != 0);
        var keepsLosses = choices.Losses?.Removed != choices.Losses?.Tried;

        var harmsSample = Measure.OfBrokenData.Append(Measure.NotRecovered).Any(harm => choices.Results.AsSwept[harm] != 0);
        Measure[] inFailovers = [Measure.Lost, Measure.Leaked, Measure.LeftWithoutPrimary];
        var harmsFailovers = inFailovers.Any(harm => choices.Results[harm] > 0);
        return !(failsLikeV2 || keepsLosses || harmsSample || harmsFailovers || choices.RareRetries.BreaksPromise);
    }

    /// <summary>Simulates a counterexample under a changed V2, and returns the set of promises that it breaks.</summary>
    private static int BrokenBy(Counterexample example, Design changed)
    {
        var parameters = example.Space.Parameters;
        foreach (var setting in (ParameterDefinition[])[RecommendedChanges.Stream.Setting, RecommendedChanges.Beside.Setting])
        {
            if (changed.Settings.GetValueOrDefault(setting) is ConstantSpec constant)
            {
                setting.Field!.Value.Set(ref parameters, constant.Value);
            }
        }

        var end = new TrialState();
        changed.AsVariant().Base.Run(new Scenario(in parameters, example.Timeline), Scope.Full, ref end);
        return Promises.BrokenIn(in end);
    }
}
