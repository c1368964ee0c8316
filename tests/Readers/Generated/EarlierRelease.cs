using System.Reflection;
using System.Runtime.Loader;

namespace WalSweep.Tests.Readers.Generated;

/// <summary>An earlier release's program, loaded beside today's. A process for each file would spend most of its time starting.</summary>
/// <param name="path">The path of its <c>walsweep.dll</c>.</param>
internal sealed class EarlierRelease(string path) : AssemblyLoadContext
{
    private const int _width = 120;

    private static readonly Lazy<EarlierRelease> _named = new(() => new(EarlierReleaseFactAttribute.Program!));

    private readonly AssemblyDependencyResolver _libraries = new(Path.GetFullPath(path));

    /// <summary>The release that <c>WALSWEEP_EARLIER</c> names. Tests share it, so that it is compiled once.</summary>
    public static EarlierRelease Named => _named.Value;

    public Reply Answer(string[] arguments)
    {
        var program = LoadFromAssemblyName(new("walsweep"));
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
