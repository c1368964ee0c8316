using System.Text.RegularExpressions;

namespace WalSweep.Tests.Sweep.Config;

/// <summary>The tables of docs/parameters.md come from the declarations, and the examples of docs/config.md are tested.</summary>
public partial class ConfigReferenceTests
{
    private const string Page = "docs/config.md";
    private const string Guide = "docs/guide/2-your-cluster.md";
    private const string Parameters = "docs/parameters.md";

    [Fact]
    public void The_reference_tables_match_the_declarations()
    {
        DerivedTable.Check(
            Page,
            "## Distributions",
            ["| key | arguments | meaning |", "|---|---|---|", .. DistributionFamily.All.Select(Row)]);
        CheckSection("## `parameters`: cluster and WAL", VolumeParameters.All);
        CheckSection("## `parameters`: recovery", RecoveryParameters.All);
        CheckSection("## `weather`", WeatherParameters.All);
        var versions = Golden.Read("docs/versions.md") + Golden.Read("docs/earlier-designs.md");
        Assert.All(ProtocolVersion.All, version => Assert.Contains($"`{version.Name}`", versions, StringComparison.Ordinal));
    }

    [Fact]
    public void Every_documented_example_is_a_valid_config()
    {
        string[] blocks = [Blocks(Guide, "json")[0], .. Blocks(Page, "json")];
        Assert.True(blocks.Length > 1);
        var folder = Directory.CreateTempSubdirectory("walsweep");
        try
        {
            File.WriteAllText(Path.Combine(folder.FullName, "outages.csv"), "when,seconds\n2024-05-01,12\n2024-05-09,340\n");
            Assert.All(blocks, block => Assert.Equal("", Configs.ErrorsOf(block, folder.FullName)));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public void The_documented_errors_match_the_real_ones()
    {
        var example = Blocks(Guide, "json")[0].Replace("\"5k/s\"", "5000", StringComparison.Ordinal).Replace(
            "restart_probability", "restart_probabilty", StringComparison.Ordinal);
        var refusal = Assert.Throws<ConfigException>(() => ConfigReader.Parse(Encoding.UTF8.GetBytes(example), "my-cluster.json", "."));
        Assert.Equal(Blocks(Page, "text")[0], $"{refusal.Message}\n");
    }

    [Fact]
    public void The_documented_warning_matches_the_real_one()
    {
        var example = Blocks(Guide, "json")[0].Replace("\"64MiB\"", "\"1MiB\"", StringComparison.Ordinal);
        var config = ConfigReader.Parse(Encoding.UTF8.GetBytes(example), "my-cluster.json", ".");
        Assert.Equal(Blocks(Page, "text")[1], $"warning: {Assert.Single(config.Warnings)}\n");
    }

    private static string[] Blocks(string page, string language) =>
        [.. Golden.Read(page).Split($"```{language}\n").Skip(1).Select(part => part.Split("```")[0])];

    private static void CheckSection(string heading, IEnumerable<ParameterDefinition> definitions) =>
        DerivedTable.Check(Parameters, heading, ["| key | meaning | default | range |", "|---|---|---|---|", .. definitions.Select(Row)]);

    private static string Row(DistributionFamily family)
    {
        var arguments = string.Join(", ", family.Arguments.Select(argument => argument.Name + (argument.IsOptional ? "?" : "")));
        return $"| `{family.Name}` | {(family.IsPair ? $"[{arguments}]" : "{" + arguments + "}")} | {family.Meaning} |";
    }

    private static string Row(ParameterDefinition definition)
    {
        var unit = definition.Unit;
        var range = Units.Words(unit) is { Length: > 0 } words
            ? string.Join(", ", words)
            : $"{Units.Format(definition.Min, unit)} – {Units.Format(definition.Max, unit)}{(definition.AllowsNone ? ", none" : "")}";
        var auto = definition.AutoMeaning is null ? "" : $" `auto` is {definition.AutoMeaning}.";
        return $"| `{definition.Key}` | {KeyInText().Replace(definition.Meaning + auto, "`$0`")} | {Default(definition)} | {range} |";
    }

    private static string Default(ParameterDefinition definition) => definition.Default switch
    {
        ConstantSpec constant => Units.Format(constant.Value, definition.Unit),
        RelativeSpec { Ratio: ConstantSpec { Value: 1 } } relative => $"`{relative.BaseParameter.Key}`",
        RelativeSpec { Ratio: ConstantSpec ratio, Least: > 0 } relative => FormattableString.Invariant(
            $"{ratio.Value} × `{relative.BaseParameter.Key}`, at least {Units.Format(relative.Least, definition.Unit)}"),
        RelativeSpec { Ratio: ConstantSpec ratio } relative =>
            $"{Units.Format(ratio.Value, UnitKind.Ratio)} × `{relative.BaseParameter.Key}`",
        _ => "`auto`",
    };

    /// <summary>A key with an underscore, which cannot be an ordinary word.</summary>
    [GeneratedRegex("[a-z]+(_[a-z]+)+")]
    private static partial Regex KeyInText();
}
