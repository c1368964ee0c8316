using System.Diagnostics;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;
using WalSweep.Tests.Sweep.Scenarios;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>A test that creates its own device in a temporary folder, so that it never touches the machine's devices.</summary>
public sealed class DeviceFactAttribute : FactAttribute
{
    private static readonly Lazy<string?> _reason = new(Reason);

    public DeviceFactAttribute() => Skip = _reason.Value;

    /// <summary>Creates a null device.</summary>
    internal static bool TryMake(string path) =>
        !OperatingSystem.IsWindows() && Environment.IsPrivilegedProcess && ReplaceableFileTests.Call("mknod", path, "c", "1", "3") == 0;

    private static string? Reason()
    {
        using var folder = new TemporaryFolder();
        return TryMake(folder["device"]) ? null : "mknod makes no device here: that needs a POSIX system and root";
    }
}

/// <summary>An atomic write replaces only regular files.</summary>
public sealed class ReplaceableFileTests
{
    private static readonly string _script = Golden.PathOf(Scripts.PathOf("jitter_only"));

    [Fact]
    public void Regular_files_are_replaced_whether_empty_or_not()
    {
        using var folder = new TemporaryFolder();
        foreach (string before in (string[])["", "old"])
        {
            File.WriteAllText(folder["a.svg"], before);
            Assert.Equal((ExitCode.Done, $"wrote {folder["a.svg"]}\n"), Draw(folder["a.svg"]));
            Assert.StartsWith("<svg", File.ReadAllText(folder["a.svg"]), StringComparison.Ordinal);
        }
    }

    [DeviceFact]
    public void A_device_is_never_replaced()
    {
        using var folder = new TemporaryFolder();
        Assert.True(DeviceFactAttribute.TryMake(folder["device"]));
        Refused(folder["device"], "a device");
        Assert.Equal(0, Call("test", "-c", folder["device"]));
        Assert.True(DeviceFactAttribute.TryMake(folder["compare.csv"]));
        var (exitCode, output, errors) = TestCli.Run("compare", _script, "--out", folder.Path);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        MessageAssert.Fits($"{folder["compare.csv"]}: …a device\n", errors);
        Assert.Equal(0, Call("test", "-c", folder["compare.csv"]));
        Assert.False(File.Exists(folder["compare.md"]));
    }

    [PosixFact]
    public void A_pipe_is_neither_replaced_nor_opened()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(0, Call("mkfifo", folder["pipe"]));
        Refused(folder["pipe"], "a pipe");
        Assert.Equal(0, Call("test", "-p", folder["pipe"]));

        // The same holds for a pipe with the temporary file's name.
        Assert.Equal(0, Call("mkfifo", folder[".a.svg.tmp"]));
        Assert.Throws<StorageException>(() => AtomicFile.Write(folder["a.svg"], "x"u8));
    }

    [PosixFact]
    public void A_symbolic_link_is_never_replaced_whatever_its_target()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["file"], "old");
        foreach (string target in (string[])["file", "nowhere", "."])
        {
            File.CreateSymbolicLink(folder["link"], folder[target]);
            Refused(folder["link"], $"a link to \"{folder[target]}\"");
            Assert.Equal(folder[target], new FileInfo(folder["link"]).LinkTarget);
            File.Delete(folder["link"]);
        }

        Assert.Equal("old", File.ReadAllText(folder["file"]));
    }

    /// <summary>The first check only saves work. This one, just before the rename, is the real guard.</summary>
    [PosixFact]
    public void A_pipe_that_appears_during_the_write_is_not_replaced()
    {
        using var folder = new TemporaryFolder();
        using (var file = AtomicFile.Create(folder["a"]))
        {
            file.Content.Write("new"u8);
            file.Flush();
            Assert.Equal(0, Call("mkfifo", folder["a"]));
            Assert.Contains("found a pipe", Assert.Throws<StorageException>(file.Publish).Message, StringComparison.Ordinal);
        }

        Assert.Equal([folder["a"]], Directory.GetFiles(folder.Path));
        Assert.Equal(0, Call("test", "-p", folder["a"]));
    }

    [Fact]
    [Heavy]
    public void Files_of_a_results_folder_are_never_overwritten_by_other_output()
    {
        using var folder = new TemporaryFolder();
        string results = folder["out"];
        Assert.Equal(ExitCode.Done, TestCli.Run("run", ConfigFiles.Stormy(folder, 100), "--out", results, "--no-report").ExitCode);
        var before = TemporaryFolder.HashesOf(results);
        var layout = new ResultsLayout(results);
        foreach (string path in (string[])
        [
            layout.RowsPath(0), layout.RowsPath(7), layout.ReceiptPath(0), layout.ManifestPath, layout.ConfigLockPath,
            Path.Combine(layout.RunsFolder, "x.svg"),
        ])
        {
            Refused(path, $"results in {results}");
        }

        Assert.Equal(ExitCode.Usage, TestCli.Run("compare", _script, "--out", layout.RowsFolder).ExitCode);
        var after = TemporaryFolder.HashesOf(results);
        Assert.Equal(before.Keys, after.Keys);
        Assert.All(before, file => Assert.Equal(file.Value, after[file.Key]));

        // A picture in the report folder is not part of the results.
        Assert.Equal(ExitCode.Done, Draw(Path.Combine(layout.ReportFolder, "a.svg")).ExitCode);
        if (!OperatingSystem.IsWindows())
        {
            Directory.CreateSymbolicLink(folder["rows"], layout.RowsFolder);
            Refused(Path.Combine(folder["rows"], "part-00000.parquet"), $"results in {results}");
        }
    }

    internal static int Call(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        process.WaitForExit();
        return process.ExitCode;
    }

    private static (int ExitCode, string Errors) Draw(string path)
    {
        var (exitCode, _, errors) = TestCli.Run("replay", _script, "--protocol", "v2", "--svg", path);
        return (exitCode, errors);
    }

    /// <summary>Nothing is replayed, and the message says what was found.</summary>
    private static void Refused(string path, string found)
    {
        var (exitCode, output, errors) = TestCli.Run("replay", _script, "--protocol", "v2", "--svg", path);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        MessageAssert.Fits($"{path}: …{found}\n", errors);
    }
}
