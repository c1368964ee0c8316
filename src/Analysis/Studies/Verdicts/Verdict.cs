using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

internal enum VerdictKind
{
    /// <summary>One alternative is best.</summary>
    Winner,

    /// <summary>Several are equally good.</summary>
    Tie,

    /// <summary>The gain of one is no larger than its price.</summary>
    TradeOff,
}

/// <summary>
/// Which of several alternatives is best, by which measure, and at which prices. One beats another if its heaviest gain outweighs its
/// heaviest price, unless it is less safe.
/// </summary>
internal sealed class Verdict
{
    private readonly Func<Alternative, Alternative, IEnumerable<Contrast>> _compare;
    private readonly Dictionary<(Alternative, Alternative), List<Contrast>> _differences = [];

    /// <param name="alternatives">The one to prefer among equals comes first.</param>
    /// <param name="compare">All measures of an alternative against a rival.</param>
    /// <param name="eligible">Those that may be chosen; null for all. The others still count as rivals.</param>
    internal Verdict(
        IReadOnlyList<Alternative> alternatives, Func<Alternative, Alternative, IEnumerable<Contrast>> compare,
        IReadOnlyList<Alternative>? eligible = null)
    {
        Alternatives = alternatives;
        _compare = compare;
        var unbeaten = Unbeaten(eligible ?? alternatives);
        Choice = Leader(unbeaten);

        // A contender could have been chosen too. If one of them does something better than the choice, the verdict is a trade-off.
        var contenders = unbeaten.FindAll(alternative => !Beats(Choice, alternative));
        Equal = contenders.FindAll(contender => Differences(Choice, contender).Count == 0);
        Prices = PricesOf(Choice, alternatives);
        var pricesAgainstContenders = PricesOf(Choice, contenders);
        if (pricesAgainstContenders.Count > 0)
        {
            Kind = VerdictKind.TradeOff;
            Rival = pricesAgainstContenders[0].Rival;

            // What the other side does better comes first.
            var pricesAgainstRival = PricesOf(Choice, Rival);
            var furtherPrices = Prices.FindAll(price => !pricesAgainstRival.Exists(named => Covers(named, price)));
            Prices = [.. pricesAgainstRival, .. furtherPrices];
        }
        else
        {
            Kind = Equal.Count > 1 ? VerdictKind.Tie : VerdictKind.Winner;
            Rival = RivalToName();
        }

        Gains = Rival is null ? [] : GainsOf(Choice, Rival);
    }

    internal IReadOnlyList<Alternative> Alternatives { get; }

    internal VerdictKind Kind { get; }

    /// <summary>The winner. In a tie or a trade-off it is the side that the other properties speak of.</summary>
    internal Alternative Choice { get; }

    /// <summary>The choice, and all that are as good.</summary>
    internal List<Alternative> Equal { get; }

    /// <summary>The one that the gains are measured against, such as the other side of a trade-off; null if there is none.</summary>
    internal Alternative? Rival { get; }

    /// <summary>What the choice does better than <see cref="Rival"/>, by topic. The first decides.</summary>
    internal List<Contrast> Gains { get; }

    /// <summary>What any other does better than the choice, by topic.</summary>
    internal List<Contrast> Prices { get; }

    /// <summary>What one alternative does better than some rivals: the heaviest difference of each topic, heaviest first.</summary>
    internal List<Contrast> GainsOf(Alternative alternative, params IEnumerable<Alternative> rivals) =>
        Heaviest(rivals.SelectMany(rival => Differences(alternative, rival)).Where(contrast => contrast.IsGain));

    /// <summary>What an alternative does worse than some rivals, in the same form.</summary>
    internal List<Contrast> PricesOf(Alternative alternative, params IEnumerable<Alternative> rivals) =>
        Heaviest(rivals.SelectMany(rival => Differences(alternative, rival)).Where(contrast => !contrast.IsGain));

    /// <summary>The heaviest gain must outweigh the heaviest price. Only a large gain in safety excuses a price in safety.</summary>
    internal bool Beats(Alternative alternative, Alternative rival)
    {
        var prices = PricesOf(alternative, rival);
        var heaviestGain = GainsOf(alternative, rival).FirstOrDefault()?.Weight ?? Weight.None;
        var heaviestPrice = prices.FirstOrDefault()?.Weight ?? Weight.None;
        var isLessSafe = prices.Exists(price => price.Measure.Topic == Topic.Safety);
        return heaviestGain > heaviestPrice && (heaviestGain == Weight.Safety || !isLessSafe);
    }

    /// <summary>The differences between two alternatives that matter.</summary>
    internal List<Contrast> Differences(Alternative alternative, Alternative rival)
    {
        if (_differences.TryGetValue((alternative, rival), out var known))
        {
            return known;
        }

        var contrasts = alternative == rival ? [] : _compare(alternative, rival);
        var weighty = contrasts.Where(contrast => contrast.Weight > Weight.None);
        List<Contrast> differences = [.. weighty.Select(contrast => contrast with { Rival = rival })];
        differences = differences.FindAll(contrast => !differences.Exists(other => Explains(other, contrast)));
        _differences.Add((alternative, rival), differences);
        return differences;
    }

    /// <summary>A mean time without writes can be lower just because it leaves out more trials whose writes are stuck.</summary>
    private static bool Explains(Contrast stuck, Contrast mean)
    {
        var isSameTest = stuck.Measure == (mean.Measure.IsOfSafetyTest ? Measure.StuckInTest : Measure.Stuck);
        var isPartialMean = mean is { OmitsTrials: true, Measure.Topic: Topic.Writes };
        return isSameTest && isPartialMean && stuck.IsGain != mean.IsGain && stuck.Weight >= mean.Weight;
    }

    /// <summary>One difference for each topic. At equal weight, the more important measure comes first, and then the wider gap.</summary>
    private static List<Contrast> Heaviest(IEnumerable<Contrast> differences)
    {
        var heaviestFirst = differences
            .OrderByDescending(contrast => contrast.Weight)
            .ThenBy(ImportanceRank)
            .ThenByDescending(contrast => Math.Abs(contrast.Value - contrast.RivalValue));
        return [.. heaviestFirst.DistinctBy(contrast => contrast.Measure.Topic)];
    }

    /// <summary>0 for the most important measure.</summary>
    private static int ImportanceRank(Contrast contrast) => Measure.OfVerdict.IndexOf(contrast.Measure);

    /// <summary>Whether a price that a sentence names makes another not worth naming.</summary>
    private static bool Covers(Contrast named, Contrast other) =>
        named.Measure.Topic == other.Measure.Topic && named.Weight >= other.Weight;

    /// <summary>The runner-up; null if the choice beats none.</summary>
    private Alternative? RivalToName()
    {
        List<Alternative> beaten = [.. Alternatives.Where(rival => Beats(Choice, rival))];
        if (beaten.Count == 0)
        {
            return null;
        }

        // Keeping less WAL than one version does not explain why it is worth keeping more than another.
        var paysInWal = Prices.Exists(price => price.Measure.Topic == Topic.Wal);
        var worthNaming = beaten.FindAll(rival => !paysInWal || GainsOf(Choice, rival)[0].Measure.Topic != Topic.Wal);
        var candidates = worthNaming.Count > 0 ? worthNaming : beaten;
        return Leader(Unbeaten(candidates));
    }

    /// <summary>The alternatives that no other beats. If they beat each other in a circle, those that are beaten least often.</summary>
    private List<Alternative> Unbeaten(IReadOnlyList<Alternative> among)
    {
        int DefeatsOf(Alternative alternative) => among.Count(rival => Beats(rival, alternative));

        var leastDefeated = among.GroupBy(DefeatsOf).MinBy(sameDefeats => sameDefeats.Key)!;
        return [.. leastDefeated];
    }

    /// <summary>Among alternatives of which none beats another, the one that leads in the most important measure.</summary>
    private Alternative Leader(List<Alternative> among)
    {
        var leader = among[0];
        foreach (var challenger in among.Skip(1))
        {
            var mostImportant = Differences(challenger, leader).MinBy(ImportanceRank);
            if (mostImportant is { IsGain: true })
            {
                leader = challenger;
            }
        }

        return leader;
    }
}
