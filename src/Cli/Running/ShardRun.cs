using System.CommandLine;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>run --shard</c>: simulates one machine's share of a sweep. <see cref="MergeVerb"/> writes the report.</summary>
internal static class ShardRun
{
    public static Option<Shard?> Option() => ParsedOption(
        "--shard", "i/n", "Runs shard i of n, counted from 0. Run merge when all shards are done.",
        "a shard and the number of shards, such as 0/8 to 7/8", Shard.Parse);

    /// <summary>Simulates the shard's missing parts and returns the exit code. <c>forMerge</c> has options for the next step.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static int Run(
        SweepConfig config, string root, RunOptions options, string[] forMerge, Streams streams) => Interruption.Run(stop =>
    {
        using var folder = SweepFolder.OpenShared(root, config, () => streams.Say($"Waiting for a run or merge in {root} to finish"), stop);
        var runner = new SweepRunner(folder, options with { CreateTally = () => new SweepTally(folder.Config) });
        var audit = runner.Audit();

        // Even with no parts to simulate, merge needs the config and its latest count.
        folder.GetReady();
        if (audit.IsComplete && audit.Finished.Count == 0)
        {
            streams.Say($"Shard {options.Shard} has nothing to do: "
                + $"the sweep {config.Name} has only {NumberText.Counted(audit.Plan.PartCount, "part")}");
            return ExitCode.Done;
        }

        streams.Say($"Shard {options.Shard} of the sweep {config.Name} in {root}: {NumberText.Counted(audit.MissingPartCount, "part")} to "
            + $"make, {NumberText.Count(audit.Whole.Count())} done already");
        if (!audit.IsComplete)
        {
            RunVerb.Simulate(runner, audit, streams, stop);
        }

        streams.Say($"When all shards are done, type: {CommandText.Of(["merge", root, .. forMerge])}");
        return ExitCode.Done;
    });
}
