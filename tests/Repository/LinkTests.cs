using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository;

/// <summary>Links between pages point to existing files and headings.</summary>
public sealed partial class LinkTests
{
    private static readonly string[] _notOurs = ["bin", "obj", "node_modules", "BenchmarkDotNet.Artifacts"];

    [Fact]
    public void Every_link_points_to_an_existing_file_and_heading()
    {
        string[] pages =
        [
            .. ((string[])["README.md", "CHANGELOG.md", "CONTRIBUTING.md", "results/README.md"]).Select(Golden.PathOf),
            .. ((string[])["docs", "src", "spec", "tests", "benchmarks", "cluster", "configs"]).SelectMany(PagesIn),
        ];
        var links = pages.SelectMany(page => Link().Matches(Code().Replace(File.ReadAllText(page), ""))
            .Select(link => (Page: page, File: link.Groups["file"].Value, Heading: link.Groups["heading"].Value))).ToArray();
        Assert.Contains(links, link => link.Heading.Length > 0);
        Assert.Empty(links.Where(link => !TargetExists(link.Page, link.File, link.Heading))
            .Select(link => $"{Path.GetRelativePath(Golden.PathOf(""), link.Page)}: {link.File}#{link.Heading}"));
    }

    private static IEnumerable<string> PagesIn(string folder) =>
        Directory.EnumerateFiles(Golden.PathOf(folder), "*.md", SearchOption.AllDirectories)
            .Where(path => !path.Split(Path.DirectorySeparatorChar).Any(_notOurs.Contains));

    private static bool TargetExists(string page, string file, string heading)
    {
        string target = file.Length == 0 ? page : Path.Combine(Path.GetDirectoryName(page)!, file);
        return Path.Exists(target)
            && (heading.Length == 0
                || Heading().Matches(File.ReadAllText(target)).Any(match => Anchor(match.Groups["text"].Value) == heading));
    }

    /// <summary>The name that GitHub gives to a heading.</summary>
    private static string Anchor(string heading) =>
        string.Concat(heading.Trim().ToLowerInvariant().Where(c => char.IsLetterOrDigit(c) || c is ' ' or '-' or '_')).Replace(' ', '-');

    [GeneratedRegex(@"(?<=\]\()(?!https?:)(?<file>[^)#\s]*)(#(?<heading>[^)\s]+))?(?=\))")]
    private static partial Regex Link();

    [GeneratedRegex(@"(?m)^#+ (?<text>.+)$")]
    private static partial Regex Heading();

    [GeneratedRegex("`[^`\n]*`")]
    private static partial Regex Code();
}
