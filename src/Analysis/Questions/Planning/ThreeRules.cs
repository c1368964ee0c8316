using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Planning;

/// <summary>How a design loses writes or brings them back: in a sequence, or else in a sample.</summary>
internal sealed record Harm(Promise Promise, Counterexample? Sequence, DesignSample? Sample = null);

/// <summary>
/// Tests on one config what <c>walsweep rules overnight</c> finds: V1.5 is safe with three rules, and with no two of them. It takes a
/// fraction of a second, because it tries only these designs, with a shallow check and a sample.
/// </summary>
/// <param name="Before">V1.5 on the sample.</param>
/// <param name="After">V1.5 with all three rules on the same sample.</param>
/// <param name="Check">The shallow check of V1.5 with all three.</param>
/// <param name="Without">For each of <see cref="Rules"/>, the harm with only the other two; null if none was found.</param>
internal sealed record ThreeRules(DesignSample Before, DesignSample After, VersionResult Check, IReadOnlyList<Harm?> Without)
{
    /// <summary>Enough to see a loss that happens in 0.3 % of the scenarios.</summary>
    private const int _searchedScenarios = 2_000;

    /// <summary>Few enough for a quick report. A long sweep gives a hundredth of its scenarios, up to the safety test's.</summary>
    private const int _leastScenarios = 3_000;

    public static IReadOnlyList<(Rule Rule, Behaviour Choice)> Rules { get; } =
        [(Rule.Promotion, Behaviour.Established), (Rule.EpochOnRestart, Behaviour.V2), (Rule.Truncation, Behaviour.V2)];

    /// <summary>V1.5 with all three.</summary>
    public static Design Design { get; } = With(Rules);

    /// <summary>Whether the budget left room for fewer scenarios than usual.</summary>
    public bool HasSmallSample { get; private init; }

    /// <summary>The first of the three promises of safety that V1.5 breaks even with all three rules; null if none.</summary>
    public Promise? StillBroken => Enum.GetValues<Promise>()
        .Where(promise => promise != Promise.NotRecovered && (Check.Shortest[(int)promise] is not null || After.CountOf(promise) > 0))
        .Cast<Promise?>().FirstOrDefault();

    /// <summary>Whether trials that ended at the simulator's limits could hide much: any sequence, or 1 % of the sample.</summary>
    public bool IsUndecided => Check.Counts.Undecided > 0 || !(Math.Max(Before.CutShortShare, After.CutShortShare) < 0.01);

    /// <summary>Whether V1.5 without them loses writes, or brings them back, in the sample.</summary>
    public bool HelpsInSample => Before.CountOf(Promise.Lost) + Before.CountOf(Promise.CameBack) > 0;

    /// <summary>Whether writes stop for more than twice as long with them.</summary>
    public bool IsCostly => Clearly.IsLonger(After.WithoutWrites.Value, 2 * Before.WithoutWrites.Value);

    /// <summary>Whether they clearly make V1.5 safe, at no large price.</summary>
    public bool IsFirstStep => StillBroken is null && !IsUndecided && HelpsInSample && !IsCostly;

    /// <summary>Null if the config cannot be tested with a failing primary, or under a synchronous mode.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static ThreeRules? Of(SweepConfig config, Durability mode, ParallelOptions options, SavedTrials? saved = null)
    {
        if (mode == Durability.BestEffort || SafetyTest.ObstacleOf(config.With([ProtocolVersion.V15])) is not null)
        {
            return null;
        }

        List<Design> designs = [Design, .. Rules.Select(one => With(Rules.Except([one])))];
        List<Variant> variants = [.. designs.Select((design, index) => design.AsVariant(FormattableString.Invariant($"design_{index}")))];
        var plan = ShallowCheck.PlanOf(config, variants, mode);
        var whole = ShallowCheck.Search(config, plan with { Versions = [variants[0]] }, options, saved);
        var partial = ShallowCheck.Search(config, plan with { Versions = variants[1..], EndsAt = SafetyJudge.KeepsWrites }, options, saved);
        var affordable =
            WorkBudget.ScenariosOf(DesignSample.SafetyConfigOf(config, Design), SafetyTest.MostScenarios, stop: options.CancellationToken);
        DesignSample SampleOf(Design design, int most) => (saved ?? new()).Of(
            "the three rules", config, $"{design.AsVariant().Rules} {Math.Min(affordable, most)}",
            writer => new DesignSample(config, design, first: 0, Math.Min(affordable, most), options.CancellationToken).Write(writer),
            reader => new DesignSample(reader));
        var scenarios = (int)Math.Clamp(config.Count / 100, _leastScenarios, SafetyTest.MostScenarios);
        var samples = InParallel.Map([With([]), Design], design => SampleOf(design, scenarios));
        if (samples[0].CountOf(Promise.Lost) == 0 && samples[0].Scenarios < affordable)
        {
            // The safety test may have seen a rarer loss, and this must not contradict it.
            samples = InParallel.Map([With([]), Design], design => SampleOf(design, SafetyTest.MostScenarios));
        }

        var harms = partial.Versions.Zip(designs[1..], (found, design) => HarmOf(found, new(() => SampleOf(design, _searchedScenarios))));
        var isSmall = affordable < Math.Min(scenarios, config.Count);
        return new(samples[0], samples[1], whole.Versions[0], [.. harms]) { HasSmallSample = isSmall };
    }

    private static Design With(IEnumerable<(Rule, Behaviour)> some) =>
        Design.Of(ProtocolVersion.V15).With(new Change("", ChangeKind.Rule) { Rules = [.. some] });

    /// <summary>Lost writes come first.</summary>
    private static Harm? HarmOf(VersionResult found, Lazy<DesignSample> sample) => new[] { Promise.Lost, Promise.CameBack }
        .Select(promise => found.Shortest[(int)promise] is { } sequence ? new Harm(promise, sequence)
            : sample.Value.CountOf(promise) > 0 ? new Harm(promise, null, sample.Value)
            : null)
        .FirstOrDefault(harm => harm is not null);
}
