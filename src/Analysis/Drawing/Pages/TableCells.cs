using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Pages;

internal static class TableCells
{
    internal static ReportCell Count(long count) => new(NumberText.Count(count), count.ToString(CultureInfo.InvariantCulture));

    internal static ReportCell Version(ProtocolVersion version) => new(version.Label, version.Name);

    internal static ReportCell Time(double timeS) => Number(timeS, NumberText.Duration(timeS));

    internal static ReportCell TimeOrNever(double timeS) => Number(timeS, NumberText.DurationOrNever(timeS));

    /// <summary>
    /// A cell's quantile from <see cref="CellTimes.Quantile(int, int)"/>. It may be outside the counted range, or NaN without times.
    /// </summary>
    internal static ReportCell CellTime(double timeS) => Number(timeS, timeS switch
    {
        0 => $"less than {NumberText.Duration(CellTimes.LowestS)}",
        double.PositiveInfinity => $"more than {NumberText.Duration(CellTimes.HighestS)}",
        _ => NumberText.Duration(timeS),
    });

    internal static ReportCell From(Axis axis, int cell) => Value(axis.RangeOf(cell).From, axis.Unit);

    /// <summary>Where a cell ends; for a choice's value, the same as <see cref="From"/>.</summary>
    internal static ReportCell To(Axis axis, int cell) => Value(axis.RangeOf(cell).To, axis.Unit);

    internal static ReportCell Value(double value, AxisUnit unit) => Number(value, NumberText.Value(value, unit));

    /// <summary>Files get all digits. NaN is empty there, and infinity is "inf", which other programs read as a number.</summary>
    internal static ReportCell Number(double number, string text) => new(text, number switch
    {
        double.NaN => "",
        double.PositiveInfinity => "inf",

        // Many numbers are counts, and an integer is much faster to format.
        >= 1 and <= int.MaxValue when double.IsInteger(number) => ((int)number).ToString(CultureInfo.InvariantCulture),
        _ => number.ToString("R", CultureInfo.InvariantCulture),
    });

    internal static ReportCell Percent(double share) => Number(share, NumberText.Percent(share));

    /// <summary>A share of harmful trials. None in a sample does not mean never, so it comes with the size of the sample.</summary>
    internal static ReportCell Harm((long Count, long Trials) harm) => harm.Trials == 0
        ? new("not tested", "")
        : Share(harm.Count, harm.Trials) with
        {
            Text = harm.Count == 0 ? $"none in {NumberText.Count(harm.Trials)}" : NumberText.RarePercent((double)harm.Count / harm.Trials),
        };

    /// <summary>A share of scenarios, with its count and interval on hover.</summary>
    internal static ReportCell Share(long count, long trials)
    {
        if (trials == 0)
        {
            return new("–", "");
        }

        var interval = Proportion.Of(count, trials).Ends(NumberText.Percent) is { } ends ? $", 95 % interval {ends}" : "";
        var detail = $"{NumberText.Count(count)} of {NumberText.Count(trials)}{interval}";
        return new(NumberText.Percent((double)count / trials), "") { Detail = detail };
    }
}
