using WalSweep.Analysis.Checking;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>The scenarios of a sweep with other guesses: every number is multiplied by its own factor between 1/3 and 3.</summary>
internal sealed class Mix(SweepConfig sweep, Dictionary<ParameterDefinition, ParameterSpec> changes)
{
    private const int _scenarios = 3_000;

    public bool IsValid => sweep.Protocols.All(version => SpaceRules.Check(Specs.For(version)).Count == 0);

    public SweepConfig Config => sweep.Sample("-mix", "", _scenarios, changes);

    /// <summary>The same mix, in which each version decides whether it streams during a copy.</summary>
    public Mix WithDefaultTail =>
        field ??= new(sweep, changes.Where(one => one.Key != RecoveryParameters.RebuildTail).ToDictionary());

    public StepTable Steps => field ??= Analysis.Studied.StepsOf(Config);

    private SpaceSpecs Specs { get; } = sweep.Specs.With(changes);

    public static Mix Draw(SweepConfig sweep, int seed)
    {
        var draws = 0u;
        double Factor() => Math.Pow(3, (2 * CounterRandom.Uniform(1, seed, 0, draws++)) - 1);
        while (true)
        {
            var changes = ParameterSpace.All
                .Except([VolumeParameters.Replicas, RecoveryParameters.EventBudget, RecoveryParameters.RebuildTail])
                .Where(one => sweep.Specs.Support(one).Max is > 0 and < double.PositiveInfinity)
                .ToDictionary(one => one, one => Scaled(one, sweep.Specs[one], Factor()));
            changes[RecoveryParameters.RebuildTail] = new ConstantSpec(seed % Units.ResolvedWords(UnitKind.RebuildTail).Length);
            if (new Mix(sweep, changes) is { IsValid: true } mix)
            {
                return mix;
            }
        }
    }

    public ExperimentResult Run(ProtocolVersion version) =>
        new Lab(default).ResultOf(version, new Lab(default).Get(new SampleStudy(Config.With([version]))));

    /// <summary>What a report's search for harmful sequences finds.</summary>
    public VersionResult Search(ProtocolVersion version)
    {
        var plan = CheckPlan.OfReport(Config, [version], Durability.SyncQuorum);
        return new SafetyJudge(plan, new() { MaxDegreeOfParallelism = 1 }).Run().Versions[0];
    }

    private static ParameterSpec Scaled(ParameterDefinition of, ParameterSpec spec, double factor, bool isRatio = false)
    {
        var isWhole = of.IsWhole && !isRatio;
        double Times(double value) =>
            isRatio ? value * factor : Math.Clamp(isWhole ? Math.Round(value * factor) : value * factor, of.Min, of.Max);
        return spec switch
        {
            ConstantSpec constant => new ConstantSpec(Times(constant.Value)),
            FamilySpec range => new FamilySpec(range.Family, [.. range.Arguments.Select(Times)], isWhole),
            ChoiceSpec { Weights: [var first, ..] } choice =>
                new ChoiceSpec([.. choice.Values], [first / factor, .. choice.Weights.Skip(1)], isWhole),
            ChoiceSpec choice => new ChoiceSpec([.. choice.Values.Select(Times)], [], isWhole),
            RelativeSpec multiple => multiple.With(Scaled(of, multiple.Ratio, factor, isRatio: true)),
            _ => spec,
        };
    }
}
