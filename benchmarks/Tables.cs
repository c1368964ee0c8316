using BenchmarkDotNet.Configs;
using BenchmarkDotNet.Jobs;
using BenchmarkDotNet.Reports;
using BenchmarkDotNet.Running;
using WalSweep.Benchmarks.Reference;

namespace WalSweep.Benchmarks;

/// <summary>
/// Runs the benchmark classes in turns with the reference. With <c>--save</c>, each class's table goes to the processor's baselines.
/// </summary>
internal static class Tables
{
    private const string _save = "--save";

    /// <summary>Wide enough for the longest name of a version.</summary>
    private const int _widestParameter = 40;

    /// <summary>These only print something, and run no benchmark.</summary>
    private static readonly string[] _queries = ["--help", "--version", "--info", "--list"];

    /// <summary>Runs what BenchmarkDotNet's arguments ask for.</summary>
    /// <returns>0, or 1 if no benchmark ran or one failed. A failed table is not saved.</returns>
    public static int Run(string[] arguments)
    {
        var config = DefaultConfig.Instance
            .WithSummaryStyle(SummaryStyle.Default.WithMaxParameterColumnWidth(_widestParameter))
            .AddJob(Job.Default.WithEngineFactory(new ReferenceEngineFactory()).AsMutator())
            .AddColumn(ReferenceColumn.All);
        var summaries = BenchmarkSwitcher.FromAssembly(typeof(Tables).Assembly)
            .Run([.. arguments.Where(argument => argument != _save)], config).ToList();
        var isQuery = arguments.Any(argument => _queries.Contains(argument.Split('=')[0], StringComparer.OrdinalIgnoreCase));
        if (!isQuery && summaries.All(summary => summary.Reports.IsEmpty))
        {
            Console.Error.WriteLine("No benchmark ran. To see their names, use --list flat.");
            return 1;
        }

        var isSound = true;
        foreach (var summary in summaries)
        {
            var succeeded = !summary.HasCriticalValidationErrors && summary.Reports.All(report => report.Success);
            isSound &= succeeded;
            if (succeeded && arguments.Contains(_save) && summary.BenchmarksCases.Length > 0)
            {
                Write(summary);
            }
        }

        return isSound ? 0 : 1;
    }

    private static void Write(Summary summary)
    {
        var folder = Path.Combine(Repository.Root, "benchmarks", "baselines", Processor.OfThisMachine().Folder);
        Directory.CreateDirectory(folder);
        var type = summary.BenchmarksCases[0].Descriptor.Type;
        var table = File.ReadAllText(Path.Combine(summary.ResultsDirectoryPath, $"{type.FullName}-report-github.md"));
        var path = Path.Combine(folder, type.Name + ".md");
        File.WriteAllText(path, $"{table.ReplaceLineEndings("\n")}\n{new ReferenceWork().Describe()}\n");
        Console.WriteLine($"// wrote {path}");
    }
}
