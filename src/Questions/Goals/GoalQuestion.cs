using System.Numerics;
using WalSweep.Analysis.Measures;
using WalSweep.Questions.Alternatives;

namespace WalSweep.Questions.Goals;

/// <summary>Which values of one key meet all the goals?</summary>
internal sealed record GoalQuestion : ComparisonQuestion
{
    /// <summary>No verdict rests on fewer, whatever the config's count. They give any share to within about two points.</summary>
    public const int LeastScenarios = 2_048;

    /// <summary>With this many expected cases, a share is known to a fifth. With the least, a sample that has none confirms it.</summary>
    private const double _wantedCases = 100, _leastCases = 3;

    /// <summary>A rare share gets more scenarios than the config has, but not more than this.</summary>
    private const int _mostAddedScenarios = 1 << 20, _mostScenarios = 1_000_000_000;

    /// <summary>The parameters that nobody chooses, besides the weather.</summary>
    private static readonly ParameterDefinition[] _facts =
    [
        VolumeParameters.WriteRate, VolumeParameters.EntryBytes, VolumeParameters.Latency, VolumeParameters.Fsync,
        VolumeParameters.ExtentFraction, RecoveryParameters.VolumeBytes, RecoveryParameters.ChangedFraction,
        RecoveryParameters.StaleClientShare, RecoveryParameters.RateEstimate,
    ];

    private GoalQuestion(ComparisonQuestion question, List<Goal> goals)
        : base(question)
    {
        Goals = goals;
        Costs = HarmLimit.All.FindAll(harm => !goals.Exists(goal => goal.Measure == harm.Measure));
        var limits = Costs.FindAll(harm => !goals.Exists(goal => goal.Covers(harm.Measure)));
        var mayStrand = goals.Exists(goal => goal.IgnoresStranding);
        Conditions = [.. goals, .. limits.Where(harm => mayStrand && harm.Measure == Measure.NotRecovered)];
        Harmless = [.. goals, .. limits];
        WithChange = IsAboutFact ? [.. Conditions, .. limits.Select(harm => harm with { IsAtSameValue = true })] : Harmless;
    }

    public List<Goal> Goals { get; }

    /// <summary>The goals, and a limit on stranded replicas if those could meet one.</summary>
    public List<ICondition> Conditions { get; }

    /// <summary>The goals, and a limit on each harm that they do not cover. Only such settings are offered.</summary>
    public List<ICondition> Harmless { get; }

    /// <summary>What the key's values must meet in a changed config. The harm of a fact is not the change's fault.</summary>
    public List<ICondition> WithChange { get; }

    /// <summary>The harms that get a mark.</summary>
    public List<HarmLimit> Costs { get; }

    /// <inheritdoc cref="SpaceSpecs.TypedRates"/>
    public IReadOnlyDictionary<ParameterDefinition, string>? TypedRates { get; private init; }

    /// <summary>Whether the key is given to the user, and is no setting to choose.</summary>
    public bool IsAboutFact => Setting.Section == ParameterSection.Weather || _facts.Contains(Setting);

    /// <summary>Whether the key is a fact of the volumes or of the weather. Years that differ in one cannot be compared.</summary>
    public bool IsAboutLoad => IsAboutFact && !NodeParameters.All.Contains(Setting);

    public ParameterDefinition Setting => Keys[0].Parameter!;

    public bool LimitsYearlyLosses => Goals.Exists(goal => goal.Measure == Measure.YearlyLosses);

    /// <summary>Whether a goal cannot be judged on lone volumes.</summary>
    public bool NeedsNodes => Goals.Exists(goal => goal.IsOfNode) || LimitsYearlyLosses;

    /// <summary>
    /// Whether one value must serve all classes of a fleet, because the key or a goal concerns whole nodes. A fact about volumes, such as
    /// their writes, is always asked of each class.
    /// </summary>
    public bool IsOfAllClasses => NodeParameters.All.Contains(Setting) || (NeedsNodes && !_facts.Contains(Setting));

    /// <summary>The smallest share that a goal allows, other than 0. It is 1 if there is none.</summary>
    public double RarestShare => Goals.Select(goal => goal.AllowedShare).Where(share => share > 0).Append(1).Min();

    /// <summary>A power of two, because that many scenarios are spread most evenly.</summary>
    public double WantedScenarios => BitOperations.RoundUpToPowerOf2((ulong)Math.Round(_wantedCases / RarestShare));

    /// <summary>What <c>--compare</c> and <c>--goal</c> ask. Without goals, that is a plain comparison or nothing.</summary>
    /// <exception cref="ConfigException">A goal or a key is invalid.</exception>
    public static ComparisonQuestion? Read(SweepConfig sweep, IReadOnlyList<string> compared, IReadOnlyList<string> goalTexts)
    {
        List<Goal> goals = [.. goalTexts.Select(text => Goal.Parse(text, sweep.Specs.IsOfNode))];
        var question = ComparisonReader.Read(sweep, compared, isSearch: goals.Count > 0);
        if (goals.Count == 0)
        {
            return question;
        }

        var problem = question?.Keys switch
        {
            [] => $"it searches a number, and answers for each version anyway. Name one, as in {CompareTerm.Option} retention_bytes",
            null => $"name the key to search, as in {CompareTerm.Option} retention_bytes",
            [_, _, ..] => "it searches one key at a time. Give the other a value with --set",
            [var key] when key.Parameter is null || Units.Words(key.Parameter.Unit).Length > 0 =>
                $"it searches numbers, and {key.Name} takes words. Leave out {Goal.Option} to compare them",
            [{ IsListed: true } key] when compared.Count > 0 =>
                $"it finds the values itself, so write {CompareTerm.Option} {key.Name} alone",
            _ when goals.CountBy(goal => goal.Measure).FirstOrDefault(same => same.Value > 1).Key is { } twice =>
                $"{twice.Heading} has two goals. Keep the stricter one",
            _ when goals.Exists(goal => goal.Measure == Measure.Lost) && SafetyTestConfig.ObstacleOf(sweep) is { } obstacle =>
                $"lost writes cannot be tested, because {obstacle}",
            _ => null,
        };
        if (problem is not null)
        {
            throw Goal.Refusal(problem);
        }

        var search = new GoalQuestion(question!, goals) { TypedRates = sweep.Specs.TypedRates };
        return search.WhyTooRare(sweep) is { } tooRare ? throw Goal.Refusal(tooRare) : search;
    }

    /// <summary>
    /// Such as "Goal for each class: no rebuild in all of 8,192 incidents." <paramref name="noun"/> is what a share counts, and any row of
    /// the answer says how many were tried.
    /// </summary>
    public string Statement(string whose, string noun, GoalRow row)
    {
        var clauses = Goals.Select(goal => goal.Describe(noun, row.Shown[0].ResultFor(goal.Measure).Simulated));
        return $"{(Goals.Count == 1 ? "Goal" : "Goals")}{whose}: {string.Join(", and ", clauses)}.";
    }

    /// <summary>
    /// How many scenarios confirm an edge: those of a comparison, or more for a small config or a rare share. An absolute goal gets all
    /// that were swept, because any of those could contradict the answer.
    /// </summary>
    public int SizeFor(SweepConfig sweep, long swept)
    {
        var usual = Math.Max(ValueComparison.SizeFor(sweep, swept), Math.Clamp(WantedScenarios, LeastScenarios, MostFor(sweep)));

        // Unless the sweep has failovers, lost writes come from the safety test, which has its own size.
        var needsAll = Goals.Exists(goal => goal.IsAbsolute && (goal.Measure != Measure.Lost || sweep.CanLosePrimary));
        return (int)(needsAll ? Math.Max(usual, Math.Min(swept, _mostScenarios)) : usual);
    }

    /// <summary>A note if an absolute goal depends on the size of the sample, because a distribution has no upper end.</summary>
    public string[] OnOpenEnds(IEnumerable<SpaceSpecs> tried)
    {
        static bool IsOpen(SpaceSpecs specs, ParameterDefinition key) =>
            specs[key] is FamilySpec { Family.IsPair: false, Arguments: [.., var most] } && most >= key.Max
            && FaultSwitches.WhyIdle(specs, key) is null;
        var open = ParameterSpace.All.Where(key => key != Setting && tried.Any(specs => IsOpen(specs, key))).ToList();
        if (open.Count == 0 || !Goals.Exists(goal => goal.IsAbsolute))
        {
            return [];
        }

        var keys = $"{DisplayText.Listed(open.Select(key => key.Key))} {(open.Count == 1 ? "has" : "have")}";
        return [$"{keys} no upper end, so a larger sample can miss the goal with the same value."];
    }

    /// <summary>How many of these the safety test takes, whose trials are slower.</summary>
    public int TestSizeFor(int scenarios) => (int)Math.Min(scenarios, Math.Max(WorkBudget.Scenarios, WantedScenarios));

    private static long MostFor(SweepConfig sweep) => Math.Clamp(sweep.Count, _mostAddedScenarios, _mostScenarios);

    private string? WhyTooRare(SweepConfig sweep)
    {
        var needed = Math.Round(_leastCases / RarestShare);
        var count = Units.Format(needed, UnitKind.Count);
        return needed <= MostFor(sweep) ? null
            : $"{NumberText.Counted(MostFor(sweep), "scenario")} cannot confirm a share of {NumberText.ExactPercent(RarestShare)}. "
                + $"Allow a larger share{(needed <= _mostScenarios ? $", or run with --count {count}" : "")}";
    }
}
