using WalSweep.Analysis.Text;
using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary>Formats the commands that messages suggest.</summary>
internal static class CommandText
{
    private const string _name = "walsweep";

    /// <summary><c>walsweep</c>, or <c>dotnet run</c> in a clone, where walsweep is not on the PATH.</summary>
    public static string Program { get; } = ProgramIn(AppContext.BaseDirectory, Environment.CurrentDirectory);

    public static bool IsClone => Program != _name;

    /// <summary>A walsweep command, quoted for the shell.</summary>
    public static string Of(params IEnumerable<string> words) => For(Program, words);

    /// <summary>The same for any program in the repository.</summary>
    public static string For(string program, IEnumerable<string> words) => string.Join(' ', words.Select(ShellText.Quote).Prepend(program));

    public static string OfExample(string example) => Program + example[_name.Length..];

    /// <summary>The command that resumes a sweep from its stored config. It has the last run's time limit, if the options allow.</summary>
    public static string ToResume(ResultsLayout layout, params string[] options) =>
        TimeLimitNote.Find(layout) is { } limit && !options.Intersect(["--for", "--shard"]).Any()
            ? RunCommand(layout, [.. options, "--for", TimeLimitNote.TextOf(limit)])
            : RunCommand(layout, options);

    public static string ToEndAt(ResultsLayout layout, long count) =>
        RunCommand(layout, "--count", FormattableString.Invariant($"{count}"));

    private static string RunCommand(ResultsLayout layout, params string[] options) =>
        Of(["run", layout.ConfigLockPath, "--out", layout.Root, .. options]);

    /// <summary>In a clone, the binaries are three folders below their project.</summary>
    internal static string ProgramIn(string programFolder, string currentFolder)
    {
        string project = Path.GetFullPath(Path.Combine(programFolder, "..", "..", ".."));
        return File.Exists(Path.Combine(project, "WalSweep.Cli.csproj"))
            ? $"dotnet run -c Release --project {ShellText.Quote(Path.GetRelativePath(currentFolder, project))} --"
            : _name;
    }
}
