using Microsoft.Playwright;
using WalSweep.Tests.Analysis.Pages;
using WalSweep.Tests.Sweep.Running;
using Browser = WalSweep.Tests.Analysis.Pages.Browser;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The map of right and wrong choices in a report.</summary>
[Heavy]
public sealed class RightChoicePageTests(Browser browser) : IClassFixture<Browser>
{
    /// <summary>With WALSWEEP_MAPS set to a folder, screenshots are saved there.</summary>
    [BrowserFact]
    [Nightly]
    public async Task Pointing_at_a_region_gives_the_times_of_its_trials_on_a_desktop_and_a_dark_phone()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, "run", "regions", "--count", "2000", "--out", folder.Path, "--no-slides");
        var config = SweepFolder.ReadLocked(new ResultsLayout(folder.Path))!;
        var map = RightChoice.Of(config, ProtocolVersion.V2, [], new(default))!;
        var cell = map.Rows[0].Panels.Single(panel => map.VersionOf(panel) == ProtocolVersion.V2).Centres[(6 * 16) + 10];

        await using var opened = await browser.OpenAsync(folder["report/index.html"]);
        var page = opened.Page;
        await opened.UnfoldAsync();
        foreach (var (widthPx, scheme) in new[] { (1280, ColorScheme.Light), (1100, ColorScheme.Dark), (360, ColorScheme.Dark) })
        {
            await page.SetViewportSizeAsync(widthPx, 900);
            await page.EmulateMediaAsync(new() { ColorScheme = scheme });
            Assert.Empty(await PageLayout.FaultsAsync(opened));
            var maps = page.Locator("#right-choice .grid:visible");
            Assert.Equal(6, await maps.CountAsync());
            var box = (await maps.Nth(1).BoundingBoxAsync())!;
            await maps.Nth(1).HoverAsync(new() { Position = new() { X = box.Width * 10.5f / 16, Y = box.Height * 0.35f } });
            MessageAssert.InOrder(
                (await opened.CardAsync())!, "V2, keeps", "rebuilds too soon", NumberText.Duration(cell.OwnS),
                "forced replay", NumberText.Duration(cell.ReplayS), "forced copy", NumberText.Duration(cell.CopyS));
            Assert.Equal(widthPx, await page.EvaluateAsync<int>("() => document.documentElement.scrollWidth"));
            if (Environment.GetEnvironmentVariable("WALSWEEP_MAPS") is { } pictures)
            {
                await page.ScreenshotAsync(new() { Path = Path.Combine(pictures, $"page-{widthPx}.png") });
            }

            await page.Keyboard.PressAsync("Escape");
        }

        MessageAssert.Names((await page.TextContentAsync("#right-choice"))!, "(tuned)", "Typical cluster");
    }
}
