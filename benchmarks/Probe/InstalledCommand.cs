using System.Reflection;
using System.Runtime.CompilerServices;

namespace WalSweep.Benchmarks.Probe;

/// <summary>The <c>walsweep</c> command, beside which the full check puts the probe.</summary>
internal static class InstalledCommand
{
    public const string FileName = "walsweep.dll";

    /// <summary>Its assembly holds precompiled generic code of the libraries, which .NET finds only once it is initialised.</summary>
    public static void LoadIfPresent()
    {
        var path = Path.Combine(AppContext.BaseDirectory, FileName);
        if (File.Exists(path))
        {
            var assembly = Assembly.Load(AssemblyName.GetAssemblyName(path));
            RuntimeHelpers.RunModuleConstructor(assembly.ManifestModule.ModuleHandle);
        }
    }
}
