using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Benchmarks.Probe;
using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>What one run of the whole sweep, its rows counted anew and its report came to.</summary>
/// <param name="Readings">Processor time by row: of the sweep, of counting, of the report.</param>
/// <param name="RowsPerS">Rows of the sweep by the clock, in rows a second, from the start of the process to its end.</param>
/// <param name="Digests">SHA-256 of the parts, in order.</param>
internal sealed record SweepRun(IReadOnlyList<Reading> Readings, double RowsPerS, string Digests);

/// <summary>A revision, copied and built, that can be measured.</summary>
internal sealed class Subject
{
    private const string _probeFolder = "benchmarks/Probe";

    private readonly string _folder;
    private readonly CancellationToken _stop;

    private Subject(Revision revision, string folder, CancellationToken stop)
    {
        Revision = revision;
        _folder = folder;
        _stop = stop;
    }

    /// <summary>What it is.</summary>
    public Revision Revision { get; }

    private string Program => Path.Combine(_folder, "built", "walsweep", "walsweep.dll");

    private string Results => _folder + ".results";

    private string Probe => Path.Combine(_folder, "built", "probe", "WalSweep.Probe.dll");

    /// <summary>Copies a revision, and builds its program and the probe.</summary>
    /// <param name="git">The repository.</param>
    /// <param name="revision">The revision.</param>
    /// <param name="folder">Takes it; must not exist.</param>
    /// <param name="stop">A request to stop.</param>
    /// <exception cref="UsageException">It cannot be built.</exception>
    public static Subject BuildAll(Git git, Revision revision, string folder, CancellationToken stop)
    {
        var subject = BuildCore(git, revision, folder, stop);
        subject.Compile("src/Cli", "walsweep");
        return subject;
    }

    /// <summary>Copies a revision, and builds only the probe and the libraries that it uses.</summary>
    /// <inheritdoc cref="BuildAll"/>
    public static Subject BuildCore(Git git, Revision revision, string folder, CancellationToken stop)
    {
        git.Extract(revision, folder);
        LayProbe(git.Root, folder);

        // A revision may ask for an SDK that is no longer installed. Both get the newest, and the newest runtime.
        File.Delete(Path.Combine(folder, "global.json"));
        var subject = new Subject(revision, folder, stop);
        subject.Compile(_probeFolder, "probe");
        subject.ConfigureProbe();
        return subject;
    }

    /// <summary>The rows that depend on the revision: its versions, and its check.</summary>
    public string[] Rows() => Require("exec", Probe, Request.Rows).Output.Trim().Split(' ');

    /// <summary>Starts a probe that waits for its turns.</summary>
    public ProbeProcess StartTurns(string[] configs) => StartProbe([Request.TakeTurns, .. configs, Results]);

    /// <summary>SHA-256 of the parts of the latest sweep, in order.</summary>
    public string Digests() => string.Join(' ', Manifest()["parts"]!.AsArray().Select(part => (string?)part!["sha256"]));

    /// <summary>Measures drawing and the engine in a process of its own.</summary>
    public IReadOnlyList<Reading> MeasureEngine(string config)
    {
        var result = Require("exec", Probe, config);
        return JsonSerializer.Deserialize<List<Reading>>(result.Output)!;
    }

    /// <summary>Measures the built executable, on one thread: on the whole sweep, on counting its rows, and on its report.</summary>
    public SweepRun MeasureSweep(string config)
    {
        var result = Require("exec", Program, "run", config, "--out", Results, "--threads", "1", "--no-report");
        var rows = (long)Manifest()["rows"]!;

        // A sweep may leave its rows in memory or not. Counting shall find them there in both revisions.
        foreach (var part in Directory.EnumerateFiles(Results, "*.parquet", SearchOption.AllDirectories))
        {
            File.ReadAllBytes(part);
        }

        var counted = Require("exec", Program, "analyze", Results, "--rows", "--threads", "1");
        var told = Require("exec", Program, "report", Results);
        Reading Of(string name, ChildResult result) =>
            new(name, "row", result.Cpu.TotalNanoseconds / rows, Events: null, AllocatedBytes: null);
        var run = new SweepRun([Of("whole sweep", result), Of("rows counted", counted), Of("report", told)],
            rows / result.Elapsed.TotalSeconds, Digests());
        Directory.Delete(Results, recursive: true);
        return run;
    }

    /// <summary>Starts a process with a long sweep.</summary>
    public SweepProbe StartSweep(string config, int threads)
    {
        var results = Directory.CreateDirectory($"{_folder}.results-{Path.GetRandomFileName()}");
        return new SweepProbe(StartProbe(config, results.FullName, $"{threads}"), results);
    }

    /// <summary>Measures a short sweep from start to end, on all processors, with its report but without pictures for slides.</summary>
    public IReadOnlyList<Reading> MeasureShortRun(string config)
    {
        string[] noSlides =
            Require("exec", Program, "run", "--help").Output.Contains("--no-slides", StringComparison.Ordinal) ? ["--no-slides"] : [];
        var result = Require(["exec", Program, "run", config, "--out", Results, .. noSlides]);
        Directory.Delete(Results, recursive: true);
        return [Of("short sweep with report", result.Cpu), Of("short sweep with report, clock", result.Elapsed)];

        static Reading Of(string name, TimeSpan time) =>
            new(name, "scenario", time.TotalNanoseconds / FullCheck.ShortRunScenarios, Events: null, AllocatedBytes: null);
    }

    /// <summary>Both revisions are measured by the probe of this checkout, whatever they held in its place.</summary>
    private static void LayProbe(string root, string folder)
    {
        var target = Path.Combine(folder, _probeFolder);
        if (Directory.Exists(target))
        {
            Directory.Delete(target, recursive: true);
        }

        Directory.CreateDirectory(target);
        foreach (var file in Directory.EnumerateFiles(Path.Combine(root, _probeFolder)))
        {
            File.Copy(file, Path.Combine(target, Path.GetFileName(file)));
        }
    }

    /// <summary>
    /// Builds with the revision's own settings, but for what is no matter of speed: the style rules of one revision need not suit the
    /// probe of another. The compiler server halves the time, and is idle afterwards. MSBuild's nodes would keep the folder open.
    /// </summary>
    private void Compile(string project, string output)
    {
        string[] arguments =
        [
            "build", project, "-c", "Release", "-o", Path.Combine("built", output), "-m:1", "-nodeReuse:false", "-nologo", "-v", "quiet",
            "-p:TreatWarningsAsErrors=false", "-p:RunAnalyzers=false", "-p:GenerateDocumentationFile=false", "-p:DebugType=none",
            "-p:EmbedAllSources=false", "-p:NuGetAudit=false", "-p:RollForward=LatestMajor",
        ];
        MSBuild(project, arguments);
    }

    private string MSBuild(string project, params string[] arguments)
    {
        var result = ChildProcess.Run(_folder, "dotnet", arguments, _stop);
        return result.ExitCode == 0 ? result.Output
            : throw new UsageException($"{project} does not build at {Revision.Name}:\n{result.Words}");
    }

    /// <summary>
    /// Gives the probe the runtime settings of this revision's program when it is not precompiled. PGO is always on, so that revisions
    /// compare alike: Release 2 turns it on only for long sweeps.
    /// </summary>
    private void ConfigureProbe()
    {
        const string Item = "RuntimeHostConfigurationOption";
        var options = JsonNode.Parse(MSBuild("src/Cli", "msbuild", "src/Cli", "-nologo", "-p:Configuration=Release", $"-getItem:{Item}"))!;
        var path = Path.ChangeExtension(Probe, "runtimeconfig.json");
        var settings = JsonNode.Parse(File.ReadAllText(path))!;
        var properties = settings["runtimeOptions"]!["configProperties"] ??= new JsonObject();
        foreach (var option in options["Items"]![Item]!.AsArray())
        {
            properties[(string)option!["Identity"]!] = (string?)option["Value"];
        }

        properties["System.Runtime.TieredPGO"] = true;
        properties["System.Runtime.TieredCompilation.QuickJitForLoops"] = true;
        properties["System.Runtime.TieredCompilation.CallCountThreshold"] = 1500;
        File.WriteAllText(path, settings.ToJsonString());
    }

    private JsonNode Manifest() => JsonNode.Parse(File.ReadAllBytes(Path.Combine(Results, "manifest.json")))!;

    private ProbeProcess StartProbe(params string[] arguments) =>
        new(Revision, ChildProcess.Start(_folder, "dotnet", ["exec", Probe, .. arguments]), _stop);

    private ChildResult Require(params string[] arguments)
    {
        var result = ChildProcess.Run(_folder, "dotnet", arguments, _stop);
        return result.ExitCode == 0 ? result
            : throw new UsageException($"{Revision.Name} failed while it was measured, with exit code {result.ExitCode}:\n{result.Words}");
    }
}
