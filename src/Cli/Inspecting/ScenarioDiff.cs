using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;

namespace WalSweep.Cli;

/// <summary><c>diff</c> for one scenario: where its two trials part, and how their rows differ.</summary>
internal static class ScenarioDiff
{
    /// <summary>Simulates one scenario under two versions.</summary>
    public static void Show(ReplaySource source, ProtocolVersion first, ProtocolVersion second, Streams streams)
    {
        var pair = new TracePair(source.Record(first), source.Record(second));
        streams.Give(source.Introduction($"{first} and {second}"));
        ShowTraces(source, pair, (first.Label, second.Label), streams);
        var row = source.Row(first);
        ShowRows(source.ColumnsOf(row), [new(first.Name, row), new(second.Name, source.Row(second))], streams);
    }

    /// <summary>Compares stored trials. Their events are shown only if this program gives the same rows.</summary>
    /// <exception cref="UsageException">The sweeps do not share this scenario.</exception>
    public static void Show(DiffSubject subject, string number, Streams streams)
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
        var (before, rowBefore) = Find(subject.Before, scenario, pair.Before, streams);
        var (after, rowAfter) = Find(subject.After, scenario, pair.After, streams);
        streams.Give($"scenario {number} under {pair.Label}");
        if (before is not null && after is not null)
        {
            ShowTraces(before, new(before.Record(pair.Before), after.Record(pair.After)), names, streams);
        }

        ShowRows(rowBefore.Schema.Columns, [new(names.Before, rowBefore), new(names.After, rowAfter)], streams);
    }

    /// <summary>A trial's row, and its replay if that gives the same row.</summary>
    private static (SweepReplay? Replay, TrialRow Row) Find(StoredSweep sweep, long scenario, ProtocolVersion version, Streams streams)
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
        if (stored is not null && Differences(stored.Schema.Columns, stored, simulated).Count > 0)
        {
            streams.Say($"The events in {sweep.Layout.Root} are not shown: this build of walsweep gives another row than the stored one.");
            return (null, stored);
        }

        return (replay, simulated);
    }

    private static void ShowTraces(ReplaySource source, TracePair pair, (string First, string Second) names, Streams streams)
    {
        streams.Give("");
        bool isNarrow = NarrowTrace.IsNeeded(streams, source.Parameters.Replicas);
        streams.Give(isNarrow ? NarrowTrace.Heading : TextTrace.Heading(source.Parameters.Replicas));
        for (int index = 0; index < pair.Common; index++)
        {
            streams.Give(isNarrow ? NarrowTrace.Lines(pair, index, streams.Width) : pair.CommonLines(index));
        }

        streams.Give("");
        if (pair.Parts)
        {
            streams.Give(
                $"The versions differ from {TextTrace.Time(pair.PartsAtS)} s on, after {NumberText.Counted(pair.Common, "common event")}.");
            streams.Give("");
            streams.Give(SideBySide.Lines(pair, names, streams));
        }
        else
        {
            streams.Give(string.Create(
                CultureInfo.InvariantCulture,
                $"The versions do not differ: {NumberText.Counted(pair.Common, "common event")}, and both trials end at "
                    + $"{pair.First.End.TimeS:R} s."));
        }

        streams.Give("");
    }

    private static void ShowRows(IEnumerable<RowColumn> candidates, NamedRow[] sides, Streams streams)
    {
        var columns = Differences(candidates, sides[0].Row, sides[1].Row);
        streams.Give(columns.Count == 0 ? "The rows are identical." : "The rows differ in these columns:");
        if (columns.Count > 0)
        {
            var table = new TableColumns<NamedRow> { { "version", "", side => ReportCell.Of(side.Name) } };
            foreach (var column in columns)
            {
                var heading = column.Unit.Length > 0 ? $"{column} [{column.Unit}]" : column.Name;
                table.Add(column.Name, heading, side => ReportCell.Of(TextOf(side.Row, column)!));
            }

            VersionTable.Write(table.Of("differences", "", sides), streams);
        }
    }

    /// <summary>Two sweeps may vary other parameters, so only the columns that both rows have are compared.</summary>
    private static List<RowColumn> Differences(IEnumerable<RowColumn> candidates, TrialRow first, TrialRow second) =>
        [.. candidates.Except([first.Schema.Protocol]).Where(column => TextOf(second, column) is { } text && text != first.Text(column))];

    private static string? TextOf(TrialRow row, RowColumn column) =>
        row.Schema.Columns.FirstOrDefault(own => own.Name == column.Name) is { } found ? row.Text(found) : null;

    private sealed record NamedRow(string Name, TrialRow Row);
}
