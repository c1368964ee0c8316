using WalSweep.Benchmarks.Precompiling;

/// <summary>.NET calls this first if <c>DOTNET_STARTUP_HOOKS</c> names this assembly. It must have no namespace.</summary>
internal static class StartupHook
{
    public static void Initialize()
    {
        var path = Environment.GetEnvironmentVariable(CompiledMethods.PathVariable)!;
        var methods = new CompiledMethods();
        AppDomain.CurrentDomain.ProcessExit += (_, _) => methods.Save(path);
    }
}
