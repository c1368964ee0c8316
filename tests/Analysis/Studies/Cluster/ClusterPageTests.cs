using WalSweep.Tests.Analysis.Pages;
using WalSweep.Tests.Sweep.Running;
using Browser = WalSweep.Tests.Analysis.Pages.Browser;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The map of one cluster in a report: its options and its pointer.</summary>
public sealed class ClusterPageTests : IClassFixture<Browser>, IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Browser _browser;

    public ClusterPageTests(Browser browser)
    {
        _browser = browser;
        TestCli.Expect(ExitCode.Done, "run", "fleet", "--count", "100", "--out", _folder.Path, "--no-report");
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Heavy]
    public void Report_redraws_it_for_other_axes_and_leaves_the_sweep_alone()
    {
        var locked = File.ReadAllBytes(_folder["config.lock.json"]);
        TestCli.Expect(ExitCode.Done, "report", _folder.Path, "--no-slides", "--up", "volume_bytes", "--at", "write_rate=8192/s");
        Assert.Equal(locked, File.ReadAllBytes(_folder["config.lock.json"]));
        MessageAssert.InOrder(File.ReadAllText(_folder["report/cluster-map.svg"]), "volume bytes", "writes 32 MiB/s");
    }

    [Theory]
    [Heavy]
    [InlineData("--up volume", "volume_bytes")]
    [InlineData("--up outage --across outage", "both axes")]
    [InlineData("--up max_catchup_time", "no valid range")]
    [InlineData("--at burst_probability=0.5", "0 or 1")]
    [InlineData("--at write_rate=fast", "write_rate")]
    [InlineData("--at wal_capacity_bytes=1MiB", "checkpoint_window")]
    public void An_impossible_map_is_refused_with_its_reason(string options, string reason)
    {
        MessageAssert.Names(TestCli.Expect(ExitCode.Usage, ["report", _folder.Path, .. options.Split(' ')]).Errors, reason);
        Assert.False(File.Exists(_folder["report/index.html"]));
    }

    [BrowserFact]
    [Nightly]
    public async Task The_card_hides_no_panel_and_its_command_replays_its_times()
    {
        TestCli.Expect(ExitCode.Done, "report", _folder.Path, "--no-slides", "--at", "volume_bytes=100GiB");
        await using var opened = await _browser.OpenAsync(_folder["report/index.html"]);
        var (page, frames) = (opened.Page, opened.Page.Locator(".pointed .panel > .frame:visible"));
        await page.SetViewportSizeAsync(1280, 900);
        await opened.UnfoldAsync();

        await frames.Last.ClickAsync();
        await page.Keyboard.PressAsync("ArrowRight");
        var card = (await page.Locator(".card").BoundingBoxAsync())!;
        foreach (var frame in await frames.AllAsync())
        {
            var box = (await frame.BoundingBoxAsync())!;
            Assert.True(box.Width >= 260 && box.Y + box.Height < card.Y, $"a panel of {box.Width} px ends at {box.Y + box.Height}");
        }

        var options = (await page.InnerTextAsync(".card code")).Split(' ')[3..];
        var results = (await page.Locator(".card > b").AllInnerTextsAsync()).Zip(await page.Locator(".card > span").AllInnerTextsAsync());
        Assert.Equal(8, results.Count());
        Assert.All(results, result => MessageAssert.InOrder(
            TestCli.Expect(ExitCode.Done, ["replay", _folder.Path, .. options, "--protocol", result.First]).Output.Split('\n')[0],
            result.Second[result.Second.IndexOf(" in ", StringComparison.Ordinal)..]));
        await page.Keyboard.PressAsync("Escape");
        Assert.Equal(0, await page.Locator(".card, .point").CountAsync());

        // V1.5 and V1.5 with a lag limit share a panel, which goes only when both are switched off.
        var panels = await frames.CountAsync();
        await page.Locator("input[name=version][value=v1_5]").UncheckAsync();
        Assert.Equal(panels, await frames.CountAsync());
        await page.Locator("input[name=version][value=v1_5_built]").UncheckAsync();
        Assert.Equal(panels - 1, await frames.CountAsync());
    }
}
