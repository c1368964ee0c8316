using System.Text.RegularExpressions;
using ArchUnitNET.Domain.Dependencies;
using ArchUnitNET.Loader;

namespace WalSweep.Tests.Repository;

/// <summary>A top-level type and its file's folder, such as <c>src/Cli/Output</c>. Nested types count as part of it.</summary>
internal sealed record SourceType(string Namespace, string Name, string Folder, string Code)
{
    public string FullName => $"{Namespace}.{Name}";

    public bool IsIn(string folder) => $"{Folder}/".StartsWith($"{folder}/", StringComparison.Ordinal);

    public override string ToString() => $"{Name} ({Folder})";
}

/// <summary>Which types of Sweep, Analysis, Questions, Slides and Cli use which, also in lambdas, iterators and local functions.</summary>
internal static partial class TypeUses
{
    private static readonly System.Reflection.Assembly[] _assemblies = Array.ConvertAll(
        [typeof(SweepConfig), typeof(Lab), typeof(ReportSlides), typeof(TrialStory), typeof(Verb)], type => type.Assembly);

    private static readonly Lazy<ArchUnitNET.Domain.Architecture> _architecture =
        new(() => new ArchLoader().LoadAssemblies(_assemblies).Build());

    private static readonly Lazy<List<(SourceType User, SourceType Used)>> _all = new(() => [.. Find()]);

    public static string[] Where(Func<SourceType, SourceType, bool> matches) =>
        [.. _all.Value.Where(use => matches(use.User, use.Used)).Select(use => $"{use.User} uses {use.Used}").Distinct().Order()];

    /// <summary>The other top-level types that call one of a type's constructors.</summary>
    public static IEnumerable<string> CreatorsOf(System.Type created) => _architecture.Value.Types
        .Where(type => type.Dependencies.OfType<MethodCallDependency>()
            .Any(call => call.Target.FullName == created.FullName && call.TargetMember.Name.StartsWith(".ctor", StringComparison.Ordinal)))
        .Select(type => type.FullName.Split('+')[0].Split('.')[^1]).Except([created.Name]).Order(StringComparer.Ordinal);

    /// <summary>The rule gets a type, and then one that it uses.</summary>
    public static void AssertNone(Func<SourceType, SourceType, bool> isForbidden)
    {
        var uses = Where(isForbidden);
        Assert.True(uses.Length == 0, string.Join('\n', uses));
    }

    private static IEnumerable<(SourceType, SourceType)> Find()
    {
        var sources = Directory.GetFiles(Golden.PathOf("src"), "*.cs", SearchOption.AllDirectories)
            .SelectMany(TypesIn).ToLookup(type => type.FullName);
        IEnumerable<SourceType> SourcesOf(string fullName) => sources[fullName.Split('+', '`')[0]];

        // The compiler inlines constants and enum values, so only the source shows who uses them.
        var constants = _assemblies.SelectMany(assembly => assembly.DefinedTypes).Where(type => !type.IsNested)
            .SelectMany(type => type.DeclaredFields).Where(field => field.IsLiteral && !field.IsPrivate)
            .ToLookup(field => $"{field.DeclaringType!.Name}.{field.Name}", field => field.DeclaringType!.FullName!);

        var types = _architecture.Value.Types;
        foreach (var type in types.Where(type => type.FullName.StartsWith("WalSweep.", StringComparison.Ordinal)))
        {
            Assert.True(SourcesOf(type.FullName).Any(), $"found no source file for {type.FullName}");
            foreach (var user in SourcesOf(type.FullName))
            {
                var inlined = Member().Matches(user.Code).SelectMany(member => constants[member.Value]);
                foreach (var used in type.Dependencies.Select(use => use.Target.FullName).Union(inlined).SelectMany(SourcesOf))
                {
                    yield return (user, used);
                }
            }
        }
    }

    private static IEnumerable<SourceType> TypesIn(string file)
    {
        var code = string.Join('\n', File.ReadLines(file).Where(line => !line.TrimStart().StartsWith("//", StringComparison.Ordinal)));
        var folder = Path.GetRelativePath(Golden.PathOf("."), Path.GetDirectoryName(file)!).Replace('\\', '/');
        return Declaration().Matches(code)
            .Select(type => new SourceType(Namespace().Match(code).Value, type.Groups["name"].Value, folder, type.Value));
    }

    [GeneratedRegex(@"(?<=^namespace )[\w.]+", RegexOptions.Multiline)]
    private static partial Regex Namespace();

    /// <summary>A top-level type, up to the next one.</summary>
    [GeneratedRegex(@"^(public|internal) (delegate \S+ |[a-z ]+)(?<name>[A-Z]\w*).*(\n(?!public|internal).*)*", RegexOptions.Multiline)]
    private static partial Regex Declaration();

    [GeneratedRegex(@"\b[A-Z]\w*\.[A-Z]\w*")]
    private static partial Regex Member();
}
