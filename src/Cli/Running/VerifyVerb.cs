using System.CommandLine;
using WalSweep.Analysis.Text;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary><c>verify</c>: checks the stored rows against their checksums, and simulates some parts again.</summary>
internal sealed class VerifyVerb() : Verb("verify", "walsweep verify results/regions --sample 3")
{
    private const int _usualSample = 1;

    public override Command Build(Streams streams)
    {
        var folder = SweepArguments.Folder();
        var sample = SweepArguments.Number(
            "--sample", "k", $"How many parts to simulate again and compare byte for byte. 0 for none. [default: {_usualSample}]",
            "a number of parts", 0);
        var part = SweepArguments.Number("--part", "n", "Simulates this part again, instead of a sample.", "the number of a part", 0);
        const string Purpose = "Checks that the stored rows are intact and reproducible. Exits with 4 if not.";
        var threads = SweepArguments.Threads();
        var command = new Command(Name, Purpose) { folder, sample, part, threads };
        int CountAndVerify(ParseResult result, CancellationToken stop)
        {
            // Counting also verifies the tallies' checksums.
            var sweep = StoredSweep.Count(new ResultsLayout(result.GetRequiredValue(folder)), streams, stop).Sweep;
            return Verify(sweep, Choose(sweep, result.GetValue(part), result.GetValue(sample) ?? _usualSample), streams, stop);
        }

        command.SetAction(result => Interruption.Run(stop =>
            InParallel.Within(SweepArguments.OrAllProcessors(result.GetValue(threads)), () => CountAndVerify(result, stop))));
        return command;
    }

    public override string? Hint(Exception failure) => StoredSweep.Hint(failure, Name);

    /// <summary>Why this program cannot simulate a sweep again; null if it can.</summary>
    private static string? WhyNotReproducible(SweepConfig config) =>
        config.ModelVersion != Simulation.ModelVersion
            ? $"it has model version {config.ModelVersion}, and this program has {Simulation.ModelVersion}"
            : config.Protocols.Where(one => !one.IsBuiltIn).Select(one => $"another program defines {one.Origin}").FirstOrDefault();

    /// <summary>The parts to simulate again. A sample is evenly spaced, including the first and last part.</summary>
    private static PartReceipt[] Choose(StoredSweep sweep, int? part, int sample)
    {
        var (root, finished) = (sweep.Layout.Root, sweep.Audit.Finished);
        if (WhyNotReproducible(sweep.Config) is { } obstacle)
        {
            // The user wants this part's rows checked, and checksums alone cannot do that.
            return part is null ? [] : throw new UsageException($"--part: {root} cannot be simulated again: {obstacle}");
        }

        if (part is not null)
        {
            return [finished.FirstOrDefault(receipt => receipt.Part == part)
                ?? throw new UsageException($"--part: {root} has no finished part {part}")];
        }

        int count = Math.Min(sample, finished.Count);
        return
        [
            .. Enumerable.Range(0, count)
                .Select(index => finished[count == 1 ? finished.Count / 2 : (int)((long)index * (finished.Count - 1) / (count - 1))]),
        ];
    }

    private static int Verify(StoredSweep sweep, PartReceipt[] again, Streams streams, CancellationToken stop)
    {
        var (layout, audit) = (sweep.Layout, sweep.Audit);
        int damaged = audit.Damage.Count;
        foreach (var receipt in audit.Finished)
        {
            stop.ThrowIfCancellationRequested();
            string path = layout.RowsPath(receipt.Part);
            if (StorageException.Guard(path, () => SharedFile.Sha256Of(path)) != receipt.Sha256)
            {
                streams.Say($"{path} has changed since it was written");
                damaged++;
            }
        }

        streams.Give($"{NumberText.Count(audit.Finished.Count)} of {NumberText.Counted(audit.Plan.PartCount, "part")} compared "
            + "with their checksums");
        var (disputed, outdated) = (0, 0);
        var digests = InParallel.Map(again, receipt => PartSimulator.DigestOf(sweep.Config, receipt.Range, layout.Root, stop), stop);
        foreach (var receipt in again.Where((receipt, index) => digests[index] != receipt.Sha256))
        {
            var earlier = sweep.Config.AsInEarlierReleases();
            if (earlier.Any(config => PartSimulator.DigestOf(config, receipt.Range, layout.Root, stop) == receipt.Sha256))
            {
                streams.Give($"{layout.RowsPath(receipt.Part)} is intact, but this release corrects some of its trials");
                outdated++;
                continue;
            }

            streams.Say($"{layout.RowsPath(receipt.Part)} differs from a new simulation");
            disputed++;
        }

        string? obstacle = WhyNotReproducible(sweep.Config);
        streams.Give($"{NumberText.Counted(again.Length, "part")} simulated again");
        if (obstacle is not null)
        {
            streams.Give($"{layout.Root} cannot be simulated again: {obstacle}");
        }

        if (damaged + disputed == 0)
        {
            streams.Give(outdated == 0 ? "All are equal." : "Nothing is damaged. To correct those trials, run into a new folder.");

            // Missing parts are not a failure: a shard's folder is always incomplete.
            sweep.CheckFinished("this check covers", streams);
            return ExitCode.Done;
        }

        streams.Give($"{NumberText.Counted(damaged + disputed, "difference")} found.");
        streams.Say(disputed > 0
            ? "This machine may be the faulty one, so run the same command on another. "
                + "Remove the files that both name, and run the sweep again."
            : obstacle is not null ? "Remove the files that are named above, and run the sweep again with the program that wrote it."
            : "Remove the files that are named above and run the sweep again. Only their parts are simulated again.");
        return ExitCode.Unequal;
    }
}
