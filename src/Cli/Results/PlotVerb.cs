using System.CommandLine;
using WalSweep.Analysis.Plotting;
using WalSweep.Slides;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>plot</c>: draws a sweep's rows, with axes, panels and a filter that are chosen after the run.</summary>
internal sealed class PlotVerb() : Verb("plot", "walsweep plot results/regions --across outage --show recovery_p99")
{
    private const string _defaultFile = "plot.png";

    public override bool TakesSweepId => true;

    public override Command Build(Streams streams)
    {
        var folder = SweepArguments.Folder();
        var across = TextOption("--across", "KEY", "The horizontal axis: a config key, a column, write_bytes, missed_wal, "
            + "missed_over_retention or write_over_catchup. Without --up, each version is a line.");
        var up = TextOption("--up", "KEY", "The vertical axis. Each version is then a heat map.");
        var by = TextOption("--by", "KEY", "Adds a panel for each value, or for a few ranges.");
        var where = new Option<string[]>("--where")
        {
            Description = "Keeps only some rows, such as restarted=true or \"outage<1min\". Can be repeated.",
            HelpName = "CONDITION",
        };
        var show = TextOption("--show", "MEASURE", $"{string.Join(", ", PlotMeasure.Named.Select(measure => measure.Name))}, "
            + "or a numeric column with _mean, _median or _p99. outcome shows the next three at once. [default: caught_up]");
        show.CompletionSources.Add([.. PlotMeasure.Named.Select(measure => measure.Name)]);
        var protocols = TextOption("--protocols", "LIST", "The versions to draw, separated by commas. [default: all]");
        var minus = TextOption("--minus", "VERSION", "Plots the difference from this version, in the same scenarios.");
        var bins = TextOption("--bins", "N[xM]", "The bins on each axis, from 2 to 256, such as 96x64. [default: grows with the rows]");
        var picture = TextOption("--out", "FILE", $"A PNG, SVG or PDF file. [default: {_defaultFile} in the results folder]")
            .Expecting("a file that ends in .png, .svg or .pdf", path => PlotFigure.Extensions.Contains(ExtensionOf(path)));
        var size = ParsedOption(
            "--size", "WxH", "The size in pixels. [default: 1600x900, or more for many panels]", PlotSize.Limits, PlotSize.Parse);
        var title = TextOption("--title", "TEXT", "Replaces the title.");
        var csv = OutputOption("--csv", "Also writes the plotted numbers.");
        var threads = SweepArguments.Threads();
        const string Purpose = "Plots a sweep's rows over any axes. Without options, draws where replicas catch up. "
            + "If the sweep is unfinished, uses the finished parts and exits with 3.";
        var command = new Command(Name, Purpose)
        {
            folder, across, up, by, where, show, protocols, minus, bins, picture, size, title, csv, threads,
        };
        command.SetAction(call =>
        {
            var request = new PlotRequest
            {
                Across = call.GetValue(across),
                Up = call.GetValue(up),
                By = call.GetValue(by),
                Where = call.GetValue(where) ?? [],
                Show = call.GetValue(show),
                Protocols = call.GetValue(protocols) is { } names and not "all" ? names.Split(',', StringSplitOptions.TrimEntries) : [],
                Minus = call.GetValue(minus),
                Bins = call.GetValue(bins),
                Title = call.GetValue(title),
            };
            var layout = new ResultsLayout(call.GetRequiredValue(folder));
            return InParallel.Within(
                SweepArguments.OrAllProcessors(call.GetValue(threads)),
                () => Plot(layout, request, call.GetValue(picture), call.GetValue(size), call.GetValue(csv), streams));
        });
        return command;
    }

    public override string? Hint(Exception failure) => failure is ParquetFormatException
        ? StoredSweep.RunAgainHint("That file is damaged. Remove it", "run the sweep")
        : StoredSweep.Hint(failure, Name);

    private static int Plot(ResultsLayout layout, PlotRequest request, string? picture, PlotSize? size, string? csv, Streams streams)
    {
        var sweep = StoredSweep.Look(layout, streams, CancellationToken.None);
        if (sweep.Audit.FinishedRows == 0)
        {
            throw new UsageException($"The sweep in {layout.Root} has no rows to plot. {sweep.ResumeHint}");
        }

        AnswerFolder.Reserve(picture is null ? layout.Root : null, _defaultFile);
        OutputFile.Require(picture);
        OutputFile.Require(csv);
        var counts = ProgressDisplay.Show(streams.Errors, streams.ErrorsAreTerminal, progress =>
            PlotCounts.Of(layout, sweep.Config, sweep.Audit, request, progress, CancellationToken.None));
        streams.Give(PlotText.Footer(counts));
        if (Draw(counts, size, ExtensionOf(picture ?? _defaultFile), streams) is not { } content)
        {
            return ExitCode.Incomplete;
        }

        if (picture is null)
        {
            new AnswerFolder(layout.Root, streams).Write(_defaultFile, content);
        }
        else
        {
            OutputFile.Write(picture, content, streams);
        }

        if (csv is not null)
        {
            OutputFile.WriteText(csv, writer => PlotText.WriteCsv(counts, writer), streams);
        }

        return sweep.CheckFinished("the plot covers", streams);
    }

    /// <summary>Says why and returns null if this machine cannot draw the picture.</summary>
    internal static byte[]? Draw(PlotCounts counts, PlotSize? size, string extension, Streams streams)
    {
        try
        {
            return PlotFigure.Of(counts, size).ToFile(extension);
        }
        catch (OutOfMemoryException)
        {
            streams.Say("There is not enough memory for the picture. Choose a smaller --size, or write an SVG or PDF file with --out.");
        }
        catch (Exception failure) when (failure.GetBaseException() is DllNotFoundException or BadImageFormatException)
        {
            streams.Say("Cannot draw the plot, because the graphics library Skia did not load. Reinstall walsweep, or free some memory.");
            streams.Say(failure.GetBaseException().Message.Split(". ")[0] + ".");
        }

        return null;
    }

    private static string ExtensionOf(string path) => Path.GetExtension(path).ToLowerInvariant();
}
