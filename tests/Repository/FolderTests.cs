using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository;

/// <summary>A namespace names its folder, docs/architecture.md lists the folders, and each uses only those listed before it.</summary>
public sealed partial class FolderTests
{
    private const string Page = "docs/architecture.md";

    public static TheoryData<string> Projects => ["Sweep", "Analysis"];

    [Theory]
    [MemberData(nameof(Projects))]
    public void The_architecture_page_lists_every_source_folder(string project) =>
        Assert.Equal(RoomsOf($"src/{project}"), ListedFolders(project).Order(StringComparer.Ordinal));

    [Theory]
    [MemberData(nameof(Projects))]
    public void Test_folders_mirror_the_source_folders(string project) =>
        Assert.Equal(RoomsOf($"src/{project}"), RoomsOf($"tests/{project}"));

    [Theory]
    [MemberData(nameof(Projects))]
    public void Each_folder_has_its_own_namespace_and_uses_only_those_before_it(string project)
    {
        string[] namespaces = [.. ListedFolders(project).Select(folder => $"WalSweep.{project}.{Path.GetFileName(folder)}")];
        foreach (var (index, folder) in ListedFolders(project).Index())
        {
            Assert.All(Directory.GetFiles(Golden.PathOf($"src/{project}/{folder}"), "*.cs", SearchOption.AllDirectories), file =>
            {
                var lines = File.ReadAllLines(file);
                var keepsReleasedName = Path.GetFileName(file) is "Interval.cs" or "AxisUnit.cs";
                Assert.True(keepsReleasedName || lines.Contains($"namespace {namespaces[index]};"), $"expected {namespaces[index]}");
                var uses = lines.Where(line => line.StartsWith("using ", StringComparison.Ordinal))
                    .Where(line => line.Split(' ')[1] is not ("Interval" or "AxisUnit"));
                Assert.DoesNotContain(uses, line => namespaces[(index + 1)..].Any(later => Regex.IsMatch(line, $@" {later}\b")));
            });
        }
    }

    /// <summary>Each folder uses only earlier ones, so the top level runs one way if the page lists its folders together.</summary>
    [Fact]
    public void The_top_folders_of_Analysis_run_one_way_as_the_diagram_shows()
    {
        List<string> order = ["Text", "Measuring", "Judging", "Drawing", "Reports", "Questions"];
        var places = ListedFolders("Analysis").Select(folder => order.IndexOf(folder.Split('/')[0])).ToList();

        Assert.DoesNotContain(-1, places);
        Assert.Equal(places.Order(), places);
        Assert.Contains(string.Join(" → ", order), Golden.Read(Page), StringComparison.Ordinal);
    }

    /// <summary>Other projects may use the types at the top of the readers' folder, and the helpers in Files and Cells.</summary>
    [Fact]
    public void Other_projects_use_the_readers_only_through_their_door()
    {
        var inner = FoldersOf("src/Readers").Except(["Files", "Cells"]).SelectMany(folder => SourcesIn($"src/Readers/{folder}"))
            .SelectMany(text => DeclaredType().Matches(text)).Select(match => match.Value).ToHashSet();
        var outside = FoldersOf("src").Except(["Readers"]).SelectMany(project => SourcesIn($"src/{project}")).ToList();
        inner.ExceptWith(outside.SelectMany(text => DeclaredType().Matches(text)).Select(match => match.Value));
        var used = outside.Where(text => text.Contains("using WalSweep.Readers;", StringComparison.Ordinal))
            .SelectMany(text => UsedType().Matches(text)).Select(match => match.Value);

        Assert.Contains("LogTable", inner);
        Assert.Empty(used.Intersect(inner));
    }

    private static IEnumerable<string> SourcesIn(string path) => Directory.GetFiles(Golden.PathOf(path), "*.cs")
        .Concat(FoldersOf(path).SelectMany(folder =>
            Directory.GetFiles(Golden.PathOf($"{path}/{folder}"), "*.cs", SearchOption.AllDirectories)))
        .Select(File.ReadAllText);

    [GeneratedRegex(@"(?<=^internal [\w ]*(class|record|struct|enum|interface) )[A-Z]\w+", RegexOptions.Multiline)]
    private static partial Regex DeclaredType();

    /// <summary>A name before a member, arguments or a variable, outside comments.</summary>
    [GeneratedRegex(@"(?<!//.*|\.)\b[A-Z]\w+(?=[.(<]| [a-z]\w*[,;) ])")]
    private static partial Regex UsedType();

    /// <summary>The folders that have a namespace of their own. One without code only groups others.</summary>
    private static IEnumerable<string> RoomsOf(string path) => FoldersOf(path)
        .SelectMany(folder => Directory.GetFiles(Golden.PathOf($"{path}/{folder}"), "*.cs").Length > 0
            ? [folder]
            : FoldersOf($"{path}/{folder}").Select(inner => $"{folder}/{inner}"))
        .Order(StringComparer.Ordinal);

    private static IEnumerable<string> FoldersOf(string path) => Directory.EnumerateDirectories(Golden.PathOf(path))
        .Select(folder => Path.GetFileName(folder)).Except(["bin", "obj"]).Order(StringComparer.Ordinal);

    /// <summary>The first cells of the table under the project's heading.</summary>
    private static string[] ListedFolders(string project) =>
        [.. FirstCell().Matches(Golden.Read(Page).Split($"\n## src/{project}\n")[1].Split("\n## ")[0]).Select(match => match.Value)];

    [GeneratedRegex(@"(?<=^\| `)[\w/]+(?=` \|)", RegexOptions.Multiline)]
    private static partial Regex FirstCell();
}
