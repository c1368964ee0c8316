using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository;

/// <summary>Rules for the layout of the code that no analyzer checks in the build.</summary>
public class TidyTests
{
    private const int _mostLinesOfAFile = 400;
    private const int _mostLinesOfAFunction = 70;
    private const int _widestLine = 140;

    private static readonly string[] _folders = ["src", "tests", "benchmarks"];
    private static readonly string[] _types = [" class ", " struct ", " record ", " enum ", " interface "];

    private static IEnumerable<string> SourceFiles() =>
        _folders
            .SelectMany(folder => Directory.EnumerateFiles(Golden.PathOf(folder), "*.cs", SearchOption.AllDirectories))
            .Where(file => !file.Split(Path.DirectorySeparatorChar)
                .Any(part => part is "bin" or "obj" or "node_modules" or "BenchmarkDotNet.Artifacts"));

    [Fact]
    public void No_file_is_too_long()
    {
        AssertNone(SourceFiles().Select(file => (file, File.ReadAllLines(file).Length)).Where(pair => pair.Length > _mostLinesOfAFile));
    }

    [Fact]
    public void No_line_is_too_wide()
    {
        AssertNone(SourceFiles().SelectMany(file => File.ReadAllLines(file).Select((line, index) => (file, Number: index + 1, line.Length)))
            .Where(line => line.Length > _widestLine));
    }

    [Fact]
    public void No_function_is_too_long()
    {
        AssertNone(SourceFiles().Where(IsProduct).SelectMany(LongFunctions));
    }

    /// <summary><c>dotnet format</c> mends this and the next, but takes minutes to check them.</summary>
    [Fact]
    public void Usings_are_in_order()
    {
        AssertNone(SourceFiles().Where(file =>
        {
            var usings = File.ReadAllLines(file).Where(line => line.StartsWith("using ", StringComparison.Ordinal) && !IsStatement(line));
            return !usings.SequenceEqual(usings.OrderBy(GroupOfUsing).ThenBy(line => line.TrimEnd(';'), StringComparer.OrdinalIgnoreCase));
        }));
    }

    [Fact]
    public void No_private_field_is_qualified_with_this()
    {
        AssertNone(SourceFiles().Where(file => Regex.IsMatch(File.ReadAllText(file), @"\bthis\._")));
    }

    /// <summary>On Windows, these calls fail for a file that is open in Excel. Linux cannot show that.</summary>
    [Fact]
    public void Files_are_read_through_SharedFile()
    {
        string[] calls = ["File.OpenRead(", "File.ReadAll", "File.ReadLines(", "File.OpenText(", "StreamReader(path", "FileShare.Read)"];
        AssertNone(SourceFiles().Where(IsProduct).SelectMany(file => File.ReadLines(file)
            .Where(line => calls.Any(line.Replace("SharedFile.", "", StringComparison.Ordinal).Contains)).Select(line => (file, line))));
    }

    /// <summary>Without the attribute, the nightly run would not find the test, and its full size would never run.</summary>
    [Fact]
    public void Tests_whose_sample_changes_at_night_are_marked()
    {
        string[] uses = ["TestSample.Size", "TestSample.Seed", "TestSample.IsFull", "TestSample.Cases", "[NightlyData(", "Seeds.Fixed"];
        AssertNone(
            from file in SourceFiles()
            let text = File.ReadAllText(file)
            where Path.GetFileName(file) is not ("Seeds.cs" or "Tiers.cs") && uses.Any(text.Contains)
            where !text.Contains("[Sampled]", StringComparison.Ordinal)
            select file);
    }

    /// <summary>The two exceptions are built only for other systems and libraries.</summary>
    [Fact]
    public void The_analyzers_see_every_project()
    {
        var projects = _folders.SelectMany(folder => Directory.GetFiles(Golden.PathOf(folder), "*.csproj", SearchOption.AllDirectories))
            .Where(path => !path.Split(Path.DirectorySeparatorChar).Contains("bin")).Select(path => Path.GetFileName(path));
        AssertNone(projects.Except(["Desktop.csproj", "WalSweep.Peers.csproj"])
            .Where(name => !Golden.Read(".ci/All.slnx").Contains($"/{name}", StringComparison.Ordinal)));
    }

    private static bool IsStatement(string line) => line.StartsWith("using var ", StringComparison.Ordinal);

    /// <summary>Namespaces come first, then static usings, then aliases. In the first two groups, System comes first.</summary>
    private static (int Kind, bool IsOther) GroupOfUsing(string line)
    {
        if (line.Contains('=', StringComparison.Ordinal))
        {
            return (2, false);
        }

        var isStatic = line.StartsWith("using static ", StringComparison.Ordinal);
        return (isStatic ? 1 : 0, !line.Contains(" System", StringComparison.Ordinal));
    }

    private static bool IsProduct(string file) =>
        file.StartsWith(Golden.PathOf("src") + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    private static void AssertNone<T>(IEnumerable<T> offenders)
    {
        var found = string.Join('\n', offenders);
        Assert.True(found.Length == 0, found);
    }

    /// <summary>Members are indented one level, so a function runs from a brace at that level to the brace that closes it.</summary>
    private static IEnumerable<(string File, int Line, int Length)> LongFunctions(string file)
    {
        var lines = File.ReadAllLines(file);
        var opened = -1;
        for (var index = 0; index < lines.Length; index++)
        {
            if (lines[index] == "    {")
            {
                opened = index;
            }
            else if (lines[index] is "    }" or "    };" && opened >= 0)
            {
                var isType = index > 0 && opened > 0 && IsTypeHeading(lines, opened);
                if (!isType && index - opened - 1 > _mostLinesOfAFunction)
                {
                    yield return (file, opened + 1, index - opened - 1);
                }

                opened = -1;
            }
        }
    }

    private static bool IsTypeHeading(string[] lines, int brace)
    {
        var heading = lines[brace - 1];
        return _types.Any(word => heading.Contains(word, StringComparison.Ordinal));
    }
}
