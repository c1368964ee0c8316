using System.Diagnostics;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>No output of a command replaces one of its inputs. In the commands, @ stands for the test's folder.</summary>
public sealed class InputProtectionTests : IDisposable
{
    private const string Sweep = """{ "name": "a", "count": 3, "parameters": { "retention_bytes": { "choice": ["1GB", "2GB"] } } }""";
    private const string Outages = "outage_s\n10\n20\n", Volumes = "size,write_rate\n1GB,10/s\n";
    private const string Writes = "time,MB/s\n2026-01-01 10:00,1\n2026-01-01 10:01,2\n2026-01-01 10:02,1\n";
    private const string Script = "a shipped scenario";

    private readonly TemporaryFolder _folder = new();

    public InputProtectionTests()
    {
        Directory.CreateDirectory(_folder["d/report"]);
        Directory.CreateSymbolicLink(_folder["linked"], "d");
        File.WriteAllText(_folder["log.json"], """
            { "name": "a", "count": 3, "weather": { "outage": { "empirical": { "file": "input" } } } }
            """);
        File.WriteAllText(_folder["server.json"], """
            { "name": "a", "count": 1, "protocols": ["v2"], "server": { "volumes": "input", "bandwidth": "1GB/s" } }
            """);
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>The input is a link to the file that the command would write.</summary>
    [LinkTheory]
    [InlineData("server @server.json --csv @d/v.csv", "v.csv", Volumes)]
    [InlineData("server @server.json --csv @linked/v.csv", "v.csv", Volumes)]
    [InlineData("server @server.json --csv @d/v.csv", ".v.csv.tmp", Volumes)]
    [InlineData("server @server.json --out @d", "server-volumes.svg", Volumes)]
    [InlineData("server @server.json --out @d", "slide-server.png", Volumes)]
    [InlineData("why @d/example-1.json v2 slower --out @d", "example-1.json", Sweep)]
    [InlineData("why @input v2 slower --out @linked", "example-6-v1_5.svg", Sweep)]
    [InlineData("why @log.json v2 slower --out @d", "effects.svg", Outages)]
    [InlineData("replay @input --protocol v2 --svg @d/s.json", "s.json", Script)]
    [InlineData("replay @log.json --scenario 0 --protocol v2 --png @d/o.csv", "o.csv", Outages)]
    [InlineData("compare @input --out @d", "compare.csv", Script)]
    [InlineData("size --write-rate 1MB/s --outages @input --out @d", "sizing.png", Outages)]
    [InlineData("size --write-rate 1MB/s --outages @input --save @d/o.csv", "o.csv", Outages)]
    [InlineData("size --writes @input --outage 1min --out @d", "sizing.png", Writes)]
    [InlineData("size @log.json --out @d", "sizing.png", Outages)]
    [InlineData("run @log.json --out @d", "report/summary.csv", Outages)]
    [InlineData("run @input --out @linked", "report/index.html", Sweep)]
    public void A_command_that_would_replace_an_input_is_refused_before_its_work(string command, string file, string content)
    {
        content = content == Script ? Golden.Read("configs/scenarios/brief_disconnect.json") : content;
        File.WriteAllText(_folder[$"d/{file}"], content);
        File.CreateSymbolicLink(_folder["input"], $"linked/report/../{file}");

        var (exitCode, output, errors) = Run(command);

        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        Assert.Matches("would replace the input|is among the files that a run writes|exists already", errors);
        Assert.Equal([content], Directory.GetFiles(_folder["d"], "*", SearchOption.AllDirectories).Select(File.ReadAllText));
    }

    [PosixFact]
    public void Two_outputs_to_the_same_file_are_refused()
    {
        var (exitCode, _, errors) = Run("replay brief_disconnect --protocol v2 --svg @d/x --png @linked/x");
        Assert.Equal(ExitCode.Usage, exitCode);
        MessageAssert.Names(errors, "another output");
    }

    [LinkTheory]
    [InlineData("d/v.csv", ExitCode.Done)]
    [InlineData("d/.v.csv.tmp", ExitCode.Usage)]
    public void An_input_with_a_hard_link_keeps_its_content(string link, int exitCode)
    {
        File.WriteAllText(_folder["input"], Volumes);
        using var linking = Process.Start("ln", [_folder["input"], _folder[link]]);
        linking.WaitForExit();
        Assert.Equal(0, linking.ExitCode);

        Assert.Equal(exitCode, Run("server @server.json --csv @d/v.csv").ExitCode);
        Assert.Equal(Volumes, File.ReadAllText(_folder["input"]));
    }

    private (int ExitCode, string Output, string Errors) Run(string command) =>
        TestCli.Run([.. command.Split(' ').Select(word => word[0] == '@' ? _folder[word[1..]] : word)]);
}
