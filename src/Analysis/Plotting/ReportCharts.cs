using WalSweep.Sweep.Results;

namespace WalSweep.Analysis.Plotting;

/// <summary>Points to the report's chart when someone asks for something that only the report draws.</summary>
internal static class ReportCharts
{
    /// <summary>The first chart that shares a word with the request applies.</summary>
    private static readonly (string File, string Subject, string[] Words)[] _charts =
    [
        ("recovery", "the distribution of recovery times", ["recovery", "distribution", "histogram", "hist", "cdf", "ccdf", "ecdf"]),
        ("limits", "V2's limits", ["boundary", "boundaries", "limits"]),
        ("cluster-map", "one cluster's outcomes and their causes", ["cluster", "cause", "causes", "reason", "reasons"]),
        ("lost-writes", "a timeline of lost writes", ["timeline"]),
    ];

    /// <summary>A line to append to an error; empty if the report has no such chart.</summary>
    internal static string HintFor(string name, ResultsLayout layout)
    {
        var words = name.Split('_', ' ');
        foreach (var (file, subject, _) in _charts.Where(chart => chart.Words.Intersect(words).Any()))
        {
            var path = Path.Combine(layout.ReportFolder, $"{file}.svg");
            if (File.Exists(path))
            {
                return $"\nThe report shows {subject}: {path}";
            }

            if (!Directory.Exists(layout.ReportFolder))
            {
                return $"\nFor {subject}, make the report and look for {path}";
            }
        }

        return "";
    }
}
