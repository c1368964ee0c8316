using System.CommandLine;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary><c>status</c>: shows a sweep's progress. Read-only, so it is safe during a run.</summary>
internal sealed class StatusVerb() : Verb("status", "walsweep status results/regions")
{
    private const int _mostRangesShown = 10;

    public override Command Build(Streams streams)
    {
        var folder = SweepArguments.Folder();
        var shards = SweepArguments.Number(
            "--shards", "n", "Prints only which of n shards are unfinished, such as 3,17,40-42.", "the number of shards", 1);
        var command = new Command(Name, "Shows a sweep's progress. Exits with 3 if it or its report is unfinished.") { folder, shards };
        command.SetAction(result =>
        {
            var layout = new ResultsLayout(result.GetRequiredValue(folder));
            return result.GetValue(shards) is { } count ? ShowShards(layout, count, streams) : Show(layout, streams);
        });
        return command;
    }

    public override string? Hint(Exception failure) => StoredSweep.Hint(failure, "continue");

    /// <summary>Prints the unfinished shards as <c>sbatch --array=</c> takes them.</summary>
    private static int ShowShards(ResultsLayout layout, int shards, Streams streams)
    {
        var audit = StoredSweep.Find(layout).Audit;
        int[] unfinished = [.. audit.Missing.Select(part => Shard.Of(part.Index, audit.Plan.PartCount, shards)).Distinct()];
        var ranges = unfinished.Select((shard, place) => (shard, start: shard - place)).GroupBy(pair => pair.start, pair => pair.shard);
        streams.Give(string.Join(
            ',',
            ranges.Select(range => range.First() == range.Last()
                ? FormattableString.Invariant($"{range.First()}")
                : FormattableString.Invariant($"{range.First()}-{range.Last()}"))));
        return audit.IsComplete ? ExitCode.Done : ExitCode.Incomplete;
    }

    private static int Show(ResultsLayout layout, Streams streams)
    {
        var sweep = StoredSweep.Find(layout);
        var (_, config, audit) = sweep;
        long scenarios = audit.FinishedScenarios;
        string protocols = string.Join(", ", config.Protocols);
        string size = $"{NumberText.Counted(config.Count, "scenario")} × {protocols}";
        string parts = $"{NumberText.Count(audit.Whole.Count())} of {NumberText.Counted(audit.Plan.PartCount, "part")}";
        var runs = RunBeacon.Find(layout);
        bool lacksPage = ReportFiles.IsUnfinished(layout.ReportFolder);
        string? report = lacksPage ? "the report, which is unfinished" : OutdatedReport(layout, scenarios);
        streams.GiveFacts(
        [
            ("sweep", FormattableString.Invariant($"{config.Name}, {size}, seed {config.Seed}")),
            ("done", $"{NumberText.Counted(scenarios, "scenario")} ({ProgressText.Percent(scenarios, config.Count)}), {parts}"),
            ("rows", $"{NumberText.Count(audit.FinishedRows)}, {NumberText.Bytes(audit.Finished.Sum(receipt => receipt.Bytes))}"),
            ("missing", Missing(audit) ?? report ?? "nothing"),
            .. audit.Damage.Select(damage => ("damaged", damage)),
            .. audit.IsComplete ? [] : Running(runs),
        ]);
        if (audit.IsComplete)
        {
            streams.Say(report is null ? [] : [$"To write the report: {CommandText.Of("report", layout.Root)}"]);
            return lacksPage ? ExitCode.Incomplete : ExitCode.Done;
        }

        var finish = config.ModelVersion == Simulation.ModelVersion && config.Protocols.All(version => version.IsBuiltIn)
            ? StoredSweep.FinishHint(layout, audit.Plan)
            : [];
        streams.Say(runs.Count > 0 ? [] : finish.Prepend(sweep.ResumeHint));
        return ExitCode.Incomplete;
    }

    private static string? OutdatedReport(ResultsLayout layout, long scenarios) =>
        ReportFiles.ScenariosOf(layout.ReportFolder) is { } covered && covered != scenarios
            ? $"a new report; the old one covers {NumberText.Counted(covered, "scenario")}"
            : null;

    private static (string, string)[] Running(List<(double ScenariosPerS, double RemainingS)> runs)
    {
        if (runs.Count == 0)
        {
            return [("running", "no")];
        }

        double leftS = runs.Max(run => run.RemainingS);
        string clock = leftS < Units.Year ? FormattableString.Invariant($", at {DateTime.Now.AddSeconds(leftS):yyyy-MM-dd HH:mm}") : "";
        return
        [
            ("running", runs.Count == 1 ? "yes" : $"yes, {NumberText.Counted(runs.Count, "shard")}"),
            ("rate", $"{NumberText.Plain(runs.Sum(run => run.ScenariosPerS))} scenarios a second"),
            ("ends", $"in {NumberText.TimeLeft(leftS)}{clock}"),
        ];
    }

    /// <summary>The gaps between finished parts, as ranges of scenarios; null if there are none.</summary>
    private static string? Missing(FolderAudit audit)
    {
        var ranges = new List<(long First, long End)>();
        long next = 0;
        var finished = audit.Finished.Select(receipt => (receipt.FirstScenario, receipt.FirstScenario + receipt.Scenarios));
        foreach (var (first, end) in finished.Append((audit.Plan.Count, 0)))
        {
            if (next < first)
            {
                ranges.Add((next, first));
            }

            next = end;
        }

        var words = ranges.Take(_mostRangesShown).Select(range => FormattableString.Invariant($"{range.First}–{range.End - 1}"));
        string shown = string.Join(", ", words);
        string rest = ranges.Count > _mostRangesShown ? $" and {NumberText.Count(ranges.Count - _mostRangesShown)} more ranges" : "";
        return ranges.Count == 0 ? null : $"scenarios {shown}{rest}";
    }
}
