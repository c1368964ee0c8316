using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Slides;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>What a reviewer with three minutes gets from the shipped sweeps, in a window of 1280 × 800.</summary>
[Heavy]
public sealed partial class FirstScreenTests(Browser browser) : IClassFixture<Browser>
{
    private const int _screenPx = 800, _leastGapPx = 24;

    [BrowserFact]
    [Nightly]
    public Task The_boundaries_page_opens_with_the_answer_and_follows_the_deck() => CheckAsync("boundaries", 20_000);

    [BrowserFact]
    public Task The_regions_page_opens_with_the_answer_and_follows_the_deck() => CheckAsync("regions", 20_000);

    [BrowserFact]
    public async Task A_long_key_stays_within_its_column_in_a_comparison()
    {
        using var folder = new TemporaryFolder();
        string[] question = ["--compare", "wal_capacity_bytes=99GiB,200GiB", "--compare", "replicas=1,2"];
        TestCli.Expect(ExitCode.Done, ["run", "my-cluster", .. question, "--count", "100", "--no-slides", "--out", folder["out"]]);
        await using var opened = await browser.OpenAsync(folder["out/comparison/index.html"]);
        await opened.Page.SetViewportSizeAsync(1280, _screenPx);
        const string Overflowing = "all => all.filter(one => one.scrollWidth > one.clientWidth).map(one => one.textContent)";
        Assert.Empty(await opened.Page.Locator("thead th").EvaluateAllAsync<string[]>(Overflowing));
    }

    [GeneratedRegex(@"(?:\(|interval )([^()<>""]+) – \1[)""]")]
    private static partial Regex EqualEnds();

    [GeneratedRegex("^(?!If ).* can (lose acknowledged|bring discarded|have two primaries|be left without)| writes never resume in ")]
    private static partial Regex RowOnSafety();

    private async Task CheckAsync(string name, int count)
    {
        using var folder = new TemporaryFolder();
        using var terminal = new StringWriter();
        Assert.Equal(
            ExitCode.Done,
            CommandLine.Run(
                ["run", Golden.PathOf($"configs/{name}.json"), "--count", $"{count}", "--out", folder["out"]],
                new Streams(terminal, terminal, false, false, 120, true)));
        var path = Path.Combine(folder["out"], "report", "index.html");
        Assert.DoesNotMatch(EqualEnds(), await File.ReadAllTextAsync(path));
        await using var opened = await browser.OpenAsync(path);
        var page = opened.Page;
        await page.SetViewportSizeAsync(1280, _screenPx);

        await CheckOpeningAsync(opened);

        // The page, the terminal and verdict.json give the same answer.
        var verdict = JsonNode.Parse(await File.ReadAllTextAsync(folder["out/report/verdict.json"]))!;

        var sentences = ((string)verdict["answer"]!).TrimEnd('.').Split(". ");
        var remarks = verdict["remarks"]!.AsArray().GetValues<string>().Where(remark => !RowOnSafety().IsMatch(remark)).ToList();
        var opening = await page.InnerTextAsync("header") + " " + await page.InnerTextAsync(".opening");
        MessageAssert.InOrder(opening, sentences);
        MessageAssert.Names(opening, [.. remarks]);
        var printed = Plain(terminal.ToString());
        string[] advice = [.. verdict["recommendations"]!.AsArray().GetValues<string>()];
        var safety = remarks.Single(remark => remark.StartsWith("If the primary fails", StringComparison.Ordinal));
        MessageAssert.Names(ReviewTests.Packed(printed), [.. sentences.Append(safety).Select(ReviewTests.Packed)]);
        MessageAssert.InOrder(await page.InnerTextAsync(".opening"), "What decides this?", advice[0], advice[1]);
        MessageAssert.Names(advice[1], "The step after V2 as advised: V2 recommended");

        // Each version has the same numbers in both.
        var rows = await page.Locator($"#{DecidingSection.Id} tbody tr").AllInnerTextsAsync();
        foreach (var version in (string[])["V1", "V1.5", "V2", "V2 recommended"])
        {
            var row = ReviewTests.Packed(rows.Single(row => row.Split('\t')[0].Trim() == version));
            MessageAssert.Names(ReviewTests.Packed(printed), row);
        }

        var command = printed.Split("To try the advice: ")[1].Split('\n')[0];
        MessageAssert.InOrder(command, "walsweep run", "--set retention_bytes=");
        MessageAssert.InOrder(await page.Locator(".recommendation").First.InnerTextAsync(), "retention_bytes=", "walsweep run");
        Assert.Equal(2, (await page.TextContentAsync("main"))!.Split("faster control plane").Length);

        Assert.InRange(
            await page.EvaluateAsync<double>(
                "() => Math.min(...[...document.querySelectorAll('p, td, li, figcaption')]"
                + ".map(text => parseFloat(getComputedStyle(text).fontSize)))"),
            14, 20);

        var links = await page.Locator("main a").EvaluateAllAsync<string[]>("all => all.map(one => one.getAttribute('href'))");
        var files = Directory.GetFiles(folder["out/report"]).Select(path => Path.GetFileName(path)).ToList();
        Assert.Empty(files.Where(file => Path.GetExtension(file) is ".csv" or ".svg").Except(links));
        Assert.All(links.Where(link => link[0] != '#'), link => Assert.True(File.Exists(folder[$"out/report/{link}"]), link));

        await CheckSlidesAsync(opened, folder["out/report"]);
        await opened.UnfoldAsync();
        await CheckNamesOnPhoneAsync(opened);
        await CheckSafetyOnPhoneAsync(opened);
        await CheckUnfoldedAsync(opened);
    }

    /// <summary>The headline, the map, the table, the advice and a slide each take the whole width, with room between.</summary>
    private static async Task CheckOpeningAsync(OpenPage opened)
    {
        var above = (await opened.Page.Locator("h1").BoundingBoxAsync())!;
        var widthPx = above.Width;
        string[] parts = [$"#{RegionSection.Id}", $"#{DecidingSection.Id}", ".recommendation >> nth=0", $"#{QuestionSection.Id}"];
        foreach (var part in parts)
        {
            var box = (await opened.Page.Locator(part).BoundingBoxAsync())!;
            Assert.True(box.Y >= above.Y + above.Height + _leastGapPx, $"{part} starts at {box.Y} px");
            Assert.True(box.Width >= widthPx - 1, $"{part} is {box.Width} px wide");
            above = box;
        }
    }

    /// <summary>The first screen links to every slide, and the open charts are those of the deck.</summary>
    private static async Task CheckSlidesAsync(OpenPage opened, string report)
    {
        var page = opened.Page;
        await page.ClickAsync("header summary");
        var links = await page.Locator("header a:visible").EvaluateAllAsync<string[]>("all => all.map(one => one.getAttribute('href'))");
        Assert.Equal(("review.pdf", "slide-setup.png"), (links[0], links[^1]));
        Assert.Equal(Directory.GetFiles(report, "slide-*.png").Select(Path.GetFileName).ToHashSet(), [.. links[1..]]);
        await page.ClickAsync("header summary");

        var slides = ReviewTests.PagesOf(await File.ReadAllBytesAsync(Path.Combine(report, "review.pdf")));
        var titles = await page.Locator($"section.slide:not(#{OutcomeSection.Id}, #{LimitSection.Id})>h2:visible").AllInnerTextsAsync();
        Assert.Equal(slides.Count, titles.Count);

        // The page starts with the map, wherever the deck has it.
        var beforeMap = Array.IndexOf(links, "slide-regions.png") - 1;
        titles = [.. titles.Skip(1).Take(beforeMap), titles[0], .. titles.Skip(1 + beforeMap)];
        Assert.All(slides.Zip(titles), pair => Assert.StartsWith(ReviewTests.Packed(pair.Second), pair.First, StringComparison.Ordinal));
    }

    /// <summary>No figure is shown twice, each command can be copied, and the rare failures fit a phone.</summary>
    private static async Task CheckUnfoldedAsync(OpenPage opened)
    {
        var page = opened.Page;
        var figures = await page.Locator("svg[id]:visible").EvaluateAllAsync<string[]>("all => all.map(one => one.id)");
        Assert.Equal(figures.Distinct(), figures);
        var commands = await page.Locator($"#{DecidingSection.Id} code").CountAsync();
        Assert.InRange(commands, 1, await page.Locator($"#{DecidingSection.Id} button:visible").CountAsync());
        const string Cut =
            "all => all.filter(one => one.getBoundingClientRect().right > innerWidth || one.scrollWidth > one.clientWidth + 1)";
        Assert.Equal(0, await page.Locator($"#{RareSection.Id} tbody :is(th, td):visible").EvaluateAllAsync<int>($"{Cut}.length"));
    }

    /// <summary>No name or number of the table of measures breaks inside a word, and each name stands above its numbers.</summary>
    private static async Task CheckNamesOnPhoneAsync(OpenPage opened)
    {
        const int PhonePx = 360;
        const string BrokenWords = """
            all => all.flatMap(cell => [...cell.textContent.matchAll(/[^ ]+/g)].filter(word => {
              const range = new Range();
              range.setStart(cell.firstChild, word.index);
              range.setEnd(cell.firstChild, word.index + word[0].length);
              return range.getClientRects().length > 1;
            }).map(word => word[0]))
            """;
        const string RightEdges = "all => all.map(cell => Math.round(cell.getBoundingClientRect().right))";
        await opened.Page.SetViewportSizeAsync(PhonePx, _screenPx);
        var names = opened.Page.Locator("#measures thead th");
        Assert.Empty(await opened.Page.Locator("#measures .number").EvaluateAllAsync<string[]>(BrokenWords));

        var numbers = opened.Page.Locator("#measures tbody tr:last-child td");
        var edgesPx = await names.EvaluateAllAsync<int[]>(RightEdges);
        Assert.Equal(edgesPx, await numbers.EvaluateAllAsync<int[]>(RightEdges));
        Assert.Equal(edgesPx.Order(), edgesPx);
    }

    /// <summary>Each failure is within the window, beside the name of its promise.</summary>
    private static async Task CheckSafetyOnPhoneAsync(OpenPage opened)
    {
        const int PhonePx = 400;
        await opened.Page.SetViewportSizeAsync(PhonePx, _screenPx);
        var promises = await opened.Page.Locator("#promises thead th").AllTextContentsAsync();
        var failures = await opened.Page.Locator("#promises td.broken").AllAsync();
        Assert.NotEmpty(failures);
        foreach (var failure in failures)
        {
            var box = (await failure.BoundingBoxAsync())!;
            Assert.InRange(box.X, 0, PhonePx - box.Width);
            var promise = promises[await failure.EvaluateAsync<int>("cell => cell.cellIndex")];
            Assert.Equal($"\"{promise}\"", await failure.EvaluateAsync<string>("cell => getComputedStyle(cell, '::before').content"));
        }
    }

    private static string Plain(string text) => text.Replace('\u00a0', ' ');
}
