using Microsoft.Playwright;
using WalSweep.Tests.Analysis.Pages;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using Browser = WalSweep.Tests.Analysis.Pages.Browser;

namespace WalSweep.Tests.Analysis.Charts;

/// <summary>The map of right and wrong choices in a report.</summary>
[Heavy]
public sealed class RightChoicePageTests(Browser browser) : IClassFixture<Browser>
{
    /// <summary>With WALSWEEP_MAPS set to a folder, screenshots are saved there.</summary>
    [BrowserFact]
    public async Task Pointing_at_a_region_gives_the_times_of_its_table_on_a_desktop_and_a_dark_phone()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, "run", "regions", "--count", "2000", "--out", folder.Path, "--no-slides");
        var table = StoredRows.OfCsv(await File.ReadAllTextAsync(folder["report/right-choice.csv"]));
        var ofV2 = table.FindAll(row => (row["up"], row["protocol"]) == ("write_rate", "v2"));
        var cell = ofV2[(6 * 16) + 10];
        Assert.Equal(("rebuilds_too_soon", "1073741824"), (cell["region"], cell["retention_bytes"]));
        string Time(string column) => NumberText.Duration(cell.Number(column));

        await using var opened = await browser.OpenAsync(folder["report/index.html"]);
        var page = opened.Page;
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
                (await opened.CardAsync())!, "V2, keeps", "rebuilds too soon", Time("recovery_s"), "forced replay", Time("replay_s"),
                "forced copy", Time("copy_s"));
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
