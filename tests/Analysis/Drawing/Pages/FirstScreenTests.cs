using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>What a reviewer with three minutes gets from the shipped sweeps, in a window of 1280 × 800.</summary>
[Heavy]
public sealed partial class FirstScreenTests(Browser browser) : IClassFixture<Browser>
{
    private const int _screenPx = 800;

    [BrowserFact]
    public Task The_overnight_page_answers_on_its_first_screen_and_is_short() => CheckAsync("overnight", 100_000, 4_000, boundaries: 5);

    [BrowserFact]
    public Task The_quickstart_page_answers_on_its_first_screen_and_is_short() => CheckAsync("quickstart", 50_000, 3_400, boundaries: 1);

    [GeneratedRegex(@"(?:\(|interval )([^()<>""]+) – \1[)""]")]
    private static partial Regex EqualEnds();

    private async Task CheckAsync(string name, int count, int mostPx, int boundaries)
    {
        using var folder = new TemporaryFolder();
        using var terminal = new StringWriter();
        Assert.Equal(
            ExitCode.Done,
            CommandLine.Run(
                ["run", "--no-slides", Golden.PathOf($"configs/{name}.json"), "--count", $"{count}", "--out", folder["out"]],
                new Streams(terminal, terminal, false, false, 300, true)));
        var path = Path.Combine(folder["out"], "report", "index.html");
        Assert.DoesNotMatch(EqualEnds(), await File.ReadAllTextAsync(path));
        await using var opened = await browser.OpenAsync(path);
        var page = opened.Page;
        await page.SetViewportSizeAsync(1280, _screenPx);

        // These follow each other on the screen, except that the table and its remarks are beside the picture.
        var bottomPx = 0f;
        string[] parts = ["header .title", "h1", ".cautions", ".opening .wide:visible", ".opening table", ".opening .remarks"];
        foreach (var part in parts)
        {
            var box = (await page.Locator(part).BoundingBoxAsync())!;
            Assert.True(box.Y >= bottomPx - 1 && box.Y + box.Height <= _screenPx, $"{part} spans {box.Y} to {box.Y + box.Height} px");
            bottomPx = part == ".opening .wide:visible" ? bottomPx : box.Y + box.Height;
        }

        var answer = await page.InnerTextAsync("h1");
        Assert.Equal(ConfigReader.Load(Golden.PathOf($"configs/{name}.json")).Title, await page.InnerTextAsync("header .title"));
        Assert.Matches(
            @"^Build V[\d.]+: it loses acknowledged writes less often than V1\.5 .*under sync_quorum\)?\. It also .+\)\.$", answer);
        Assert.Contains("keeps more WAL", await page.InnerTextAsync(".cautions"), StringComparison.Ordinal);
        var claim = await page.Locator(".opening .wide .title").First.TextContentAsync();
        Assert.StartsWith("In 3 steps, V1.5 loses ", claim, StringComparison.Ordinal);
        Assert.InRange(await page.Locator(".opening tbody tr").CountAsync(), 3, 6);

        // The terminal tells the same story in the same order, and says each thing once.
        string[] story = ["Is it safe?", "Where does catch-up end?", "What should we build, and what does it cost?"];
        Assert.Equal(story, await page.Locator("section>h2").AllInnerTextsAsync());
        var printed = Plain(terminal.ToString());
        MessageAssert.InOrder(printed, [.. story, Plain(answer)]);
        var rows = await page.Locator("#build tbody th").AllInnerTextsAsync();
        Assert.Equal(
            [
                "caught up", "rebuilt", "· by accident", "not recovered", "recovery time, median", "writes blocked, mean",
                "most WAL kept, mean", "acknowledged writes lost if the primary fails too (sync_quorum)",
                "· discarded writes come back (sync_quorum)", "· time without writes, mean",
            ],
            rows.Where(row => row != "recovery time, p99" && !row.StartsWith("recovers clearly later", StringComparison.Ordinal)));
        Assert.All(rows, text => Assert.Single(Regex.Matches(printed, $"\n{Regex.Escape(Plain(text))}  ")));
        Assert.Equal(2, printed.Split(Plain(answer)).Length);
        Assert.Equal(2, (await page.InnerTextAsync("body")).Split("faster control plane").Length);
        Assert.InRange(await page.Locator(".verdict").CountAsync(), boundaries, 5);

        Assert.InRange(await page.EvaluateAsync<int>("() => document.documentElement.scrollHeight"), _screenPx, mostPx);
        Assert.InRange(
            await page.EvaluateAsync<double>(
                "() => Math.min(...[...document.querySelectorAll('p, td, li, figcaption')]"
                + ".map(text => parseFloat(getComputedStyle(text).fontSize)))"),
            14, 20);

        Assert.False(await page.Locator("#costs table").IsVisibleAsync());
        await page.Locator("nav a[href='#costs']").ClickAsync();
        Assert.True(await page.Locator("#costs table").IsVisibleAsync());
    }

    private static string Plain(string text) => text.Replace('\u00a0', ' ');
}
