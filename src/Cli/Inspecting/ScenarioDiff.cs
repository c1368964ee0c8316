using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;

namespace WalSweep.Cli;

/// <summary><c>diff</c> for one scenario: where its two trials part, and how their rows differ.</summary>
/// <param name="streams">Where it prints.</param>
/// <param name="fullCommand">Null to print everything. Otherwise the output fits one screen, and names this command for the rest.</param>
internal sealed class ScenarioDiff(Streams streams, string? fullCommand)
{
    /// <summary>Simulates one scenario under two versions.</summary>
    public void Show(ReplaySource source, ProtocolVersion first, ProtocolVersion second)
    {
        var pair = new TracePair(source.Record(first), source.Record(second));
        streams.Give(source.Introduction($"{first} and {second}"));
        var (firstRow, secondRow) = (source.Row(first), source.Row(second));
        ShowTraces(source, pair, new(first.Label, firstRow), new(second.Label, secondRow));
        ShowRows(source.ColumnsOf(firstRow), new(first.Name, firstRow), new(second.Name, secondRow));
    }

    /// <summary>Compares stored trials. Their events are shown only if this program gives the same rows.</summary>
    /// <exception cref="UsageException">The sweeps do not share this scenario.</exception>
    public void Show(DiffSubject subject, string number)
    {
        subject.RequirePaired("--scenario");
        var shorter = subject.Before.Config.Count <= subject.After.Config.Count ? subject.Before : subject.After;
        var scenario = ReplayArguments.IndexOf(number, shorter.Layout.Root, shorter.Config);
        if (subject.Versions is not [var pair])
        {
            throw new UsageException(
                $"--scenario: compares versions, so name one of each sweep, as in: {subject.CommandFor(scenario, subject.Versions[0])}");
        }

        var names = subject.NamesOf(pair);
        var (before, rowBefore) = Find(subject.Before, scenario, pair.Before);
        var (after, rowAfter) = Find(subject.After, scenario, pair.After);
        var (first, second) = (new NamedRow(names.Before, rowBefore), new NamedRow(names.After, rowAfter));
        streams.Give($"scenario {number} under {pair.Label}");
        if (before is not null && after is not null)
        {
            ShowTraces(before, new(before.Record(pair.Before), after.Record(pair.After)), first, second);
        }

        ShowRows(rowBefore.Schema.Columns, first, second);
    }

    /// <summary>A trial's row, and its replay if that gives the same row.</summary>
    private (SweepReplay? Replay, TrialRow Row) Find(StoredSweep sweep, long scenario, ProtocolVersion version)
    {
        var isFinished = sweep.Audit.Finished.Any(part => part.FirstScenario <= scenario && scenario < part.EndScenario);
        var stored = isFinished ? SweepReplay.StoredRow(sweep.Layout, sweep.Config, scenario, version) : null;
        if (!version.IsBuiltIn)
        {
            var onlyItsProgram = $"only the program that defines {version} can simulate it";
            var row = stored ?? throw new UsageException($"--scenario: {sweep.Layout.Root} has no row for it, and {onlyItsProgram}");
            streams.Say($"The events in {sweep.Layout.Root} are not shown: {onlyItsProgram}.");
            return (null, row);
        }

        var replay = SweepReplay.Draw(sweep.Config, scenario, sweep.Layout.Root);
        var simulated = replay.Row(version);
        if (stored is not null && Differences(stored.Schema.Columns, stored, new("", simulated)).Count > 0)
        {
            streams.Say($"The events in {sweep.Layout.Root} are not shown: this build of walsweep gives another row than the stored one.");
            return (null, stored);
        }

        return (replay, simulated);
    }

    private void ShowTraces(ReplaySource source, TracePair pair, NamedRow first, NamedRow second)
    {
        if (fullCommand is null)
        {
            ShowCommonEvents(source, pair);
        }

        var common = NumberText.Counted(pair.Common, "common event");
        if (!pair.Parts)
        {
            var endS = pair.First.End.TimeS.ToString("R", CultureInfo.InvariantCulture);
            streams.Give([$"The versions do not differ: {common}, and both trials end at {endS} s.", ""]);
            return;
        }

        streams.Give([$"The versions differ from {TextTrace.Time(pair.PartsAtS)} s on, after {common}.", ""]);
        if (fullCommand is null)
        {
            streams.Give(SideBySide.Lines(pair, (first.Name, second.Name), streams));
        }
        else
        {
            ShowBriefly(first, pair.First, pair.Second, pair.Common);
            ShowBriefly(second, pair.Second, pair.First, pair.Common);
        }

        streams.Give("");
    }

    private void ShowBriefly(NamedRow side, TrialTrace own, TrialTrace other, int common)
    {
        var events = NumberText.Counted(own.Events.Count - common, "more event");
        streams.Give($"{side.Name}: {side.TextOf(RowColumns.Ended)} at {BriefTrace.TimeText(own.End.TimeS)}, after {events}");
        streams.Give(BriefTrace.Lines(own, other, common, streams.Width));
    }

    private void ShowCommonEvents(ReplaySource source, TracePair pair)
    {
        streams.Give("");
        bool isNarrow = NarrowTrace.IsNeeded(streams, source.Parameters.Replicas);
        streams.Give(isNarrow ? NarrowTrace.Heading : TextTrace.Heading(source.Parameters.Replicas));
        for (int index = 0; index < pair.Common; index++)
        {
            streams.Give(isNarrow ? NarrowTrace.Lines(pair, index, streams.Width) : pair.CommonLines(index));
        }

        streams.Give("");
    }

    private void ShowRows(IEnumerable<RowColumn> candidates, NamedRow first, NamedRow second)
    {
        var columns = Differences(candidates, first.Row, second);
        if (columns.Count == 0)
        {
            streams.Give("The rows are identical.");
        }
        else if (fullCommand is not null)
        {
            streams.Give(streams.Fit(BriefRows.Table(columns, first, second)));
        }
        else
        {
            streams.Give("The rows differ in these columns:");
            var table = new TableColumns<NamedRow> { { "version", "", side => ReportCell.Of(side.Name) } };
            foreach (var column in columns)
            {
                var heading = column.Unit.Length > 0 ? $"{column} [{column.Unit}]" : column.Name;
                table.Add(column.Name, heading, side => ReportCell.Of(side.TextOf(column)!));
            }

            VersionTable.Write(table.Of("differences", "", [first, second]), streams);
        }

        if (fullCommand is not null)
        {
            streams.Give($"Full output: {fullCommand}");
        }
    }

    /// <summary>Two sweeps may vary other parameters, so only the columns that both rows have are compared.</summary>
    private static List<RowColumn> Differences(IEnumerable<RowColumn> candidates, TrialRow first, NamedRow second) =>
        [.. candidates.Except([first.Schema.Protocol]).Where(column => second.TextOf(column) is { } text && text != first.Text(column))];
}
