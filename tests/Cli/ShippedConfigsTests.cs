using WalSweep.Tests.Sweep.Replay;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>The configs that come with the program: they are found in any folder, listed, and copied to be edited.</summary>
public sealed class ShippedConfigsTests
{
    private static readonly string[] _shipped =
        [
            .. Directory.GetFiles(Golden.PathOf("configs"), "*.json", SearchOption.AllDirectories)
                .Where(path => !path.EndsWith(".schema.json", StringComparison.Ordinal))
                .Where(path => Path.GetFileName(Path.GetDirectoryName(path)) != EarlierConfig.Folder),
        ];

    [Fact]
    public void EveryConfigIsFoundByItsNameAndByThePathInTheDocs()
    {
        var all = ShippedConfigs.All().ToList();
        Assert.Equal(_shipped.Length, all.Count);
        Assert.All(all, config => Assert.Equal(File.ReadAllText(config.Path), File.ReadAllText(ShippedConfigs.Find(config.Name)!)));
        Assert.All(_shipped, path =>
            Assert.Equal(File.ReadAllText(path), File.ReadAllText(ShippedConfigs.Find(Path.GetRelativePath(Golden.PathOf(""), path))!)));
        Assert.True(Directory.Exists(ShippedConfigs.Find("configs/incidents")));
        Assert.All((string[])["none", "../quickstart", "/quickstart", "quickstart/"], word => Assert.Null(ShippedConfigs.Find(word)));
    }

    [PosixFact]
    public void AFileOfTheUserWins()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal("shipped", Printed("rm -f quickstart.json"));
        Assert.Equal("mine", Printed("echo mine > quickstart.json"));
        Assert.Equal("mine", Printed("mkdir quickstart"));

        string Printed(string before)
        {
            using var run = Walsweep.StartIn($"cd '{folder.Path}'; {before}", "configs", "quickstart");
            Assert.Equal(ExitCode.Done, run.WaitForExit());
            return run.Output.Contains("\"name\": \"quickstart\"", StringComparison.Ordinal) ? "shipped" : run.Output.Trim();
        }
    }

    [Fact]
    public void TheListHasEveryTitle()
    {
        string list = Replays.RunAt(500, "configs").Output;
        Assert.All(_shipped, path => Assert.Contains($"  {new ShippedConfig("", "", path).Title()}\n", list, StringComparison.Ordinal));
    }

    [Fact]
    public void ACopyCanBeUsedAndIsNotReplaced()
    {
        using var folder = new TemporaryFolder();
        string copy = folder["flapping.json"];
        Assert.EndsWith($"\nTo use it: walsweep compare {copy}\n", Replays.Run("configs", "flapping", "--out", folder.Path).Errors,
            StringComparison.Ordinal);
        Assert.Contains("wrote ", Replays.Run("configs", "kafka_throttle", "--out", folder.Path).Errors, StringComparison.Ordinal);
        Assert.StartsWith(
            "{\n  \"$schema\": \"scenario.schema.json\",\n", File.ReadAllText(folder["kafka_throttle.json"]), StringComparison.Ordinal);
        Assert.True(File.Exists(folder["scenario.schema.json"]));
        Assert.Equal(ExitCode.Done, Replays.Run("compare", copy).ExitCode);
        Assert.StartsWith(
            $"{copy} exists already.", Replays.Run("configs", "flapping", "--out", folder.Path).Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\nDid you mean quickstart?\n", "run", "quikstart")]
    [InlineData("\nDid you mean configs/quickstart.json?\n", "plan", "none/quikstart.json")]
    [InlineData("; did you mean \"flapping\"?\n", "compare", "flaping")]
    [InlineData("No config has the name flaping. Did you mean flapping?\nTo list them: walsweep configs\n", "configs", "flaping")]
    [InlineData("flapping is a scripted scenario, not a sweep. To simulate it: walsweep compare flapping\n", "run", "flapping")]
    [InlineData("Unknown command \"quickstart\". Did you mean this?\nwalsweep run quickstart\n", "quickstart")]
    public void AWrongNameGetsTheNearest(string expected, params string[] words)
    {
        var (exitCode, output, errors) = Replays.Run(words);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        Assert.Contains(expected, errors, StringComparison.Ordinal);
    }
}
