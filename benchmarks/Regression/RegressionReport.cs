using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using WalSweep.Analysis.Text;
using WalSweep.Benchmarks.Probe;
using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>A check's result in words: Markdown that is laid out to be read on a terminal as well.</summary>
internal static class RegressionReport
{
    private static readonly string[] _headings =
        ["time", "old", "new", "new/old", "interval", "finding", "events", "ns an event", "bytes allocated"];

    /// <summary>The report.</summary>
    /// <param name="result">What was found.</param>
    /// <param name="processor">The machine's processor.</param>
    /// <param name="today">The day it was made.</param>
    public static string Of(CheckResult result, Processor processor, DateOnly today)
    {
        var invariant = CultureInfo.InvariantCulture;
        var text = new StringBuilder();
        text.Append(invariant, $"# Regression check\n\n- old: {result.Old}\n- new: {result.New}\n\n");
        text.Append(invariant, $"{Table(result)}\n{Verdict(result)}\n\n");
        text.Append(result.SameRows
            ? "Both wrote the same files of rows (equal SHA-256 of all parts).\n"
            : "Their files of rows differ, in values or in the descriptions of columns. `dotnet test` tells whether results changed.\n");
        if (result.RowsPerS is var (oldRate, newRate))
        {
            text.Append(invariant,
                $"Whole sweep on one thread by the clock, in rows: {NumberText.Rate(oldRate)} old, {NumberText.Rate(newRate)} new.\n");
        }

        foreach (var (mix, thread, sweep) in result.SecondProcessor)
        {
            text.Append(invariant,
                $"New, {mix}: two threads are {thread.Estimate:0.00} times as fast as one ({thread.Lower:0.00} to {thread.Upper:0.00}).");
            text.Append(invariant, $" Two separate sweeps: {sweep.Estimate:0.00} ({sweep.Lower:0.00} to {sweep.Upper:0.00}).\n");
        }

        text.Append(
            invariant,
            $"{result.Pairs} pairs of runs; "
                + $"signed-rank intervals of {Percent(result.Comparisons[0].Ratio.Confidence)} confidence.\n");
        text.Append(invariant, $"{processor}; {RuntimeInformation.OSDescription}; {today:yyyy-MM-dd}.\n\n");
        text.Append(invariant, $"    {CommandOf(result.Options)}\n");
        return text.Replace('\u00a0', ' ').ToString();
    }

    private static string Verdict(CheckResult result)
    {
        var slower = result.Comparisons.Where(comparison => comparison.Finding == Finding.Slower).ToList();
        var allocating = result.Comparisons.Select(comparison => comparison.New).Concat(result.NewVersions)
            .Where(reading => reading.AllocatedBytes > 0).Select(reading => reading.Name).ToList();
        if (slower.Count + allocating.Count == 0)
        {
            var worst = result.Comparisons.MaxBy(comparison => comparison.Ratio.Upper)!;
            var inDoubt = result.Comparisons.Where(comparison => comparison.Finding == Finding.InDoubt).Select(Name).ToList();
            return $"**Passed**: nothing is slower beyond the noise and a tolerance of {Percent(result.Options.Tolerance)}, and "
                + "nothing allocates.\n"
                + $"The intervals leave room for a slowdown of at most {Percent(Math.Max(0, worst.Ratio.Upper - 1))} ({Name(worst)})."
                + (inDoubt.Count > 0 ? $"\nStill in doubt: {string.Join("; ", inDoubt)}. Try more `--pairs` or a quieter machine." : "");
        }

        List<string> complaints = [];
        if (slower.Count > 0)
        {
            complaints.Add($"slower beyond the noise and a tolerance of {Percent(result.Options.Tolerance)}: {NamesOf(slower)}");
        }

        if (allocating.Count > 0)
        {
            complaints.Add($"allocates: {string.Join(", ", allocating)}");
        }

        return $"**Failed**: {string.Join("; ", complaints)}.";
    }

    /// <summary>A version's name alone does not say that its trials are meant.</summary>
    private static string NamesOf(List<Comparison> comparisons)
    {
        var byIsTrial = comparisons.ToLookup(comparison => comparison.New.Unit == Reading.Trial, Name);
        string[] trials = byIsTrial.Contains(true) ? [$"the trial ({string.Join(", ", byIsTrial[true])})"] : [];
        return string.Join("; ", [.. trials, .. byIsTrial[false]]);
    }

    private static string Table(CheckResult result)
    {
        string[][] rows = [_headings, .. result.Comparisons.Select(Cells), .. result.NewVersions.Select(Cells)];
        var widths = Enumerable.Range(0, _headings.Length).Select(column => rows.Max(row => row[column].Length)).ToArray();
        var lines =
            rows.Select(row => "| " + string.Join(" | ", row.Select((cell, column) => Pad(cell, widths[column], column))) + " |").ToList();
        lines.Insert(
            1, "|" + string.Join('|', widths.Select((width, column) => new string('-', width + 1) + (IsText(column) ? "-" : ":"))) + "|");
        return string.Concat(lines.Select(line => line + "\n"));
    }

    private static string[] Cells(Comparison comparison)
    {
        var (old, current, ratio) = (comparison.Old, comparison.New, comparison.Ratio);
        return
        [
            $"{Name(comparison)}, ns a {current.Unit}",
            Number(old.TimeNs, "0.0"),
            Number(current.TimeNs, "0.0"),
            Number(ratio.Estimate, "0.000"),
            $"{Number(ratio.Lower, "0.000")} to {Number(ratio.Upper, "0.000")}",
            comparison.Finding switch { Finding.Slower => "slower", Finding.InDoubt => "in doubt", Finding.Faster => "faster", _ => "" },
            Change(old.Events, current.Events, "0.00"),
            Change(old.TimeNs / old.Events, current.TimeNs / current.Events, "0.0"),
            Change(old.AllocatedBytes, current.AllocatedBytes, "0"),
        ];
    }

    /// <summary>A version that the older revision lacks.</summary>
    private static string[] Cells(Reading current) =>
    [
        $"{current.Name}, ns a {current.Unit}", "", Number(current.TimeNs, "0.0"), "", "", "new",
        Change(current.Events, current.Events, "0.00"),
        Change(current.TimeNs / current.Events, current.TimeNs / current.Events, "0.0"),
        Change(current.AllocatedBytes, current.AllocatedBytes, "0"),
    ];

    private static string Name(Comparison comparison) => comparison.New.Name;

    private static string Pad(string cell, int width, int column) => IsText(column) ? cell.PadRight(width) : cell.PadLeft(width);

    private static bool IsText(int column) => column is 0 or 5;

    /// <summary>One number where both are written alike, else the old and the new one.</summary>
    private static string Change(double? old, double? current, string format)
    {
        if (old is null || current is null)
        {
            return "";
        }

        var (before, after) = (Number(old.Value, format), Number(current.Value, format));
        return before == after ? after : $"{before} → {after}";
    }

    private static string CommandOf(CheckOptions options)
    {
        string[] revisions = options.New is null ? [options.Old] : [options.Old, options.New];
        var scenarios = options.Scenarios is { } count ? FormattableString.Invariant($" --scenarios {count}") : "";
        var pairs = options.Pairs is { } number ? FormattableString.Invariant($" --pairs {number}") : "";
        var installations = options.DotnetFolders.SelectMany(folder => (string[])["--dotnet", folder]);
        return CommandText.For("dotnet run -c Release --project benchmarks/Regression --", [.. revisions, .. installations])
            + FormattableString.Invariant($"{(options.IsFull ? " --full" : "")}{pairs} --tolerance {options.Tolerance}{scenarios}");
    }

    private static string Number(double value, string format) => value.ToString(format, CultureInfo.InvariantCulture);

    private static string Percent(double share) => Number(100 * share, "0.##") + " %";
}
