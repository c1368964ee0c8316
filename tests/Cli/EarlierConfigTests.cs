using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>
/// After a shipped config changes, the command that began a sweep still resumes it. Each test has a clone with one config, which it
/// updates.
/// </summary>
[Heavy]
public sealed class EarlierConfigTests : IDisposable
{
    private const string Notice = "was started with an earlier version of the night config";

    private const string Before = """{ "name": "night", "count": 60, "protocols": ["v2"], "weather": { "outage": "20s" } }""";
    private const string After = """{ "name": "night", "count": 40, "protocols": ["v2", "v2_1"], "weather": { "outage": "20s" } }""";

    private readonly TemporaryFolder _clone = new();

    public EarlierConfigTests()
    {
        Directory.CreateDirectory(_clone["configs/earlier"]);
        Ship(Before);
    }

    private string Config => _clone["configs/night.json"];

    private ResultsLayout Results => new(_clone["results/night"]);

    public void Dispose() => _clone.Dispose();

    /// <summary>The shipped sweeps are frozen since Release 6, so only Releases 2 to 5 have earlier texts.</summary>
    [Fact]
    public void A_shipped_sweep_never_changes()
    {
        string[] listed = File.ReadAllLines(Golden.PathOf($"configs/{EarlierConfig.Folder}/{EarlierConfig.DigestsFile}"));
        foreach (string name in ShippedConfigs.Names(ShippedConfigs.Sweeps))
        {
            string today = EarlierConfig.LineOf(name, ConfigReader.Load(Golden.PathOf($"configs/{name}.json")));
            Assert.True((EarlierConfig.LatestLine(name, listed) ?? today) == today, $"{name} has changed. Give the new sweep a new name.");
            Assert.All(EarlierConfig.FilesOf(name, Golden.PathOf("configs")), path => Assert.Matches(@"\.release-[2-5]\.json$", path));
        }
    }

    /// <summary>
    /// Lines are only ever added to the list, so updating it does not silence this test. The list lets <c>run</c> tell an update from a
    /// user's edit, so delete a line only if no release had that version.
    /// </summary>
    [Fact]
    public void Every_earlier_version_of_a_shipped_config_is_kept()
    {
        const string Digests = $"configs/{EarlierConfig.Folder}/{EarlierConfig.DigestsFile}";
        string[] names = [.. ShippedConfigs.Names(ShippedConfigs.Sweeps)];
        string[] listed = Golden.Read(Digests).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        static string LineOf(string name, string path) => EarlierConfig.LineOf(name, ConfigReader.Load(path));
        string Today(string name) => LineOf(name, Golden.PathOf($"configs/{name}.json"));

        var earlier = names.SelectMany(name => EarlierConfig.FilesOf(name, Golden.PathOf("configs")).Select(path => LineOf(name, path)));
        string[] kept = [.. earlier, .. names.Select(Today)];
        Assert.All(listed, line => Assert.True(
            kept.Contains(line),
            $"No config gives \"{line}\" any more, so its sweeps could not be resumed."));

        var added = names.Where(name => EarlierConfig.LatestLine(name, listed) is null).Select(Today);
        Golden.Check(Digests, string.Concat(listed.Concat(added).Select(line => $"{line}\n")));
    }

    [Theory]
    [InlineData]
    [InlineData("--count", "30")]
    [InlineData("--set", "seed=7", "--set", "weather.outage=3s")]
    [InlineData("--set", """weather.outage={"empirical": {"file": "outages.csv", "column": "outage", "unit": "s"}}""")]
    [InlineData("--shard", "0/1")]
    public void The_same_command_resumes_with_the_same_bytes(params string[] options)
    {
        File.WriteAllText(_clone["configs/outages.csv"], "outage\n3\n50\n");
        Assert.DoesNotContain(Notice, Succeed(options), StringComparison.Ordinal);
        var whole = TemporaryFolder.HashesOf(Results.Root);
        LosePart();
        Update();
        MessageAssert.Names(Succeed(options), $"{Results.Root} {Notice}", "--out");
        Assert.Equal(whole, TemporaryFolder.HashesOf(Results.Root));
    }

    [Fact]
    public void A_sweep_resumes_after_two_updates_of_its_config()
    {
        Succeed();
        LosePart();
        Update();
        File.Copy(Config, _clone["configs/earlier/night.release-2.json"]);
        Ship(After.Replace("20s", "30s", StringComparison.Ordinal));
        Assert.Contains(Notice, Succeed(), StringComparison.Ordinal);
        Assert.Contains("60 scenarios × v2, seed", TestCli.Run("status", Results.Root).Output, StringComparison.Ordinal);
    }

    [Fact]
    public void A_sweep_resumes_if_the_update_only_lowered_the_count()
    {
        Succeed();
        LosePart();
        Update(Before.Replace("60", "40", StringComparison.Ordinal));
        Assert.Contains("Simulated 60 scenarios", Succeed(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_lost_config_lock_is_restored_as_it_was()
    {
        Succeed();
        var whole = TemporaryFolder.HashesOf(Results.Root);
        File.Delete(Results.ConfigLockPath);
        File.Delete(Results.ManifestPath);
        Update();
        Assert.Contains("Nothing to simulate", Succeed(), StringComparison.Ordinal);
        Assert.Equal(whole, TemporaryFolder.HashesOf(Results.Root));
    }

    [Theory]
    [InlineData("--set", "seed=2")]
    [InlineData("--set", "weather.outage=3s")]
    [InlineData("--set", """protocols=["v2", "v2_1"]""")]
    [InlineData("--count", "59")]
    public void Resuming_with_different_options_is_refused(params string[] options)
    {
        Succeed();
        Update();
        AssertRefused(Config, options);
    }

    [Theory]
    [InlineData("\"count\"", "\"seed\": 2, \"count\"")]
    [InlineData("40", "70")]
    public void An_edited_shipped_config_is_refused(string was, string instead)
    {
        Succeed();
        Update();
        StoredFolder.Replace(Config, was, instead);
        AssertRefused(Config);
    }

    [Fact]
    public void A_user_config_is_refused_even_if_it_has_the_same_edit_as_the_update()
    {
        Succeed();
        Update();
        File.Copy(Config, _clone["night.json"]);
        AssertRefused(_clone["night.json"]);
    }

    [Fact]
    public void A_new_folder_gets_the_new_config()
    {
        Update();
        Assert.StartsWith("Sweep night: 40 scenarios under V2, V2.1", Succeed(), StringComparison.Ordinal);
        Assert.StartsWith("Sweep night: 40 scenarios under V2, V2.1", Succeed(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_finished_folder_given_with_out_is_unchanged_after_an_update()
    {
        Succeed();
        var whole = TemporaryFolder.HashesOf(Results.Root);
        Update();
        Assert.Contains(Notice, Succeed(), StringComparison.Ordinal);
        Assert.Equal(whole, TemporaryFolder.HashesOf(Results.Root));

        var (exitCode, output, errors) = TestCli.Run("plan", Config, "--out", Results.Root);
        Assert.Equal((ExitCode.Done, "Nothing to simulate: all scenarios are done\n"), (exitCode, output));
        Assert.Contains(Notice, errors, StringComparison.Ordinal);
    }

    [PosixFact]
    public void Without_out_a_finished_sweep_is_extended_with_the_config_that_began_it()
    {
        string RunInClone(params string[] options)
        {
            using var run = Walsweep.StartIn($"cd '{_clone.Path}'", ["run", "night", .. options]);
            Assert.True(run.WaitForExit() == ExitCode.Done, run.Errors);
            return run.Errors;
        }

        Succeed();
        var whole = TemporaryFolder.HashesOf(Results.Root);
        Directory.Delete(Results.Root, recursive: true);
        Succeed("--count", "30");
        Update();
        MessageAssert.Names(RunInClone("--for", "8h", "--no-report"), $"results/night {Notice}", "30 scenarios done already");
        Assert.StartsWith($"results/night {Notice}", RunInClone("--shard", "0/2"), StringComparison.Ordinal);
        Assert.Equal([Results.Root], Directory.GetDirectories(_clone["results"]));
        Assert.Equal(whole, TemporaryFolder.HashesOf(Results.Root));
    }

    private void Ship(string text)
    {
        File.WriteAllText(Config, text);
        File.AppendAllLines(_clone["configs/earlier/digests.txt"], [EarlierConfig.LineOf("night", ConfigReader.Load(Config))]);
    }

    private void Update(string text = After)
    {
        File.Copy(Config, _clone["configs/earlier/night.release-1.json"]);
        Ship(text);
    }

    private void LosePart() => Array.ForEach([Results.RowsPath(0), Results.ReceiptPath(0), Results.ManifestPath], File.Delete);

    private string Succeed(params string[] options)
    {
        var (exitCode, _, errors) = TestCli.Run(["run", Config, "--out", Results.Root, "--no-report", .. options]);
        Assert.True(exitCode == ExitCode.Done, errors);
        return errors;
    }

    private void AssertRefused(string config, params string[] options)
    {
        var before = StoredFolder.Everything(Results.Root);
        var (exitCode, _, errors) = TestCli.Run(["run", config, "--out", Results.Root, "--no-report", .. options]);
        Assert.Equal(ExitCode.OtherSweep, exitCode);
        Assert.StartsWith($"{Results.Root} contains another sweep", errors, StringComparison.Ordinal);
        Assert.Equal(before, StoredFolder.Everything(Results.Root));
    }
}
