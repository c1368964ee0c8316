using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Studies;
using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository.Notebook;

/// <summary>The saved outputs in examples/notebook are up to date and correct.</summary>
[Collection(RowDocumentationTests.Page)]
[Heavy]
public sealed partial class NotebookTests(ITestOutputHelper output, NotebookSweep sweep)
{
    private const string Notebook = "examples/notebook/questions.ipynb";

    /// <summary>
    /// Pictures are not compared, because each version of Matplotlib draws them a little differently. What they show is in
    /// the tables too.
    /// </summary>
    [PythonFact]
    [Nightly]
    public void The_saved_notebook_outputs_match_a_fresh_run()
    {
        string folder = Directory.CreateDirectory(Path.Combine(sweep.Root, "examples/notebook")).FullName;
        string ran = Path.Combine(folder, "questions.ipynb");
        (int exitCode, string printed) =
            OtherProgram.Run(folder, output, "python3", Golden.PathOf("tests/Repository/Notebook/run.py"), Golden.PathOf(Notebook), ran);
        Assert.True(exitCode == 0, printed);
        Golden.Check(Notebook, File.ReadAllText(ran), text => Picture().Replace(text, ""));
    }

    /// <summary>The report counts outcomes while the sweep runs, not from the rows.</summary>
    [Fact]
    public void The_notebook_and_the_report_agree_on_the_lead_of_V2_over_V15()
    {
        // A line without a mean has only replicas that never recovered.
        string[][] answer = [.. Answer("lead-query").Where(row => row[4] != "NULL")];
        var findings = RareSectionTests.FindingsIn(sweep.Results);
        var versions = new ProtocolPair(findings.IndexOf(ProtocolVersion.V15), findings.IndexOf(ProtocolVersion.V2));
        var pair = findings.Counts.CountsOf(findings.Counts.Pairs.ToList().IndexOf(versions));
        OutcomeKind[] KindsOf(bool copies) =>
            copies ? [OutcomeKind.RebuiltByDecision, OutcomeKind.RebuiltByAccident] : [OutcomeKind.CaughtUp];
        double Stored(bool oldCopies, bool newCopies) => OutcomeKinds.All.Where(old => old != OutcomeKind.CaughtUp == oldCopies)
            .Sum(old => KindsOf(newCopies).Sum(kind => pair.OutcomesOf(old, kind)));
        foreach (var (oldCopies, newCopies) in new[] { (false, false), (false, true), (true, false), (true, true) })
        {
            var lines = answer.Where(row => (row[0], row[1]) == (oldCopies ? "true" : "false", newCopies ? "true" : "false"));
            Assert.Equal(Stored(oldCopies, newCopies), lines.Sum(row => Number(row[3])));
        }

        // Each scenario has a row of V1.5, and then one of V2.
        var timesS = StoredRows.Of(sweep.Results, ["recovery_s"])
            .Select(row => double.TryParse(row["recovery_s"], CultureInfo.InvariantCulture, out double timeS) ? timeS : double.NaN);
        double difference = timesS.Chunk(2).Select(both => both[1] - both[0]).Where(double.IsFinite).Average();
        Assert.Equal(difference, answer.Sum(row => Number(row[5])), 0.005 * answer.Length);
    }

    /// <summary>The missed WAL follows from the length of the outage and the part of it in which there is a burst.</summary>
    [Fact]
    public void The_missed_WAL_in_the_notebook_matches_the_formula()
    {
        var times = Recoveries().Where(trial => trial.OutageS >= 10 && trial.Correlated == 0).ToLookup(
            trial => trial.OutageS < 60 ? "10 s to 1 min" : trial.OutageS < 600 ? "1 to 10 min" : "longer", TimesTheRule);
        foreach (string[] row in Answer("rule-query"))
        {
            double[] sorted = [.. times[row[0]].Order()];
            Assert.Equal(Number(row[1]), sorted.Length);
            Assert.Equal(Number(row[2]), 100.0 * sorted.Count(time => time < 1.01) / sorted.Length, 1.0);
            Assert.Equal(Number(row[3]), sorted[(int)(0.9 * sorted.Length)], 0.01);
            Assert.Equal(Number(row[4]), sorted[(int)(0.99 * sorted.Length)], 0.01);
        }
    }

    [Fact]
    public void The_notebook_means_for_the_slowest_recoveries_match_the_rows()
    {
        Recovery[] all = [.. Recoveries().OrderByDescending(trial => double.IsNaN(trial.RecoveryS) ? double.MaxValue : trial.RecoveryS)];
        var answer = Answer("slow-query").ToDictionary(row => row[0]);
        void Check(string quantity, Func<Recovery, double> value)
        {
            Assert.Equal(Number(answer[quantity][1]), all.Average(value), 0.006);
            Assert.Equal(Number(answer[quantity][2]), all[..(all.Length / 100)].Average(value), 0.02);
        }

        Check("catchup_by_write_rate", trial => trial.CatchupRatePerS / trial.WriteRatePerS);
        Check("outage_s", trial => trial.OutageS);
        Check("burst", trial => trial.Burst);
        Check("burst_factor", trial => trial.BurstFactor);
        Assert.Equal(
            ["burst_delay_s", "outage_s", "outage_total_s", "restarted", "write_rate_per_s"],
            Answer("slow-query").Take(5).Select(row => row[0]));
    }

    private static double TimesTheRule(Recovery trial)
    {
        double burstS = Math.Clamp(trial.OutageS - trial.BurstDelayS, 0, trial.BurstDurationS);
        return 1 + (trial.Burst * (trial.BurstFactor - 1) * burstS / trial.OutageS);
    }

    /// <summary>All trials of V2.</summary>
    private List<Recovery> Recoveries()
    {
        var found = new List<Recovery>();
        foreach (string path in Directory.EnumerateFiles(
            Path.Combine(sweep.Results, "rows"), "*.parquet", SearchOption.AllDirectories))
        {
            using var reader = RowReader.Open(path);
            string[] names =
            [
                "protocol", "outage_s", "write_rate_per_s", "catchup_rate_per_s", "burst", "burst_factor", "burst_delay_s",
                "burst_duration_s", "recovery_s", "correlated",
            ];
            int v2 = reader.Schema.Protocol.Names!.ToList().IndexOf("v2");
            var cursor = reader.Read([.. names.Select(name => reader.Schema.Columns.Single(column => column.Name == name))]);
            while (cursor.MoveNext())
            {
                foreach (int row in Enumerable.Range(0, cursor.RowCount).Where(row => cursor.Number(0, row) == v2))
                {
                    double Value(int column) => cursor.Number(column, row);
                    found.Add(new(Value(1), Value(2), Value(3), Value(4), Value(5), Value(6), Value(7), Value(8), Value(9)));
                }
            }
        }

        return found;
    }

    /// <summary>The rows of the table below a cell.</summary>
    private static string[][] Answer(string cell)
    {
        var found = JsonNode.Parse(Golden.Read(Notebook))!["cells"]!.AsArray().Single(one => (string?)one!["id"] == cell)!;
        var lines = found["outputs"]![0]!["data"]!["text/plain"]!.AsArray().Select(line => (string)line!);
        return
        [
            .. lines.Where(line => line.StartsWith('│')).Skip(2)
                .Select(line => line.Trim('│', '\n').Split('│', StringSplitOptions.TrimEntries)),
        ];
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    [GeneratedRegex("\"image/png\": \"[^\"]*\"")]
    private static partial Regex Picture();

    private sealed record Recovery(
        double OutageS, double WriteRatePerS, double CatchupRatePerS, double Burst, double BurstFactor, double BurstDelayS,
        double BurstDurationS, double RecoveryS, double Correlated);
}
