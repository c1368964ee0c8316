using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace WalSweep.Tests.Analysis.Charts;

public sealed partial class ThemeTests
{
    [GeneratedRegex(@"\.curve\d*\{[^}]*stroke-dasharray:(?<dashes>[^;}]+)")]
    private static partial Regex DashRule();

    [Fact]
    public void Colours_are_defined_only_in_the_palette()
    {
        string[] files =
        [
            .. Directory.EnumerateFiles(Golden.PathOf(Path.Combine("src", "Analysis")), "*.cs", SearchOption.AllDirectories)
                .Where(file => ColourRule().IsMatch(File.ReadAllText(file))),
        ];
        Assert.Equal(["OutcomeColours.cs", "Palette.cs"], files.Select(Path.GetFileName).Order(StringComparer.Ordinal));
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

    [Fact]
    public void Every_outcome_has_its_own_colour_in_light_and_dark_themes()
    {
        string[] sheets = Theme.StyleSheet("h", _ => "").Split("@media");
        Assert.Equal(2, sheets.Length);
        foreach (string sheet in sheets)
        {
            string[] rules =
            [
                .. Enum.GetValues<OutcomeKind>()
                    .Select(kind => sheet.Split('\n').Single(line => line.StartsWith($".ws .f{(int)kind}3{{", StringComparison.Ordinal))),
            ];
            Assert.Equal(4, rules.Select(rule => rule[(rule.IndexOf('{', StringComparison.Ordinal))..]).Distinct().Count());
        }

        // On white the full colours are those of OutcomeColours.
        Assert.Contains(".ws .f03{fill:#2b7bba}", sheets[0], StringComparison.Ordinal);
        Assert.Contains(".ws .f13{fill:#f2d088}", sheets[0], StringComparison.Ordinal);
        Assert.Contains(".ws .f23{fill:#a87400}", sheets[0], StringComparison.Ordinal);
        Assert.Contains(".ws .f33{fill:#000000}", sheets[0], StringComparison.Ordinal);

        // 40 % blue on white: 153 + 0.4·43 = 170.2, 153 + 0.4·123 = 202.2, 153 + 0.4·186 = 227.4.
        Assert.Contains(".ws .f00{fill:#aacae3}", sheets[0], StringComparison.Ordinal);
    }

    /// <summary>A page includes the CSS of all its figures, so a class that two figures define would get both definitions.</summary>
    [Fact]
    public void A_CSS_class_has_the_same_rules_in_all_figures()
    {
        var shared = RulesByClass(Theme.PageRules(isDark: false) + Theme.PageRules(isDark: true));
        Assert.Contains("band", shared.Keys);
        Dictionary<string, (Type Figure, string Rules)> own = [];
        Type[] figures =
        [
            .. typeof(IFigure).Assembly.GetTypes()
                .Where(type => type is { IsClass: true, IsAbstract: false } && type.IsAssignableTo(typeof(IFigure))),
        ];
        Assert.Contains(typeof(TimelineFigure), figures);
        foreach (var figure in figures)
        {
            // A figure's rules depend only on its type, so it does not need to be laid out. Those of maps follow their looks.
            Func<bool, string> rulesOf = figure == typeof(MapRowFigure)
                ? isDark => TracedMap.StyleRules(ClusterLooks.OfPoints, isDark)
                : ((IFigure)RuntimeHelpers.GetUninitializedObject(figure)).StyleRules;
            foreach (var (name, rules) in RulesByClass(rulesOf(false) + rulesOf(true)))
            {
                Assert.False(
                    shared.ContainsKey(name), $"{figure.Name} has rules of its own for class {name}, which all figures share: {rules}");
                Assert.True(own.TryAdd(name, (figure, rules)) || own[name].Rules == rules,
                    $"{own[name].Figure.Name} and {figure.Name} have different rules for class {name}: {own[name].Rules} and {rules}");
            }
        }
    }

    /// <summary>The declarations for each class of a style sheet, in order.</summary>
    private static Dictionary<string, string> RulesByClass(string css) =>
        (from rule in Regex.Matches(css, @"([^{}]+)\{([^}]*)\}")
         from name in Regex.Matches(rule.Groups[1].Value, @"\.([\w-]+)").Select(name => name.Groups[1].Value)
             .Where(name => name != "ws").Distinct()
         group rule.Groups[2].Value by name).ToDictionary(rules => rules.Key, rules => string.Join(" ", rules));
}
