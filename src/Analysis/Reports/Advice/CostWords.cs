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

    /// <summary>By <see cref="CostKind"/>.</summary>
    public static CostWords[] All { get; } =
    [
        new(CostKind.WithoutWritesS, "without_writes_s_mean", "write stall", "write stall", NumberText.CountedDuration, RoughTime)
        { More = "longer write stalls" },
        new(CostKind.PeakWalBytes, "wal_peak_bytes_mean", "peak WAL", "peak WAL", NumberText.Bytes, NumberText.RoughBytes),
        new(CostKind.SentBytes, "transferred_bytes_mean", "data sent", "traffic", NumberText.Bytes, NumberText.RoughBytes),
        new(CostKind.RecoveryS, "slowest_s_mean", "slowest recovery", "recovery", NumberText.CountedDuration, RoughTime)
        { More = "slower recovery" },
        new(CostKind.NotRecovered, "not_recovered_share", "never recovers", "never recovers", NumberText.Percent, NumberText.Percent)
        { More = "stranded replicas" },
    ];

    /// <summary>The slide's words if a limit raises it.</summary>
    public string More { get; private init; } = $"more {Noun}";

    public static CostWords Of(PairedCost cost) => All[(int)cost.Kind];

    /// <summary>Such as "peak WAL (40 → 3.6 GiB)".</summary>
    public static string SayCut(PairedCost cost) =>
        $"{(cost.Kind == CostKind.NotRecovered ? "stranded replicas" : Of(cost).Noun)} ({FromTo(cost)})";

    public static LimitPair PairOf(V2Limit limit, PairedCost cost)
    {
        var isEndless = cost.With.IsEndless || cost.Without.IsEndless;
        LimitBar BarOf(MeanCost side) => isEndless
            ? new(side.EndlessShare, $"no end in {NumberText.Percent(side.EndlessShare)}")
            : new(side.Mean, Of(cost).RoughFormat(side.Mean));
        var name = cost.Kind switch
        {
            CostKind.PeakWalBytes => "disk use",
            CostKind.WithoutWritesS => "write stalls",
            CostKind.SentBytes => "traffic",
            CostKind.RecoveryS => "recovery time",
            _ => "stranded replicas",
        };
        var action = limit switch
        {
            _ when limit == V2Limit.Retention => "Cap the WAL",
            _ when limit == V2Limit.FullDevice => "Drop the replica*",
            _ => "Abort a slow replay",
        };
        return new(name, action, BarOf(cost.Without), BarOf(cost.With), isEndless);
    }

    /// <summary>Null if few recover later, or if the mean already says so.</summary>
    public static string? SayLater(LimitEffect effect) => effect.DelaysMany && effect[CostKind.RecoveryS].Impact != Impact.Worse
        ? $"{NumberText.Percent(effect.LaterShare)} recover at least a quarter later"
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

    private static string FromTo(PairedCost cost)
    {
        var with = Of(cost).CellOf(cost.With, isRough: true).Text;
        var without = Of(cost).CellOf(cost.Without, isRough: true).Text;
        return $"{WithoutSharedUnit(without, with)}\u00a0→\u00a0{with}";
    }

    /// <summary>Rounding can leave a time that is not quite 0.</summary>
    private static string RoughTime(double seconds) => NumberText.RoughDuration(Math.Round(seconds, digits: 6));
}
