using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary>
/// A finished or unfinished sweep in a results folder. Reading takes no lock, so during a run it sees the parts finished so far.
/// </summary>
internal sealed record StoredSweep(ResultsLayout Layout, SweepConfig Config, FolderAudit Audit)
{
    /// <summary>For when two machines produced different rows from the same scenarios.</summary>
    public const string DisagreementHint = "One of the two machines is faulty. On a third one, verify with --part and the number of that "
        + "part shows whether the stored rows are right.";

    /// <summary>For a single receipt that belongs to another sweep.</summary>
    public const string StrayReceiptHint =
        "If that receipt was copied here by mistake, remove it and run the sweep again: only its part is missing then.";

    public string ResumeHint => Config.Protocols.FirstOrDefault(version => !version.IsBuiltIn) is { } version
        ? $"Resume it with the program that began it, which defines {version.Origin}."
        : Config.ModelVersion == Simulation.ModelVersion
        ? RunBeacon.Find(Layout).Count > 0 ? "A run is going on." : $"Resume it with: {CommandText.ToResume(Layout)}"
        : string.Create(
            CultureInfo.InvariantCulture,
            $"Resume it with the version of walsweep that began it: it has model version {Config.ModelVersion}, and this program has "
                + $"{Simulation.ModelVersion}.");

    /// <summary>The folder's config, with any changes to its map.</summary>
    public static SweepConfig ConfigOf(ResultsLayout layout, params ConfigChange[] map)
    {
        if (SweepFolder.ReadLocked(layout) is { } config)
        {
            config.StoredMap = config.Map;
            config.Map = map.Length == 0 ? config.Map : ConfigReader.LoadRecord(layout.ConfigLockPath, map).Map;
            return config;
        }

        string reason = Directory.Exists(layout.Root) ? $"it has no {Path.GetFileName(layout.ConfigLockPath)}"
            : File.Exists(layout.Root) ? "it is a file"
            : "it does not exist";
        throw new UsageException(PathSuggestion.WithResults($"{layout.Root} is not a results folder: {reason}", layout.Root));
    }

    /// <summary>How to declare a stopped sweep finished; nothing if no part is, or the last one is.</summary>
    public static IEnumerable<string> FinishHint(ResultsLayout layout, PartPlan plan)
    {
        long count = FolderAudit.FinishedCount(layout, plan);
        return count > 0 && count < plan.Count
            ? [$"To end the sweep where it stopped, and get its report: {CommandText.ToEndAt(layout, count)}"]
            : [];
    }

    public static StoredSweep Find(ResultsLayout layout) => Find(layout, ConfigOf(layout), visit: null, CancellationToken.None);

    /// <summary>Finds the finished parts and reports damaged ones, without reading the counts.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static StoredSweep Look(ResultsLayout layout, Streams streams, CancellationToken stop) =>
        Look(layout, ConfigOf(layout), visit: null, streams, stop);

    /// <summary>Also adds up the counts, which is most of the work.</summary>
    /// <inheritdoc cref="Look(ResultsLayout, Streams, CancellationToken)"/>
    public static (StoredSweep Sweep, ReceiptCounts Counted) Count(
        ResultsLayout layout, Streams streams, CancellationToken stop, params ConfigChange[] map)
    {
        var config = ConfigOf(layout, map);
        var counted = new ReceiptCounts(config, layout);
        return (counted.AuditAndAdd(visit => Look(layout, config, visit, streams, stop)), counted);
    }

    /// <summary>
    /// Returns the exit code, and warns if parts are missing. <paramref name="covers"/> is a phrase such as "the tables cover".
    /// </summary>
    public int CheckFinished(string covers, Streams streams)
    {
        if (Audit.IsComplete)
        {
            return ExitCode.Done;
        }

        streams.Say($"The sweep in {Layout.Root} is not finished: {covers} {NumberText.Count(Audit.FinishedScenarios)} of "
            + $"{NumberText.Counted(Config.Count, "scenario")}.");
        streams.Say(ResumeHint);
        return ExitCode.Incomplete;
    }

    public static string RunAgainHint(string removal, string command) =>
        $"{removal} and {command} again. Only what is missing is simulated again.";

    public static string? Hint(Exception failure, string verb) => failure switch
    {
        OtherSweepException { IsOfReceipt: true } => StrayReceiptHint,
        OtherSweepException => $"Another version of this program made these parts, or another config. "
            + $"Use that version to {verb} them, or run the sweep again into another folder.",
        DamagedResultsException { IsDisagreement: true } => DisagreementHint,
        DamagedResultsException => RunAgainHint("Remove that file", "run the sweep"),
        _ => null,
    };

    private static StoredSweep Look(
        ResultsLayout layout, SweepConfig config, Action<PartReceipt>? visit, Streams streams, CancellationToken stop)
    {
        var found = Find(layout, config, visit, stop);
        streams.Say(found.Audit.Damage.Select(damage => $"{damage}; this part is left out"));
        return found;
    }

    private static StoredSweep Find(ResultsLayout layout, SweepConfig config, Action<PartReceipt>? visit, CancellationToken stop) =>
        new(layout, config, SweepTally.Audit(layout, config, visit, stop));
}
