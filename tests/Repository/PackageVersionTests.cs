using System.Xml.Linq;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository;

/// <summary>The version that Directory.Build.targets gives a package.</summary>
public sealed class PackageVersionTests
{
    private const string _targets = "Directory.Build.targets";

    /// <summary>What Release 2 packed.</summary>
    private static readonly Version _released = new(0, 1, 261225, 2055);

    /// <summary>On Windows, a .cmd file would read them as variables.</summary>
    [Fact]
    public void No_build_command_contains_a_percent_sign()
    {
        var commands = XDocument.Parse(Golden.Read(_targets)).Descendants("Exec").Select(exec => exec.Attribute("Command")!.Value).ToList();
        Assert.NotEmpty(commands);
        Assert.All(commands, command => Assert.DoesNotContain('%', command));
    }

    [PosixFact]
    [Nightly]
    public void Each_commit_has_its_own_version_and_later_ones_are_higher()
    {
        const long Second = 1_798_300_000;
        using var folder = new TemporaryFolder();
        File.Copy(Golden.PathOf(_targets), folder[_targets]);
        File.WriteAllText(folder["p.proj"], $"""
            <Project>
              <PropertyGroup><Version>0.1.0</Version><PackageVersion>0.1.0</PackageVersion><IsPackable>true</IsPackable></PropertyGroup>
              <Import Project="{_targets}" />
              <Target Name="GetAssemblyVersion" />
            </Project>
            """);
        Assert.Equal(new Version(0, 1, 0), Current());

        Run("git", "init", "--quiet");
        var first = Commit("first", Second);
        var child = Commit("in the same second", Second);
        var sibling = Commit("in its place", Second, "--amend");
        Assert.Equal(new Version(0, 25, 2), Current("-p:PackAsTool=true"));
        Run("git", "checkout", "--quiet", "--orphan", "shorter");
        var later = Commit("later, with a shorter history", Second + 1);

        Assert.NotEqual(child, sibling);
        Version[] ascending = [_released, first, .. new[] { child, sibling }.Order(), later];
        Assert.Equal(ascending, ascending.Distinct().Order());

        // A shallow clone of the next day has fewer commits, but still updates the tool.
        Commit("on the next day", Second + 86_400, "--amend");
        Assert.Equal(new Version(0, 26, 1), Current("-p:PackAsTool=true"));
        Assert.Equal(new Version(0, 26, 1), Property("InformationalVersion"));

        Version Current(params string[] options) => Property("PackageVersion", options);

        Version Property(string name, params string[] options) => Version.Parse(
            Run("dotnet", ["msbuild", "p.proj", "-nodeReuse:false", "-t:GetAssemblyVersion", $"-getProperty:{name}", .. options]));

        Version Commit(string subject, long time, params string[] options)
        {
            Run(
                "env",
                [
                    $"GIT_AUTHOR_DATE={time} +0000", $"GIT_COMMITTER_DATE={time} +0000",
                    "git", "-c", "user.name=A", "-c", "user.email=a@example.org",
                    "commit", "--no-gpg-sign", "--allow-empty", "-m", subject, .. options,
                ]);
            return Current();
        }

        string Run(string program, params string[] arguments)
        {
            var (exitCode, output) = OtherProgram.Run(folder.Path, null, program, arguments);
            Assert.True(exitCode == 0, output);
            return output;
        }
    }
}
