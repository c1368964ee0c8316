using WalSweep.Analysis.Checking;

namespace WalSweep.Questions.RuleOrder;

/// <summary>Why a design is not safe: a sequence or a scenario of the sample breaks a promise. Or else it is undecided.</summary>
internal sealed record Flaw(Promise? Promise, Counterexample? Sequence = null, long? Scenario = null)
{
    /// <summary>Nothing broke, but some sequences were cut short.</summary>
    public static Flaw Undecided { get; } = new(Promise: null);

    public bool IsUndecided => Promise is null;

    public bool Breaks(int promises) => Promise is { } own && Promises.Has(promises, own);
}

/// <summary>
/// Finds the flaws of many designs, in samples and by asking the <see cref="SafetyJudge"/>. It remembers what broke a design and tries
/// that first on the next, so only a design that survives it all costs a whole search.
/// </summary>
/// <param name="config">The clusters, and the modes. At least one must be synchronous.</param>
/// <param name="faults">The most steps in a sequence.</param>
/// <param name="samples">The scenarios that must pass too.</param>
/// <param name="options">The threads.</param>
/// <param name="worked">Gets the cost of each whole search, in samples.</param>
internal sealed class DesignFlaws(SweepConfig config, int faults, DesignJudge[] samples, ParallelOptions options, Action<double> worked)
{
    /// <summary>A whole search takes about as long as this many samples.</summary>
    public const int WorkOfSearch = 60;

    /// <summary>A search of this many steps takes less time than the samples.</summary>
    public const int FewFaults = 3;

    /// <summary>After so many undecided searches, the config's limits are to blame. Thousands more would take hours.</summary>
    private const int _mostUndecidedSearches = 8;

    private readonly Dictionary<string, CheckPlan> _plans = [];
    private readonly Dictionary<(Design, int), Flaw?> _judged = [], _searchedBriefly = [];
    private readonly Dictionary<(string Settings, long Draw), CheckCluster> _randomClusters = [];
    private readonly List<Flaw> _remembered = [];
    private readonly List<(Durability Mode, CheckCluster Cluster, Fault[] Steps)> _undecided = [];
    private int _undecidedSearches;

    public int LostDisks { get; init; } = CheckPlan.DefaultLostDisks;

    public int WholeSearches { get; private set; }

    /// <summary>How many sequences are remembered because their trials were cut short.</summary>
    public int UndecidedSequences => _undecided.Count;

    public bool HasLossWithDisk => _remembered.Exists(flaw => flaw is { Promise: Promise.Lost, Sequence.LosesDisk: true });

    /// <summary>Null if the design keeps the promises.</summary>
    public Flaw? FlawOf(Design design, int promises)
    {
        if (!_judged.TryGetValue((design, promises), out var flaw))
        {
            flaw = EarlyFlawOf(design, promises) ?? SearchWhole(design, promises);
            _judged.Add((design, promises), flaw);
        }

        return flaw;
    }

    /// <summary>Tries everything but the whole search, unless that is done.</summary>
    public Flaw? EarlyFlawOf(Design design, int promises)
    {
        var flaw = QuickFlawOf(design, promises);
        return flaw is { IsUndecided: false } ? flaw : InSamples(design, promises) ?? flaw;
    }

    /// <summary>The flaw to show a reader: the gravest one, even if a milder one or an undecided trial comes sooner.</summary>
    public Flaw? Explain(Design design, int promises)
    {
        var found = Search(PlanOf(design) with { Faults = Math.Min(faults, FewFaults), EndsAt = Promises.Only(Promise.Lost) }, promises);
        var gravest = Gravest(new[] { found, InSamples(design, promises) }.OfType<Flaw>(), promises) ?? found;
        var flaw = gravest ?? SearchWhole(design, promises);
        _judged[(design, promises)] = flaw;
        return flaw;
    }

    /// <summary>
    /// Like <see cref="FlawOf"/>, but it also fails a design whose trial is cut short in a sequence that did so to another design. That
    /// can be stricter, because the design's own search might time those steps differently.
    /// </summary>
    public bool IsProven(Design design, int promises)
    {
        if (_judged.TryGetValue((design, promises), out var known))
        {
            return known is null;
        }

        // Any flaw will do, and a scenario takes far longer to set up than a sequence.
        var cheapestFirst = _remembered.OrderBy(flaw => flaw.Sequence is null);
        if (_undecidedSearches >= _mostUndecidedSearches || Recall(cheapestFirst, design, promises) is not null)
        {
            return false;
        }

        var isCutShort = _undecided.Exists(one => Promises.IsUndecided(SpaceOf(design, one.Mode, one.Cluster).Space.BrokenBy(one.Steps)));
        return !isCutShort && FlawOf(design, promises) is null;
    }

    /// <summary>Tries only what is remembered, and short sequences.</summary>
    public Flaw? QuickFlawOf(Design design, int promises)
    {
        if (_judged.TryGetValue((design, promises), out var known))
        {
            return known;
        }

        var flaw = Recall(_remembered, design, promises);
        if (flaw is null && !_searchedBriefly.TryGetValue((design, promises), out flaw))
        {
            flaw = Search(design, promises, Math.Min(faults, FewFaults));
            _searchedBriefly.Add((design, promises), flaw);
        }

        return flaw;
    }

    /// <summary>The check of one design, under the synchronous modes.</summary>
    public CheckPlan PlanOf(Design design)
    {
        var variant = design.AsVariant();
        if (!_plans.TryGetValue(design.SettingsKey, out var plan))
        {
            plan = CheckPlan.Of(config, [variant]) with { Modes = [.. config.Durability.Modes.Except([Durability.BestEffort])] };
            _plans.Add(design.SettingsKey, plan);
        }

        return plan with { Versions = [variant], Faults = faults, LostDisks = LostDisks };
    }

    private Flaw? Recall(IEnumerable<Flaw> flaws, Design design, int promises) => flaws.Where(flaw => flaw.Breaks(promises))
        .Select(flaw => Repeat(flaw, design)).FirstOrDefault(flaw => flaw is not null);

    /// <summary>The same steps at the same times.</summary>
    private Flaw? Repeat(Flaw flaw, Design design)
    {
        if (flaw.Sequence is not { } sequence)
        {
            var again = new DesignJudge(new(config, Count: 1) { Start = flaw.Scenario!.Value }, new(options.CancellationToken));
            return again.ShareThatBreaks(design, flaw.Promise!.Value) > 0 ? flaw : null;
        }

        var (version, cluster, space) = SpaceOf(design, sequence.Space.Parameters.Durability, sequence.Cluster);
        return sequence.Repeated(version, cluster, space) is { } repeated ? flaw with { Sequence = repeated } : null;
    }

    /// <summary>A design on its cluster that has the same number as one of another design.</summary>
    private (ProtocolVersion Version, CheckCluster Cluster, SequenceSpace Space) SpaceOf(Design design, Durability mode, CheckCluster like)
    {
        var plan = PlanOf(design);
        var cluster = plan.Clusters[Math.Min(like.Number, plan.Clusters.Count) - 1];
        if (like.Draw is { } draw && !_randomClusters.TryGetValue((design.SettingsKey, draw), out cluster))
        {
            cluster = plan.ClusterSpace.Random(draw) with { Number = like.Number };
            _randomClusters[(design.SettingsKey, draw)] = cluster;
        }

        return (plan.Versions[0], cluster, plan.SpaceOf(plan.Versions[0], mode, cluster));
    }

    private Flaw? InSamples(Design design, int promises) => Remember(
        from sample in samples
        from promise in Promises.In(promises)
        let scenario = sample.FirstThatBreaks(design, promise)
        where scenario is not null
        select new Flaw(promise, Scenario: scenario), promises);

    private Flaw? SearchWhole(Design design, int promises)
    {
        WholeSearches++;
        var flaw = faults > FewFaults ? SearchLostDisks(design, promises) ?? Search(design, promises, faults) : null;
        worked(WorkOfSearch);
        return flaw;
    }

    /// <summary>These rare losses take a tenth of a whole search to find, so they come before it.</summary>
    private Flaw? SearchLostDisks(Design design, int promises) =>
        Search(PlanOf(design) with { Faults = 1, EndsAt = promises, EndsIfUndecided = true }, promises);

    private Flaw? Search(Design design, int promises, int length)
    {
        var plan = PlanOf(design) with { Faults = length, EndsAt = promises, EndsIfUndecided = true };
        return Search(faults > FewFaults ? plan with { MostLostDiskSequences = 0 } : plan, promises);
    }

    private Flaw? Search(CheckPlan plan, int promises)
    {
        var result = new SafetyJudge(plan, options).Run();
        options.CancellationToken.ThrowIfCancellationRequested();
        _undecided.AddRange(
            from found in result.Versions
            where found.Undecided is not null
            select (found.Mode, found.Undecided!.Value.Cluster, found.Undecided.Value.Steps));
        var flaw = Remember(result.Counterexamples.OrderBy(one => one.Steps.Length).Select(one => new Flaw(one.Promise, one)), promises)
            ?? (result.Versions.Any(found => found.IsUndecided) ? Flaw.Undecided : null);
        _undecidedSearches += flaw is { IsUndecided: true } ? 1 : 0;
        return flaw;
    }

    /// <returns>The gravest that breaks one of the promises.</returns>
    private Flaw? Remember(IEnumerable<Flaw> flaws, int promises)
    {
        List<Flaw> found = [.. flaws.Where(flaw => flaw.Promise != Promise.NotRecovered)];
        _remembered.AddRange(found);
        return Gravest(found, promises);
    }

    private static Flaw? Gravest(IEnumerable<Flaw> flaws, int promises) =>
        Promises.In(promises).SelectMany(promise => flaws.Where(flaw => flaw.Promise == promise)).FirstOrDefault();
}
