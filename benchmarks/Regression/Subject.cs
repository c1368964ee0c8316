using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Benchmarks.Probe;

namespace WalSweep.Benchmarks.Regression;

/// <summary>The times of a sweep, of counting its rows again, and of its report.</summary>
/// <param name="Readings">Processor time by row: of the sweep, of counting, of the report.</param>
/// <param name="RowsPerS">Rows of the sweep by the clock, in rows a second, from the start of the process to its end.</param>
/// <param name="Digests">SHA-256 of the parts, in order.</param>
internal sealed record SweepRun(IReadOnlyList<Reading> Readings, double RowsPerS, string Digests);

/// <summary>A built revision, which can be measured.</summary>
/// <param name="checkout">The revision.</param>
/// <param name="probe">The path of its probe. For the full check, the installed command is in the same folder.</param>
/// <param name="stop">A request to stop.</param>
internal sealed class Subject(Checkout checkout, string probe, CancellationToken stop)
{
    private readonly string _command = Path.Combine(Path.GetDirectoryName(probe)!, InstalledCommand.FileName);

    private Toolchain Toolchain => checkout.Toolchain;

    private string Results => checkout.Folder + ".results";

    /// <summary>The file with a program's runtime settings.</summary>
    public static string SettingsOf(string program) => Path.ChangeExtension(program, "runtimeconfig.json");

    /// <summary>The rows that depend on the revision: its versions, and its check.</summary>
    public string[] Rows() => RunOrThrow(probe, Request.Rows).Output.Trim().Split(' ');

    /// <summary>Starts a probe that waits for its turns.</summary>
    public ProbeProcess StartTurns(string[] configs) => StartProbe([Request.TakeTurns, .. configs, Results]);

    /// <summary>SHA-256 of the parts of the latest sweep, in order.</summary>
    public string Digests() => string.Join(' ', Manifest()["parts"]!.AsArray().Select(part => (string?)part!["sha256"]));

    /// <summary>Measures drawing and the engine in a process of its own.</summary>
    public IReadOnlyList<Reading> MeasureEngine(string config)
    {
        var result = RunOrThrow(probe, config);
        return JsonSerializer.Deserialize<List<Reading>>(result.Output)!;
    }

    /// <summary>Measures the installed command, on one thread: on the whole sweep, on counting its rows, and on its report.</summary>
    public SweepRun MeasureSweep(string config)
    {
        var result = RunOrThrow(_command, "run", config, "--out", Results, "--threads", "1", "--no-report");
        var rows = (long)Manifest()["rows"]!;

        // A sweep may leave its rows in memory or not. Counting shall find them there in both revisions.
        foreach (var part in Directory.EnumerateFiles(Results, "*.parquet", SearchOption.AllDirectories))
        {
            File.ReadAllBytes(part);
        }

        var counted = RunOrThrow(_command, "analyze", Results, "--rows", "--threads", "1");
        var told = RunOrThrow(_command, "report", Results);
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
        var results = Directory.CreateDirectory($"{checkout.Folder}.results-{Path.GetRandomFileName()}");
        return new SweepProbe(StartProbe(config, results.FullName, $"{threads}"), results, IsTiered());
    }

    /// <summary>Measures a short sweep from start to end, on all processors, with its report but without pictures for slides.</summary>
    public IReadOnlyList<Reading> MeasureShortRun(string config)
    {
        string[] noSlides =
            RunOrThrow(_command, "run", "--help").Output.Contains("--no-slides", StringComparison.Ordinal) ? ["--no-slides"] : [];
        var result = RunOrThrow(_command, ["run", config, "--out", Results, .. noSlides]);
        Directory.Delete(Results, recursive: true);
        return [Of("short sweep with report", result.Cpu), Of("short sweep with report, clock", result.Elapsed)];

        static Reading Of(string name, TimeSpan time) =>
            new(name, "scenario", time.TotalNanoseconds / FullCheck.ShortRunScenarios, Events: null, AllocatedBytes: null);
    }

    /// <summary>Whether the runtime compiles again what is called often. That is its default.</summary>
    private bool IsTiered()
    {
        var options = JsonNode.Parse(File.ReadAllText(SettingsOf(probe)))!["runtimeOptions"]!;
        return (bool?)options["configProperties"]?["System.Runtime.TieredCompilation"] ?? true;
    }

    private JsonNode Manifest() => JsonNode.Parse(File.ReadAllBytes(Path.Combine(Results, "manifest.json")))!;

    private ProbeProcess StartProbe(params string[] arguments) =>
        new(checkout.Revision, Toolchain.Runtime.Host.Start(checkout.Folder, Toolchain.ArgumentsToRun(probe, arguments)), stop);

    private ChildResult RunOrThrow(string program, params string[] arguments)
    {
        var result = Toolchain.Runtime.Host.Run(checkout.Folder, Toolchain.ArgumentsToRun(program, arguments));
        return result.ExitCode == 0 ? result : throw ProbeProcess.Failure(checkout.Revision, result.ExitCode, result.Words);
    }
}
