using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Knobs;

/// <summary>
/// The choices of values for one or two settings under one version, with their costs. A choice is efficient if no other is shown to
/// beat it (<see cref="SettingComparison.Beats"/>).
/// </summary>
internal sealed class KnobPair
{
    private readonly SettingCosts[,] _costs;
    private readonly SettingComparison _comparison;
    private readonly HashSet<(int X, int Y)> _efficient;

    private KnobPair(MapCounts map, int protocolIndex, IReadOnlyList<Knob> knobs, SettingCosts[,] costs)
    {
        Map = map;
        Knobs = knobs;
        _costs = costs;
        Compared = [.. ChoicesWithEnoughTrials(costs)];
        var estimated = EstimatedCosts(map, protocolIndex);
        var prices = knobs.Where(knob => knob.Price is not null).Select(PriceOf);
        _comparison = new SettingComparison([.. estimated, .. prices], Compared);
        Efficient = ByPinnedWal(_comparison.Efficient());
        _efficient = [.. Efficient];
        Defaults = DefaultsVerdict.For(this);
    }

    /// <summary>The map, with a cell for each choice.</summary>
    public MapCounts Map { get; }

    /// <summary>The horizontal and the vertical setting, or a single setting in one row.</summary>
    public IReadOnlyList<Knob> Knobs { get; }

    /// <summary>The choices with enough trials to compare, row by row.</summary>
    public IReadOnlyList<(int X, int Y)> Compared { get; }

    /// <summary>The efficient choices, by ascending pinned WAL.</summary>
    public IReadOnlyList<(int X, int Y)> Efficient { get; }

    /// <summary>How the defaults compare with other choices. Null if the sweep has too few trials around them.</summary>
    public DefaultsVerdict? Defaults { get; }

    /// <summary>Compares the cells of a map under one version.</summary>
    /// <exception cref="ArgumentException">The horizontal axis is not a setting.</exception>
    public static KnobPair Of(MapCounts map, int protocolIndex)
    {
        var x = Knob.Of(map.Map.X.Axis)
            ?? throw new ArgumentException(
                $"Map {map.Map.Name}: expected a setting on the horizontal axis, found {map.Map.X.Axis.Column}.", nameof(map));
        var costs = new SettingCosts[map.Map.X.Axis.CellCount, map.Map.Y.Axis.CellCount];
        for (var xIndex = 0; xIndex < costs.GetLength(0); xIndex++)
        {
            for (var yIndex = 0; yIndex < costs.GetLength(1); yIndex++)
            {
                costs[xIndex, yIndex] = SettingCosts.Of(map, protocolIndex, [(xIndex, yIndex)]);
            }
        }

        var y = Knob.Of(map.Map.Y.Axis);
        IReadOnlyList<Knob> knobs = y is null ? [x] : [x, y];
        return new KnobPair(map, protocolIndex, knobs, costs);
    }

    /// <summary>Each setting with its cell index in a choice.</summary>
    public IEnumerable<(Knob Knob, int Setting)> PartsOf((int X, int Y) setting)
    {
        yield return (Knobs[0], setting.X);
        if (Knobs.Count > 1)
        {
            yield return (Knobs[1], setting.Y);
        }
    }

    /// <summary>The costs of a choice.</summary>
    public SettingCosts At((int X, int Y) setting) => _costs[setting.X, setting.Y];

    /// <summary>Whether a choice is efficient.</summary>
    public bool IsEfficient((int X, int Y) setting) => _efficient.Contains(setting);

    /// <summary>
    /// The nearest alternative to a compared choice, or null. For an efficient choice, it is another efficient one. Otherwise it is one
    /// that beats it, preferably efficient. Ties go to the least pinned WAL.
    /// </summary>
    public (int X, int Y)? NearestInsteadOf((int X, int Y) setting)
    {
        var alternatives = AlternativesTo(setting);
        if (alternatives.Count == 0)
        {
            return null;
        }

        return alternatives.MinBy(other => Math.Abs(other.X - setting.X) + Math.Abs(other.Y - setting.Y));
    }

    /// <summary>The costs that are clearly lower with one choice than with another.</summary>
    public IReadOnlyList<string> ClearlyLess((int X, int Y) setting, (int X, int Y) other) => _comparison.SurelyLower(setting, other);

    internal bool Beats((int X, int Y) setting, (int X, int Y) other) => _comparison.Beats(setting, other);

    /// <summary>How many other choices might beat this one, given more scenarios.</summary>
    internal int UndecidedAgainst((int X, int Y) setting) =>
        Compared.Count(other => other != setting && !Beats(other, setting) && _comparison.MayBeat(other, setting));

    /// <summary>
    /// The Pareto front of pinned WAL and one other cost, by ascending pinned WAL. It ignores intervals, because it is drawn through
    /// the estimates.
    /// </summary>
    internal IReadOnlyList<(int X, int Y)> EdgeIn(SettingCost other)
    {
        Interval[] ExactCosts(SettingCosts costs) =>
            [Interval.At(SettingCost.Pinned.OrderedAt(costs)), Interval.At(other.OrderedAt(costs))];

        var front = Frontier.Efficient([.. Compared.Select(setting => ExactCosts(At(setting)))]);
        return ByPinnedWal(front.Select(index => Compared[index]));
    }

    private static IEnumerable<(int X, int Y)> ChoicesWithEnoughTrials(SettingCosts[,] costs)
    {
        for (var y = 0; y < costs.GetLength(1); y++)
        {
            for (var x = 0; x < costs.GetLength(0); x++)
            {
                if (costs[x, y].HasEnoughTrials)
                {
                    yield return (x, y);
                }
            }
        }
    }

    /// <summary>The candidates for <see cref="NearestInsteadOf"/>, by ascending pinned WAL.</summary>
    private List<(int X, int Y)> AlternativesTo((int X, int Y) setting)
    {
        var otherEfficient = Efficient.Where(other => other != setting).ToList();
        if (IsEfficient(setting))
        {
            return otherEfficient;
        }

        var efficientWinners = otherEfficient.FindAll(other => Beats(other, setting));
        if (efficientWinners.Count > 0)
        {
            return efficientWinners;
        }

        return ByPinnedWal(Compared.Where(other => Beats(other, setting)));
    }

    private List<(int X, int Y)> ByPinnedWal(IEnumerable<(int X, int Y)> settings) =>
        [.. settings.OrderBy(setting => SettingCost.Pinned.OrderedAt(At(setting)))];

    /// <summary>
    /// The costs estimated from scenarios. The 5 % error is split among all their intervals (Bonferroni), so they stay valid whichever
    /// choice is picked afterwards.
    /// </summary>
    private IEnumerable<ComparedCost> EstimatedCosts(MapCounts map, int protocolIndex)
    {
        var intervalCount = Math.Max(1, Compared.Count) * SettingCost.All.Count;
        var confidence = 1 - ((1 - Interval.DefaultConfidence) / intervalCount);
        var costs = Compared.ToDictionary(setting => setting, setting => SettingCosts.Of(map, protocolIndex, [setting], confidence));
        return SettingCost.All.Select(cost =>
            new ComparedCost(cost.Label, setting => cost.EstimateOf(costs[setting], confidence), cost.ToleranceAt, cost.WorthwhileAt));
    }

    /// <summary>A setting's inherent cost, taken at the lower end of its range, which is exact.</summary>
    private ComparedCost PriceOf(Knob knob)
    {
        var sign = knob.Price!.FallsWithValue ? -1 : 1;
        Estimate PriceAt((int X, int Y) setting)
        {
            var range = knob == Knobs[0] ? setting.X : setting.Y;
            return Estimate.Exactly(sign * knob.Axis.EdgeAt(range));
        }

        return new(knob.Price.Label, PriceAt, Tolerance: _ => 0, Worthwhile: _ => 0);
    }
}

/// <summary>How the defaults compare with the other choices of a pair.</summary>
/// <param name="Setting">The choice that contains all defaults.</param>
/// <param name="IsEfficient">Whether no other choice is shown to beat it.</param>
/// <param name="Instead">An alternative; null if only the defaults are efficient.</param>
internal sealed record DefaultsVerdict((int X, int Y) Setting, bool IsEfficient, SettingInstead? Instead)
{
    /// <summary>How many other choices might beat the defaults, given more scenarios.</summary>
    internal int UndecidedCount { get; private init; }

    /// <summary>Whether the sweep is too small to judge the defaults.</summary>
    internal bool IsUndecided => IsEfficient && UndecidedCount > 0;

    /// <summary>Null if the sweep has too few trials around the defaults.</summary>
    internal static DefaultsVerdict? For(KnobPair pair)
    {
        // A single setting has only row 0.
        var setting = (X: pair.Knobs[0].DefaultSetting, Y: pair.Knobs.Count > 1 ? pair.Knobs[1].DefaultSetting : 0);
        var isOffTheMap = setting.X < 0 || setting.Y < 0;
        if (isOffTheMap || !pair.At(setting).HasEnoughTrials)
        {
            return null;
        }

        SettingInstead? instead = null;
        if (pair.NearestInsteadOf(setting) is { } nearest)
        {
            instead = new(nearest, pair.IsEfficient(nearest), pair.ClearlyLess(nearest, setting));
        }

        return new(setting, pair.IsEfficient(setting), instead) { UndecidedCount = pair.UndecidedAgainst(setting) };
    }
}

/// <summary>An alternative to the defaults.</summary>
/// <param name="Setting">The choice from <see cref="KnobPair.NearestInsteadOf"/>.</param>
/// <param name="IsEfficient">Whether no other beats it.</param>
/// <param name="ClearlyLess">The costs that are clearly lower than with the defaults.</param>
internal sealed record SettingInstead((int X, int Y) Setting, bool IsEfficient, IReadOnlyList<string> ClearlyLess);
