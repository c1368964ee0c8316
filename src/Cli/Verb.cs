using System.CommandLine;
using WalSweep.Analysis.Text;

namespace WalSweep.Cli;

/// <summary>A command of the program, such as <c>run</c>.</summary>
internal abstract class Verb
{
    public abstract string Name { get; }

    /// <summary>An example for the help, beginning with <c>walsweep</c>.</summary>
    public abstract string Example { get; }

    /// <summary>The exit code when a disk or a folder fails.</summary>
    public virtual int StorageFailureCode => ExitCode.Usage;

    /// <summary>Whether reports suggest it for their own sweep. It then has <see cref="SweepIdOption"/>.</summary>
    public virtual bool TakesSweepId => false;

    /// <summary>The first sentence of the command's description appears in the main help.</summary>
    public abstract Command Build(Streams streams);

    /// <summary>Advice for a failure; null if its message is enough.</summary>
    public virtual string? Hint(Exception failure) => null;
}

/// <summary>An invalid command line.</summary>
internal class UsageException(string message) : Exception(message);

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

    public static string Of(Verb verb) => Program + verb.Example[_name.Length..];

    /// <summary>In a clone, the binaries are three folders below their project.</summary>
    internal static string ProgramIn(string programFolder, string currentFolder)
    {
        string project = Path.GetFullPath(Path.Combine(programFolder, "..", "..", ".."));
        return File.Exists(Path.Combine(project, "WalSweep.Cli.csproj"))
            ? $"dotnet run -c Release --project {ShellText.Quote(Path.GetRelativePath(currentFolder, project))} --"
            : _name;
    }
}
