using System.CommandLine;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Studies;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>report</c>: writes a sweep's report from the parts finished so far.</summary>
internal sealed class ReportVerb() : Verb("report", "walsweep report results/regions")
{
    public override bool TakesSweepId => true;

    public override Command Build(Streams streams)
    {
        var folder = SweepArguments.Folder();
        var figure = TextOption("--figure", "NAME", "Prints one figure as SVG, such as regions. Writes no files.");
        var noSlides = SweepArguments.NoSlides();
        var png = SweepArguments.Png();
        var open = SweepArguments.Open();
        var verbose = SweepArguments.Verbose();
        var threads = SweepArguments.Threads();
        var map = new MapOptions("Gives that cluster another value");
        const string Purpose = "Regenerates a sweep's report and cells. If it is unfinished, uses the finished parts and exits with 3.";
        var compare = new CompareOption();
        var command = new Command(Name, Purpose)
        {
            folder, compare, compare.Goals, map.Across, map.Up, map.At, figure, open, noSlides, png, verbose, threads,
        };
        Option[] ofReportOnly = [figure, map.Across, map.Up, map.At];
        command.Validators.Add(result =>
        {
            var compares = result.GetResult(compare)?.Tokens.Any(word => word.Value != Units.None) == true
                || result.GetResult(compare.Goals) is not null;
            if (compares && Array.Find(ofReportOnly, option => result.GetResult(option) is not null) is { } other)
            {
                result.AddError($"{other.Name}: works with the report, not with {compare.Name}");
            }

            if (result.GetValue(figure) is not null && result.GetValue(png))
            {
                result.AddError("--png: works with the files of the report, not with --figure");
            }

            if (result.GetValue(figure) is not null && result.GetValue(open))
            {
                result.AddError("--open: opens the whole report, not a --figure");
            }
        });
        command.SetAction(result =>
        {
            var layout = new ResultsLayout(result.GetRequiredValue(folder));
            var request = new ReportRequest(Report: true, !result.GetValue(noSlides), result.GetValue(png), result.GetValue(verbose))
            {
                Map = map.ChangesIn(result),
                Threads = SweepArguments.OrAllProcessors(result.GetValue(threads)),
            };
            var asksForReport = Array.Exists(ofReportOnly, option => result.GetResult(option) is not null);
            var question = asksForReport ? null : compare.QuestionIn(result, StoredSweep.ConfigOf(layout));
            if (question is not null)
            {
                streams.Warn(StoredSweep.ConfigOf(layout).Warnings);
                var comparison = new WrittenComparison(layout, question, request, streams);
                comparison.Reserve();
                return Interruption.Run(stop => comparison.Write(result.GetValue(open), stop));
            }

            return result.GetValue(figure) is { } name
                ? InParallel.Within(request.Threads, () => Draw(layout, name, request.Map, streams))
                : Write(layout, request, result.GetValue(open), streams);
        });
        return command;
    }

    public override string? Hint(Exception failure) => failure switch
    {
        StorageException => "The rows are unchanged. Fix this, then run the same command again.",
        OperationCanceledException => "No file is half written. Run the same command again to finish the report.",
        _ => StoredSweep.Hint(failure, Name),
    };

    private static int Write(ResultsLayout layout, ReportRequest request, bool open, Streams streams)
    {
        using var interruption = new Interruption();
        return WrittenReport.Write(layout, request, streams, interruption.Token).Conclude(streams, open);
    }

    private static int Draw(ResultsLayout layout, string name, ConfigChange[] map, Streams streams)
    {
        var (sweep, counted) = StoredSweep.Count(layout, streams, CancellationToken.None, map);
        var report = new SweepReport(sweep.Config, counted.Scenarios, counted.Counts, Lab.OfReport(layout, CancellationToken.None));
        Figure[] figures = [.. report.Sections().SelectMany(section => section.AllFigures).Select(figure => figure.File)];
        var figure = Array.Find(figures, figure => figure.Name == name) ?? throw new UsageException(figures.Length == 0
            ? $"--figure: the report of {layout.Root} has no figures, found \"{name}\""
            : NotOneOf("--figure", figures.Select(figure => figure.Name), name));
        if (map.Length > 0 && name != ClusterMap.Name)
        {
            streams.Say($"warning: the figure {name} ignores --across, --up and --at, which only change {ClusterMap.Name}.");
            streams.Say($"To plot the sweep over other axes, use {CommandText.Of("plot", layout.Root)} with --across, --up and --where.");
        }

        streams.Output.Write(Encoding.UTF8.GetString(SvgWriter.ToBytes(figure)));
        return sweep.CheckFinished("the figure covers", streams);
    }
}
