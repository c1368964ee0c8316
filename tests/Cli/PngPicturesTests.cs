using System.Reflection;
using System.Runtime.Loader;
using SkiaSharp;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Cli;

/// <summary>PNG files in a report: slides by default, figures on request. A failed picture does not fail the report.</summary>
public sealed class PngPicturesTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string Report => new ResultsLayout(_folder["out"]).ReportFolder;

    private string Deck => Path.Combine(Report, "review.pdf");

    private string[] Pictures =>
        [.. Directory.GetFiles(Report, "*.png").Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Heavy]
    public void Slides_are_drawn_by_default_and_PNG_figures_on_request()
    {
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(_folder, 200), "--out", _folder["out"]);
        string[] slides =
        [
            "slide-boundary-progress.png", "slide-boundary-replay-time.png", "slide-boundary-retention.png", "slide-build.png",
            "slide-decision.png", "slide-lost-writes.png", "slide-questions.png", "slide-regions.png", "slide-setup.png",
        ];
        Assert.Equal(slides, Pictures);
        Assert.All(Pictures, name => Assert.Equal((1920, 1080), SizeOf(name)));
        MessageAssert.Names(Expect(ExitCode.Done, "report", _folder["out"], "--png").Errors, "Wrote 14 PNG");
        string[] all =
        [
            "boundary-examples.png", "boundary-progress.png", "boundary-replay-time.png", "boundary-retention.png", "cluster-map.png",
            "limits.png", "losses.png", "lost-writes.png", "outcomes.png", "questions.png", "recovery.png", "regions.png",
            "right-choice.png", .. slides, "steps.png",
        ];
        Assert.Equal(all, Pictures);
        Assert.All(all.Except(slides), name => Assert.InRange(SizeOf(name).Width, 1600, 3200));

        // A figure's PNG is kept until the figure changes.
        string[] changed =
        [
            "boundary-progress.png", "boundary-replay-time.png", "boundary-retention.png", "limits.png", "losses.png", "outcomes.png",
            "questions.png", "recovery.png", "regions.png", "steps.png",
        ];
        string[] unchanged = [.. all.Except([.. slides, .. changed])];
        Expect(ExitCode.Done, "report", _folder["out"]);
        Assert.Equal(all, Pictures);
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(_folder, 300), "--out", _folder["out"]);
        Assert.Equal([.. unchanged, .. slides], Pictures);

        // So are the slides, until the results change.
        Expect(ExitCode.Done, "report", "--no-slides", _folder["out"]);
        Assert.Equal([.. unchanged, .. slides], Pictures);
        Assert.True(File.Exists(Deck));
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(_folder, 301), "--no-slides", "--out", _folder["out"]);
        Assert.False(File.Exists(Deck));
        Assert.Equal(unchanged, Pictures);
    }

    [PosixFact]
    [Nightly]
    public void No_space_for_the_slides_keeps_the_old_deck_and_exits_with_3()
    {
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(_folder, 200), "--out", _folder["out"]);
        File.WriteAllText(Deck, "the old deck");
        using var report = Walsweep.StartIn("export DOTNET_EnableWriteXorExecute=0; ulimit -f 8", ["report", _folder["out"]]);
        Assert.Equal(ExitCode.Incomplete, report.WaitForExit());
        Assert.Contains("review.pdf", report.Errors, StringComparison.Ordinal);
        Assert.Equal("the old deck", File.ReadAllText(Deck));
    }

    [Fact]
    [Heavy]
    public void A_picture_that_cannot_be_written_is_named_and_the_report_is_still_written()
    {
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(_folder, 200), "--out", _folder["out"], "--no-report");
        Directory.CreateDirectory(Path.Combine(Report, "slide-regions.png"));
        Directory.CreateDirectory(Path.Combine(Report, "regions.png"));
        var errors = Expect(ExitCode.Done, "run", ConfigFiles.Stormy(_folder, 200), "--out", _folder["out"], "--png").Errors;
        Assert.Contains("\nNot written: slide-regions.png (", errors, StringComparison.Ordinal);
        Assert.Contains("\nNot written: regions.png (", errors, StringComparison.Ordinal);
        Assert.Contains("; 13 of 14 PNG files written\n", errors, StringComparison.Ordinal);
        Assert.Equal(
            [
                "boundary-examples.png", "boundary-progress.png", "boundary-replay-time.png", "boundary-retention.png", "cluster-map.png",
                "limits.png", "losses.png", "lost-writes.png", "outcomes.png", "questions.png", "recovery.png", "right-choice.png",
                "slide-boundary-progress.png", "slide-boundary-replay-time.png", "slide-boundary-retention.png", "slide-build.png",
                "slide-decision.png", "slide-lost-writes.png", "slide-questions.png", "slide-setup.png", "steps.png",
            ],
            Pictures);
        Assert.True(File.Exists(Path.Combine(Report, "index.html")));
    }

    [Fact]
    [Heavy]
    public void Replay_draws_the_timeline_of_one_version()
    {
        var config = ConfigFiles.Stormy(_folder, 200);
        Expect(ExitCode.Done, "replay", config, "--scenario", "1", "--protocol", "v2", "--png", _folder["trial.png"]);
        using var timeline = SKBitmap.Decode(_folder["trial.png"]);
        Assert.Equal((1920, 1080), (timeline.Width, timeline.Height));
        MessageAssert.Names(Expect(ExitCode.Usage, "replay", config, "--scenario", "1", "--png", _folder["two.png"]).Errors, "--png",
            "--protocol");
    }

    [Fact]
    public void The_png_option_is_refused_without_a_report() =>
        MessageAssert.Names(Expect(ExitCode.Usage, "run", "c.json", "--no-report", "--png").Errors, "--png: ", "report");

    /// <summary>Loads the program in its own context, so that assemblies loaded by other tests do not count.</summary>
    [Fact]
    public void A_command_without_pictures_does_not_load_the_drawing_libraries()
    {
        var program = typeof(CommandLine).Assembly.Location;
        var apart = new IsolatedContext(program);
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
            Assert.DoesNotContain(apart.Assemblies, assembly => assembly.GetName().Name is "WalSweep.Slides" or "SkiaSharp");
        }
        finally
        {
            apart.Unload();
        }
    }

    private sealed class IsolatedContext(string program) : AssemblyLoadContext(isCollectible: true)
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
}
