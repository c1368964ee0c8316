using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using WalSweep.Questions.Chains;

namespace WalSweep.Questions.Fleet;

/// <summary>Adds to a year what happens if an incident hits a volume that is not yet whole.</summary>
internal static class YearOverlaps
{
    /// <summary>Each round after the first doubles the chains. A harm that hardly any chain has done gets a third round.</summary>
    private const int _leastRounds = 2, _roundsWithoutCase = 3, _mostRounds = 4;

    private const int _mostInFirstRound = 1 << 17;

    /// <summary>A harm takes longer chains with each further replica, and there are several times as many sequences to find.</summary>
    private const int _usualReplicas = 2, _doublingsPerReplica = 2;

    /// <summary>What overlaps add may be uncertain by this share of a sum, with 95 % confidence.</summary>
    private const double _mostError = 0.18;

    /// <summary>A harm that is this much rarer than the other changes no decision, so it gets no further round.</summary>
    private const double _negligibleShare = 1e-5;

    /// <summary>Each of the year's parts must have its <see cref="FleetPart.Crowding"/>, and none has it afterwards.</summary>
    /// <param name="year">With single incidents only.</param>
    /// <param name="firstRound">The size of the first round of chains, for up to two replicas.</param>
    /// <param name="start">The number of the first chain.</param>
    /// <param name="lab">Its threads and its cancellation.</param>
    public static FleetYear AddTo(FleetYear year, int firstRound, long start, Lab lab)
    {
        var hasNothingToShow = !year.CanOverlap && RareHarm.All.All(harm => year.Sum(harm.Measure) == 0);
        var whole = hasNothingToShow ? year : WithChains(year, firstRound, start, lab);
        return whole with { Parts = whole.Parts.ConvertAll(part => part with { Crowding = null }) };
    }

    private static FleetYear WithChains(FleetYear year, int firstRound, long start, Lab lab)
    {
        ChainSource[] sources =
        [
            .. from part in year.Parts.Index()
               group (part.Index, part.Item.Experiment, part.Item.Crowding!) by part.Item.Experiment.Class.Name into ofClass
               select new ChainSource([.. ofClass]),
        ];
        var sums = new ChainSums(sources, year.Parts.ConvertAll(part => part.Result));
        var experiment = new ChainExperiment(sums, sources, year.Version.Base, year.Parts[0].Experiment.Config.Seed, lab) { Start = start };
        var furtherReplicas = Math.Max(0, sources.Max(source => source.Replicas) - _usualReplicas);
        var size = (int)Math.Min(_mostInFirstRound, (long)firstRound << (_doublingsPerReplica * furtherReplicas));
        for (var round = 1; ; round++)
        {
            experiment.AddRound(round == 1 ? size : (int)sums.Chains);
            var whole = year with { Parts = [.. year.Parts.Zip(sums.Additions(), (part, added) => part with { Additions = added })] };
            var leastRounds = RareHarm.All.Any(whole.IsVague) ? _roundsWithoutCase : _leastRounds;
            if (round == _mostRounds || (round >= leastRounds && IsPrecise(whole)))
            {
                return whole with { Chains = sums.Summary() };
            }
        }
    }

    /// <summary>More chains help only a printed sum whose error comes from them.</summary>
    private static bool IsPrecise(FleetYear year)
    {
        var leastHarm = Math.Max(YearlyRate.Least, _negligibleShare * RareHarm.All.Max(harm => year.Sum(harm.Measure)));
        bool Matters(Measure measure) =>
            measure == Measure.NotRecovered ? year.Strands : !measure.IsShare || year.Sum(measure) >= leastHarm;
        return ChainMeasures.All.Where(Matters).All(measure => !(year.ErrorOfOverlaps(measure) > _mostError * year.Sum(measure)));
    }
}
