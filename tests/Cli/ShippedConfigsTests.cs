using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>The configs that come with the program: they are found in any folder, listed, and copied to be edited.</summary>
public sealed class ShippedConfigsTests
{
    private static readonly string[] _shipped =
        [
            .. Directory.GetFiles(Golden.PathOf("configs"), "*.json", SearchOption.AllDirectories)
                .Where(path => !path.EndsWith(".schema.json", StringComparison.Ordinal)),
        ];

    [Fact]
    public void Every_shipped_config_is_found_by_name_and_by_repository_path()
    {
        var all = ShippedConfigs.All().ToList();
        Assert.Equal(_shipped.Length, all.Count);
        Assert.All(all, config => Assert.Equal(File.ReadAllText(config.Path), File.ReadAllText(ShippedConfigs.Find(config.Name)!)));
        Assert.All(_shipped, path =>
            Assert.Equal(File.ReadAllText(path), File.ReadAllText(ShippedConfigs.Find(Path.GetRelativePath(Golden.PathOf(""), path))!)));
        Assert.True(Directory.Exists(ShippedConfigs.Find("configs/incidents")));
        Assert.All((string[])["none", "../regions", "/regions", "regions/"], word => Assert.Null(ShippedConfigs.Find(word)));
    }

    [PosixFact]
    [Heavy]
    public void A_user_file_takes_precedence_over_a_shipped_config()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal("shipped", Printed("rm -f regions.json"));
        Assert.Equal("shipped", Printed(": > regions.json"));
        Assert.Equal("mine", Printed("echo mine > regions.json"));
        Assert.Equal("mine", Printed("mkdir regions"));

        string Printed(string before)
        {
            using var run = Walsweep.StartIn($"cd '{folder.Path}'; {before}", "configs", "regions");
            Assert.Equal(ExitCode.Done, run.WaitForExit());
            return run.Output.Contains("\"name\": \"regions\"", StringComparison.Ordinal) ? "shipped" : run.Output.Trim();
        }
    }

    [Fact]
    public void The_config_list_has_the_sweeps_and_leads_to_all_others()
    {
        string list = TestCli.RunAt(500, "configs").Output;
        Assert.InRange(list.Count(letter => letter == '\n'), 1, 24);
        var groups = Regex.Matches(list, @"\): walsweep configs (\S+)\n").Select(line => line.Groups[1].Value);
        string all = list + string.Concat(groups.Select(group => TestCli.RunAt(500, "configs", group).Output));
        var listed = ShippedConfigs.All().Where(config => config.Group is not (ShippedConfigs.Server or ShippedConfigs.Fleet));
        Assert.All(listed, config => Assert.Contains($"  {config.Title()}\n", all, StringComparison.Ordinal));
        MessageAssert.Names(list, "walsweep server server", "walsweep fleet my-fleet");
        Assert.StartsWith("Sweeps: ", list, StringComparison.Ordinal);
        MessageAssert.Has("Sweeps: …\n  regions …\n  boundaries …\n  my-cluster ", list);
    }

    [Theory]
    [InlineData("init")]
    [InlineData("new")]
    public void A_guessed_command_for_a_first_config_points_to_that_of_the_guide(string word)
    {
        MessageAssert.Names(TestCli.Expect(ExitCode.Usage, word).Errors, "walsweep configs my-cluster --out .");
        string printed = TestCli.Expect(ExitCode.Done, "configs", "my-cluster").Output;
        string afterSchema = printed[printed.IndexOf("\"name\"", StringComparison.Ordinal)..];
        Assert.Contains(afterSchema, Golden.Read("docs/guide/2-your-cluster.md"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_copied_config_runs_and_is_not_overwritten()
    {
        using var folder = new TemporaryFolder();
        string copy = folder["flapping.json"];
        Assert.EndsWith($"\nTo use it: walsweep compare {copy}\n", TestCli.Run("configs", "flapping", "--out", folder.Path).Errors,
            StringComparison.Ordinal);
        Assert.Contains("wrote ", TestCli.Run("configs", "kafka_throttle", "--out", folder.Path).Errors, StringComparison.Ordinal);
        Assert.StartsWith(
            "{\n  \"$schema\": \"scenario.schema.json\",\n", File.ReadAllText(folder["kafka_throttle.json"]), StringComparison.Ordinal);
        Assert.True(File.Exists(folder["scenario.schema.json"]));
        Assert.Equal(ExitCode.Done, TestCli.Run("compare", copy).ExitCode);
        Assert.StartsWith(
            $"{copy} exists already.", TestCli.Run("configs", "flapping", "--out", folder.Path).Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void Copying_a_broken_config_names_the_line_of_the_mistake()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["broken.json"], "{\n  \"count\" 5\n}");
        var (_, errors) = TestCli.Expect(ExitCode.Usage, "configs", folder["broken.json"], "--out", folder["copy"]);
        Assert.StartsWith($"{folder["broken.json"]}:2:", errors, StringComparison.Ordinal);
        Assert.False(File.Exists(folder["copy/broken.json"]));
    }

    [Fact]
    public void Other_JSON_is_not_copied_and_an_option_is_not_taken_for_a_folder()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["other.json"], """{ "name": "left-pad", "version": "1.0.0" }""");
        var (_, errors) = TestCli.Expect(ExitCode.Usage, "configs", folder["other.json"], "--out", folder["copy"]);
        MessageAssert.Names(errors, "not a config");
        MessageAssert.Names(TestCli.Expect(ExitCode.Usage, "server", "--csv", "--out", "s").Errors, "--csv", "--out");
    }

    [Theory]
    [InlineData("\nDid you mean regions?\n", "run", "regins")]
    [InlineData("\nDid you mean configs/regions.json?\n", "plan", "none/regins.json")]
    [InlineData("; did you mean \"flapping\"?\n", "compare", "flaping")]
    [InlineData("flaping…flapping?\n…walsweep configs\n", "configs", "flaping")]
    [InlineData("flapping…scripted scenario…walsweep compare flapping\n", "run", "flapping")]
    [InlineData("command \"regions\"…this?\nwalsweep run regions\n", "regions")]
    public void A_mistyped_config_name_gets_a_suggestion(string expected, params string[] words)
    {
        var (exitCode, output, errors) = TestCli.Run(words);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        MessageAssert.Has(expected, errors);
    }
}
