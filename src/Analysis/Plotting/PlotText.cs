using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Plotting;

/// <summary>The words of a plot, and its numbers as CSV.</summary>
internal static class PlotText
{
    internal static string Title(PlotPlan plan)
    {
        var subject = plan.Baseline is null ? plan.Measure.Title : $"Difference in {plan.Measure.Label}";
        var second = plan.Up is { } up ? $" and {up.Field.Label}" : "";
        return plan.Request.Title ?? $"{subject}, by {plan.Across.Field.Label}{second}";
    }

    /// <summary>Such as "V2", or "V2 − V1.5".</summary>
    internal static string NameOf(PlotPlan plan, int version) =>
        plan.Versions[version].Label + (plan.Baseline is { } baseline ? $" − {baseline.Version.Label}" : "");

    /// <summary>Such as "retention 1 GiB"; null without <c>--by</c>.</summary>
    internal static string? Heading(PlotPlan plan, int panel) =>
        plan.By is { } by ? $"{by.Field.Label}{(by.Field.Names is null ? "" : ":")} {by.TextOf(panel)}" : null;

    /// <summary>The sweep, the filter and the rows used, and then whatever is left out.</summary>
    internal static string Footer(PlotCounts counts)
    {
        var plan = counts.Plan;
        var unfinished = counts.Audit.IsComplete ? "" : " (unfinished)";
        var conditions = string.Join(" and ", plan.Filters.Take(plan.Request.Where.Count).Select(one => one.Text));
        var filter = conditions.Length == 0 ? "" : $", where {conditions}";
        var used = plan.Baseline is null
            ? NumberText.Counted(counts.UsedRows, "row")
            : $"{NumberText.Counted(counts.UsedRows, "pair")} of rows";
        List<string> sentences = [$"Sweep {plan.Config.Name}{unfinished}{filter}: {used}."];
        if (plan.Config.RowsEvery > 1)
        {
            sentences.Add($"Only one scenario in {NumberText.Count(plan.Config.RowsEvery)} is drawn, because the others have no rows.");
        }

        var unused = counts.SelectedRows - counts.UsedRows;
        if (unused > 0)
        {
            var optional = plan.DrawnFields.FirstOrDefault(field => field.Column.NullMeans is not null);
            var reason = optional switch
            {
                null => "",
                _ when optional.Column == RowColumns.RecoveryS => "with nothing to recover from, or ",
                _ => $"with no {optional.Label}, or ",
            };
            sentences.Add($"Left out: {NumberText.Counted(unused, "row")} {reason}outside the axes.");
        }

        var absent = plan.Versions.Where((_, version) => !counts.Versions.Contains(version)).ToList();
        if (absent.Count > 0)
        {
            sentences.Add($"No rows for {DisplayText.Listed(absent.Select(version => version.Label))}.");
        }

        sentences.AddRange(PlotCaveats.OnIgnoredRetention(counts));
        sentences.AddRange(PlotCaveats.Of(plan));
        sentences.AddRange(counts.Summarised.Select(version => Summary(counts, version)));
        sentences.AddRange(NotRecoveredInPairs(counts));
        return string.Join(' ', sentences);
    }

    /// <summary>A line for each cell, in base units. An empty cell has no value, and "never" is inf.</summary>
    internal static void WriteCsv(PlotCounts counts, TextWriter csv)
    {
        var (plan, values) = (counts.Plan, counts.Values);
        var edges = Enumerable.Reverse(plan.Splits).SelectMany(bins => new[] { $"{bins.Field.Column}_from", $"{bins.Field.Column}_to" });
        var names = plan.Measure == PlotMeasure.Outcome
            ? PlotMeasure.Outcomes.Select(outcome => outcome.Name)
            : ["value", "value_low", "value_high"];
        csv.Write(CsvText.Line(["protocol", .. edges, "trials", .. names]));
        var places = from version in counts.Versions
                     from panel in counts.Panels
                     from y in Enumerable.Range(0, counts.Height)
                     from x in Enumerable.Range(0, counts.Width)
                     select (version, panel, x, y);
        foreach (var (version, panel, x, y) in places)
        {
            var cell = counts.CellAt(version, panel, x, y);
            csv.Write(CsvText.Line(
            [
                plan.Versions[version].Name, .. Edges(plan.Across, x), .. Edges(plan.Up, y), .. Edges(plan.By, panel),
                Number(values.TrialsIn(cell)), .. NumbersOf(counts, cell).Select(Number),
            ]));
        }
    }

    private static string Summary(PlotCounts counts, int version)
    {
        var name = NameOf(counts.Plan, version);
        string Share(PlotMeasure outcome) => NumberText.Percent(counts.ShareOf(outcome, counts.AllCellsOf(version)));
        return counts.AlwaysRebuilds(version)
            ? $"{name} always rebuilds."
            : $"{name} keeps no WAL for catch-ups: {Share(PlotMeasure.Rebuilt)} rebuilt, {Share(PlotMeasure.NotRecovered)} never recover.";
    }

    /// <summary>A difference in catch-ups or rebuilds does not show that one side's replicas never came back.</summary>
    private static IEnumerable<string> NotRecoveredInPairs(PlotCounts counts)
    {
        if (counts.Plan is not { Measure.IsOfRegions: true, Baseline: { } baseline } plan)
        {
            yield break;
        }

        int[] cells = [.. counts.Versions.SelectMany(counts.AllCellsOf)];
        var ofBaseline = (double)cells.Sum(counts.Values.NotRecoveredInBaseline) / counts.UsedRows;
        var shares = counts.Versions
            .Select(version => (plan.Versions[version].Label, Share: counts.ShareOf(PlotMeasure.NotRecovered, counts.AllCellsOf(version))))
            .Append((baseline.Version.Label, Share: ofBaseline)).ToList();
        if (shares.Exists(one => one.Share > 0))
        {
            yield return $"Never recovers: {string.Join(", ", shares.Select(one => $"{NumberText.Percent(one.Share)} for {one.Label}"))}.";
        }
    }

    private static double[] NumbersOf(PlotCounts counts, int cell)
    {
        if (counts.Plan.Measure == PlotMeasure.Outcome)
        {
            return Array.ConvertAll(PlotMeasure.Outcomes, outcome => counts.ShareOf(outcome, [cell]));
        }

        var (low, high) = counts.Values.TrialsIn(cell) > 0 ? counts.Values.IntervalOf(cell) : new(double.NaN, double.NaN);
        return [counts.Values.ValueOf(cell), low, high];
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
        double.NegativeInfinity => "-inf",
        _ => value.ToString("R", CultureInfo.InvariantCulture),
    };
}
