using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>The report of a small simulated sweep, with hostile text in its title and note.</summary>
public sealed class SweptPage : IDisposable
{
    public const string Title = "</title><script>alert(1)</script>\" onload='alert(2)' ]]> & more";

    private readonly TemporaryFolder _folder = new();

    public SweptPage()
    {
        string title = Title.Replace("\"", "\\\"", StringComparison.Ordinal);
        string config = ConfigFiles.Write(_folder, $$"""
            {
              "name": "swept", "title": "{{title}}", "note": "<img src=x onerror=alert(3)>\n<style>body{display:none}</style>",
              "count": 3000,
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] } },
              "weather": { "outage": { "log_uniform": ["100ms", "1h"] } }
            }
            """);
        TestCli.Expect(ExitCode.Done, "run", config, "--no-slides", "--out", _folder["out"]);
    }

    public string Path => System.IO.Path.Combine(_folder["out"], "report", "index.html");

    public void Dispose() => _folder.Dispose();
}
