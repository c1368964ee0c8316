using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Questions.Comparison;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary><c>diff</c> for whole sweeps: the scenarios that got worse or better, and then the totals side by side.</summary>
internal sealed class SweepDiff(DiffSubject subject, Streams streams, CancellationToken stop)
{
    private readonly StoredSweep _before = subject.Before, _after = subject.After;

    /// <summary>Prints the comparison and returns the exit code.</summary>
    /// <exception cref="UsageException">An option needs paired sweeps, or a version that was not compared.</exception>
    public int Show(string? csvPath, DiffGate gate)
    {
        if (gate.OptionName is { } option)
        {
            subject.RequirePaired(option);
            subject.RequireNoNewVariant(gate);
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

        var listed = Marks.FiveMeasures | gate.FailOn;
        var pairs = csvPath is null ? Count(list: null) : OutputFile.WriteInPieces(csvPath, write => CountAndList(write, listed), streams);
        var rises = FindRises(compared: pairs[0].Scenarios);
        streams.Give(rises?.SelectMany(rise => Describe(rise.Versions, rise.Total)) ?? []);
        var isSample = pairs[0].Scenarios < Math.Min(_before.Audit.FinishedScenarios, _after.Audit.FinishedScenarios);
        streams.Give(pairs.OrderBy(pair => pair.Worse == 0).Select(pair => Summary(pair, isSample)));
        streams.Give(pairs.Where(pair => !pair.IsIdentical).SelectMany(Caveats));
        streams.Give(Omissions(pairs[0].Scenarios, hasTotals: rises is not null));
        pairs.FindAll(pair => !pair.IsIdentical).ForEach(ShowKinds);
        if (!subject.IsOneSweep)
        {
            var scenarios = NumberText.Counted(pairs[0].Scenarios, "scenario");
            streams.Give(["", $"Paired: the same {scenarios} with {Faults()}. All differences come from {Causes()}.", .. Changes()]);
        }

        pairs.ForEach(ShowPairedTotals);
        streams.Give(TableCaveats.OnLeases(_after.Config.Specs));
        if (csvPath is not null)
        {
            streams.Say(ListNotes(pairs, listed));
        }

        var exitCode = CheckFinished();
        List<string> failures = [.. pairs.SelectMany(gate.Failures)];
        failures.AddRange(rises?.SelectMany(rise => gate.Failures(rise.Versions, rise.Total)) ?? []);
        streams.Say(failures);
        if (failures.Count > 0)
        {
            return ExitCode.Unequal;
        }

        subject.RequireLastVersion(gate);
        return exitCode;
    }

    /// <summary>Scripts rely on the list's rows, so longer pauses and slower recoveries are listed only on request.</summary>
    private static IEnumerable<string> ListNotes(List<PairedTrials> pairs, Marks listed)
    {
        var added = TrialMarks.WordsOf(listed & Marks.Times);
        if (added.Count > 0)
        {
            yield return $"--csv also lists {DisplayText.Listed(added)}, because of {DiffGate.FailOnName}.";
        }

        bool HasChanged(KindOfChange kind) => pairs.Exists(pair => pair.Count((before, after) => (before ^ after).HasFlag(kind.Mark)) > 0);
        var omitted = TrialMarks.Worsenings(Marks.Times & ~listed).FindAll(HasChanged).ConvertAll(kind => kind.Word);
        if (omitted.Count > 0)
        {
            yield return $"--csv leaves out {DisplayText.Listed(omitted)}, unless selected with {DiffGate.FailOnName}.";
        }
    }

    private static StoredParts PartsOf(StoredSweep sweep) => new(sweep.Layout, sweep.Config, sweep.Audit.Finished);

    private static string Summary(PairedTrials pair, bool isSample)
    {
        var scenarios = NumberText.Counted(pair.Scenarios, "scenario") + (isSample ? " with stored rows" : "");
        var neither = pair.Scenarios - pair.Worse - pair.Better;
        return pair.IsIdentical
            ? $"{pair.Versions.Label}: identical outcomes and recovery times in {scenarios}."
            : $"{pair.Versions.Label}: of {scenarios}, {NumberText.Count(pair.Worse)} got worse, {NumberText.Count(pair.Better)} better, "
                + $"and {NumberText.Count(neither)} neither.";
    }

    /// <summary>What the counts of <see cref="Summary"/> leave out.</summary>
    private IEnumerable<string> Caveats(PairedTrials pair)
    {
        foreach (var harm in pair.GrownHarms.Where(harm => harm.Scenarios > 0))
        {
            yield return $"Not counted above: {pair.Versions.After.Label} has {harm.Label} in "
                + $"{NumberText.Counted(harm.Scenarios, "scenario")}.";
            yield return $"Example of \"{harm.Label}\": {subject.CommandFor(harm.FirstScenario, pair.Versions)}";
        }

        if (pair.UncomparedPauses > 0)
        {
            yield return $"{pair.Versions.Label}: pauses are not compared in {NumberText.Counted(pair.UncomparedPauses, "scenario")}, "
                + "where writes may be stuck on both sides.";
        }
    }

    /// <summary>The totals that rose. Null if every scenario has rows, or if the two sides counted different scenarios.</summary>
    private List<(VersionPair Versions, RisenTotal Total)>? FindRises(long compared)
    {
        if (compared == _before.Audit.FinishedScenarios || !CoverSameScenarios(_before.Audit, _after.Audit))
        {
            return null;
        }

        var before = CountsOf(_before);
        var after = subject.IsOneSweep ? before : CountsOf(_after);
        IEnumerable<RisenTotal> RisesIn(VersionPair pair) =>
            RisenTotal.Find(before.Counts, IndexOf(_before, pair.Before), after.Counts, IndexOf(_after, pair.After));

        // A sweep that is still running may have grown meanwhile.
        return before.Scenarios == after.Scenarios ? [.. subject.Versions.SelectMany(RisesIn, (pair, total) => (pair, total))] : null;
    }

    private static bool CoverSameScenarios(FolderAudit one, FolderAudit other)
    {
        static bool HasNoGaps(FolderAudit audit) => audit.Finished[^1].EndScenario == audit.FinishedScenarios;
        static IEnumerable<(long, long)> PartsIn(FolderAudit audit) => audit.Finished.Select(part => (part.EndScenario, part.Scenarios));
        if (one.FinishedScenarios != other.FinishedScenarios)
        {
            return false;
        }

        // Without gaps, the parts may have different lengths.
        return (HasNoGaps(one) && HasNoGaps(other)) || PartsIn(one).SequenceEqual(PartsIn(other));
    }

    private IEnumerable<string> Describe(VersionPair versions, RisenTotal rise)
    {
        yield return $"{versions.Label}: {Spelling.Of(rise.Mark)} rose from {NumberText.Count(rise.Before)} to "
            + $"{NumberText.Count(rise.After)} of all {NumberText.Counted(_after.Audit.FinishedScenarios, "scenario")}.";
        if (rise.Example is { } scenario)
        {
            yield return $"Example: {subject.CommandFor(scenario, versions)}";
        }
    }

    private static int IndexOf(StoredSweep sweep, ProtocolVersion version) => sweep.Config.Protocols.ToList().IndexOf(version);

    private List<PairedTrials> CountAndList(Action<ReadOnlySpan<byte>> write, Marks listed)
    {
        write(ChangedScenarioList.Header);
        return Count(new(write, listed));
    }

    private List<PairedTrials> Count(ChangedScenarioList? list)
    {
        var before = PartsOf(_before);
        return SweepPairs.Count(before, subject.IsOneSweep ? before : PartsOf(_after), subject.Versions, list, stop);
    }

    private IEnumerable<string> Omissions(long compared, bool hasTotals)
    {
        var all = Math.Max(_before.Config.Count, _after.Config.Count);
        if (compared < all)
        {
            var where = subject.IsOneSweep ? "" : " in both sweeps";
            var mostFinished = Math.Max(_before.Audit.Finished[^1].EndScenario, _after.Audit.Finished[^1].EndScenario);
            yield return $"Only {NumberText.Count(compared)} of {NumberText.Count(all)} scenarios were compared: "
                + $"those whose rows are stored{where}.";
            if (hasTotals)
            {
                yield return "The totals of lost writes, returned writes and failed recoveries were compared in all finished scenarios.";
            }
            else if (compared < Math.Min(_before.Audit.FinishedScenarios, _after.Audit.FinishedScenarios))
            {
                yield return $"No totals were compared. For that, finish both sweeps with --count {mostFinished}.";
            }
        }

        if (subject.LeftOut.Count > 0)
        {
            yield return $"Not compared: {DisplayText.Listed(subject.LeftOut.Select(version => version.Label))}.";
        }
    }

    private void ShowKinds(PairedTrials pair)
    {
        var kinds = TrialMarks.Kinds.FindAll(kind => pair.Count(kind.IsBetween) > 0);
        if (kinds.Count == 0)
        {
            streams.Give($"Example of rows that differ: {subject.CommandFor(pair.FirstDifferent, pair.Versions)}");
            return;
        }

        var columns = new TableColumns<KindOfChange>
        {
            { new ReportColumn("kind", "change", IsNumber: false), kind => ReportCell.Of(kind.Label) },
            { "scenarios", "scenarios", kind => TableCells.Count(pair.Count(kind.IsBetween)) },
            { new ReportColumn("direction", "", IsNumber: false), kind => ReportCell.Of(kind.IsWorse ? "worse" : "better") },
            { new ReportColumn("word", DiffGate.FailOnName, IsNumber: false), kind => ReportCell.Of(kind.IsWorse ? kind.Word : "") },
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

    private int ShowUnpaired()
    {
        if (_before.Audit.FinishedScenarios == 0 || _after.Audit.FinishedScenarios == 0)
        {
            return SayNothingIsFinished();
        }

        var (before, after) = (TotalsOf(_before), TotalsOf(_after));
        streams.Give([$"Not paired: {subject.WhyNotPaired}. So part of each difference may be due to chance.", .. Changes()]);
        subject.Versions.ForEach(pair => ShowTotals(pair, new(before(pair.Before), after(pair.After), pairs: null)));
        streams.Give(TableCaveats.OnLeases(_after.Config.Specs));
        return CheckFinished();
    }

    /// <summary>The receipts count every scenario, even those without rows.</summary>
    private ReceiptCounts CountsOf(StoredSweep sweep)
    {
        var counted = new ReceiptCounts(sweep.Config, sweep.Layout);
        counted.AuditAndAdd(visit => SweepTally.Audit(sweep.Layout, sweep.Config, visit, stop));
        return counted;
    }

    private Func<ProtocolVersion, SideTotals> TotalsOf(StoredSweep sweep)
    {
        var counts = CountsOf(sweep).Counts;
        return version => SideTotals.Of(counts.TotalsOf(IndexOf(sweep, version)));
    }

    private void ShowPairedTotals(PairedTrials pair)
    {
        var difference = new SweepDifference(pair.Before, pair.After, pair);
        ShowTotals(pair.Versions, difference);
        var caption = $"{pair.Versions.Label}, by the measures of run --compare";
        var measures = ComparedTotals.Table(caption, pair.MeasuresBefore, pair.MeasuresAfter, HeadingsOf(pair.Versions, difference));
        streams.Give(["", .. streams.Fit(measures), pair.MeasuresBefore.MeansNote()]);
        if (pair.MeasuresBefore[Measure.Rebuilt] + pair.MeasuresAfter[Measure.Rebuilt] > 0)
        {
            streams.Give("In this table, \"rebuilt\" also counts failed rebuilds and later recoveries.");
        }
    }

    private void ShowTotals(VersionPair pair, SweepDifference difference)
    {
        var (before, after) = HeadingsOf(pair, difference);
        streams.Give(["", .. streams.Fit(difference.Table(pair.Label, before, after))]);
    }

    /// <summary>The names of the two sides, unless they make the totals too wide for a terminal.</summary>
    private (string Before, string After) HeadingsOf(VersionPair pair, SweepDifference difference)
    {
        var names = subject.NamesOf(pair);
        var lines = TableText.Aligned(difference.Table(pair.Label, names.Before, names.After), int.MaxValue, streams.OutputIsTerminal);
        var isTooWide = streams.OutputIsTerminal && lines.Any(line => line.Length > streams.Width);
        return isTooWide ? ("before", "after") : names;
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
