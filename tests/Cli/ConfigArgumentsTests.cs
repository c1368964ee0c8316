using System.CommandLine;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>--count</c> and <c>--set</c> of the verbs that read a config.</summary>
public sealed class ConfigArgumentsTests
{
    [Fact]
    public void A_larger_count_extends_a_sweep_and_a_changed_setting_is_refused()
    {
        using var folder = new TemporaryFolder();
        string[] run = ["run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report"];
        Assert.Equal(ExitCode.Done, TestCli.Run(run).ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run([.. run, "--count", "2e2"]).ExitCode);
        Assert.Equal(200, SweepFolder.ReadLocked(new ResultsLayout(folder["out"]))!.Count);

        var (exitCode, _, errors) = TestCli.Run(run);
        Assert.Equal(ExitCode.OtherSweep, exitCode);
        MessageAssert.Names(errors, "--count", "--out");

        (exitCode, _, errors) = TestCli.Run([.. run, "--count", "200", "--set", "parameters.replicas=3", "--set", "seed=4"]);
        Assert.Equal(ExitCode.OtherSweep, exitCode);
        Assert.Contains("\n  seed was 1 and is now 4\n  parameters.replicas was 2 and is now 3\n", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "--count: …whole number… 1 to 1,000,000,000,000…found \"1.5\"", "--count", "1.5")]
    [InlineData(
        "--count: …whole number… 1 to 1,000,000,000,000…found \"2T\"", "--count", "2T")]
    [InlineData("--set: …KEY=VALUE…found \"seed\"", "--set", "seed")]
    [InlineData("--set: seed: …whole number… 0 to 9,007,199,254,740,991…found \"two\"\n", "--set", "seed=two")]
    public void An_invalid_count_or_setting_is_refused_before_any_output(string message, params string[] options)
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 100);
        foreach (string verb in (string[])["run", "plan"])
        {
            var (exitCode, output, errors) = TestCli.Run([verb, config, .. options]);
            Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
            MessageAssert.Has(message, errors);
        }
    }

    [Theory]
    [InlineData("--set retention_bytes=1GiB", "--set parameters.retention_bytes=1GiB")]
    [InlineData("--set outage=5s --set replicas=3 --set seed=4", "--set weather.outage=5s --set parameters.replicas=3 --set seed=4")]
    [InlineData("--set replicas=1 --set parameters.replicas=3", "--set parameters.replicas=3")]
    [InlineData("--set outage.log_uniform=['1s','9s']", "--set weather.outage.log_uniform=['1s','9s']")]
    [InlineData("--compare protocols=v1_5,v2", "--compare protocol=v1_5,v2")]
    [InlineData("--compare protocol=V1.5,v2", "--protocols v1_5,v2 --compare protocol")]
    [InlineData("--compare protocol=v1,v2 --compare replicas=1,2", "--protocols v1,v2 --compare protocol --compare replicas=1,2")]
    public void A_short_form_gives_the_sweep_and_the_folder_of_its_long_form(string shortForm, string longForm)
    {
        using var folder = new TemporaryFolder();
        var config = ConfigFiles.Stormy(folder, 100);
        (string Root, string Digest) Load(string options)
        {
            var (arguments, call) = Parse([config, .. options.Split(' ')]);
            var sweep = arguments.LoadToRun(call, folder: null, new Streams(TextWriter.Null, TextWriter.Null, false, false, 80, true));
            return (sweep.Root, ConfigLock.Digest(sweep.Config));
        }

        Assert.Equal(Load(longForm), Load(shortForm));
    }

    [Fact]
    public void A_suggested_setting_replaces_its_short_form()
    {
        var (_, call) = Parse(["c.json", "--set", "replicas=1"]);
        var words = ConfigArguments.WordsWith(call, new ConfigChange("--set", "parameters.replicas", "3"));
        Assert.Equal(["c.json", "--set", "replicas=3"], words);
    }

    [Theory]
    [InlineData("retention_byte=1GiB", "retention_bytes")]
    [InlineData("sed=4", "seed")]
    public void A_misspelt_short_key_gets_a_suggestion(string setting, string meant) =>
        MessageAssert.InOrder(TestCli.Expect(ExitCode.Usage, "plan", "regions", "--set", setting).Errors, "did you mean", meant);

    [Fact]
    public void No_short_key_hides_a_key_of_the_config() => Assert.All(ConfigKeys.All, key => Assert.Null(ParameterSpace.Find(key)));

    private static (ConfigArguments Arguments, ParseResult Call) Parse(string[] words)
    {
        var arguments = new ConfigArguments(SweepArguments.Config()) { Compare = new() };
        var command = new Command("run");
        arguments.AddTo(command);
        return (arguments, command.Parse(words));
    }
}
