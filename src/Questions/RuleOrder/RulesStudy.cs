using System.Collections.Concurrent;
using System.Diagnostics;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Studies;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Questions.RuleOrder;

/// <summary>What <c>walsweep rules</c> asks: the way from one version to another, on the scenarios of a config.</summary>
internal sealed record RulesQuestion(SweepConfig Config, ProtocolVersion From, ProtocolVersion To)
{
    /// <summary>A target that can be named although no config lists it.</summary>
    public static readonly Variant V23Established = new(
        "v2_3_established", "V2.3 established", ProtocolVersion.V23,
        ProtocolVersion.V23.Rules!.Value.With(Rule.Promotion, Behaviour.Established));

    public int Faults { get; init; } = CheckPlan.DefaultFaults;

    /// <summary>In each half. The first half is reported, so a report with a sample of this size repeats the numbers.</summary>
    public int Scenarios { get; init; } = ReportSample.Usual;

    /// <summary>Where a rule that gains nothing in the config gets another chance.</summary>
    public IReadOnlyList<NamedScenario> Scripted { get; init; } = [];

    /// <inheritdoc cref="Scripted"/>
    public SweepConfig? Extremes { get; init; }

    /// <summary>Only the JSON has the best values of V2's limits. People get them from a report.</summary>
    public bool AsksForLimits { get; init; }

    public List<ChangeSet> Changes { get; init; } = Design.Of(From) == Design.Of(To) ? [] : CandidateChanges.Between(From, To);

    public bool CanBeSafe => Config.Durability.Modes.Any(mode => mode != Durability.BestEffort);
}

/// <summary>A design on the way, measured on the scenarios that did not choose it.</summary>
/// <param name="Changes">What leads to it; empty for the start.</param>
/// <param name="Design">The design.</param>
/// <param name="Sample">Its numbers.</param>
/// <param name="Effect">Against the row before; null for the start.</param>
/// <param name="IsSafe">Whether it keeps the promises of safety.</param>
internal sealed record RouteRow(IReadOnlyList<ChangeSet> Changes, Design Design, BothResults Sample, Effect? Effect, bool IsSafe);

internal sealed record RulesAnswer(RulesQuestion Question, Route Route, List<RouteRow> Rows)
{
    /// <summary>Why the start and the target are not safe; null if they are, or under best_effort.</summary>
    public (Flaw? OfStart, Flaw? OfTarget) Flaws { get; init; }

    public List<LeftOut> LeftOut { get; init; } = [];

    public List<Trap> Traps { get; init; } = [];

    /// <summary>Empty unless the question <see cref="RulesQuestion.AsksForLimits"/>.</summary>
    public List<(ParameterDefinition Setting, SettingChange? Best, Effect? Effect)> Limits { get; init; } = [];

    /// <summary>1 if the first step is the smallest safe change, else 0.</summary>
    public int SafetySteps => Route.Smallest is [[_, ..], ..] ? 1 : 0;
}

/// <summary>Answers a <see cref="RulesQuestion"/>. The answer does not depend on the threads.</summary>
internal sealed class RulesStudy
{
    private readonly RulesQuestion _question;
    private readonly DesignJudge _choosing, _reporting;
    private readonly DesignJudge? _extremes;
    private readonly DesignFlaws? _flaws, _flawsWithAllDisks;
    private readonly CancellationToken _stop;
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly ConcurrentQueue<string> _verdicts = [];
    private readonly Lock _turn = new();
    private readonly int _threads;
    private double _work;

    public RulesStudy(RulesQuestion question, ParallelOptions options)
    {
        var (config, count) = (question.Config, question.Scenarios);
        (_question, _stop) = (question, options.CancellationToken);
        _threads = options.MaxDegreeOfParallelism > 0 ? options.MaxDegreeOfParallelism : InParallel.Threads;
        var lab = new Lab(_stop);
        lab.Progress.OnExperiment = () => Worked(config.CanLosePrimary ? 1 : 0.5);
        var first = new ScenarioSet(config.EndingAt(count), count);
        _reporting = new(first, lab);
        _choosing = new(first.HeldOut(), lab);
        _extremes = question.Extremes is { } extremes ? new(new(extremes, count / 4), lab) : null;
        _flaws = question.CanBeSafe ? new(config, question.Faults, [_choosing, _reporting], options, Worked) : null;
        _flawsWithAllDisks = _flaws is null ? null
            : new(config, question.Faults, [_choosing, _reporting], options, Worked) { LostDisks = 0 };
    }

    public IProgressSink? Progress { get; init; }

    /// <summary>What is known to break the start and the target. Any thread may ask during the study.</summary>
    public IEnumerable<string> VerdictsSoFar() => _verdicts;

    /// <summary>Only the way, without what it leaves out.</summary>
    public Route FindRoute(int mostSteps = int.MaxValue)
    {
        Route JudgedBy(DesignFlaws? flaws, int steps) =>
            new RouteSearch(_question.Config.Specs, _choosing, flaws).Run(Design.Of(_question.From), _question.Changes, steps);

        // If no design survives a lost disk, the rules that survive all other faults are still worth building.
        var needsAllDisks = JudgedBy(_flaws, 0).Kept == 0 && _flaws is { HasLossWithDisk: true }
            && JudgedBy(_flawsWithAllDisks, 0).Kept != 0;
        return JudgedBy(needsAllDisks ? _flawsWithAllDisks : _flaws, mostSteps) with { NeedsAllDisks = needsAllDisks };
    }

    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public RulesAnswer Run() => InParallel.Within(_threads, Answer);

    private RulesAnswer Answer()
    {
        // These come first, so that their sequences are shortest ones and not remembered ones.
        var (start, target) = (Design.Of(_question.From), Design.Of(_question.To));
        var flaws = (Explain(_question.From), Explain(_question.To));
        var route = start == target ? new Route(0, [], []) : FindRoute();
        List<RouteStep> steps = [new([], start), .. route.Steps];
        _reporting.Prepare(steps.Select(step => step.Design));
        RouteRow RowOf(RouteStep step, int index) => new(
            step.Changes, step.Design, _reporting[step.Design],
            index == 0 ? null : _reporting.EffectOf(step.Design, steps[index - 1].Design),
            _flaws is not null && _flaws.FlawOf(step.Design, Promises.OfSafety) is null);
        var answer = new RulesAnswer(_question, route, [.. steps.Select(RowOf)]) { Flaws = flaws };
        return start == target ? answer : answer with
        {
            LeftOut = FindLeftOut(start, steps[^1].Design, route),
            Traps = FindTraps(steps[..(1 + answer.SafetySteps)], route),
            Limits = _question.AsksForLimits ? FindLimits() : [],
        };
    }

    private Flaw? Explain(ProtocolVersion version)
    {
        var flaw = _flaws?.Explain(Design.Of(version), Promises.OfSafety);
        if (flaw?.Promise is { } broken)
        {
            _verdicts.Enqueue(CheckText.Can(version, broken));
        }

        return flaw;
    }

    private List<(ParameterDefinition, SettingChange?, Effect?)> FindLimits()
    {
        var v2 = Design.Of(ProtocolVersion.V2);
        var sweep = _question.Config.With([ProtocolVersion.V2]).EndingAt(_question.Scenarios);
        var study = Lab.OfReport(folder: null, _stop).Get(new AdvisedLimitsStudy(sweep))!;

        var advised = study.SettingChanges;
        var effect = advised.Count == 0 ? null : _reporting.EffectOf(v2.With(advised), v2);
        ParameterDefinition[] listed =
        [
            VolumeParameters.RetentionBytes, RecoveryParameters.MaxRounds, RecoveryParameters.ReservationTtl,
            VolumeParameters.WalCapacityBytes,
        ];
        var changes = listed.Select(setting => advised.Find(change => change.Setting == setting));
        return [.. listed.Zip(changes, (setting, change) => (setting, change, change is null ? null : effect))];
    }

    private DesignFlaws? FlawsOf(Route route) => route.NeedsAllDisks ? _flawsWithAllDisks : _flaws;

    private List<LeftOut> FindLeftOut(Design start, Design final, Route route)
    {
        var unused = _question.Changes.FindAll(change => change.Kind != ChangeKind.Tuning && final.With(change) != final);
        (Design Design, string? Name)[] hosts =
        [
            (final, null), (Design.Of(_question.To), _question.To.Label), (start, _question.From.Label),
            (Design.Of(ProtocolVersion.V2), ProtocolVersion.V2.Label),
        ];
        IEnumerable<DesignPair> PairsOf(ChangeSet rule)
        {
            var undone = ChangeSet.OfRules(rule.Name, rule.Kind, rule.Rules.Select(own => own.Rule), start);
            return hosts.Select(host => new DesignPair(host.Design.With(rule), host.Design.With(undone), host.Name).RulesOnly);
        }

        var hasPayloads = _question.Config.Specs.With(final.Settings).Support(VolumeParameters.ExtentFraction).Max > 0;
        var chance = new FairChance(_question.Scripted, _extremes);
        _reporting.Prepare(unused.Select(rule => final.With(rule)));
        _extremes?.Prepare(unused.SelectMany(PairsOf).SelectMany(pair => (Design[])[pair.With, pair.Without]));
        return unused.ConvertAll(rule => new LeftOut(
            rule, _reporting.EffectOf(final.With(rule), final), chance.BestScenario(PairsOf(rule)), chance.InExtremes(PairsOf(rule)))
        {
            Flaw = route.Kept == 0 ? null : FlawsOf(route)!.QuickFlawOf(final.With(rule), route.Kept),
            NeedsPayloads = rule.Rules.Any(own => own.Rule == Rule.Recoverability) && !hasPayloads,
        });
    }

    /// <summary>At the start, and after the smallest safe change. Each rule is named once.</summary>
    private List<Trap> FindTraps(List<RouteStep> steps, Route route)
    {
        var traps = new Traps(_reporting, FlawsOf(route), _stop);
        var found = steps.SelectMany((step, at) => traps.Of(step.Design, at, at == steps.Count - 1 ? route.Kept : 0, _question.Changes));
        return [.. found];
    }

    /// <summary>The work of a whole study is not known in advance, so its total is a guess. A sample includes its safety test.</summary>
    private void Worked(double samples)
    {
        lock (_turn)
        {
            _work += samples;
            var expected = (20 * _question.Changes.Count) + (5 * DesignFlaws.WorkOfSearch);
            var done = (int)_work;
            Progress?.Report(new(Math.Max(expected, done + (done / 20) + 1), 0, done, _clock.Elapsed.TotalSeconds));
        }
    }
}
