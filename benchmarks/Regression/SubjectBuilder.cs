using System.Text.Json.Nodes;
using WalSweep.Benchmarks.Probe;
using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>Builds a revision for measuring. Both revisions get the probe of this checkout, whatever they held in its place.</summary>
/// <param name="git">The repository.</param>
/// <param name="checkout">The revision.</param>
/// <param name="stop">A request to stop.</param>
internal sealed class SubjectBuilder(Git git, Checkout checkout, CancellationToken stop)
{
    private const string _probeProject = "benchmarks/Probe";
    private const string _probeFile = "WalSweep.Probe.dll";

    /// <summary>
    /// A revision builds with its own settings, but without its style rules, which need not suit the probe of another revision. The
    /// compiler server halves the time, and is idle afterwards. MSBuild's nodes would keep the folder open.
    /// </summary>
    private static readonly string[] _buildOptions =
    [
        "-c", "Release", "-m:1", "-nodeReuse:false", "-nologo", "-v", "quiet", "-p:TreatWarningsAsErrors=false", "-p:RunAnalyzers=false",
        "-p:GenerateDocumentationFile=false", "-p:DebugType=none", "-p:EmbedAllSources=false", "-p:NuGetAudit=false",
    ];

    /// <summary>Builds only the probe and the libraries that it uses. The JIT compiles them when they run.</summary>
    /// <exception cref="UsageException">The revision does not build.</exception>
    public Subject BuildCore()
    {
        var probe = BuildProbe();
        ConfigureCore(probe);
        return new Subject(checkout, probe, stop);
    }

    /// <summary>Installs the command, and puts the probe beside it. So the probe runs its precompiled code, with its settings.</summary>
    /// <exception cref="UsageException">The revision does not build.</exception>
    public Subject Install()
    {
        var command = InstallCommand();
        var installed = Path.GetDirectoryName(command)!;
        var probe = Path.Combine(installed, _probeFile);
        File.Copy(BuildProbe($"-p:InstalledCommand={installed}"), probe);
        File.Copy(Subject.SettingsOf(command), Subject.SettingsOf(probe));
        return new Subject(checkout, probe, stop);
    }

    /// <summary>Follows the README, but installs into the copy. Returns the path of the command's assembly.</summary>
    private string InstallCommand()
    {
        const string Project = Checkout.CommandProject;
        var (packages, tools) = (Built("packages"), Built("tools"));
        checkout.RunSdk(Project, ["pack", Project, "-o", packages, .. _buildOptions]);

        // Outside git, all revisions pack the same version. A shared cache could hand out the wrong one.
        checkout.RunSdk(Project, ["tool", "install", "walsweep", "--tool-path", tools, "--source", packages], packageCache: Built("cache"));
        return Directory.GetFiles(tools, InstalledCommand.FileName, SearchOption.AllDirectories).Single();
    }

    /// <summary>Returns the path of the probe's assembly.</summary>
    private string BuildProbe(params string[] properties)
    {
        var target = Path.Combine(checkout.Folder, _probeProject);
        if (Directory.Exists(target))
        {
            Directory.Delete(target, recursive: true);
        }

        Directory.CreateDirectory(target);
        foreach (var file in Directory.EnumerateFiles(Path.Combine(git.Root, _probeProject)))
        {
            File.Copy(file, Path.Combine(target, Path.GetFileName(file)));
        }

        var output = Built("probe");
        checkout.RunSdk(_probeProject, ["build", _probeProject, "-o", output, .. _buildOptions, .. properties]);
        return Path.Combine(output, _probeFile);
    }

    /// <summary>
    /// Gives the probe the runtime settings of this revision's program when it is not precompiled. PGO is always on, so that revisions
    /// compare alike: Release 2 turns it on only for long sweeps.
    /// </summary>
    private void ConfigureCore(string probe)
    {
        const string Project = Checkout.CommandProject;
        const string Item = "RuntimeHostConfigurationOption";
        var listed = checkout.RunSdk(Project, ["msbuild", Project, "-nologo", "-p:Configuration=Release", $"-getItem:{Item}"]);
        var path = Subject.SettingsOf(probe);
        var settings = JsonNode.Parse(File.ReadAllText(path))!;
        var properties = settings["runtimeOptions"]!["configProperties"] ??= new JsonObject();
        foreach (var option in JsonNode.Parse(listed)!["Items"]![Item]!.AsArray())
        {
            properties[(string)option!["Identity"]!] = (string?)option["Value"];
        }

        properties["System.Runtime.TieredPGO"] = true;
        properties["System.Runtime.TieredCompilation.QuickJitForLoops"] = true;
        properties["System.Runtime.TieredCompilation.CallCountThreshold"] = 1500;
        File.WriteAllText(path, settings.ToJsonString());
    }

    private string Built(string name) => Path.Combine(checkout.Folder, "built", name);
}
