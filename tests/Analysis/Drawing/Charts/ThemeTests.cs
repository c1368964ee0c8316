using System.Reflection;
using System.Text.RegularExpressions;

namespace WalSweep.Tests.Analysis.Charts;

public sealed partial class ThemeTests
{
    [Fact]
    public void Colours_are_defined_only_in_the_palette()
    {
        string[] projects = ["src/Analysis", "src/Slides", "src/Questions"];
        string[] files =
        [
            .. projects.SelectMany(project => Directory.EnumerateFiles(Golden.PathOf(project), "*.cs", SearchOption.AllDirectories))
                .Where(file => ColourRule().IsMatch(File.ReadAllText(file))),
        ];
        Assert.Equal(["OutcomeColours.cs", "Palette.cs"], files.Select(Path.GetFileName).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Red_means_never_recovers_on_every_map(bool isDark)
    {
        var looks = ClusterLooks.OfPoints.Concat(ClusterLooks.OfChoices).ToLookup(look => look.Label == "never recovers");
        Assert.Equal([OutcomeColours.Harm, OutcomeColours.Harm], looks[true].Select(look => look.Colour));
        Assert.Contains($".{DeckStyles.Harm}{{fill:{OutcomeColours.Harm}}}", Theme.Rules(isDark), StringComparison.Ordinal);
        static bool IsRed(string colour) => SkiaSharp.SKColor.Parse(colour) is { Hue: < 30 or > 340 } seen && seen.Red != seen.Green;
        Assert.DoesNotContain(looks[false], look => IsRed(look.Colour));
    }

    /// <summary>A shape without a rule is invisible on a slide.</summary>
    [Fact]
    public void Each_style_of_the_deck_has_a_rule()
    {
        var constants = typeof(DeckStyles).GetFields(BindingFlags.Static | BindingFlags.NonPublic);
        var styles = constants.Select(constant => constant.GetValue(null)).OfType<string>().ToList();
        Assert.Contains(DeckStyles.Cross, styles);
        Assert.All(styles, style => Assert.Contains($".{style}{{", Theme.Rules(isDark: false), StringComparison.Ordinal));
    }

    [Fact]
    public void A_version_has_the_same_colour_in_any_company()
    {
        ProtocolVersion[] main = [.. ProtocolVersion.Generations, .. ProtocolVersion.Successors];
        static string Colour(ProtocolVersion version, params ProtocolVersion[] sweep) =>
            VersionTheme.ColourOf(VersionTheme.IndexOf(version, sweep), isDark: false);
        Assert.Equal(main.Select(version => Colour(version, version)), main.Select(version => Colour(version, main)).Distinct());
    }

    [GeneratedRegex("#[0-9a-fA-F]{6}\\b")]
    private static partial Regex ColourRule();

    /// <summary>Several files add rules to the one sheet, and could choose the same name.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void No_style_sets_a_property_twice(bool isDark)
    {
        var settings = from rule in Regex.Matches(Theme.Rules(isDark), @"([^{}\n]+)\{([^}]*)\}")
                       from selector in rule.Groups[1].Value.Split(',')
                       from declaration in rule.Groups[2].Value.Split(';')
                       select $"{selector} {declaration.Split(':')[0]}";
        Assert.Contains(".ws .band stroke", settings);
        Assert.Empty(settings.CountBy(setting => setting).Where(setting => setting.Value > 1).Select(setting => setting.Key));
    }

    [Fact]
    public void A_file_has_light_and_dark_rules_only_for_its_own_styles()
    {
        var sheets = Drawn.Alone(new("harm", "Title", new HarmBars("harm", [new("V1", 1, "all")]))).Split("@media");
        Assert.Equal(2, sheets.Length);
        Assert.Contains($".ws .ground{{fill:{Palette.Ground(isDark: false)}}}", sheets[0], StringComparison.Ordinal);
        Assert.Contains($".ws .ground{{fill:{Palette.Ground(isDark: true)}}}", sheets[1], StringComparison.Ordinal);
        Assert.All(sheets, sheet => Assert.Contains($".ws .{DeckStyles.Harm}{{", sheet, StringComparison.Ordinal));
        Assert.All(sheets, sheet => Assert.DoesNotContain($".ws .{DeckStyles.Rebuilds}{{", sheet, StringComparison.Ordinal));
    }
}
