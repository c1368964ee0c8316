namespace WalSweep.Analysis.Verdicts;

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
    /// <summary>The share of scenarios that recover clearly later from which a shorter median tells only half the story.</summary>
    private const double _manyLater = 0.1;

    private readonly Func<Alternative, Alternative, IEnumerable<Contrast>> _compare;
    private readonly Dictionary<(Alternative, Alternative), List<Contrast>> _differences = [];

    /// <param name="alternatives">The one to prefer among equals comes first.</param>
    /// <param name="compare">All measures of an alternative against a rival.</param>
    /// <param name="cheapestFirst">Whether later ones cost more, as sizes do. Then the first that nothing beats is the answer.</param>
    /// <param name="usual">The default, if there is one. Sentences prefer it as the rival.</param>
    /// <param name="eligible">Those that may be chosen; null for all. The others still count as rivals.</param>
    internal Verdict(
        IReadOnlyList<Alternative> alternatives, Func<Alternative, Alternative, IEnumerable<Contrast>> compare, bool cheapestFirst = false,
        Alternative? usual = null, IReadOnlyList<Alternative>? eligible = null)
    {
        (Alternatives, _compare) = (alternatives, compare);
        var unbeaten = Unbeaten(eligible ?? alternatives);
        Choice = cheapestFirst ? unbeaten[0] : Leader(unbeaten);
        var contenders = cheapestFirst ? [Choice] : unbeaten.FindAll(one => !Beats(Choice, one));
        Equal = contenders.FindAll(one => Differences(Choice, one).Count == 0);
        Prices = PricesOf(Choice, alternatives);
        if (PricesOf(Choice, contenders) is [var heaviest, ..])
        {
            // What the other side does better comes first.
            (Kind, Rival) = (VerdictKind.TradeOff, heaviest.Rival);
            var otherSide = PricesOf(Choice, Rival);
            Prices = [.. otherSide, .. Prices.Where(price => !otherSide.Exists(named => Covers(named, price)))];
        }
        else
        {
            (Kind, Rival) = (Equal.Count > 1 ? VerdictKind.Tie : VerdictKind.Winner, RivalToName(cheapestFirst, usual));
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
    internal Alternative? Rival { get; private set; }

    /// <summary>What the choice does better than <see cref="Rival"/>, by topic. The first decides.</summary>
    internal List<Contrast> Gains { get; private set; }

    /// <summary>What any other does better than the choice, by topic.</summary>
    internal List<Contrast> Prices { get; }

    /// <summary>The differences that a sentence must name.</summary>
    internal IEnumerable<Contrast> Named => Gains.Take(1).Concat(Prices);

    /// <summary>What a gain in recovery time would hide: a longer median, or many scenarios that recover later. Null if nothing.</summary>
    internal Contrast? CatchOf(Alternative one, Contrast gain)
    {
        var worse = Differences(one, gain.Rival)
            .Find(found => !found.IsGain && (found.Measure == Measure.Median || found.Measure == Measure.Later));
        if (worse is not null || gain.Measure != Measure.Median)
        {
            return gain.Measure.IsRecoveryTime ? worse : null;
        }

        return _compare(one, gain.Rival).Where(found => found.Measure == Measure.Later && found.Value >= _manyLater)
            .Select(later => later with { Rival = gain.Rival, IsCatch = true }).FirstOrDefault();
    }

    /// <summary>
    /// The verdict on sizes, with a gain that explains why a smaller size is not enough. The gain over the worst size may be one that the
    /// next smaller size has too. A gain over a larger size stays, because it explains why more is not better.
    /// </summary>
    internal Verdict ExplainingSize()
    {
        List<Alternative> smaller = [.. Alternatives.TakeWhile(size => size != Choice)];
        var next = smaller.Contains(Rival!) ? smaller.FindLast(size => Beats(Choice, size)) : null;
        var gains = next is null ? [] : Differences(Choice, next).FindAll(found => found.IsGain);
        if (gains.Count == 0 || gains.Exists(gain => gain.Measure == Gains[0].Measure))
        {
            return this;
        }

        // A size is there to let replicas catch up, so that is the plainest reason, unless another size does it better.
        var explained = (Verdict)MemberwiseClone();
        var plainest = gains.Where(gain => gain.Measure == Measure.CaughtUp && Prices.Count == 0);
        explained.Rival = next;
        explained.Gains = [.. plainest.Union(Heaviest(gains))];
        return explained;
    }

    /// <summary>
    /// The verdict with the rival of its price as the rival of its gain too, if that one loses as much in the deciding measure. Two rivals
    /// in one sentence are hard to follow.
    /// </summary>
    internal Verdict AgainstOneRival()
    {
        if ((Gains, Prices) is not ([var gain, ..], [var price, ..]) || GainsOf(Choice, price.Rival) is not [var its, ..] gains
            || its.Measure != gain.Measure || its.Weight < gain.Weight)
        {
            return this;
        }

        var simpler = (Verdict)MemberwiseClone();
        (simpler.Rival, simpler.Gains) = (price.Rival, gains);
        return simpler;
    }

    /// <summary>What one alternative does better than some rivals: the heaviest difference of each topic, heaviest first.</summary>
    internal List<Contrast> GainsOf(Alternative one, params IEnumerable<Alternative> rivals) =>
        Heaviest(rivals.SelectMany(rival => Differences(one, rival)).Where(found => found.IsGain));

    /// <summary>What it does worse, in the same form.</summary>
    internal List<Contrast> PricesOf(Alternative one, params IEnumerable<Alternative> rivals) =>
        Heaviest(rivals.SelectMany(rival => Differences(one, rival)).Where(found => !found.IsGain));

    internal bool Beats(Alternative one, Alternative rival)
    {
        var (gain, price, isLessSafe) = (Weight.None, Weight.None, false);
        foreach (var found in Differences(one, rival))
        {
            ref var side = ref found.IsGain ? ref gain : ref price;
            side = found.Weight > side ? found.Weight : side;
            isLessSafe |= !found.IsGain && found.Measure.Topic == Topic.Safety;
        }

        return gain > price && (gain == Weight.Safety || !isLessSafe);
    }

    private static List<Contrast> Heaviest(IEnumerable<Contrast> differences) =>
    [
        .. differences.OrderByDescending(one => one.Weight).ThenBy(one => Measure.All.IndexOf(one.Measure))
            .ThenByDescending(one => Math.Abs(one.Value - one.RivalValue)).DistinctBy(one => one.Measure.Topic),
    ];

    private static bool Covers(Contrast named, Contrast other) =>
        named.Measure.Topic == other.Measure.Topic && named.Weight >= other.Weight;

    /// <summary>The differences between two alternatives that matter.</summary>
    internal List<Contrast> Differences(Alternative one, Alternative rival)
    {
        if (!_differences.TryGetValue((one, rival), out var found))
        {
            var all = one == rival ? [] : _compare(one, rival);
            found = [.. all.Where(contrast => contrast.Weight > Weight.None).Select(contrast => contrast with { Rival = rival })];
            _differences.Add((one, rival), found);
        }

        return found;
    }

    /// <summary>The default if the choice clearly beats it. Otherwise the runner-up, or for sizes the one that does worst.</summary>
    private Alternative? RivalToName(bool cheapestFirst, Alternative? usual)
    {
        List<Alternative> beaten = [.. Alternatives.Where(rival => Beats(Choice, rival))];
        if (GainsOf(Choice, beaten) is not [var heaviest, ..])
        {
            return null;
        }

        if (usual is not null && beaten.Contains(usual)
            && (GainsOf(Choice, usual)[0].Weight > Weight.TieBreak || heaviest.Weight == Weight.TieBreak))
        {
            return usual;
        }

        // Keeping less WAL than one version does not explain why it is worth keeping more than another.
        var paysInWal = Prices.Exists(price => price.Measure.Topic == Topic.Wal);
        var telling = beaten.FindAll(rival => !paysInWal || GainsOf(Choice, rival)[0].Measure.Topic != Topic.Wal);
        return cheapestFirst ? heaviest.Rival : Leader(Unbeaten(telling.Count > 0 ? telling : beaten));
    }

    /// <summary>Those that no other beats. If they beat each other in a circle, those that are beaten least often.</summary>
    private List<Alternative> Unbeaten(IReadOnlyList<Alternative> among) =>
        [.. among.GroupBy(one => among.Count(rival => Beats(rival, one))).MinBy(defeats => defeats.Key)!];

    /// <summary>Among alternatives of which none beats another, the one that leads in the most important measure.</summary>
    private Alternative Leader(List<Alternative> among) => among.Aggregate((leader, next) =>
        Differences(next, leader).MinBy(found => Measure.All.IndexOf(found.Measure)) is { IsGain: true } ? next : leader);
}
