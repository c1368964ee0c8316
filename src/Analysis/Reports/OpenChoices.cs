using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>Simulates three choices that V2's design leaves open: each one alone, and then all that V2 needs in a sweep.</summary>
internal sealed class OpenChoices
{
    private readonly SweepFindings _findings;
    private readonly LimitStudy _study;

    private OpenChoices(SweepFindings findings, LimitStudy study, CheckResult check, VersionResult own)
    {
        (_findings, _study) = (findings, study);
        bool Fixes(Change change, Promise promise) => own.ExampleOf(promise) is { } example && VariantWith(change) is var changed
            && SettingFix.Keeps(BrokenBy(example, changed), Promises.Only(promise));
        Losses = findings.Safety.InPlaceLosses.FirstOrDefault(one => one.Version == Version);
        StreamRecoversMore = findings.TotalsOf(Version).CountOf(Fate.NotRecovered) > 0
            && Run().IsWorseThan(Run(ThreeChoices.Stream), Measure.NotRecovered);
        Change?[] needed =
        [
            StreamRecoversMore || Fixes(ThreeChoices.Stream, Promise.NotRecovered) ? ThreeChoices.Stream : null,
            Losses is null ? null : ThreeChoices.Beside,
            Fixes(ThreeChoices.Establish, Promise.NoPrimary) ? ThreeChoices.Establish : null,
        ];
        Needed = [.. needed.OfType<Change>()];
        if (Needed.Count > 0)
        {
            // The search varies the defaults, but not a variant's own settings. V2's counterexamples run again too.
            var chosen = Chosen;
            var plan = CheckPlan.OfReport(findings.Config, [chosen], check.Plan.Modes[0]);
            Search = SafetyCase.Ask(findings.Config, plan, findings.Extra.Saved, findings.Extra.Stop).Versions[0];
            IsSound = Search.KeepsAll && own.Shortest.OfType<Counterexample>().All(example => BrokenBy(example, chosen) == 0)
                && (Losses is null || Losses.Removed == Losses.Tried)
                && IsSampleUnharmed() && !IsHarmedInFailovers(chosen) && !RareRetries.BreaksPromise;
        }

        bool IsSampleUnharmed()
        {
            var sample = Run([.. Needed]);
            return StudyPoint.OfSafety.Append(Measure.NotRecovered).All(harm => sample[harm] == 0);
        }
    }

    internal ProtocolVersion Version => _study.Version;

    /// <summary>The choices that each remove a harm that the report found.</summary>
    internal List<Change> Needed { get; }

    /// <summary>Null unless rebuilding beside the old data prevents a loss.</summary>
    internal InPlaceLoss? Losses { get; }

    internal bool StreamRecoversMore { get; }

    /// <summary>What the report's search finds with all those choices.</summary>
    internal VersionResult? Search { get; }

    /// <summary>Whether V2 then keeps all five promises, in the search, the first scenarios and V2's rare cases.</summary>
    internal bool IsSound { get; }

    /// <summary>V2 with the choices that it needs.</summary>
    internal Variant Chosen => VariantWith([.. Needed]);

    /// <summary>V2's rare failures, simulated again with those choices.</summary>
    internal RareRetries RareRetries => new RareFailures(_findings).Retry(Version, Chosen);

    /// <summary>Such as "three more choices".</summary>
    internal string HowMany => Counted("more");

    internal string Counted(string adjective) =>
        Needed.Count switch { 1 => $"one {adjective} choice", 2 => $"two {adjective} choices", _ => $"three {adjective} choices" };

    /// <summary>Null unless the sweep has V2, and that needs at least one of the choices.</summary>
    internal static OpenChoices? Of(SweepFindings findings) =>
        findings is { Limits: { Limits.Count: > 0 } study, Safety.Check: { } check } && check.ResultOf(study.Version) is { } own
            && new OpenChoices(findings, study, check, own) is { Needed.Count: > 0 } choices ? choices : null;

    internal Variant VariantWith(params Change[] changes) =>
        Design.Of(Version).With(changes).AsVariant("v2_with_choices", "V2 with these choices", Version);

    /// <summary>V2 with some changes, in the sweep's first scenarios.</summary>
    internal StudyPoint Run(params Change[] changes) => Run(Version, changes);

    internal StudyPoint Run(ProtocolVersion version, params Change[] changes) =>
        Run(_study.Config, Design.Of(version).With(changes), Math.Min(_study.Scenarios, Math.Max(10_000, _study.Scenarios / 2)));

    /// <summary>The mean time without writes if the primary fails; NaN if no such scenario can run.</summary>
    internal double PauseS(params Change[] changes) => _findings.SafetyTest is { Obstacle: not null } ? double.NaN
        : Run(_findings.SafetyTest?.Config ?? _study.Config, Design.Of(Version).With(changes),
            Math.Min(_study.Scenarios, 2_000))[Measure.WithoutWrites];

    private bool IsHarmedInFailovers(Variant version)
    {
        var result = _findings.FirstTrials.WithFailingPrimary(version);
        return result[StepMeasures.Lost] > 0 || result[Measure.Leaked] > 0 || result[StepMeasures.LeftWithoutPrimary] > 0;
    }

    private static int BrokenBy(Counterexample example, Variant changed)
    {
        var (parameters, end) = (example.Space.Parameters, new TrialState());
        foreach (var (setting, spec) in ThreeChoices.Stream.Settings.Concat(ThreeChoices.Beside.Settings).Intersect(changed.Settings))
        {
            setting.Field!.Value.Set(ref parameters, ((ConstantSpec)spec).Value);
        }

        changed.Base.Run(new Scenario(in parameters, example.Timeline), Scope.Full, ref end);
        return Promises.BrokenIn(in end);
    }

    private StudyPoint Run(SweepConfig config, Design design, int count)
    {
        var result = _findings.FirstTrials.OnFirst(count, config, design);
        return new(At: 0, count, [.. StudyPoint.Measures.Select(result.Estimate)]);
    }
}
