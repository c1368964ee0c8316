using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Questions.Chains;

/// <summary>What one incident of a chain adds.</summary>
/// <param name="Kind">The incident.</param>
/// <param name="IsAfterRolling">Whether its chain began with a rolling incident.</param>
/// <param name="Level">Its place in the chain, from 1.</param>
/// <param name="PerYear">How often a year the fleet has the chain up to here, if this were the only chain of its round.</param>
internal readonly record struct ChainStep(IncidentKind Kind, bool IsAfterRolling, int Level, double PerYear);

/// <summary>A chain whose last incident does a harm that the earlier ones do not. It stands for all like it in its batch.</summary>
/// <param name="Harm">Which it does.</param>
/// <param name="Class">The index of its class.</param>
/// <param name="Choices">The options that it took, for as long as it chose by <see cref="ChainChoices"/>.</param>
/// <param name="Parameters">Its volume.</param>
/// <param name="Incidents">All, in order.</param>
/// <param name="PerYear">The sum of their <see cref="ChainStep.PerYear"/>.</param>
internal sealed record HarmfulChain(
    RareHarm Harm, int Class, int[] Choices, ScenarioParameters Parameters, ChainIncident[] Incidents, double PerYear);

/// <summary>
/// Simulates some chains of a round. Each draws a first incident, and then makes another begin before the volume is whole. Its weight
/// carries the probability of that.
/// </summary>
internal sealed class ChainBatch(ChainPlan plan, ProtocolVersion version)
{
    /// <summary>Each incident can begin a few terms, and a trial has room for 64.</summary>
    private const int _mostIncidents = 16;

    /// <summary>Beyond its usual depth, a chain goes on this many times as often as another incident would come by chance.</summary>
    private const double _timesChance = 2;

    private static readonly TrialValue[] _ofTrial = Array.ConvertAll(ChainMeasures.All, ChainMeasures.ValueOf);

    private readonly ChainTrial _trial = new(version);
    private readonly TrialRecord[] _records = new TrialRecord[_mostIncidents];
    private readonly List<ChainIncident> _incidents = [];
    private readonly List<int> _choices = [];

    /// <summary>By the harm, the experiments of their incidents and their choices.</summary>
    private readonly OrderedDictionary<(string Harm, string Parts, string Choices), HarmfulChain> _harmful = [];

    // For each kind that the present choice has.
    private readonly double[] _chances = new double[plan.Sources.Max(source => source.Kinds.Length)];
    private readonly int[] _options = new int[plan.Sources.Max(source => source.Kinds.Length)];

    /// <summary>What earlier rounds have found after the choices of the present chain; null if nothing.</summary>
    private ChainChoices? _learned;

    public List<ChainStep> Steps { get; } = [];

    /// <summary>For each of <see cref="ChainMeasures.All"/>, the value of the whole chain after each step.</summary>
    public List<double>[] Values { get; } = Array.ConvertAll(ChainMeasures.All, _ => new List<double>());

    public IEnumerable<HarmfulChain> Harmful => _harmful.Values;

    /// <summary>The weight of the chains with as many incidents as their volume has copies.</summary>
    public double AsManyAsCopiesPerYear { get; private set; }

    /// <summary>The weight of those that are just longer than <see cref="DepthFor"/>.</summary>
    public double LongerPerYear { get; private set; }

    /// <summary>Chains are forced up to one incident more than the volume has copies.</summary>
    public static int DepthFor(ChainSource source) => source.Replicas + 2;

    public ChainBatch Run(IEnumerable<ChainDraws> chains)
    {
        foreach (var block in SimulatedBlock.Of(TrialsOf(chains)))
        {
            foreach (var (value, values) in _ofTrial.Zip(Values))
            {
                values.AddRange(block[value]);
            }
        }

        return this;
    }

    /// <summary>One for each step.</summary>
    private IEnumerable<FinishedTrial> TrialsOf(IEnumerable<ChainDraws> chains)
    {
        var trial = new FinishedTrial();
        foreach (var draws in chains)
        {
            Simulate(draws);
            for (var step = 0; step < _incidents.Count; step++)
            {
                yield return trial.PointAt(_records, step);
            }
        }
    }

    private void Simulate(ChainDraws draws)
    {
        _incidents.Clear();
        _choices.Clear();
        var classIndex = draws.Pick(plan.OfClasses);
        var source = plan.Sources[classIndex];
        var (kind, perYear) = ChooseFirst(source, draws);
        perYear /= plan.OfClasses[classIndex];
        var incident = source.First(kind, draws, out var parameters);
        var outcome = _trial.Begin(in parameters, incident);
        var ratePerS = source.UnplannedPerYear / Units.Year;
        while (true)
        {
            Note(classIndex, incident, outcome.Record, perYear);
            var overlap = -DeterministicMath.Expm1(-ratePerS * Math.Max(0, outcome.WindowEndS - incident.StartS));
            AsManyAsCopiesPerYear += _incidents.Count == source.Replicas + 1 ? perYear : 0;
            LongerPerYear += _incidents.Count == DepthFor(source) ? overlap * perYear : 0;
            var goesOn = ChanceToGoOn(source, overlap);
            if (draws.Next() >= goesOn)
            {
                return;
            }

            var (place, ofTime) = ChoosePlaceInWindow(source, draws);
            var startS = incident.StartS - (DeterministicMath.Log1p(-place * overlap) / ratePerS);
            var primary = _trial.PrimaryAt(startS);
            (kind, var ofKind) = ChooseNext(source, primary, draws);
            perYear *= overlap / goesOn * ofTime * ofKind;
            incident = source.Later(kind, draws, in parameters, startS, primary);
            outcome = _trial.Add(incident);
        }
    }

    /// <summary>Beyond the usual depth, only some chains go on. They weigh more, and so stand for those that end.</summary>
    private double ChanceToGoOn(ChainSource source, double overlap)
    {
        if (overlap == 0 || _incidents.Count == _mostIncidents)
        {
            return 0;
        }

        return _incidents.Count < DepthFor(source) ? 1 : Math.Min(1, _timesChance * overlap);
    }

    /// <summary>
    /// From 0 to 1, and the correction of the weight. Early places are likelier, because earlier incidents still keep nodes away then.
    /// </summary>
    private (double Place, double Correction) ChoosePlaceInWindow(ChainSource source, ChainDraws draws)
    {
        var even = draws.Next();
        return _incidents.Count < DepthFor(source) ? (even * even, 2 * even) : (even, 1);
    }

    /// <summary>Also how often a year the class would have it, if every chain chose it.</summary>
    private (IncidentKind Kind, double PerYear) ChooseFirst(ChainSource source, ChainDraws draws)
    {
        var chances = _chances.AsSpan(0, source.Kinds.Length);
        ChainPlan.GuessFirst(source, chances);
        for (var index = 0; index < chances.Length; index++)
        {
            _options[index] = ChainChoices.OptionOf(source.Kinds, index, wasHit: false);
        }

        _learned = plan.LearnedFor(source);
        var chosen = Choose(chances, draws);
        return (source.Kinds[chosen], source.Volumes * source.Kinds[chosen].PerYear / chances[chosen]);
    }

    /// <summary>Also its true probability, divided by the chance that it had.</summary>
    private (IncidentKind Kind, double Correction) ChooseNext(ChainSource source, int primary, ChainDraws draws)
    {
        // The corrections of a long chain would multiply up.
        if (_incidents.Count >= DepthFor(source))
        {
            return (source.Unplanned[draws.Pick(source.UnplannedShares)], 1);
        }

        var chances = _chances.AsSpan(0, source.Unplanned.Length);
        ChainPlan.GuessNext(source, _incidents[^1].Kind, _trial, primary, chances);
        for (var index = 0; index < chances.Length; index++)
        {
            var wasHit = _trial.WasHit(source.NodeOf(source.Unplanned[index], primary));
            _options[index] = ChainChoices.OptionOf(source.Unplanned, index, wasHit);
        }

        var chosen = Choose(chances, draws);
        return (source.Unplanned[chosen], source.UnplannedShares[chosen] / chances[chosen]);
    }

    private int Choose(Span<double> chances, ChainDraws draws)
    {
        _learned?.Improve(chances, _options.AsSpan(0, chances.Length));
        var chosen = draws.Pick(chances);
        _choices.Add(_options[chosen]);
        _learned = _learned?.After(_options[chosen]);
        return chosen;
    }

    private void Note(int classIndex, ChainIncident incident, in TrialRecord record, double perYear)
    {
        var earlier = _incidents.Count;
        _records[earlier] = record;
        _incidents.Add(incident);
        Steps.Add(new(incident.Kind, _incidents[0].Kind.IsRolling, _incidents.Count, perYear));
        foreach (var harm in RareHarm.All)
        {
            if (harm.Measure.HappensIn(in record) && (earlier == 0 || !harm.Measure.HappensIn(in _records[earlier - 1])))
            {
                var key = (harm.Measure.Key, string.Join(' ', _incidents.Select(one => one.Kind.Part)), string.Join(' ', _choices));
                _harmful[key] = _harmful.TryGetValue(key, out var alike)
                    ? alike with { PerYear = alike.PerYear + perYear }
                    : new(harm, classIndex, [.. _choices], _trial.Parameters, [.. _incidents], perYear);
            }
        }
    }
}
