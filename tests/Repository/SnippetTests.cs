using System.Diagnostics;
using System.Reflection;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository;

/// <summary>Each C# program on a page compiles, and prints what the page shows below it.</summary>
public sealed partial class SnippetTests
{
    private static readonly string[] _pages =
    [
        "README.md", "docs/engine.md", "src/Engine/README.md", "src/Sweep/README.md", "src/Analysis/README.md",
        "src/Slides/README.md",
    ];

    /// <summary>A type from each package that the programs use.</summary>
    private static readonly Type[] _packages =
    [
        typeof(Simulation), typeof(SweepConfig), typeof(SweepReport), typeof(SweepPlot), typeof(ScottPlot.Plot), typeof(SkiaSharp.SKCanvas),
    ];

    /// <summary>
    /// The usings of a new console project, and a console that keeps what is printed. It hides the real one, which all
    /// tests share.
    /// </summary>
    private const string _project = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;

        public static class Console
        {
            public static StringWriter Printed = new();

            public static void WriteLine(object text) => Printed.Write(text + "\n");
        }
        """;

    [Fact]
    [Heavy]
    public void Code_examples_in_the_docs_compile_and_print_the_output_shown()
    {
        var programs = _pages.SelectMany(page => Program().Matches(Golden.Read(page))).ToArray();
        Assert.Equal(_pages.Sum(page => Golden.Read(page).Split("```csharp").Length - 1), programs.Length);
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, "run", "regions", "--count", "1000", "--out", folder["results/regions"], "--no-report");
        var compiled = Compile(
        [
            _project,
            .. programs.Select((program, index) =>
                SourceOf(program, index).Replace("\"results/", $"\"{folder["results"]}/", StringComparison.Ordinal)),
        ]);
        var console = compiled.GetType("Console")!.GetField("Printed")!;
        Assert.All(programs, (program, index) =>
        {
            using var printed = new StringWriter();
            console.SetValue(null, printed);
            compiled.GetType($"Program{index}.Start")!.GetMethod("Main")!.Invoke(null, null);
            Assert.Equal(program.Groups["output"].Value, printed.ToString());
        });
    }

    /// <summary>One assembly takes the statements of one program only, so each program becomes a method.</summary>
    private static string SourceOf(Match program, int index) =>
        $"{program.Groups["usings"]}\nnamespace Program{index};\n\npublic static class Start\n{{\npublic static void Main()\n{{\n"
        + $"{program.Groups["statements"]}}}\n}}\n\n{program.Groups["types"]}";

    /// <summary>
    /// Runs the compiler in a process of its own. There it takes a second, and here ten, because this process compiles
    /// every method twice at once (see WalSweep.Tests.csproj).
    /// </summary>
    internal static Assembly Compile(string[] sources)
    {
        using var folder = new TemporaryFolder();
        var files = sources.Select((source, index) =>
        {
            File.WriteAllText(folder[$"{index}.cs"], source);
            return folder[$"{index}.cs"];
        });
        var references = Directory.GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System*.dll")
            .Concat(_packages.Select(type => type.Assembly.Location));
        var compiler =
            typeof(SnippetTests).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(data => data.Key == "Compiler").Value!;
        string[] options =
        [
            "-nologo", "-noconfig", "-nostdlib", "-target:library", "-optimize", "-nullable:enable", "-warnaserror",
            $"-out:{folder["Programs.dll"]}",
        ];
        var start = new ProcessStartInfo("dotnet",
            ["exec", compiler, .. options, .. references.Select(path => $"-reference:{path}"), .. files])
        { RedirectStandardOutput = true };
        using var process = Process.Start(start)!;
        Assert.Equal("", process.StandardOutput.ReadToEnd());
        return Assembly.Load(File.ReadAllBytes(folder["Programs.dll"]));
    }

    /// <summary>A program, a line or two of text, and its output.</summary>
    [GeneratedRegex(
        "```csharp\n(?<usings>(using [\\w.]+;\n)+)(?<statements>.*?)(?<types>^((public|readonly) )*(struct|class|record|enum) .*?)?```\n"
            + "[^`]*```text\n(?<output>.*?)```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Program();
}
