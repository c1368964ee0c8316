using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>--open</c>, without a browser.</summary>
public sealed class OpenReportTests
{
    [Fact]
    [Heavy]
    public void The_open_option_opens_the_report_after_it_is_written()
    {
        using var folder = new TemporaryFolder();
        string page = Path.Combine(folder["out"], "report", "index.html");
        List<string> opened = [];
        bool Open(string path)
        {
            Assert.True(File.Exists(path));
            opened.Add(path);
            return opened.Count < 3;
        }

        Assert.Equal((ExitCode.Done, false), RunWithBrowser(Open, "run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"]));
        Assert.Empty(opened);
        Assert.Equal((ExitCode.Done, false),
            RunWithBrowser(Open, "run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--open"));
        Assert.Equal((ExitCode.Done, false), RunWithBrowser(Open, "report", folder["out"], "--open"));
        Assert.Equal((ExitCode.Done, true), RunWithBrowser(Open, "report", folder["out"], "--open"));
        Assert.Equal([page, page, page], opened);
    }

    [Fact]
    public void The_browser_command_fits_the_system_and_needs_a_desktop()
    {
        const string Page = "/a b/index.html";
        Assert.Null(Browser.CommandFor(Page, isWindows: false, isMacOS: false, _ => null));
        Assert.Null(Browser.CommandFor(Page, isWindows: false, isMacOS: false, _ => ""));
        foreach (string display in (string[])["DISPLAY", "WAYLAND_DISPLAY"])
        {
            Assert.Equal(["xdg-open", Page],
                Browser.CommandFor(Page, isWindows: false, isMacOS: false, name => name == display ? ":0" : null)!.ArgumentList.Skip(2));
        }

        Assert.Equal(["open", Page], Browser.CommandFor(Page, isWindows: false, isMacOS: true, _ => null)!.ArgumentList.Skip(2));
        Assert.Equal((Page, true), Browser.CommandFor(Page, isWindows: true, isMacOS: false, _ => null) is { } windows
            ? (windows.FileName, windows.UseShellExecute)
            : default);
    }

    [Theory]
    [InlineData("--open: …report…", "run", "c.json", "--no-report", "--open")]
    [InlineData("--open: …whole report…", "report", "results/x", "--figure", "regions", "--open")]
    public void The_open_option_is_refused_if_no_page_is_written(string message, params string[] arguments) =>
        MessageAssert.Fits(message, TestCli.Expect(ExitCode.Usage, arguments).Errors.Split('\n')[0]);

    /// <returns>The exit code, and whether it says that there is no desktop.</returns>
    private static (int ExitCode, bool IsWithoutDesktop) RunWithBrowser(Func<string, bool> open, params string[] arguments)
    {
        var (exitCode, _, errors) = TestCli.RunWith(streams => streams with { OpenPage = open }, [.. arguments, "--no-slides"]);
        return (exitCode, errors.Contains("no desktop", StringComparison.Ordinal));
    }
}
