using Microsoft.Playwright;
using WalSweep.Tests.Analysis.Pages;
using WalSweep.Tests.Sweep.Running;
using Browser = WalSweep.Tests.Analysis.Pages.Browser;

namespace WalSweep.Tests.Questions.Alternatives;

/// <summary>The page of a comparison, in Chromium.</summary>
[Heavy]
public sealed class ComparisonPageTests(Browser browser) : IClassFixture<Browser>
{
    [BrowserFact]
    public async Task On_a_phone_words_stay_whole_and_the_picture_has_its_own_layout()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(
            ExitCode.Done, "run", "my-cluster", "--count", "300", "--compare", "durability=sync_all,sync_quorum", "--out", folder.Path);
        await using var opened = await browser.OpenAsync(folder["comparison/index.html"]);
        await opened.Page.SetViewportSizeAsync(390, 720);
        await opened.Page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });

        Assert.Empty(await PageLayout.FaultsAsync(opened));
        Assert.InRange(await opened.Page.Locator("img:visible").EvaluateAsync<double>("image => image.width / image.naturalWidth"), 0.8, 1);
    }
}
