using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository;

/// <summary>The docs describe today's product.</summary>
public sealed partial class ProseTests
{
    public static TheoryData<string> Pages =>
    [
        "README.md", "src/Cli/README.md", "src/Engine/README.md", "src/Sweep/README.md", "src/Analysis/README.md",
        "examples/OwnProtocol/README.md", "spec/model.md",
        .. Directory.GetFiles(Golden.PathOf("docs"), "*.md", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Golden.PathOf("."), path).Replace('\\', '/')).Order(StringComparer.Ordinal),
    ];

    /// <summary>Git knows when something changed. Tables and code may show a date as an example of a format.</summary>
    [Theory]
    [MemberData(nameof(Pages))]
    public void No_page_contains_a_date(string page) => Assert.DoesNotMatch(Date(), TableOrCode().Replace(Golden.Read(page), ""));

    [Fact]
    public void A_newcomer_does_not_meet_the_earlier_designs()
    {
        var firstPages = Directory.GetFiles(Golden.PathOf("docs/guide"), "*.md")
            .Concat(((string[])["README.md", "src/Analysis/README.md"]).Select(Golden.PathOf));
        Assert.All(firstPages, page => Assert.DoesNotMatch(EarlierDesign(), File.ReadAllText(page)));
    }

    [GeneratedRegex(@"(?i)\bv2[._][123]\b|\bv2.amended")]
    private static partial Regex EarlierDesign();

    [GeneratedRegex(@"(?ms)```.*?```|^(\||    )[^\n]*")]
    private static partial Regex TableOrCode();

    [GeneratedRegex(@"\b20\d\d-\d\d-\d\d\b")]
    private static partial Regex Date();
}
