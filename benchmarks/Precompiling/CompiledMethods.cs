using System.Collections.Concurrent;
using System.Diagnostics.Tracing;
using System.Reflection;
using System.Reflection.Emit;

namespace WalSweep.Benchmarks.Precompiling;

/// <summary>Runs inside <c>walsweep</c>, and notes each method that .NET compiles. See <see cref="CommandProfiles"/>.</summary>
internal sealed class CompiledMethods : EventListener
{
    /// <summary>The environment variable that names the file to write.</summary>
    public const string PathVariable = "WALSWEEP_PROFILE";

    private const EventKeywords _compilerEvents = (EventKeywords)0x10;

    /// <summary>.NET delivers its events on another thread, a little later.</summary>
    private static readonly TimeSpan _eventDelay = TimeSpan.FromSeconds(1);

    private readonly ConcurrentQueue<ulong> _ids = [];

    /// <summary>
    /// Writes the generic methods in the precompiler's format, MIBC. That is an assembly whose code never runs. Its method
    /// <c>AssemblyDictionary</c> lists groups, and each group is a method that lists the profile's methods.
    /// </summary>
    public void Save(string path)
    {
        Thread.Sleep(_eventDelay);
        var methods = _ids.Distinct().Select(MethodOf).Where(IsGeneric).Where(method => !IsDefaultComparer(method))
            .OrderBy(NameOf, StringComparer.Ordinal).ToList();

        var assembly = new PersistedAssemblyBuilder(new AssemblyName("profile"), typeof(object).Assembly);
        var module = assembly.DefineDynamicModule("profile");
        var group = DefineList(module, "Methods");
        var entries = group.GetILGenerator();
        foreach (var method in methods)
        {
            entries.Emit(OpCodes.Ldtoken, TokenOf(method, module));
            entries.Emit(OpCodes.Pop);
        }

        // The precompiler skips a group unless its name lists assemblies that it knows.
        var groups = DefineList(module, "AssemblyDictionary").GetILGenerator();
        groups.Emit(OpCodes.Ldstr, "walsweep;");
        groups.Emit(OpCodes.Ldtoken, group);
        groups.Emit(OpCodes.Pop);

        module.CreateGlobalFunctions();
        assembly.Save(path);
    }

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "Microsoft-Windows-DotNETRuntime")
        {
            EnableEvents(eventSource, EventLevel.Verbose, _compilerEvents);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (eventData.EventName?.StartsWith("MethodJittingStarted", StringComparison.Ordinal) != true)
        {
            return;
        }

        object? Field(string name) => eventData.Payload![eventData.PayloadNames!.IndexOf(name)];

        // Methods that are generated at run time cannot be precompiled.
        if (Field("MethodNamespace") is not "dynamicClass")
        {
            _ids.Enqueue((ulong)Field("MethodID")!);
        }
    }

    private static MethodBase MethodOf(ulong id) => MethodBase.GetMethodFromHandle(RuntimeMethodHandle.FromIntPtr((nint)id), default)!;

    private static bool IsGeneric(MethodBase method) => method.IsGenericMethod || method.DeclaringType is { IsGenericType: true };

    /// <summary>The precompiler of .NET 11 crashes on the method that creates the comparer of a nullable type.</summary>
    private static bool IsDefaultComparer(MethodBase method) => method.DeclaringType?.Name is "Comparer`1" or "EqualityComparer`1";

    private static string NameOf(MethodBase method) => $"{method.DeclaringType} {method}";

    private static int TokenOf(MethodBase method, ModuleBuilder module) => method is ConstructorInfo constructor
        ? module.GetMethodMetadataToken(constructor)
        : module.GetMethodMetadataToken((MethodInfo)method);

    private static MethodBuilder DefineList(ModuleBuilder module, string name) =>
        module.DefineGlobalMethod(name, MethodAttributes.Public | MethodAttributes.Static, typeof(void), []);
}
