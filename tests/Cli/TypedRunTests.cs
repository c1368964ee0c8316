using System.CommandLine;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>The terminal's commands repeat what the user typed, if that runs the same scenarios into a new folder.</summary>
public sealed class TypedRunTests : IDisposable
{
    private const string _advice = "--set retention_bytes=7GiB";

    private const string _config = """
        { "name": "typed", "count": 200, "protocols": ["v2"], "weather": { "outage": "30min" },
          "parameters": { "write_rate": "1k/s", "volume_bytes": "300GiB", "catchup_rate": "100k/s" } }
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("regions", _advice, $"regions {_advice}")]
    [InlineData("boundaries --count=5k --compare none", _advice, $"boundaries --count 5k --compare none {_advice}")]
    [InlineData("regions --set parameters.retention_bytes=1GiB --set seed=3", _advice, $"regions --set seed=3 {_advice}")]
    [InlineData("regions --set parameters.retention_bytes.choice=['1GiB','2GiB']", _advice, $"regions {_advice}")]
    [InlineData("regions --count 9M", $"{_advice} --count 1000000", $"regions {_advice} --count 1000000")]
    [InlineData("regions --protocols v2", "--protocols v2,v2_recommended", "regions --protocols v2,v2_recommended")]
    [InlineData("regions --set protocols=[{'name':'x','of':'v2','parameters':{'max_rounds':9}}]", "--protocols x,v2", null)]
    [InlineData("-- regions", _advice, null)]
    public void A_change_replaces_the_options_for_its_key(string typed, string change, string? expected)
    {
        var (run, stored) = Start(typed.Split(' '));
        var full = stored.RunChanged("advised", change.Split(' '))[1..];
        Assert.Equal(expected is null ? full : $"run {expected}".Split(' '), run.Shorten(full));
    }

    /// <summary>A folder that keeps an earlier version of a shipped config differs from the file in the same way.</summary>
    [Theory]
    [InlineData("30min", "31min")]
    [InlineData("\"count\": 200", "\"count\": 300")]
    [InlineData("30min", "nonsense")]
    public void A_config_that_differs_from_the_stored_one_is_not_repeated(string before, string after)
    {
        File.WriteAllText(_folder["typed.json"], _config);
        var (run, stored) = Start(_folder["typed.json"]);
        var full = stored.RunChanged("advised", _advice.Split(' '))[1..];
        Assert.NotEqual(full, run.Shorten(full));

        File.WriteAllText(_folder["typed.json"], _config.Replace(before, after, StringComparison.Ordinal));
        Assert.Equal(full, run.Shorten(full));
    }

    [PosixFact]
    [Nightly]
    public void The_printed_command_runs_into_a_new_folder_and_never_names_one_that_exists()
    {
        File.WriteAllText(_folder["typed.json"], _config);
        string AdviceAfter(string typed) => Run($"{typed} --no-slides").Split("To try the advice: walsweep ")[1].Split('\n')[0];

        var advice = AdviceAfter("run typed.json");
        Assert.Matches(@"^run typed.json --no-slides --set retention_bytes=[\d.]+GiB$", advice);
        Assert.DoesNotContain("--out", AdviceAfter("run results/typed/config.lock.json"), StringComparison.Ordinal);
        MessageAssert.Names(AdviceAfter("run typed.json --set name=typed"), "--out results/typed-changed-");

        Run($"{advice} --no-report");
        Assert.Equal(2, Directory.GetDirectories(_folder["results"]).Length);
        MessageAssert.Names(AdviceAfter("run typed.json"), "--out results/typed-changed-");
    }

    private string Run(string command)
    {
        using var process = Walsweep.StartInFolder(_folder.Path, command.Split(' '));
        Assert.Equal(ExitCode.Done, process.WaitForExit());
        return process.Output;
    }

    /// <summary>Stores the config as a run would, but simulates nothing.</summary>
    private (TypedRun Run, SweepCommands Stored) Start(params string[] typed)
    {
        var arguments = new ConfigArguments(SweepArguments.Config()) { Compare = new() };
        var command = new Command("run") { SweepArguments.Out(), new Option<string>(SweepId.Option) };
        arguments.AddTo(command);
        var call = new Command("walsweep") { command }.Parse(["run", .. typed]);
        var stored = new SweepCommands(arguments.Read(call), _folder.Path);
        File.WriteAllBytes(stored.Lock, ConfigLock.Write(stored.Config));
        return (new(call, arguments), stored);
    }
}
