namespace WalSweep.Questions.Chains;

/// <summary>
/// The chances with which the chains of one round choose their class and their incidents. A chain's weight makes up for them, so they
/// change only the error. Several threads may use it.
/// </summary>
internal sealed class ChainPlan
{
    /// <summary>The rest of a guess is even, so that dead disks are about as common as reboots.</summary>
    private const double _shareByRate = 0.2, _shareOfSameIncident = 0.4;

    /// <summary>Most harms need a fault on every copy, so a node that the chain has not hit yet is this many times as likely.</summary>
    private const double _timesIfUnhit = 4;

    private readonly double[] _ofClasses;

    /// <summary>Classes with as many replicas have the same options, and learn from each other's chains.</summary>
    private readonly Dictionary<int, ChainChoices> _byReplicas;

    /// <param name="sources">One for each class.</param>
    /// <param name="found">The harmful chains of the earlier rounds. Each harm gets the same attention, however rare it is.</param>
    public ChainPlan(ChainSource[] sources, IEnumerable<HarmfulChain> found)
    {
        Sources = sources;
        var classes = new ChainChoices(sources.Length);
        _byReplicas = sources.DistinctBy(source => source.Replicas)
            .ToDictionary(source => source.Replicas, source => new ChainChoices(ChainChoices.OptionsAmong(source.Kinds)));
        foreach (var chains in found.Where(chain => chain.Incidents.Length > 1).GroupBy(chain => chain.Harm))
        {
            var total = chains.Sum(chain => chain.PerYear);
            foreach (var chain in chains)
            {
                var source = sources[chain.Class];
                classes.Credit([chain.Class], chain.PerYear / total, laterOptions: 0);
                LearnedFor(source).Credit(chain.Choices, chain.PerYear / total, ChainChoices.OptionsAmong(source.Unplanned));
            }
        }

        _ofClasses = Array.ConvertAll(sources, _ => 1.0 / sources.Length);
        classes.Improve(_ofClasses, [.. Enumerable.Range(0, sources.Length)]);
    }

    public ChainSource[] Sources { get; }

    public ReadOnlySpan<double> OfClasses => _ofClasses;

    /// <summary>Guesses the chance of each of a class's kinds as the first incident.</summary>
    public static void GuessFirst(ChainSource source, Span<double> chances)
    {
        for (var option = 0; option < chances.Length; option++)
        {
            chances[option] = (_shareByRate * source.Kinds[option].PerYear / source.AllPerYear) + ((1 - _shareByRate) / chances.Length);
        }
    }

    /// <summary>Guesses the chance of each of its unplanned kinds after an incident, while a node is the primary.</summary>
    public static void GuessNext(ChainSource source, IncidentKind last, ChainTrial trial, int primary, Span<double> chances)
    {
        var even = (1 - _shareByRate - _shareOfSameIncident) / chances.Length;
        var ofSame = _shareOfSameIncident / (source.Replicas + 1);
        var total = 0.0;
        for (var option = 0; option < chances.Length; option++)
        {
            var kind = source.Unplanned[option];
            var isSame = ReferenceEquals(kind.Experiment.Incident, last.Experiment.Incident);
            var byKind = even + (_shareByRate * source.UnplannedShares[option]) + (isSame ? ofSame : 0);
            chances[option] = trial.WasHit(source.NodeOf(kind, primary)) ? byKind : _timesIfUnhit * byKind;
            total += chances[option];
        }

        foreach (ref var chance in chances)
        {
            chance /= total;
        }
    }

    /// <summary>What is known about the first incident, and through that about the later ones.</summary>
    public ChainChoices LearnedFor(ChainSource source) => _byReplicas[source.Replicas];
}
