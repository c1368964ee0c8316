using WalSweep.Analysis.Comparison;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary><c>diff</c> for whole sweeps: the scenarios that got worse or better, and then the totals side by side.</summary>
internal sealed class SweepDiff(DiffSubject subject, Streams streams, CancellationToken stop)
{
    private readonly StoredSweep _before = subject.Before, _after = subject.After;

    /// <summary>Prints the comparison and returns the exit code.</summary>
    /// <exception cref="UsageException">An option needs paired sweeps, and these are not.</exception>
    public int Show(string? csvPath, bool isStrict)
    {
        if (isStrict)
        {
            subject.RequirePaired("--strict");
            subject.RequireNoNewVariant();
        }

        if (csvPath is not null)
        {
            subject.RequirePaired("--csv");
        }

        if (subject.WhyNotPaired is not null)
        {
            return ShowUnpaired();
        }

        if (!SweepPairs.ShareRows(PartsOf(_before), PartsOf(_after)))
        {
            return SayNothingIsFinished();
        }

        var pairs = csvPath is null ? Count(list: null) : OutputFile.WriteInPieces(csvPath, CountAndList, streams);
        streams.Give(pairs.OrderBy(pair => pair.Worse == 0).Select(Summary));
        streams.Give(Omissions(pairs[0].Scenarios));
        pairs.FindAll(pair => pair.Worse + pair.Better > 0).ForEach(ShowKinds);
        if (!subject.IsOneSweep)
        {
            var scenarios = NumberText.Counted(pairs[0].Scenarios, "scenario");
            streams.Give(["", $"Paired: the same {scenarios} with {Faults()}. All differences come from {Causes()}.", .. Changes()]);
        }

        pairs.ForEach(pair => ShowTotals(pair.Versions, new(pair.Before, pair.After, pair)));
        var exitCode = CheckFinished();
        return isStrict && SayRegressions(pairs) ? ExitCode.Unequal : exitCode;
    }

    private static StoredParts PartsOf(StoredSweep sweep) => new(sweep.Layout, sweep.Config, sweep.Audit.Finished);

    private static string Summary(PairedTrials pair)
    {
        var scenarios = NumberText.Counted(pair.Scenarios, "scenario");
        var neither = pair.Scenarios - pair.Worse - pair.Better;
        return pair.IsIdentical
            ? $"{pair.Versions.Label}: identical outcomes and recovery times in {scenarios}."
            : $"{pair.Versions.Label}: of {scenarios}, {NumberText.Count(pair.Worse)} got worse, {NumberText.Count(pair.Better)} better, "
                + $"and {NumberText.Count(neither)} neither.";
    }

    private List<PairedTrials> CountAndList(Action<ReadOnlySpan<byte>> write)
    {
        write(ChangedScenarioList.Header);
        return Count(new(write));
    }

    private List<PairedTrials> Count(ChangedScenarioList? list)
    {
        var before = PartsOf(_before);
        return SweepPairs.Count(before, subject.IsOneSweep ? before : PartsOf(_after), subject.Versions, list, stop);
    }

    private IEnumerable<string> Omissions(long compared)
    {
        var all = Math.Max(_before.Config.Count, _after.Config.Count);
        if (compared < all)
        {
            var where = subject.IsOneSweep ? "" : " in both sweeps";
            yield return $"Only {NumberText.Count(compared)} of {NumberText.Count(all)} scenarios were compared: "
                + $"those whose rows are stored{where}.";
        }

        if (subject.LeftOut.Count > 0)
        {
            yield return $"Not compared: {DisplayText.Listed(subject.LeftOut.Select(version => version.Label))}.";
        }
    }

    private void ShowKinds(PairedTrials pair)
    {
        var kinds = FiveMeasures.Kinds.FindAll(kind => pair.Count(kind.IsBetween) > 0);
        var columns = new TableColumns<KindOfChange>
        {
            { new ReportColumn("kind", "change", IsNumber: false), kind => ReportCell.Of(kind.Label) },
            { "scenarios", "scenarios", kind => TableCells.Count(pair.Count(kind.IsBetween)) },
            { new ReportColumn("direction", "", IsNumber: false), kind => ReportCell.Of(kind.IsWorse ? "worse" : "better") },
        };
        streams.Give(["", .. streams.Fit(columns.Of("changes", $"What changed under {pair.Versions.After.Label}", kinds))]);
        if (kinds.Sum(kind => pair.Count(kind.IsBetween)) > pair.Worse + pair.Better)
        {
            streams.Give("A scenario can have several changes. The gravest makes it worse or better.");
        }

        foreach (var kind in kinds.Where(kind => kind.IsWorse))
        {
            streams.Give($"Example of \"{kind.Label}\": {subject.CommandFor(pair.ExampleOf(kind), pair.Versions)}");
        }
    }

    /// <summary>False if there is none.</summary>
    private bool SayRegressions(List<PairedTrials> pairs)
    {
        static bool Regresses(Marks before, Marks after) =>
            FiveMeasures.Kinds.Exists(kind => kind.IsRegression && kind.IsBetween(before, after));
        var failed = pairs.FindAll(pair => pair.Count(Regresses) > 0);
        streams.Say(failed.Select(pair => $"--strict: {pair.Versions.After.Label} newly loses writes, lets discarded writes return or "
            + $"fails to recover in {NumberText.Counted(pair.Count(Regresses), "scenario")}."));
        return failed.Count > 0;
    }

    private int ShowUnpaired()
    {
        if (_before.Audit.FinishedScenarios == 0 || _after.Audit.FinishedScenarios == 0)
        {
            return SayNothingIsFinished();
        }

        var (before, after) = (CountsOf(_before), CountsOf(_after));
        streams.Give([$"Not paired: {subject.WhyNotPaired}. So part of each difference may be due to chance.", .. Changes()]);
        subject.Versions.ForEach(pair => ShowTotals(pair, new(before(pair.Before), after(pair.After), pairs: null)));
        return CheckFinished();
    }

    /// <summary>The receipts count every scenario, even those without rows.</summary>
    private Func<ProtocolVersion, SideTotals> CountsOf(StoredSweep sweep)
    {
        var counted = new ReceiptCounts(sweep.Config, sweep.Layout);
        counted.AuditAndAdd(visit => SweepTally.Audit(sweep.Layout, sweep.Config, visit, stop));
        return version => SideTotals.Of(counted.Counts.TotalsOf(sweep.Config.Protocols.ToList().IndexOf(version)));
    }

    private void ShowTotals(VersionPair pair, SweepDifference difference)
    {
        var (before, after) = subject.NamesOf(pair);
        streams.Give(["", .. streams.Fit(difference.Table(pair.Label, before, after))]);
    }

    private string Faults()
    {
        var replicas = VolumeParameters.Replicas;
        string ReplicasOf(StoredSweep sweep) => ConfigLock.Write(sweep.Config.Specs[replicas], replicas.Unit);
        return ReplicasOf(_before) == ReplicasOf(_after) ? "the same faults" : "the same weather, which hits other replicas";
    }

    private string Causes()
    {
        var hasOtherProtocol = subject.Versions.Exists(pair => pair.Before.Rules != pair.After.Rules || !pair.After.IsBuiltIn);
        var changed = hasOtherProtocol ? "the protocol or the settings" : "the settings";
        var causes = _before.Config.ModelVersion == _after.Config.ModelVersion ? changed : $"{changed} and the model";
        var isOtherProgram = RunRecord.FirstProgramVersion(_before.Layout) != RunRecord.FirstProgramVersion(_after.Layout);
        return isOtherProgram ? $"{causes}, or from an update of walsweep" : causes;
    }

    private IEnumerable<string> Changes()
    {
        var (old, now) = (_before.Config.ModelVersion, _after.Config.ModelVersion);
        string[] ofModel = old == now ? [] : [$"the model version was {old} and is now {now}"];
        return ConfigDifference.Between(_before.Config, _after.Config).Changes.Concat(ofModel).Select(change => $"  {change}");
    }

    private int SayNothingIsFinished()
    {
        streams.Say($"Nothing to compare yet: no scenario is finished{(subject.IsOneSweep ? "" : " in both sweeps")}.");
        return ExitCode.Incomplete;
    }

    private int CheckFinished() => new[] { _before, _after }.Distinct().Max(sweep => sweep.CheckFinished("it has", streams));
}
