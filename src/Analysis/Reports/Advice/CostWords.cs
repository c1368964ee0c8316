using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>How the file and the slide name one cost of a limit.</summary>
/// <param name="Measure">The cost.</param>
/// <param name="Name">Its name in the file.</param>
/// <param name="Noun">Its name on the slide, which says once that these are means.</param>
/// <param name="More">The slide's words if a limit raises it.</param>
/// <param name="Less">The same if a limit lowers it.</param>
internal sealed record CostWords(Measure Measure, string Name, string Noun, string More, string Less)
{
    /// <summary>From this share on, a cost simply has "no end".</summary>
    private const double _mostlyEndless = 0.5;

    public static CostWords[] All { get; } =
    [
        new(Measure.MeanStall, "without_writes_s_mean", "write stall", "longer write stalls", "shorter write stalls"),
        new(Measure.WalKept, "wal_peak_bytes_mean", "peak WAL", "more peak WAL", "less peak WAL"),
        new(Measure.MeanSent, "transferred_bytes_mean", "traffic", "more traffic", "less traffic"),
        new(Measure.CompletedRecovery, Measure.CompletedRecovery.Name, "recovery", "slower recovery", "faster recovery"),
        new(Measure.NotRecovered, "not_recovered_share", "never recovers", "stranded replicas", "fewer stranded replicas"),
    ];

    public static CostWords Of(Measure measure) => Array.Find(All, words => words.Measure == measure)!;

    public static CostWords Of(PairedCost cost) => Of(cost.Measure);

    /// <summary>Such as "mean peak WAL (40 → 3.6 GiB)".</summary>
    public static string SayCut(PairedCost cost) => $"{(cost.Measure.IsShare ? Of(cost).More : cost.Measure.Heading)} ({FromTo(cost)})";

    public static LimitPair PairOf(PairedCost cost)
    {
        var isEndless = cost.With.IsEndless || cost.Without.IsEndless;
        LimitBar BarOf(MeanCost side) => isEndless
            ? new(side.EndlessShare, $"no end in {NumberText.Percent(side.EndlessShare)}")
            : new(side.Mean, Of(cost).RoughFormat(side.Mean));
        return new(Of(cost).Noun, BarOf(cost.Without), BarOf(cost.With));
    }

    /// <summary>A further cost in the fewest words, such as "2.1 × traffic".</summary>
    public static string SayBriefly(PairedCost cost)
    {
        var hasFactor = cost is { IsUnsteady: false, Measure.IsShare: false, With.IsEndless: false, Without.Mean: > 0 };
        var factor = cost.With.Mean / cost.Without.Mean;
        return hasFactor ? $"{NumberText.Plain(NumberText.TwoDigits(factor))} × {Of(cost).Noun}" : Of(cost).More;
    }

    /// <summary>Null if few recover later, or if the mean already says so.</summary>
    public static string? SayLater(LimitEffect effect) => effect.DelaysMany && effect[Measure.CompletedRecovery].Impact != Impact.Worse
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
        _ => EstimateCell.Of(side.Mean, isRough ? RoughFormat : Measure.Format),
    };

    private static string FromTo(PairedCost cost)
    {
        var with = Of(cost).CellOf(cost.With, isRough: true).Text;
        var without = Of(cost).CellOf(cost.Without, isRough: true).Text;
        return $"{WithoutSharedUnit(without, with)}\u00a0→\u00a0{with}";
    }

    /// <summary>Two digits, for the slide.</summary>
    private string RoughFormat(double value) => Measure.Unit switch
    {
        AxisUnit.Seconds => NumberText.RoughDuration(Math.Round(value, digits: 6)),
        AxisUnit.Bytes => NumberText.RoughBytes(value),
        _ => Measure.Format(value),
    };
}
