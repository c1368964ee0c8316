using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository;

/// <summary>
/// A scenario has the same outcome on every machine, so the engine uses no platform-dependent math, clock or random source. The allowed
/// APIs are listed here. A new one fails the test until someone reviews it.
/// </summary>
public partial class EngineSourceTests
{
    /// <summary>The functions that IEEE 754 defines exactly, besides + − × ÷ and comparisons.</summary>
    private static readonly string[] _math = ["Abs", "BigMul", "BitIncrement", "Ceiling", "CopySign", "Floor", "Max", "Min", "Sqrt"];

    private static readonly string[] _double =
        ["Epsilon", "IsFinite", "IsNaN", "MaxValue", "MinValue", "NaN", "NegativeInfinity", "PositiveInfinity"];

    /// <summary>
    /// Namespaces for copying, bit counting, inlining and formatting. <see cref="Call"/> finds their few nondeterministic members.
    /// </summary>
    private static readonly string[] _namespaces =
    [
        "System.Diagnostics.CodeAnalysis", "System.Globalization", "System.Numerics", "System.Runtime.CompilerServices",
        "System.Runtime.InteropServices", "System.Runtime.Intrinsics", "System.Runtime.Intrinsics.X86", "System.Text",
    ];

    [Fact]
    public void The_engine_uses_no_platform_dependent_math_clock_or_random_source()
    {
        var files = Directory.EnumerateFiles(Golden.PathOf("src/Engine"), "*.cs", SearchOption.AllDirectories)
            .Where(file => !file.Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj")).ToArray();
        Assert.True(files.Length > 30, $"only {files.Length} files");
        Assert.Empty(files.SelectMany(file => Offences(File.ReadAllText(file)).Select(offence => $"{Path.GetFileName(file)}: {offence}")));
    }

    /// <summary>A position or a head that moved elsewhere would falsify the WAL that was measured.</summary>
    [Fact]
    public void Only_the_owner_of_the_WAL_sets_the_motion_of_the_head_or_of_a_node()
    {
        var files = Directory.EnumerateFiles(Golden.PathOf("src/Engine/Simulator"), "*.cs", SearchOption.AllDirectories);
        Assert.Equal(["KeptWal.cs"], files.Where(file => Movement().IsMatch(File.ReadAllText(file))).Select(Path.GetFileName));
    }

    [Fact]
    public void The_simulator_knows_no_version_by_name()
    {
        var files = Directory.GetFiles(Golden.PathOf("src/Engine/Simulator"), "*.cs", SearchOption.AllDirectories);
        Assert.NotEmpty(files);
        Assert.All(files, file => Assert.DoesNotMatch(VersionName(), Comment().Replace(File.ReadAllText(file), "")));
    }

    [Theory]
    [InlineData("var x = Math.Pow(2, y);", "Math.Pow")]
    [InlineData("var x = System.Math.Log(y);", "Math.Log")]
    [InlineData("var x = double.Exp(y);", "double.Exp")]
    [InlineData("var x = MathF.Sqrt(y);", "MathF")]
    [InlineData("var x = Math.FusedMultiplyAdd(a, b, c);", "Math.FusedMultiplyAdd")]
    [InlineData("var random = new Random(7);", "Random")]
    [InlineData("var t = Stopwatch.GetTimestamp();", "Stopwatch")]
    [InlineData("var t = DateTime.UtcNow;", "DateTime")]
    [InlineData("float x = 1;", "float")]
    [InlineData("var width = Vector<double>.Count;", "Vector<")]
    [InlineData("if (Vector256.IsHardwareAccelerated)", "IsHardwareAccelerated")]
    [InlineData("var x = Fma.MultiplyAdd(a, b, c);", "Fma.MultiplyAdd")]
    [InlineData("using static System.Math;", "using static System.Math;")]
    [InlineData("using System.Threading;", "using System.Threading;")]
    public void The_scan_finds_nondeterministic_calls(string line, string offence) => Assert.Equal([offence], Offences(line));

    [Fact]
    public void The_scan_ignores_comments() => Assert.Empty(Offences("var x = Math.Floor(y); // Math.Pow(2, y), Random"));

    private static IEnumerable<string> Offences(string source)
    {
        var code = Comment().Replace(source, "");
        return Call().Matches(code).Where(match => !IsExact(match)).Select(match => match.Value)
            .Concat(Using().Matches(code).Where(match => !_namespaces.Contains(match.Groups[1].Value)).Select(match => match.Value));
    }

    private static bool IsExact(Match match) => match.Groups["type"].Value switch
    {
        "Math" => _math.Contains(match.Groups["member"].Value),
        "double" => _double.Contains(match.Groups["member"].Value),
        _ => false,
    };

    [GeneratedRegex(@"\.(Position|HeadMotion)(\.\w+)?( [-+]?= |\.ChangeRate)")]
    private static partial Regex Movement();

    [GeneratedRegex(@"\b(ProtocolV\d\w*|AmendedRules)\b")]
    private static partial Regex VersionName();

    [GeneratedRegex("//[^\n]*")]
    private static partial Regex Comment();

    [GeneratedRegex(
        @"\b(?<type>Math|double)\.(?<member>\w+)|\b(MathF|Complex|Half|float|Random|RandomNumberGenerator|Guid|HashCode|"
        + @"Stopwatch|DateTime|DateTimeOffset|TimeProvider|TimeSpan|Environment|Thread|Task|Parallel|IsHardwareAccelerated)\b|"
        + @"\bVector<|\b(Sse\d*|Avx\w*|Fma)\.(?!IsSupported|MinScalar|MaxScalar)\w+")]
    private static partial Regex Call();

    [GeneratedRegex(@"(?m)^using ([^;=]+);")]
    private static partial Regex Using();
}
