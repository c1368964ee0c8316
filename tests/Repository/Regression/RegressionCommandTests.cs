using System.Diagnostics;
using WalSweep.Benchmarks.Regression;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository.Regression;

/// <summary>Invalid input is rejected with a reason, before anything is built.</summary>
public sealed class RegressionCommandTests
{
    [Theory]
    [InlineData(new string[0], "OLD")]
    [InlineData(new[] { "main", "--pairs", "7" }, "--pairs", " 8 ", " 1000,", "\"7\"")]
    [InlineData(new[] { "main", "--pairs", "8.5" }, "--pairs", " 8 ", " 1000,", "\"8.5\"")]
    [InlineData(new[] { "main", "--scenarios", "999" }, "--scenarios", " 1000 ", " 1000000000,", "\"999\"")]
    [InlineData(new[] { "main", "--tolerance", "NaN" }, "--tolerance", " 0 ", " 1,", "\"NaN\"")]
    [InlineData(new[] { "main", "--tolerance", "1%" }, "--tolerance", " 0 ", " 1,", "\"1%\"")]
    [InlineData(new[] { "main", "main", "third" }, "\"third\"")]
    public void An_invalid_command_line_is_rejected_and_the_error_names_the_argument(string[] arguments, params string[] facts) =>
        AssertRefused(facts, Path.GetTempPath(), arguments);

    [Fact]
    public void A_folder_outside_a_git_repository_is_rejected()
    {
        using var folder = new TemporaryFolder();
        AssertRefused(["git repository"], folder.Path, "main");
    }

    [Fact]
    public void A_repository_other_than_WalSweep_is_rejected()
    {
        using var folder = new TemporaryFolder();
        Git(folder.Path, "init", "--quiet");
        AssertRefused(["benchmarks/Regression/sweep.json"], folder.Path, "main");
    }

    [Theory]
    [InlineData("nonsense")]
    [InlineData("HEAD:src")]
    public void An_unknown_revision_is_rejected_and_named(string revision)
    {
        using var folder = CreateRepository();
        AssertRefused(["revision", $"\"{revision}\""], folder.Path, revision);
    }

    [Fact]
    public void A_folder_without_dotnet_is_rejected_and_named()
    {
        using var folder = CreateRepository();
        AssertRefused(["--dotnet", folder["benchmarks/dotnet"]], folder.Path, "HEAD", "--dotnet", folder["benchmarks"]);
    }

    [Theory]
    [InlineData("HEAD")]
    [InlineData("HEAD", "--full")]
    public void A_revision_whose_SDK_is_missing_is_not_built_with_another(params string[] arguments)
    {
        using var folder = CreateRepository();
        File.WriteAllText(folder["global.json"], """{ /* long gone */ "sdk": { "version": "4.0.100", "rollForward": "latestFeature" } }""");
        Git(folder.Path, "add", ".");
        Git(folder.Path, "-c", "user.name=t", "-c", "user.email=t@example.com", "commit", "--quiet", "--no-gpg-sign", "-m", "Begin");
        AssertRefused(["(Begin) needs the .NET SDK 4.0.100", "Nothing was compared", "--dotnet"], folder.Path, arguments);
    }

    [Fact]
    public void The_benchmark_sweep_is_a_valid_config_for_the_three_generations()
    {
        var config = ConfigReader.Load(Golden.PathOf("benchmarks/Regression/sweep.json"));
        Assert.Equal(ProtocolVersion.Generations, config.Protocols);
    }

    private static TemporaryFolder CreateRepository()
    {
        var folder = new TemporaryFolder();
        Git(folder.Path, "init", "--quiet");
        Directory.CreateDirectory(folder["benchmarks/Regression"]);
        File.Copy(Golden.PathOf("benchmarks/Regression/sweep.json"), folder["benchmarks/Regression/sweep.json"]);
        return folder;
    }

    private static void AssertRefused(string[] facts, string folder, params string[] arguments)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        var exitCode = RegressionCommand.Run(arguments, new Streams(output, errors, false, false, 80, true), folder);
        Assert.True(exitCode == ExitCode.Usage, $"{exitCode}: {errors}");
        MessageAssert.Names(errors.ToString(), facts);
        Assert.Empty(output.ToString());
    }

    private static void Git(string folder, params string[] arguments)
    {
        using var git = Process.Start(new ProcessStartInfo("git", arguments) { WorkingDirectory = folder })!;
        git.WaitForExit();
        Assert.Equal(0, git.ExitCode);
    }
}
