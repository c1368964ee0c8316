using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>How the file, the page and the slide name one cost of a limit, and write its values.</summary>
/// <param name="Kind">The cost.</param>
/// <param name="Name">Its name in the file.</param>
/// <param name="Heading">Its column on the page.</param>
/// <param name="Noun">Its name on the slide.</param>
/// <param name="Format">Writes a value for the page.</param>
/// <param name="RoughFormat">Writes it with two digits, for the slide.</param>
internal sealed record CostWords(
    CostKind Kind, string Name, string Heading, string Noun, Func<double, string> Format, Func<double, string> RoughFormat)
{
    /// <summary>From this share on, a cost simply has "no end".</summary>
    private const double _mostlyEndless = 0.5;

    private const double _leastLaterShare = 0.1;

    private const string _nothingClear = "nothing clear";

    /// <summary>By <see cref="CostKind"/>.</summary>
    public static CostWords[] All { get; } =
    [
        new(CostKind.WithoutWritesS, "without_writes_s_mean", "write stall", "write stall", NumberText.CountedDuration, RoughTime)
        { Less = "shorter write stalls", More = "longer write stalls" },
        new(CostKind.PeakWalBytes, "wal_peak_bytes_mean", "peak WAL", "peak WAL", NumberText.Bytes, NumberText.RoughBytes),
        new(CostKind.SentBytes, "transferred_bytes_mean", "data sent", "traffic", NumberText.Bytes, NumberText.RoughBytes),
        new(CostKind.RecoveryS, "slowest_s_mean", "slowest recovery", "recovery", NumberText.CountedDuration, RoughTime)
        { Less = "faster recovery", More = "slower recovery" },
        new(CostKind.NotRecovered, "not_recovered_share", "never recovers", "never recovers", NumberText.Percent, NumberText.Percent),
    ];

    /// <summary>The slide's words for a saving that it cannot put a number on.</summary>
    public string Less { get; private init; } = $"less {Noun}";

    public string More { get; private init; } = $"more {Noun}";

    public static CostWords Of(PairedCost cost) => All[(int)cost.Kind];

    /// <summary>Such as "peak WAL (40 → 3.6 GiB)".</summary>
    public static string SayCut(PairedCost cost) =>
        $"{(cost.Kind == CostKind.NotRecovered ? "stranded replicas" : Of(cost).Noun)} ({FromTo(cost)})";

    /// <summary>What a limit caps, for a title. Null if it saves nothing clear.</summary>
    public static string? SayCapped(LimitEffect effect) => effect.Main(Impact.Better)?.Kind switch
    {
        null => null,
        CostKind.PeakWalBytes => "disk use",
        CostKind.WithoutWritesS => "write stalls",
        CostKind.SentBytes => "traffic",
        _ => effect.Limit == V2Limit.Abort && effect[CostKind.NotRecovered].Impact == Impact.Better ? "endless replays" : "recovery time",
    };

    public static string SaySaving(LimitEffect effect) => Say(effect, Impact.Better) ?? _nothingClear;

    /// <summary>A limit that helps on average can still delay many recoveries.</summary>
    public static string SayCost(LimitEffect effect) => Say(effect, Impact.Worse) ?? SayLater(effect, "later") ?? _nothingClear;

    /// <summary>Null if few recover later, or if the mean already says so.</summary>
    public static string? SayLater(LimitEffect effect, string later = "at least a quarter later") =>
        effect.LaterShare >= _leastLaterShare && effect[CostKind.RecoveryS].Impact != Impact.Worse
        ? $"{NumberText.Percent(effect.LaterShare)} recover {later}"
        : null;

    /// <summary>The first of two values drops the unit that they share, as in "40 → 15 GiB".</summary>
    private static string WithoutSharedUnit(string before, string after)
    {
        var (own, other) = (before.Split(UnitText.Space), after.Split(UnitText.Space));
        var isShared = own.Length == 2 && other.Length == 2 && own[1] == other[1];
        return isShared ? own[0] : before;
    }

    public EstimateCell CellOf(MeanCost side, bool isRough = false) => side switch
    {
        { EndlessShare: >= _mostlyEndless } => new("no end", double.PositiveInfinity),
        { IsEndless: true } => new($"no end in {NumberText.Percent(side.EndlessShare)}", double.PositiveInfinity),
        { Mean: double.NaN } => new("–"),
        _ => EstimateCell.Of(side.Mean, isRough ? RoughFormat : Format),
    };

    private static string? Say(LimitEffect effect, Impact impact)
    {
        if (effect.Main(impact) is not { } main)
        {
            return null;
        }

        // A replica that never recovers matters more than any mean.
        var stranded = effect[CostKind.NotRecovered];
        return SayChange(stranded.Impact == impact ? stranded : main);
    }

    private static string SayChange(PairedCost cost)
    {
        var words = Of(cost);
        if (cost.IsUnsteady)
        {
            return cost.Impact == Impact.Better ? words.Less : words.More;
        }

        return $"{words.Noun} {FromTo(cost)}";
    }

    private static string FromTo(PairedCost cost)
    {
        var with = Of(cost).CellOf(cost.With, isRough: true).Text;
        var without = Of(cost).CellOf(cost.Without, isRough: true).Text;
        return $"{WithoutSharedUnit(without, with)}\u00a0→\u00a0{with}";
    }

    /// <summary>Rounding can leave a time that is not quite 0.</summary>
    private static string RoughTime(double seconds) => NumberText.RoughDuration(Math.Round(seconds, digits: 6));
}
