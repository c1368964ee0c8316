using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using WalSweep.Tests.Sweep.Results;

namespace WalSweep.Tests.Readers.Generated;

/// <summary>An earlier release's program, loaded beside today's. A process for each file would spend most of its time starting.</summary>
/// <param name="path">The path of its <c>walsweep.dll</c>.</param>
internal sealed class EarlierRelease(string path) : AssemblyLoadContext
{
    private const int _width = 120;
    private const int _shortCommitLength = 8;

    private static readonly Lazy<EarlierRelease> _named = new(() => new(EarlierReleaseFactAttribute.Program!));

    private readonly AssemblyDependencyResolver _libraries = new(Path.GetFullPath(path));

    /// <summary>The release that <c>WALSWEEP_EARLIER</c> names. Tests share it, so that it is compiled once.</summary>
    public static EarlierRelease Named => _named.Value;

    public static bool IsRecording => Number is not null && Environment.GetEnvironmentVariable("WALSWEEP_UPDATE_GOLDEN") == "1";

    /// <summary>Set by <c>.ci/earlier</c>. Any other program has no record.</summary>
    public static int? Number =>
        Environment.GetEnvironmentVariable("WALSWEEP_EARLIER_NUMBER") is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : null;

    /// <summary>Checks or rewrites a record, but only with a build of the commit that docs/results.md gives for the release.</summary>
    /// <param name="file">The record's name.</param>
    /// <param name="textFor">Returns the record's true text, given the release's number.</param>
    public static void CheckRecord(string file, Func<int, string> textFor)
    {
        if (Number is null)
        {
            return;
        }

        string buildFolder = new FileInfo(EarlierReleaseFactAttribute.Program!).Directory!.Name;
        string commit = string.Concat(buildFolder.Take(_shortCommitLength));
        Assert.Contains($"| Release {Number} | {commit} |", Golden.Read("docs/results.md"), StringComparison.Ordinal);
        string text = textFor(Number.Value);
        string record = StoredFolder.PathOf(file);
        if (IsRecording)
        {
            File.WriteAllText(record, text);
        }

        Assert.True(
            Golden.Read(record) == text,
            $"{file} does not match Release {Number}. To record it again: WALSWEEP_UPDATE_GOLDEN=1 .ci/earlier {Number}");
    }

    /// <summary>Only in its own process does a release find its own shipped scenarios. It may not understand today's.</summary>
    public static Reply AnswerInOwnProcess(string[] arguments)
    {
        string program = Path.GetFullPath(EarlierReleaseFactAttribute.Program!);
        var start = new ProcessStartInfo("dotnet", [program, .. arguments])
        {
            WorkingDirectory = Path.GetDirectoryName(program),
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var errors = process.StandardError.ReadToEndAsync();
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return new(arguments, process.ExitCode, output, errors.Result);
    }

    public Reply Answer(string[] arguments)
    {
        var program = LoadFromAssemblyName(new("walsweep"));

        // If the release lacks this assembly, .NET falls back to today's.
        Assert.Same(this, GetLoadContext(program));
        using StringWriter output = new(), errors = new();
        object? streams = Activator.CreateInstance(program.GetType(typeof(Streams).FullName!)!, output, errors, false, false, _width, true);
        var run = program.GetType(typeof(CommandLine).FullName!)!.GetMethod(nameof(CommandLine.Run))!;
        int exitCode = (int)run.Invoke(null, [arguments, streams])!;
        return new(arguments, exitCode, output.ToString(), errors.ToString());
    }

    protected override Assembly? Load(AssemblyName name) =>
        _libraries.ResolveAssemblyToPath(name) is { } file ? LoadFromAssemblyPath(file) : null;

    protected override nint LoadUnmanagedDll(string name) =>
        _libraries.ResolveUnmanagedDllToPath(name) is { } file ? LoadUnmanagedDllFromPath(file) : 0;
}
