using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>
/// The results of the notebook's sweep without their report, for tests that query them. They are made when the first test
/// asks for them.
/// </summary>
[CollectionDefinition(RowDocumentationTests.Page)]
public sealed class NotebookSweep : ICollectionFixture<NotebookSweep>, IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Lazy<string> _results;

    public NotebookSweep() => _results = new(() =>
    {
        string results = _folder["results/notebook"];
        TestCli.Expect(ExitCode.Done, "run", "ablations", "--protocols", "v1_5,v2", "--count", "200k", "--out", results, "--no-report");
        return results;
    });

    /// <summary>The results folder.</summary>
    public string Results => _results.Value;

    /// <summary>A folder with the results at the same place as in a clone of the repository.</summary>
    public string Root => Path.GetFullPath(Path.Combine(Results, "../.."));

    public void Dispose() => _folder.Dispose();
}
