using System.CommandLine;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;
using WalSweep.Questions.Alternatives;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary><c>plan</c>: estimates a sweep's time and disk space.</summary>
internal sealed class PlanVerb() : Verb("plan", "walsweep plan boundaries --threads 2")
{
    /// <summary>The speed is measured at this interval until it stops rising.</summary>
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(1);

    public override Command Build(Streams streams)
    {
        var config = new ConfigArguments(SweepArguments.Config()) { Compare = new() };
        var folder = SweepArguments.Out();
        var threads = SweepArguments.Threads();
        var command = new Command(Name, "Estimates the time and disk space a run still needs. Takes a few seconds.") { folder, threads };
        config.AddTo(command);
        command.SetAction(result => Plan(
            config.LoadToRun(result, result.GetValue(folder), streams),
            SweepArguments.OrAllProcessors(result.GetValue(threads)), streams));
        return command;
    }

    public override string? Hint(Exception failure) => failure is ConfigException refusal ? PathSuggestion.ForConfig(refusal) : null;

    private static int Plan(SweepToRun sweep, int threads, Streams streams)
    {
        var (config, root, origin) = sweep;
        var options = new RunOptions { Origin = origin, Threads = threads, CreateTally = () => new SweepTally(config) };
        var audit = Audit(root, config, streams);
        double? ComparisonS() => sweep.Question is null
            ? null
            : Math.Ceiling(InParallel.Within(threads, () => ValueComparison.EstimateS(config, sweep.Question)));
        if (audit.IsComplete)
        {
            streams.Give("Nothing to simulate: all scenarios are done");
            streams.Give(ComparisonS() is { } timeS ? [$"The comparison takes about {NumberText.Duration(timeS)}"] : []);
            return ExitCode.Done;
        }

        streams.Say("Measuring for a few seconds");
        var estimate = SweepEstimate.OfSizeAndRate(config, audit, options, _interval);
        long free = SweepEstimate.FreeBytes(root);
        var (needed, there) = SweepEstimate.InWords(estimate.Bytes, free);
        string disk = free == DiskSpace.Unknown ? $"; the disk of {root} reports no size" : $" of {there} free on the disk of {root}";
        string threadCount = NumberText.Counted(estimate.Threads, "thread");
        double trialsPerS = estimate.ScenariosPerS * config.Protocols.Count / estimate.Threads;
        double reportS = ComparisonS() ?? Math.Ceiling(SweepReport.EstimateS(config, trialsPerS, estimate.Threads));
        streams.GiveFacts(
        [
            ("scenarios", $"{NumberText.Count(estimate.Scenarios)} × {string.Join(", ", config.Protocols)}"),
            ("rows", $"{NumberText.Count(estimate.Rows)} in {NumberText.Counted(estimate.Parts, "part")}"),
            ("bytes", $"about {needed}{disk}"),
            ("rate", $"{NumberText.Rate(estimate.ScenariosPerS)} scenarios on {threadCount}, without writing to disk"),
            ("time", $"about {NumberText.Duration(estimate.ElapsedS + reportS)}"),
            (sweep.Question is null ? "report" : "compare", $"about {NumberText.Duration(reportS)} of that time"),
        ]);
        if (estimate.Bytes > free)
        {
            streams.Give("The disk is too small: run will refuse to start.");
        }

        return ExitCode.Done;
    }

    /// <summary>The finished parts in a folder; none if it contains another sweep.</summary>
    private static FolderAudit Audit(string root, SweepConfig config, Streams streams)
    {
        var plan = new PartPlan(config.Count, config.RowsEvery);
        try
        {
            FolderAudit.RequireThisModel(new ResultsLayout(root));
            var audit = FolderAudit.Of(
                new ResultsLayout(root), plan, SweepIdentity.Of(config, SweepTally.FormatOf(config)), config.Protocols.Count);
            if (audit is { IsComplete: false, FinishedScenarios: > 0 })
            {
                streams.Say($"{NumberText.Counted(audit.FinishedScenarios, "scenario")} done already, so the estimate is for the rest");
            }

            return audit;
        }
        catch (ResultsFolderException)
        {
            streams.Say($"{root} has other contents, so the estimate is for a new folder");
            return FolderAudit.OfNothing(plan);
        }
    }
}
