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
        Assert.Equal(FoldersOf($"src/{project}"), ListedFolders(project).Order(StringComparer.Ordinal));

    [Theory]
    [MemberData(nameof(Projects))]
    public void Test_folders_mirror_the_source_folders(string project) =>
        Assert.Equal(FoldersOf($"src/{project}"), FoldersOf($"tests/{project}"));

    [Theory]
    [MemberData(nameof(Projects))]
    public void Each_folder_has_its_own_namespace_and_uses_only_those_before_it(string project)
    {
        string[] namespaces = [.. ListedFolders(project).Select(folder => $"WalSweep.{project}.{NamespaceOf(folder)}")];
        foreach (var (index, folder) in ListedFolders(project).Index())
        {
            Assert.All(Directory.GetFiles(Golden.PathOf($"src/{project}/{folder}"), "*.cs", SearchOption.AllDirectories), file =>
            {
                var lines = File.ReadAllLines(file);
                Assert.Contains($"namespace {namespaces[index]};", lines);
                Assert.Empty(namespaces[index..].Select(later => $"using {later};").Intersect(lines));
            });
        }
    }

    /// <summary>The public types for settings were released in the namespace <c>Knobs</c>, so it must stay.</summary>
    private static string NamespaceOf(string folder) => folder == "Settings" ? "Knobs" : folder;

    private static IEnumerable<string> FoldersOf(string path) => Directory.EnumerateDirectories(Golden.PathOf(path))
        .Select(folder => Path.GetFileName(folder)).Except(["bin", "obj"]).Order(StringComparer.Ordinal);

    /// <summary>The first cells of the table under the project's heading.</summary>
    private static string[] ListedFolders(string project) =>
        [.. FirstCell().Matches(Golden.Read(Page).Split($"\n## src/{project}\n")[1].Split("\n## ")[0]).Select(match => match.Value)];

    [GeneratedRegex(@"(?<=^\| `)\w+(?=` \|)", RegexOptions.Multiline)]
    private static partial Regex FirstCell();
}
