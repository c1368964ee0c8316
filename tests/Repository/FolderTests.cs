using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository;

/// <summary>A namespace names its folder, docs/architecture.md lists the folders, and each uses only those listed before it.</summary>
public sealed partial class FolderTests
{
    private const string Page = "docs/architecture.md";

    public static TheoryData<string> Projects => ["Sweep", "Analysis", "Questions"];

    [Theory]
    [MemberData(nameof(Projects))]
    [InlineData("Cli")]
    public void The_architecture_page_lists_every_source_folder(string project) =>
        Assert.Equal(RoomsOf($"src/{project}"), ListedFolders(project).Order(StringComparer.Ordinal));

    [Theory]
    [MemberData(nameof(Projects))]
    public void Test_folders_mirror_the_source_folders(string project) =>
        Assert.Equal(RoomsOf($"src/{project}"), RoomsOf($"tests/{project}"));

    [Theory]
    [MemberData(nameof(Projects))]
    public void Each_folder_has_its_own_namespace(string project)
    {
        foreach (var folder in ListedFolders(project))
        {
            // A few released types keep their namespaces.
            var files = Directory.GetFiles(Golden.PathOf($"src/{project}/{folder}"), "*.cs", SearchOption.AllDirectories)
                .Where(file => Path.GetFileName(file) != "Geometry.cs");
            var isShared = folder.StartsWith("Studies/", StringComparison.Ordinal) && folder is not ("Studies/Checking" or "Studies/Why");
            var name = isShared ? "Studies" : Path.GetFileName(folder);
            Assert.All(files, file => Assert.Contains($"namespace WalSweep.{project}.{name};", File.ReadLines(file)));
        }
    }

    [Theory]
    [Heavy]
    [MemberData(nameof(Projects))]
    [InlineData("Cli")]
    public void Each_folder_uses_only_the_types_of_earlier_ones(string project) => AssertOrder($"src/{project}", ListedFolders(project));

    [Fact]
    [Nightly]
    public void Nothing_that_draws_simulates()
    {
        string[] simulating = [nameof(Lab), nameof(VersionTrials), nameof(BatchSimulator)];
        string[] drawing = ["src/Analysis/Drawing", "src/Slides"];
        TypeUses.AssertNone((user, used) => drawing.Any(user.IsIn) && simulating.Contains(used.Name));
    }

    [Fact]
    [Heavy]
    public void Drawing_knows_no_study() =>
        TypeUses.AssertNone((user, used) => user.IsIn("src/Analysis/Drawing") && used.IsIn("src/Analysis/Studies"));

    /// <summary>The search of <c>check</c> alters single scenarios, and runs without a lab.</summary>
    [Fact]
    [Heavy]
    public void Only_the_lab_and_the_search_for_faults_create_the_trials_of_a_version() =>
        Assert.Equal(["ExperimentTrials", "Lab", "SharedTrials", "SweepSearch"], TypeUses.CreatorsOf(typeof(VersionTrials)));

    [Theory]
    [Heavy]
    [InlineData("HelpVerb (src/Cli) uses CommandSyntax (src/Cli/Arguments)")]
    [InlineData("CommandLine (src/Cli) uses CommandFiles (src/Cli/Output)")]
    [InlineData("Verb (src/Cli/Commands) uses ExitCode (src/Cli/Output)")]
    public void A_call_a_lambda_and_a_constant_each_count_as_a_use(string use) =>
        Assert.Contains(use, TypeUses.Where((user, _) => user.IsIn("src/Cli")));

    /// <summary>Each folder uses only earlier ones, so the top level runs one way if the page lists its folders together.</summary>
    [Fact]
    public void The_top_folders_of_Analysis_run_one_way_as_the_diagram_shows()
    {
        List<string> order = ["Text", "Lab", "Counts", "Drawing", "Plotting", "Studies", "Reports"];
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

    /// <summary>The files at the top of <paramref name="root"/> come last.</summary>
    private static void AssertOrder(string root, string[] folders)
    {
        List<string> order = [.. folders.Select(folder => $"{root}/{folder}"), root];
        int PlaceOf(SourceType type) => order.FindIndex(type.IsIn);

        Assert.Equal(RoomsOf(root), folders.Order(StringComparer.Ordinal));
        TypeUses.AssertNone((user, used) => user.IsIn(root) && PlaceOf(used) > PlaceOf(user));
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

    /// <summary>The folders that hold code. One without code only groups others.</summary>
    private static IEnumerable<string> RoomsOf(string path) => FoldersOf(path)
        .SelectMany(folder => Directory.GetFiles(Golden.PathOf($"{path}/{folder}"), "*.cs").Length > 0
            ? [folder]
            : FoldersOf($"{path}/{folder}").Select(inner => $"{folder}/{inner}"))
        .Order(StringComparer.Ordinal);

    private static IEnumerable<string> FoldersOf(string path) => Directory.EnumerateDirectories(Golden.PathOf(path))
        .Select(folder => Path.GetFileName(folder)).Except(["bin", "obj"]).Order(StringComparer.Ordinal);

    /// <summary>The first cells of the table under the project's heading. The studies have a page of their own.</summary>
    private static string[] ListedFolders(string project)
    {
        var studies = FirstCells(Golden.Read("src/Analysis/Studies/README.md")).Select(subject => $"Studies/{subject}");
        var listed = FirstCells(Golden.Read(Page).Split($"\n## src/{project}\n")[1].Split("\n## ")[0]);
        return [.. listed.SelectMany(folder => folder == "Studies" ? studies : [folder])];
    }

    private static string[] FirstCells(string text) => [.. FirstCell().Matches(text).Select(match => match.Value)];

    [GeneratedRegex(@"(?<=^\| `)[\w/]+(?=` \|)", RegexOptions.Multiline)]
    private static partial Regex FirstCell();
}
