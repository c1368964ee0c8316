using WalSweep.Analysis.Pages;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Questions.Comparison;

/// <summary>Comparisons as a Markdown page: for each scenario its table and its note.</summary>
internal static class ComparisonMarkdown
{
    /// <summary>Writes the page, with \n line ends.</summary>
    public static void Write(IReadOnlyList<ScenarioComparison> comparisons, TextWriter output)
    {
        output.Write($"# Scripted scenarios\n\n{ComparisonSummary.Totals(comparisons)}\n");
        output.Write($"{ComparisonCell.Legend}\n");
        List<string> failures = [.. comparisons.SelectMany(ComparisonSummary.Failures)];
        if (failures.Count > 0)
        {
            output.Write("\n**Failed**\n");
            WriteList(failures, output);
        }

        foreach (var comparison in comparisons)
        {
            Write(comparison, output);
        }
    }

    private static void Write(ScenarioComparison comparison, TextWriter output)
    {
        output.Write($"\n## {comparison.Scenario.Name}\n\n{TableText.Escaped(comparison.Scenario.Title)}\n\n");
        List<string> labels = [.. ComparisonSummary.Labels(comparison).Select(TableText.Escaped)];
        output.Write($"| | {string.Join(" | ", labels)} |\n|---|{string.Concat(labels.Select(_ => "---|"))}\n");
        output.Write($"| **outcome** | {string.Join(" | ", ComparisonSummary.Outcomes(comparison))} |\n");
        foreach (var group in ComparisonGroup.All)
        {
            output.Write($"| **{group.HeadingFor(comparison.Scenario)}** |{string.Concat(labels.Select(_ => " |"))}\n");
            foreach (var column in group.Columns)
            {
                var cells = comparison.Results.Select(result => ComparisonCell.Of(result, column).Text);
                output.Write($"| `{column.Name}`: {ComparisonGroup.MeaningOf(column)} | {string.Join(" | ", cells)} |\n");
            }

            foreach (var (name, meaning, of) in group.OtherLines)
            {
                output.Write($"| `{name}`: {meaning} | {string.Join(" | ", comparison.Results.Select(of))} |\n");
            }
        }

        List<string> notChecked =
        [
            .. ComparisonSummary.Unexpected(comparison),
            .. ComparisonSummary.NotRun(comparison) is { } notRun ? [notRun] : Array.Empty<string>(),
        ];
        WriteList(notChecked, output);
        WriteList([.. comparison.Scenario.Note.Split('\n').Where(line => line.Length > 0).Select(TableText.Escaped)], output);
    }

    /// <summary>Writes a blank line and the list, or nothing if it is empty.</summary>
    private static void WriteList(List<string> lines, TextWriter output)
    {
        output.Write(lines.Count > 0 ? "\n" : "");
        foreach (string line in lines)
        {
            output.Write($"- {line}\n");
        }
    }
}
