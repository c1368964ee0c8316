using System.Reflection;
using System.Runtime.Loader;
using SkiaSharp;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>The pictures beside a report: slides always, figures when asked for. Whatever happens to them, the report stands.</summary>
public sealed class PngPicturesTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string Report => new ResultsLayout(_folder["out"]).ReportFolder;

    private string[] Pictures =>
        [.. Directory.GetFiles(Report, "*.png").Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Heavy]
    public void Slides_are_there_unless_they_are_unwanted_and_figures_when_asked_for()
    {
        Run(ExitCode.Done, "run", ConfigFiles.Stormy(_folder, 200), "--out", _folder["out"]);
        Assert.Equal(["slide-recovery.png", "slide-regions.png"], Pictures);
        Assert.All(Pictures, name => Assert.Equal((1920, 1080), SizeOf(name)));
        Assert.Contains(
            "\nWrote 4 PNG files beside the SVG files\n", Run(ExitCode.Done, "report", _folder["out"], "--png"), StringComparison.Ordinal);
        string[] all = ["pair-times.png", "recovery.png", "regions-detail.png", "regions.png", "slide-recovery.png", "slide-regions.png"];
        Assert.Equal(all, Pictures);
        Assert.All(all[..4], name => Assert.InRange(SizeOf(name).Width, 1600, 3200));

        // Those of figures go when the figures change, and stay as long as these do.
        Run(ExitCode.Done, "report", _folder["out"]);
        Assert.Equal(all, Pictures);
        Run(ExitCode.Done, "run", ConfigFiles.Stormy(_folder, 300), "--out", _folder["out"]);
        Assert.Equal(["slide-boundary-retention.png", .. all[4..]], Pictures);

        Run(ExitCode.Done, "report", "--no-slides", _folder["out"]);
        Assert.Empty(Pictures);
    }

    [Theory]
    [InlineData("knobs", 60, false)]
    [InlineData("retention", 60, false)]
    [InlineData("retention", 3000, true)]
    public void The_slide_of_settings_needs_bars_to_compare(string config, int count, bool isDrawn)
    {
        Run(ExitCode.Done, "run", config, "--count", $"{count}", "--set", "protocols=[\"v2\"]", "--out", _folder["out"]);
        Assert.Equal(isDrawn, Pictures.Contains("slide-knobs.png"));
    }

    [Fact]
    public void A_picture_that_has_no_place_is_named_and_the_report_is_whole()
    {
        Directory.CreateDirectory(Path.Combine(Report, "slide-regions.png"));
        Directory.CreateDirectory(Path.Combine(Report, "regions.png"));
        var errors = Run(ExitCode.Done, "run", ConfigFiles.Stormy(_folder, 200), "--out", _folder["out"], "--png");
        Assert.Contains("\nNot written: slide-regions.png (", errors, StringComparison.Ordinal);
        Assert.Contains("\nNot written: regions.png (", errors, StringComparison.Ordinal);
        Assert.Contains("; 3 of 4 PNG files written\n", errors, StringComparison.Ordinal);
        Assert.Equal(["pair-times.png", "recovery.png", "regions-detail.png", "slide-recovery.png"], Pictures);
        Assert.True(File.Exists(Path.Combine(Report, "index.html")));
    }

    [Fact]
    [Heavy]
    public void Replay_draws_the_timeline_of_one_version()
    {
        var config = ConfigFiles.Stormy(_folder, 200);
        Run(ExitCode.Done, "replay", config, "--scenario", "1", "--protocol", "v2", "--png", _folder["trial.png"]);
        using var timeline = SKBitmap.Decode(_folder["trial.png"]);
        Assert.Equal((1920, 1080), (timeline.Width, timeline.Height));
        Assert.Contains("--png draws one version: choose it with --protocol",
            Run(ExitCode.Usage, "replay", config, "--scenario", "1", "--png", _folder["two.png"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_report_there_are_no_figures() =>
        Assert.Contains("--png: without a report there are no figures", Run(ExitCode.Usage, "run", "c.json", "--no-report", "--png"),
            StringComparison.Ordinal);

    /// <summary>The program is loaded once more, apart from what other tests have loaded.</summary>
    [Fact]
    public void A_command_without_pictures_does_not_load_what_draws_them()
    {
        var program = typeof(CommandLine).Assembly.Location;
        var apart = new Apart(program);
        try
        {
            var main = apart.LoadFromAssemblyPath(program).GetType(typeof(CommandLine).FullName!)!;
            var streams = main.Assembly.GetType(typeof(Streams).FullName!)!;
            var run =
                main.GetMethod("Run", BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic, [typeof(string[]), streams])!;
            string[] arguments = ["--version"];
            Assert.Equal(ExitCode.Done,
                run.Invoke(null, [arguments, Activator.CreateInstance(streams, TextWriter.Null, TextWriter.Null, false, false, 80, true)]));
            Assert.Contains(apart.Assemblies, assembly => assembly.GetName().Name == "System.CommandLine");
            Assert.DoesNotContain(apart.Assemblies, assembly => assembly.GetName().Name is "WalSweep.Slides" or "ScottPlot" or "SkiaSharp");
        }
        finally
        {
            apart.Unload();
        }
    }

    private sealed class Apart(string program) : AssemblyLoadContext(isCollectible: true)
    {
        private readonly AssemblyDependencyResolver _files = new(program);

        protected override Assembly? Load(AssemblyName assemblyName) =>
            _files.ResolveAssemblyToPath(assemblyName) is { } path ? LoadFromAssemblyPath(path) : null;
    }

    private (int Width, int Height) SizeOf(string name)
    {
        using var picture = SKBitmap.Decode(Path.Combine(Report, name));
        return (picture.Width, picture.Height);
    }

    private static string Run(int expected, params string[] arguments)
    {
        using var errors = new StringWriter { NewLine = "\n" };
        Assert.Equal(expected, CommandLine.Run(arguments, new Streams(TextWriter.Null, errors, false, false, 80, true)));
        return errors.ToString();
    }
}
