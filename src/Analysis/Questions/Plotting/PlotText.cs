using WalSweep.Analysis.Text;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Plotting;

/// <summary>The words of a plot, and its numbers as CSV.</summary>
internal static class PlotText
{
    internal static string Title(PlotPlan plan) =>
        plan.Request.Title ?? $"{plan.Measure.Title}, by {plan.Across.Field.Label}{(plan.Up is { } up ? $" and {up.Field.Label}" : "")}";

    /// <summary>Such as "retention 1 GiB"; null without <c>--by</c>.</summary>
    internal static string? Heading(PlotPlan plan, int panel) =>
        plan.By is { } by ? $"{by.Field.Label}{(by.Field.Names is null ? "" : ":")} {by.TextOf(panel)}" : null;

    /// <summary>The sweep, the filter and the rows used, and then whatever is left out.</summary>
    internal static string Footer(PlotCounts counts)
    {
        var plan = counts.Plan;
        var unfinished = counts.Audit.IsComplete ? "" : " (unfinished)";
        var filter = plan.Filters.Length == 0 ? "" : $", where {string.Join(" and ", plan.Filters.Select(one => one.Text))}";
        List<string> sentences = [$"Sweep {plan.Config.Name}{unfinished}{filter}: {NumberText.Counted(counts.UsedRows, "row")}."];
        if (plan.Config.RowsEvery > 1)
        {
            sentences.Add($"It stores one scenario in {NumberText.Count(plan.Config.RowsEvery)}.");
        }

        if (counts.SelectedRows - counts.UsedRows is > 0 and var unused)
        {
            var optional = plan.Splits.Select(bins => bins.Field).Concat(counts.Values.Fields)
                .FirstOrDefault(field => field.Column.NullMeans is not null);
            var reason = optional switch
            {
                null => "",
                _ when optional.Column == RowColumns.RecoveryS => "with nothing to recover from, or ",
                _ => $"with no {optional.Label}, or ",
            };
            sentences.Add($"Left out: {NumberText.Counted(unused, "row")} {reason}outside the axes.");
        }

        if (plan.Versions.Where((_, version) => !counts.Versions.Contains(version)).ToList() is [_, ..] absent)
        {
            sentences.Add($"No rows for {DisplayText.Listed(absent.Select(version => version.Label))}.");
        }

        sentences.AddRange(PlotCaveats.Of(plan));
        sentences.AddRange(counts.AlwaysRebuilding.Select(version => $"{plan.Versions[version].Label} always rebuilds."));
        return string.Join(' ', sentences);
    }

    /// <summary>A line for each cell, in base units. An empty cell has no value, and "never" is inf.</summary>
    internal static void WriteCsv(PlotCounts counts, TextWriter csv)
    {
        var (plan, values) = (counts.Plan, counts.Values);
        var edges = Enumerable.Reverse(plan.Splits).SelectMany(bins => new[] { $"{bins.Field.Column}_from", $"{bins.Field.Column}_to" });
        csv.Write(CsvText.Line(["protocol", .. edges, "trials", "value", "value_low", "value_high"]));
        var places = from version in counts.Versions
                     from panel in counts.Panels
                     from y in Enumerable.Range(0, counts.Height)
                     from x in Enumerable.Range(0, counts.Width)
                     select (version, panel, x, y);
        foreach (var (version, panel, x, y) in places)
        {
            var cell = counts.CellAt(version, panel, x, y);
            var (low, high) = values.TrialsIn(cell) > 0 ? values.IntervalOf(cell) : new(double.NaN, double.NaN);
            csv.Write(CsvText.Line(
            [
                plan.Versions[version].Name, .. Edges(plan.Across, x), .. Edges(plan.Up, y), .. Edges(plan.By, panel),
                Number(values.TrialsIn(cell)), Number(values.ValueOf(cell)), Number(low), Number(high),
            ]));
        }
    }

    private static string[] Edges(PlotBins? bins, int bin) => bins switch
    {
        null => [],
        { Field.Names: not null } => [bins.TextOf(bin), bins.TextOf(bin)],
        _ => [Number(bins.RangeOf(bin).From), Number(bins.RangeOf(bin).To)],
    };

    private static string Number(double value) => value switch
    {
        double.NaN => "",
        double.PositiveInfinity => "inf",
        _ => value.ToString("R", CultureInfo.InvariantCulture),
    };
}
