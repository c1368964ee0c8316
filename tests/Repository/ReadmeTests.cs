using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository;

/// <summary>The commands and paths in the README and docs work, and the gallery shows what the first command draws.</summary>
public sealed class ReadmeTests
{
    private const string Readme = "README.md";
    private const string Program = "dotnet run -c Release --project src/Cli -- ";
    private const string Installed = "walsweep ";
    private const string TestCommand = "dotnet test";

    /// <summary>The commands of the indented blocks, without the remarks beside them.</summary>
    private static readonly string[] _commands =
        [.. Regex.Matches(Golden.Read(Readme), "(?m)^    ((?:dotnet|walsweep) [^#\n]*)").Select(match => match.Groups[1].Value.Trim())];

    /// <summary>The one that runs from the sources.</summary>
    private static readonly string _run = _commands.First(command => command.StartsWith(Program, StringComparison.Ordinal));

    private static string[] Arguments(string command) =>
        command[(command.StartsWith(Program, StringComparison.Ordinal) ? Program : Installed).Length..].Split(
            ' ', StringSplitOptions.RemoveEmptyEntries);

    private static string ConfigPath => Arguments(_run)[1];

    [Fact]
    public void Every_README_command_parses_and_names_existing_files()
    {
        Assert.StartsWith($"{Program}run ", _run, StringComparison.Ordinal);
        Assert.True(File.Exists(Golden.PathOf("src/Cli/WalSweep.Cli.csproj")));
        string leftBehind = SweepArguments.FolderFor(ConfigReader.Load(Golden.PathOf(ConfigPath)).Name, given: null);
        foreach (string command in _commands.Where(command =>
            command.StartsWith(Program, StringComparison.Ordinal) || command.StartsWith(Installed, StringComparison.Ordinal)))
        {
            string[] arguments = Arguments(command);
            Assert.Equal([], ErrorsOf(arguments));
            var withoutOutputs = arguments.Where((_, place) => place == 0 || arguments[place - 1] != "--out");
            Assert.All(
                withoutOutputs.Where(argument =>
                    argument.Contains('/', StringComparison.Ordinal) && !argument.EndsWith("/s", StringComparison.Ordinal)), path =>
                    Assert.True(path == leftBehind || File.Exists(Golden.PathOf(path)),
                        $"{command}: {path} is neither committed nor left by the first command"));
        }
    }

    [Fact]
    public void Every_example_in_the_help_parses_and_names_existing_files()
    {
        using var help = new StringWriter { NewLine = "\n" };
        CommandLine.Run(["--help"], Streams(help));
        string[] examples = [.. help.ToString().Split('\n').Where(line => line.StartsWith("  walsweep ", StringComparison.Ordinal))];
        Assert.NotEmpty(examples);
        foreach (string[] words in examples.Select(example => example.Split(' ', StringSplitOptions.RemoveEmptyEntries)))
        {
            Assert.Equal([], ErrorsOf(words[1..]));
            Assert.All(words.Where(word => word.StartsWith("configs/", StringComparison.Ordinal)), path =>
                Assert.True(File.Exists(Golden.PathOf(path)), path));
        }
    }

    [Fact]
    public void Commands_in_the_table_of_questions_and_switches_in_the_testing_page_exist()
    {
        string guide = Golden.Read("docs/guide/6-regressions.md");
        string[] commands =
            [.. Regex.Matches(guide, @"(?m)^\|.*\| `walsweep ([^`]+)`.* \|$").Select(match => match.Groups[1].Value)];
        Assert.NotEmpty(commands);
        Assert.All(commands, command => Assert.Equal([], ErrorsOf(command.Split(' '))));
        Assert.All(commands.SelectMany(command => command.Split(' ').Take(1..2)), name =>
            Assert.True(name == "results/regions" || ShippedConfigs.Find(name) is not null, name));

        string[] switches =
            [.. Regex.Matches(Golden.Read("tests/README.md"), $"`(\\w+)=1 {TestCommand}").Select(match => match.Groups[1].Value)];
        Assert.NotEmpty(switches);
        string sources = Golden.Read("tests/TestSample.cs") + Golden.Read("tests/Golden.cs");
        Assert.All(switches, name => Assert.Contains($"\"{name}\"", sources, StringComparison.Ordinal));
    }

    [Fact]
    public void Every_repository_path_and_HTML_image_in_the_docs_exists()
    {
        string root = Golden.PathOf("");
        string[] manual = Directory.GetFiles(Golden.PathOf("docs"), "*.md", SearchOption.AllDirectories);
        string[] pages = [Golden.PathOf(Readme), .. manual, Golden.PathOf("spec/model.md"), Golden.PathOf("results/README.md")];
        foreach (string page in pages)
        {
            string text = File.ReadAllText(page);
            var paths = Regex.Matches(Regex.Replace(text, @"https?://\S+", ""), @"\b(src|docs|tests|configs|benchmarks)/[\w./-]*\w")
                .Select(match => Path.Combine(root, match.Value));
            var images = Regex.Matches(text, @"(?<=src(set)?="")[^""]+")
                .Select(match => Path.Combine(Path.GetDirectoryName(page)!, match.Value));
            Assert.All([.. paths, .. images], path => Assert.True(Path.Exists(path), $"{page}: {path} does not exist"));
        }
    }

    /// <summary>Runs the README's first command into a temporary folder. The README quotes its answer.</summary>
    [Fact]
    [Heavy]
    public void The_gallery_and_the_quoted_answer_match_the_output_of_the_first_README_command()
    {
        using var folder = new TemporaryFolder();
        string[] arguments = [.. Arguments(_run).Select(word => word == ConfigPath ? Golden.PathOf(word) : word), "--out", folder["out"]];
        using var output = new StringWriter { NewLine = "\n" };
        Assert.Equal(ExitCode.Done, CommandLine.Run(arguments, Streams(output) with { Width = 120 }));
        foreach (string name in (string[])["regions.svg", "cluster-map.svg", "steps.svg", "right-choice.svg"])
        {
            Golden.Check($"docs/gallery/{name}", File.ReadAllText(Path.Combine(folder["out"], "report", name)));
        }

        var quoted = Golden.Read(Readme).Split("```text\n")[1].Split("```")[0];
        Assert.InRange(quoted.Split('\n').Length, 10, 30);
        Assert.Contains(quoted, output.ToString().Replace('\u00a0', ' '), StringComparison.Ordinal);
    }

    private static IEnumerable<string> ErrorsOf(params string[] arguments) =>
        CommandLine.Build(Streams(TextWriter.Null)).Parse(arguments).Errors.Select(error => error.Message);

    private static Streams Streams(TextWriter output) => new(output, TextWriter.Null, false, false, 80, true);
}
