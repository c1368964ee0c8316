using System.CommandLine;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary><c>merge</c>: copies the parts that other machines simulated, then writes the manifest, cells and report.</summary>
internal sealed class MergeVerb() : Verb("merge", "walsweep merge results/regions")
{
    public override int StorageFailureCode => ExitCode.Incomplete;

    public override Command Build(Streams streams)
    {
        var folder = SweepArguments.Required("DIR", "The results folder to merge into.", "a results folder");
        var others = new Argument<string[]>("FROM")
        {
            Description = "Other machines' results folders, if they share no disk. These are only read.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        SweepArguments.RequireWords(others, "a results folder");
        var noReport = CommandSyntax.Flag("--no-report", "Writes the manifest and the cells only.");
        const string Purpose = "Merges the shards of a sweep and writes its report. Exits with 4 if two copies of a part differ.";
        var compare = new CompareOption();
        var noSlides = SweepArguments.NoSlides();
        var threads = SweepArguments.Threads();
        var command = new Command(Name, Purpose) { folder, others, compare, compare.Goals, noReport, noSlides, threads };
        command.SetAction(result =>
        {
            var (root, sources) = (result.GetRequiredValue(folder), result.GetValue(others) ?? []);
            var request = new ReportRequest(!result.GetValue(noReport), !result.GetValue(noSlides), Png: false, Verbose: false)
            {
                Threads = SweepArguments.OrAllProcessors(result.GetValue(threads)),
            };
            ComparisonQuestion? Ask(SweepConfig sweep) => compare.QuestionIn(result, sweep);
            return Interruption.Run(stop => InParallel.Within(request.Threads, () => Merge(root, sources, Ask, request, streams, stop)));
        });
        return command;
    }

    public override string? Hint(Exception failure) => failure switch
    {
        OperationCanceledException => "Parts that were copied are kept. Run the same command again.",
        StorageException => "Parts that were copied are kept. Fix this, then run the same command again.",
        ResultsFolderException { Problem: FolderProblem.InUse } => "Wait until it ends, then run the same command again.",
        OtherSweepException { IsOfReceipt: true } => StoredSweep.StrayReceiptHint,
        OtherSweepException { IsOfCount: true } =>
            "Run the shards of the smaller sweep again with the larger --count. Finished parts are kept.",
        OtherSweepException => "Only parts of one config and one version of walsweep go together. "
            + "To run a missing shard, give the sweep's config.lock.json as its config.",
        _ => StoredSweep.Hint(failure, Name),
    };

    private static int Merge(
        string root, string[] others, Func<SweepConfig, ComparisonQuestion?> ask, ReportRequest request, Streams streams,
        CancellationToken stop)
    {
        // The first existing folder defines the sweep.
        string known = PathSuggestion.IsResults(root) || others.Length == 0 ? root : others[0];
        var config = StoredSweep.ConfigOf(new ResultsLayout(known));

        // Copying can take hours, so check all folders first.
        foreach (string other in others)
        {
            PartMerger.RequireSameConfig(config, StoredSweep.ConfigOf(new ResultsLayout(other)), other);
        }

        RequireSameCells(known == root ? [root, .. others] : others);

        // Counting detects damaged tallies, which must not be copied.
        foreach (string other in others)
        {
            StoredSweep.Count(new ResultsLayout(other), streams, stop);
        }

        using (var folder = SweepFolder.Open(root, config))
        {
            // A folder without parts adopts the cells of its sources.
            var counted = folder.Config.CountedAs(folder.Config.StoredTally
                ?? others.Select(other => StoredSweep.ConfigOf(new ResultsLayout(other)).StoredTally).OfType<string>().FirstOrDefault());
            var runner =
                new SweepRunner(folder, new RunOptions { Origin = root, Threads = 1, CreateTally = () => new SweepTally(counted) });
            var shortParts = others.Length == 0 ? [] : ShortPart.AllIn(folder.Layout, runner.Audit());
            foreach (string other in others)
            {
                int taken = PartMerger.Take(folder, other, SweepTally.FormatOf(counted), stop);
                streams.Say($"{other}: {NumberText.Counted(taken, "part")} taken over");
            }

            ChangedRows.Report(shortParts, "only one of the folders has corrected trials", streams);
            var audit = runner.Audit();
            runner.BundleReceipts(audit, stop);
            runner.MendManifest(audit);
        }

        var results = new ResultsLayout(root);
        var question = request.Report ? ask(StoredSweep.ConfigOf(results)) : null;
        return question is null
            ? WrittenReport.Write(results, request, streams, stop).Conclude(streams)
            : new WrittenComparison(results, question, request, streams).Write(open: false, stop);
    }

    /// <summary>Releases 1 and 2 chose other cells for the maps, whose counts cannot be added to today's.</summary>
    private static void RequireSameCells(string[] folders)
    {
        var counted = folders.Select(folder => (Folder: folder, Config: StoredSweep.ConfigOf(new ResultsLayout(folder))))
            .Where(found => found.Config.StoredTally is not null && found.Config.ModelVersion == Simulation.ModelVersion)
            .DistinctBy(found => SweepTally.FormatOf(found.Config))
            .OrderBy(found => SweepTally.FormatOf(found.Config) == SweepTally.FormatOf(found.Config.CountedAs(storedTally: null)))
            .Select(found => found.Folder).ToList();
        if (counted is [var earlier, .., var later])
        {
            throw OtherSweepException.OfOtherVersion(
                earlier,
                [$"its maps have other cells than {later}; run the missing shards with --out {ShellText.Quote(earlier)} instead"]);
        }
    }
}
