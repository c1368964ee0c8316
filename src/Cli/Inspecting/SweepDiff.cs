using WalSweep.Analysis.Comparison;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary><c>diff</c> for two results folders: config changes and main results side by side.</summary>
internal static class SweepDiff
{
    /// <summary>Prints the comparison and returns the exit code.</summary>
    /// <exception cref="UsageException">A path is not a results folder, or the sweeps share no version.</exception>
    public static int Show(string first, string second, Streams streams) => Interruption.Run(stop =>
    {
        var (one, countedOne) = StoredSweep.Count(new ResultsLayout(first), streams, stop);
        var (other, countedOther) = StoredSweep.Count(new ResultsLayout(second), streams, stop);
        var versions = SweepPairs.VersionsOf(one.Config, other.Config);
        if (versions.Count == 0)
        {
            throw new UsageException($"{first} has {string.Join(", ", one.Config.Protocols)} and {second} has "
                + $"{string.Join(", ", other.Config.Protocols)}: there is no version to compare");
        }

        var pairs = SweepPairs.ArePaired(one.Config, other.Config)
            ? SweepPairs.Count(one.Config, other.Config, CommonFiles(one, other), stop)
            : null;
        long compared = pairs?.TotalsOf(0, isSecond: false).TrialCount ?? Math.Min(countedOne.Scenarios, countedOther.Scenarios);
        if (compared == 0)
        {
            streams.Say("Nothing to compare yet: no scenario is finished in both sweeps.");
            return ExitCode.Incomplete;
        }

        string causes = one.Config.ModelVersion == other.Config.ModelVersion ? "the settings" : "the settings and the model";
        if (pairs is not null && RunRecord.FirstProgramVersion(one.Layout) != RunRecord.FirstProgramVersion(other.Layout))
        {
            causes += ", or from an update of walsweep";
        }

        streams.Give(pairs is null
            ? "Not paired: the seed, the weather or the stored rows differ. So part of each difference may be due to chance."
            : $"Paired: the same {NumberText.Counted(compared, "scenario")} with the same faults. All differences come from {causes}.");
        streams.Give(Changes(one.Config, other.Config).Select(change => $"  {change}"));

        foreach (var (index, version) in versions.Index())
        {
            var difference = pairs is null
                ? new SweepDifference(TotalsOf(countedOne, one.Config, version), TotalsOf(countedOther, other.Config, version), null)
                : new SweepDifference(pairs.TotalsOf(index, isSecond: false), pairs.TotalsOf(index, isSecond: true), pairs.CountsOf(index))
                {
                    Clearly = pairs.ClearlyOf(index),
                };
            streams.Give("");
            streams.Give(streams.Fit(difference.Table(version, first, second)));
        }

        return Math.Max(one.CheckFinished("the table covers", streams), other.CheckFinished("the table covers", streams));
    });

    private static ProtocolTotals TotalsOf(ReceiptCounts counted, SweepConfig config, ProtocolVersion version) =>
        counted.Counts.TotalsOf(config.Protocols.ToList().IndexOf(version));

    private static IEnumerable<string> Changes(SweepConfig one, SweepConfig other) => ConfigDifference.Between(one, other).Changes
        .Concat(
            one.ModelVersion == other.ModelVersion ? [] : [$"the model version was {one.ModelVersion} and is now {other.ModelVersion}"]);

    private static List<(string First, string Second)> CommonFiles(StoredSweep one, StoredSweep other) =>
    [
        .. from receipt in one.Audit.Finished
           join same in other.Audit.Finished on receipt.Part equals same.Part
           select (one.Layout.RowsPath(receipt.Part), other.Layout.RowsPath(same.Part)),
    ];
}
