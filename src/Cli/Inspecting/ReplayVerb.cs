using System.CommandLine;
using WalSweep.Analysis.Charts;
using WalSweep.Questions.Comparison;
using WalSweep.Questions.Timeline;
using WalSweep.Slides;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>replay</c>: prints a scenario event by event under each version, and compares its row with the stored one.</summary>
internal sealed class ReplayVerb() : Verb("replay", "walsweep replay results/regions --scenario 4711 --protocol v2")
{
    public override bool TakesSweepId => true;

    public override Command Build(Streams streams)
    {
        var source = ReplayArguments.Source();
        var scenario = ReplayArguments.Scenario();
        var protocol = TextOption(
            "--protocol", "v", "The version to replay. [default: every version of the sweep, or every version that compare runs]");
        protocol.CompletionSources.Add(Suggestions.Versions);
        var json = Flag("--json", "Prints one JSON object per line (see docs/trace.md).");
        var svg = OutputOption("--svg", "Also draws the timeline of one version into this file.");
        var png = OutputOption("--png", "Draws the timeline as a slide, without the list of events.");
        var map = new MapOptions("Replays a point of a sweep's map of one cluster");
        var set = ConfigArguments.AssignmentOption("--set", "Changes a config first", "retention_bytes=1GiB");
        const string Purpose = "Replays a scenario event by event. Explains each decision. Exits with 4 if the stored row differs.";
        var command = new Command(Name, Purpose) { source, scenario, map.At, set, protocol, json, svg, png };
        command.SetAction(result =>
        {
            var changes = Array.ConvertAll(result.GetValue(set) ?? [], ConfigArguments.SettingOf);
            var subject = ReplayArguments.Find(result.GetRequiredValue(source), result.GetValue(scenario), map.ChangesIn(result), changes);
            streams.Warn(subject.Warnings);
            Option<string?>[] pictures = [svg, png];
            Array.ForEach(pictures, picture => RequirePicture(picture.Name, result.GetValue(picture), result.GetValue(protocol), subject));
            var versions = result.GetValue(protocol) is { } name
                ? [ReplayArguments.VersionOf(name, subject, protocol.Name)]
                : subject.Source.DefaultVersions;
            int exitCode = Replay(subject, versions, result.GetValue(json), streams);
            Draw(subject.Source, versions[0], result.GetValue(svg), result.GetValue(png), streams);
            return exitCode;
        });
        return command;
    }

    public override string? Hint(Exception failure) =>
        failure is ParquetFormatException or DamagedResultsException ? StoredSweep.RunAgainHint("Remove that file", "run the sweep") : null;

    private static int Replay(ReplaySubject subject, IReadOnlyList<ProtocolVersion> versions, bool asJson, Streams streams)
    {
        var (isEqual, isCompared) = (true, true);
        streams.Give(asJson ? [] : [.. TrialStory.For(subject.Source, versions), ""]);
        foreach (var version in versions)
        {
            var verdict = asJson ? GiveJson(subject, version, streams) : GiveText(subject, version, streams);
            isEqual &= verdict != StoredVerdict.Different;
            isCompared &= verdict != StoredVerdict.Absent;
            if (verdict == StoredVerdict.Different && subject is { Source: SweepReplay replay, Layout: { } layout })
            {
                streams.Say(StoredSweep.RunAgainHint($"If the stored row is wrong, remove {replay.StoredPath(layout)}", "run the sweep"));
            }
        }

        // Otherwise the comparison has already mentioned the model version.
        if (!isCompared)
        {
            subject.WarnOfOtherModel(streams);
        }

        return isEqual ? ExitCode.Done : ExitCode.Unequal;
    }

    /// <summary>Checks up front that one version is selected and the file is writable.</summary>
    private static void RequirePicture(string option, string? path, string? protocol, ReplaySubject subject)
    {
        if (path is not null && protocol is null && subject.Source.DefaultVersions.Count > 1)
        {
            throw new UsageException(
                $"{option} draws one version: choose it with --protocol ({string.Join(", ", subject.Source.DefaultVersions)})");
        }

        OutputFile.RequireInFolder(path);
    }

    private static void Draw(ReplaySource source, ProtocolVersion version, string? svgPath, string? pngPath, Streams streams)
    {
        if ((svgPath ?? pngPath) is null)
        {
            return;
        }

        var (trace, row) = (source.Record(version), source.Row(version));
        if (svgPath is not null)
        {
            OutputFile.Write(svgPath, SvgWriter.ToBytes(TimelinePicture.FigureOf(source, trace, row)), streams);
        }

        if (pngPath is not null)
        {
            var content = TimelineContent.Of(source, trace, row);
            Slide SlideOf() => Slide.Of(content.Title, origin: "", new TimelinePicture(content)) with { Caption = content.Subtitle };
            OutputFile.Write(pngPath, PngPictures.Draw(pngPath, () => SlideOf().ToPng()), streams);
        }
    }

    private static StoredVerdict GiveJson(ReplaySubject subject, ProtocolVersion version, Streams streams)
    {
        var source = subject.Source;
        streams.Output.WriteLine(JsonTrace.Trial(source, version));
        var end = source.Trace(version, one => JsonTrace.Lines(one).ForEach(streams.Output.WriteLine));
        streams.Output.WriteLine(JsonTrace.End(end));
        var row = source.Row(version);
        streams.Output.WriteLine(JsonTrace.Row(row, source.ColumnsOf(row)));
        var (verdict, stored) = Compare(subject, version, row);
        streams.Output.WriteLine(JsonTrace.Comparison(verdict, row, stored));
        return verdict;
    }

    private static StoredVerdict GiveText(ReplaySubject subject, ProtocolVersion version, Streams streams)
    {
        var source = subject.Source;
        streams.Give(source.Introduction(version.Name));
        streams.Give("");
        bool isNarrow = NarrowTrace.IsNeeded(streams, source.Parameters.Replicas);
        streams.Give(isNarrow ? NarrowTrace.Heading : TextTrace.Heading(source.Parameters.Replicas));
        var end = source.Trace(version, one => streams.Give(isNarrow ? NarrowTrace.Lines(one, streams.Width) : TextTrace.Lines(one)));
        var row = source.Row(version);
        streams.Give("");
        if (end.Primary.Term > 0)
        {
            streams.Give("Logs at the end:");
            streams.Give(end.Nodes.Select(node => $"  {TextTrace.LogWords(node)}"));
            streams.Give("");
        }

        streams.Give($"The trial ended at {TextTrace.Time(end.TimeS)} s. Its row:");
        var columns = source.ColumnsOf(row);
        int width = columns.Max(column => column.Name.Length);

        // Parameters keep every digit, so that they can be copied into a scenario file.
        streams.Give(columns.Zip(row.Lines(columns), (column, exact) =>
            RowColumns.Outcome.Contains(column) ? $"{column.Name.PadRight(width)}  {ComparisonCell.Value(column, row[column])}" : exact));

        streams.Give("");
        var (verdict, stored) = Compare(subject, version, row);
        streams.Give(VerdictLines(verdict, row, stored, subject));
        return verdict;
    }

    private static string[] VerdictLines(StoredVerdict verdict, TrialRow row, TrialRow? stored, ReplaySubject subject) => verdict switch
    {
        StoredVerdict.Equal => ["Equal to the stored row."],
        StoredVerdict.Absent => [$"{subject.Layout!.Root} has no row of this trial."],
        StoredVerdict.Different => ["Differs from the stored row:", .. Differences(row, stored!)],
        StoredVerdict.OtherModel when subject.Source is SweepReplay { StoredModelVersion: Simulation.ModelVersion } =>
            ["The stored row is intact, but this release corrects the trial:", .. Differences(row, stored!)],
        StoredVerdict.OtherModel =>
        [
            $"The stored row is from model version {((SweepReplay)subject.Source).StoredModelVersion}, "
                + $"and this program has {Simulation.ModelVersion}. So they may differ:",
            .. Differences(row, stored!),
        ],
        _ => [],
    };

    private static IEnumerable<string> Differences(TrialRow row, TrialRow stored) =>
        row.DifferencesFrom(stored).Select(column => $"  {column}: stored {stored.Text(column)}, replayed {row.Text(column)}");

    private static (StoredVerdict Verdict, TrialRow? Stored) Compare(ReplaySubject subject, ProtocolVersion version, TrialRow row)
    {
        if (subject is not { Source: SweepReplay replay, Layout: { } layout })
        {
            return (StoredVerdict.Nowhere, null);
        }

        var stored = replay.StoredRow(layout, version);
        var verdict = stored is null ? StoredVerdict.Absent
            : row.DifferencesFrom(stored).Count == 0 ? StoredVerdict.Equal
            : replay.StoredModelVersion == Simulation.ModelVersion && !replay.IsFromEarlierRelease(version, stored)
                ? StoredVerdict.Different
                : StoredVerdict.OtherModel;
        return (verdict, stored);
    }
}
