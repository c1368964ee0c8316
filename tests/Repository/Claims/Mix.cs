using WalSweep.Analysis.Checking;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>The scenarios of a sweep with other guesses: every number is multiplied by its own factor between 1/3 and 3.</summary>
internal sealed class Mix(SweepConfig sweep, ulong seed, Dictionary<ParameterDefinition, ParameterSpec> changes)
{
    private const int _scenarios = 3_000, _scenariosForLimits = 20_000;

    private readonly Dictionary<(string, bool), Outcome[]> _trials = [];
    private readonly Dictionary<string, CheckResult> _checks = [];
    private List<BoundaryRow>? _charts;

    public bool IsValid => sweep.Protocols.All(version => SpaceRules.Check(Specs.For(version)).Count == 0);

    public SweepConfig Config => sweep.Sample("-mix", "", _scenarios, changes);

    /// <summary>The same mix, in which the primary holds the WAL during a copy.</summary>
    public Mix Held => field ??= new(sweep, seed, changes.Where(one => one.Key != RecoveryParameters.RebuildTail).ToDictionary());

    public LimitStudy Study =>
        field ??= LimitStudy.Of(Held.Config.With([ProtocolVersion.V15, ProtocolVersion.V2]).EndingAt(_scenariosForLimits), new(), default)!;

    private SpaceSpecs Specs { get; } = sweep.Specs.With(changes);

    public static Mix Draw(SweepConfig sweep, int seed)
    {
        var draws = 0u;
        double Factor() => Math.Pow(3, (2 * CounterRandom.Uniform(1, seed, 0, draws++)) - 1);
        while (true)
        {
            var changes = ParameterSpace.All.Except([VolumeParameters.Replicas, RecoveryParameters.EventBudget])
                .Where(one => sweep.Specs.Support(one).Max is > 0 and < double.PositiveInfinity)
                .ToDictionary(one => one, one => Scaled(one, sweep.Specs[one], Factor()));
            changes[RecoveryParameters.RebuildTail] = new ConstantSpec(seed % Enum.GetValues<RebuildTail>().Length);
            if (new Mix(sweep, (ulong)seed, changes) is { IsValid: true } mix)
            {
                return mix;
            }
        }
    }

    public double Share(string version, Fate fate) => Run(version).Average(trial => FateOf(trial) == fate ? 1 : 0);

    public double MedianS(string version)
    {
        var timesS = Run(version).Select(trial => FateOf(trial) == Fate.NotRecovered ? double.PositiveInfinity : trial.RecoveryS)
            .Where(time => !double.IsNaN(time)).Order().ToList();
        return timesS[timesS.Count / 2];
    }

    public double BlockedS(string version) => Run(version).Average(trial => trial.BlockedS);

    public double WalBytes(string version) => Run(version).Average(trial => trial.WalPeakBytes);

    /// <summary>What a report's search for harmful sequences finds.</summary>
    public Kept Keeps(string name, Promise promise)
    {
        if (!_checks.TryGetValue(name, out var check))
        {
            var version = ProtocolVersion.Find(name, sweep.Protocols)!;
            var plan = CheckPlan.OfReport(Config, [version], Durability.SyncQuorum);
            _checks[name] = check = new SafetyJudge(plan, new() { MaxDegreeOfParallelism = 1 }).Run();
        }

        return check.Versions[0].Keeps(promise);
    }

    /// <summary>One of a report's charts, if the primary holds the WAL during a copy. Null if the mix does not reach it.</summary>
    public BoundaryRow? Chart(string name)
    {
        _charts ??= LimitRows.Of(Study, new(), default);
        return _charts.Find(row => row.Name == name);
    }

    /// <summary>V2's share of an outcome in the quarter of the scenarios with the shortest outages (0), up to the longest (3).</summary>
    public double ShareInQuarter(int quarter, Fate fate)
    {
        var drawn = new ScenarioBuffer(new(Specs, sweep.Durability, seed));
        return Run("v2").Index().OrderBy(trial => drawn.Draw(trial.Index).Weather.FirstOutageS).Chunk(_scenarios / 4).ElementAt(quarter)
            .Average(trial => FateOf(trial.Item) == fate ? 1 : 0);
    }

    /// <summary>The same mix with one more number set.</summary>
    public Mix With(ParameterDefinition parameter, double value) =>
        new(sweep, seed, new(changes) { [parameter] = new ConstantSpec(value) });

    public int Losses(string version) => Run(version, primaryFails: true).Count(trial => trial.LostEntries > 0);

    public int Leaks(string version) => Run(version, primaryFails: true).Count(trial => trial.LeakedEntries > 0);

    private static Fate FateOf(Outcome trial) => Fates.Of(trial.Ended, trial.Path, trial.Explicit);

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
            RelativeSpec multiple => new RelativeSpec(multiple.BaseParameter, Scaled(of, multiple.Ratio, factor, isRatio: true)),
            _ => spec,
        };
    }

    private Outcome[] Run(string name, bool primaryFails = false)
    {
        if (_trials.TryGetValue((name, primaryFails), out var trials))
        {
            return trials;
        }

        var version = ProtocolVersion.Find(name, sweep.Protocols)!;
        var source = new ScenarioSource((primaryFails ? Specs.With(SafetyTest.Weather) : Specs).For(version), sweep.Durability, seed);
        var (timeline, varied, state) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount], new TrialState());
        trials = new Outcome[_scenarios];
        for (var index = 0; index < trials.Length; index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            trials[index] = Simulation.Run(version.Base, new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state);
        }

        return _trials[(name, primaryFails)] = trials;
    }
}
