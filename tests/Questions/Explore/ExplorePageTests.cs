using System.Net;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using WalSweep.Tests.Analysis.Pages;
using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using Browser = WalSweep.Tests.Analysis.Pages.Browser;

namespace WalSweep.Tests.Questions.Explore;

/// <summary>The page of <c>walsweep explore</c>, used in Chromium.</summary>
[Heavy]
public sealed class ExplorePageTests(Browser browser) : IClassFixture<Browser>
{
    [BrowserFact]
    public async Task The_maps_follow_a_drag_and_Back_undoes_it()
    {
        using var folder = new TemporaryFolder();
        var stored = File.ReadAllText(StoredFolder.LockOf("release-5/overnight"));
        var withFiveVersions = stored.Replace("\"v2_1\",", "", StringComparison.Ordinal).Replace("\"v2_2\",", "", StringComparison.Ordinal);
        File.WriteAllText(folder[ConfigLock.FileName], withFiveVersions);
        await UseAsync([folder[ConfigLock.FileName], "--set", "count=4000"], (page, _) => DragAndGoBackAsync(page));
    }

    private static async Task DragAndGoBackAsync(IPage page)
    {
        var (numbers, map) = (await NumbersAsync(page), await MapAsync(page));
        Assert.Equal("64 MiB to 16 GiB", await TextAsync(page, ".control small"));
        var slider = (await page.Locator("[type=range]").First.BoundingBoxAsync())!;
        await page.Mouse.MoveAsync(slider.X + (slider.Width / 2), slider.Y + 8);
        await page.Mouse.DownAsync();
        await page.Mouse.MoveAsync(slider.X + (slider.Width / 4), slider.Y + 8, new() { Steps = 8 });
        await SettleAsync(page);
        string dragged = await MapAsync(page);
        Assert.NotEqual(map, dragged);
        await page.Mouse.UpAsync();

        Assert.EndsWith($"#retention_bytes={await page.InputValueAsync("#retention_bytes")}", await AddressAsync(page));
        Assert.Equal("instead of 64 MiB to 16 GiB", await TextAsync(page, ".control small"));
        string[] was = [.. numbers.Select(number => $"(was {number})")];
        Assert.Equal(was, await page.Locator("dd span").AllTextContentsAsync());

        await page.ReloadAsync();
        await SettleAsync(page);
        Assert.Equal(dragged, await MapAsync(page));
        Assert.Equal(was, await page.Locator("dd span").AllTextContentsAsync());

        await page.GoBackAsync();
        await page.WaitForSelectorAsync("main[aria-busy=false][data-shown='']");
        Assert.Equal(numbers, await NumbersAsync(page));
        Assert.Equal((map, ""), (await MapAsync(page), await page.InputValueAsync("#retention_bytes")));

        await page.Locator("canvas").First.ClickAsync();
        await SettleAsync(page);
        Assert.InRange(await page.EvaluateAsync<double>("keep.getBoundingClientRect().bottom"), 1, 900);
        foreach (int width in (int[])[1280, 360])
        {
            await page.SetViewportSizeAsync(width, 900);
            Assert.Equal(width, await page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
        }
    }

    [BrowserFact]
    [Nightly]
    public Task A_click_and_its_address_show_that_versions_timeline_below_its_map() =>
        UseAsync(["bursty", "--set", "count=500"], async (page, _) =>
    {
        const string AreBothInSight = """
            () => {
              const [heading, image] = [maps.children[1]?.firstElementChild, timelines.firstElementChild];
              const isOnTop = (part, downPx) =>
                document.elementFromPoint(part.getBoundingClientRect().x + 5, part.getBoundingClientRect().y + downPx) === part;
              return image?.src.endsWith("protocol=v1_5") && scrollY > 0 && isOnTop(heading, 5) && isOnTop(image, 40);
            }
            """;
        foreach (var (width, height) in ((int, int)[])[(1280, 650), (390, 844)])
        {
            await page.SetViewportSizeAsync(width, height);
            await page.Locator("canvas").Nth(1).ClickAsync();
            await page.WaitForFunctionAsync(AreBothInSight);

            var shared = await AddressAsync(page);
            await page.GotoAsync("about:blank");
            await page.GotoAsync(shared);
            await page.WaitForFunctionAsync(AreBothInSight);
        }
    });

    [BrowserFact]
    public Task On_a_short_phone_the_clicked_timeline_is_in_sight() => UseAsync(["bursty", "--set", "count=500"], async (page, _) =>
    {
        await page.SetViewportSizeAsync(390, 720);
        await page.Locator("canvas").Nth(1).ClickAsync();
        await page.WaitForFunctionAsync("""
            () => {
              const image = timelines.firstElementChild, box = image?.getBoundingClientRect();
              return box && [5, 170].every(downPx => document.elementFromPoint(box.x + 5, box.y + downPx) === image);
            }
            """);
    });

    [BrowserFact]
    public Task The_mark_keeps_its_values_when_the_axes_change() => UseAsync(["bursty", "--set", "count=500"], async (page, _) =>
    {
        async Task<string[]> PointAsync() =>
            [.. Regex.Matches(await TextAsync(page, "#replay"), @"--at \S+").Select(at => at.Value).Order(StringComparer.Ordinal)];
        await page.Locator("canvas").First.ClickAsync(new() { Position = new() { X = 80, Y = 40 } });
        await SettleAsync(page);
        var point = await PointAsync();
        await page.SelectOptionAsync("#x", "write_rate");
        await SettleAsync(page);
        Assert.StartsWith("With write rate", await TextAsync(page, "#sentence"), StringComparison.Ordinal);
        Assert.Equal(point, await PointAsync());
    });

    [BrowserFact]
    public Task A_page_whose_server_has_stopped_says_how_to_get_its_view_back() =>
        UseAsync(["bursty", "--set", "count=500"], async (page, server) =>
    {
        server.Process.Signal("TERM");
        server.Process.WaitForExit();
        await TypeAsync(page, "retention_bytes", "1GiB");
        MessageAssert.InOrder(await TextAsync(page, "#message"), "has stopped", "view back", "#retention_bytes=1GiB");
    });

    [BrowserFact]
    public Task An_invalid_value_shows_the_config_error_and_keeps_the_picture() =>
        UseAsync(["bursty", "--set", "count=2000"], async (page, _) =>
    {
        var (map, own) = (await MapAsync(page), await page.InputValueAsync("#wal_capacity_bytes"));
        await TypeAsync(page, "wal_capacity_bytes", "1MiB");
        string message = Assert.Throws<ConfigException>(() => ConfigReader.LoadChanged(
            ShippedConfigs.PathOf("bursty"), [new("--set", "parameters.wal_capacity_bytes", "1MiB")])).Errors[0].Message;
        Assert.Contains(message, await page.InnerTextAsync("#message"), StringComparison.Ordinal);
        Assert.Equal(map, await MapAsync(page));

        await page.GetByLabel("Reset WAL device").ClickAsync();
        await SettleAsync(page);
        Assert.True(await page.IsHiddenAsync("#message"));
        Assert.Equal(own, await page.InputValueAsync("#wal_capacity_bytes"));
    });

    [BrowserFact]
    [Nightly]
    public Task A_bad_URL_shows_the_unchanged_maps_and_a_visible_error() =>
        UseAsync(["bursty", "--set", "count=2000"], async (page, server) =>
    {
        var numbers = await NumbersAsync(page);
        await page.SetViewportSizeAsync(390, 900);
        foreach (string bad in (string[])["retention_bytes=zzz", "bogus=1", "scenario=2000"])
        {
            await page.GotoAsync($"{server.Address.AbsoluteUri}#{bad}");
            await page.ReloadAsync();
            await SettleAsync(page);
            MessageAssert.InOrder(await TextAsync(page, "#message"), "unchanged config");
            Assert.Equal(numbers, await NumbersAsync(page));
            Assert.InRange(await page.EvaluateAsync<double>("message.getBoundingClientRect().bottom"), 1, 900);
        }
    });

    [BrowserFact]
    [Nightly]
    public Task The_commands_on_the_page_reproduce_its_numbers_and_timelines() => ReproduceAsync("failover");

    [BrowserFact]
    [Nightly]
    public Task Where_no_primary_fails_the_lost_writes_are_those_of_the_safety_test() => ReproduceAsync("bursty");

    [BrowserFact]
    [Nightly]
    public Task Everything_works_by_keyboard() => UseAsync(["bursty", "--set", "count=2000"], async (page, _) =>
    {
        async Task<string> PressAsync(params string[] keys)
        {
            foreach (string key in keys)
            {
                await page.Keyboard.PressAsync(key);
            }

            await SettleAsync(page);
            return (await AddressAsync(page)).Split('#')[^1];
        }

        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.TypeAsync("rebuild t");
        Assert.StartsWith("rebuild_tail=", await PressAsync("Tab", "Enter", "Home"), StringComparison.Ordinal);
        Assert.Equal("", await PressAsync("Tab", "Enter"));
        await page.FocusAsync("#retention_bytes");
        Assert.Equal("retention_bytes=96MiB", await PressAsync("Tab", "ArrowRight", "ArrowRight"));
        await page.FocusAsync("#x");
        Assert.EndsWith("x=write_rate&y=outage", await PressAsync("ArrowDown"), StringComparison.Ordinal);

        string plain = await MapAsync(page), first = await PressAsync("Tab", "Tab", "Enter");
        Assert.NotEqual(plain, await MapAsync(page));
        Assert.Matches(@"^With write rate .* and outage .*: V1 rebuilt .* V1\.5", await TextAsync(page, "#sentence"));
        Assert.NotEqual(first, await PressAsync("ArrowRight"));
        Assert.DoesNotContain("mark.", await PressAsync("Escape"), StringComparison.Ordinal);
        Assert.Equal(plain, await MapAsync(page));
    });

    [BrowserFact]
    [Nightly]
    public Task The_page_says_when_maps_and_numbers_cover_different_scenarios() =>
        UseAsync(["bursty", "--set", "count=5000"], async (page, _) =>
    {
        MessageAssert.InOrder(await TextAsync(page, "#scope"), "only this cluster", "numbers", "sweep");
        await page.SelectOptionAsync("#view", "caught_up");
        await SettleAsync(page);
        Assert.Equal("", await TextAsync(page, "#scope"));
    });

    [BrowserFact]
    public Task The_page_counts_the_scenarios_beyond_the_axes() => UseAsync(
        ["bursty", "--set", "count=5000", "--set", """weather.outage={"exponential":{"mean":"10s","max":"1h"}}"""], async (page, _) =>
    {
        await page.SelectOptionAsync("#view", "caught_up");
        await SettleAsync(page);
        Assert.Matches(@"include \d+ scenarios beyond the axes", await TextAsync(page, "#scope"));
    });

    [BrowserFact]
    [Nightly]
    public Task The_map_of_catch_ups_is_red_where_replicas_do_not_recover() =>
        UseAsync(["bursty", "--set", "count=2000", "--set", "catchup_rate=2k/s", "--set", "rebuild_tail=held"], async (page, _) =>
    {
        await page.SelectOptionAsync("#view", "caught_up");
        await SettleAsync(page);
        MessageAssert.Names(await TextAsync(page, "#legend"), "never recovers");
        var redPercent = await page.Locator("canvas").Nth(2).EvaluateAsync<double>("""
            async (map, [red, green, blue]) => {
              const plot = (await import("./maps.js")).plotOf(map);
              const pixels = new Uint32Array(map.getContext("2d").getImageData(0, 0, map.width, map.height).data.buffer);
              const opaque = 0xff000000 + (blue << 16 | green << 8 | red);
              return 100 * pixels.filter(pixel => pixel === opaque).length / (plot.width * plot.height);
            }
            """, Array.ConvertAll(Convert.FromHexString(OutcomeColours.Harm[1..]), channel => (int)channel));
        var stranded = await TextAsync(page, ".map:nth-child(3) dt:text('never recovers') + dd b");
        Assert.InRange(redPercent / double.Parse(stranded.TrimEnd('%'), CultureInfo.InvariantCulture), 0.8, 1.2);
    });

    [BrowserFact]
    public Task A_hostile_title_is_escaped() => UseAsync(["--set", "count=500", "--set", "title=<b id=x>A</b> &amp;"], async (page, _) =>
    {
        Assert.Equal(("<b id=x>A</b> &amp;", "<b id=x>A</b> &amp;"), (await page.TitleAsync(), await page.InnerTextAsync("h1")));
        Assert.Contains("title=<b id=x>A</b> &amp;", await page.InnerTextAsync("#run"), StringComparison.Ordinal);
        Assert.Equal(0, await page.Locator("b#x").CountAsync());
    });

    private static Task<IElementHandle?> SettleAsync(IPage page) => page.WaitForSelectorAsync("main[aria-busy=false]");

    private static Task<string> AddressAsync(IPage page) => page.EvaluateAsync<string>("location.href");

    private static Task<IReadOnlyList<string>> NumbersAsync(IPage page) => page.Locator("dd b").AllTextContentsAsync();

    private static Task<string> MapAsync(IPage page) => page.Locator("canvas").Nth(2).EvaluateAsync<string>("map => map.toDataURL()");

    private static async Task<string> TextAsync(IPage page, string selector) =>
        (await page.Locator(selector).First.InnerTextAsync()).Replace('\u00a0', ' ');

    private static async Task TypeAsync(IPage page, string key, string value)
    {
        await page.FillAsync($"#{key}", value);
        await page.Keyboard.PressAsync("Enter");
        await SettleAsync(page);
    }

    private Task ReproduceAsync(string config) => UseAsync([config, "--set", "count=3000", "--set", "seed=7"], async (page, server) =>
    {
        using var folder = new TemporaryFolder();
        await TypeAsync(page, "retention_bytes", "256MiB");
        await page.SelectOptionAsync("#view", "caught_up");
        await SettleAsync(page);
        await page.Locator("canvas").Last.ClickAsync();
        await SettleAsync(page);
        async Task<string[]> CommandAsync(string name) =>
        [
            .. (await page.InnerTextAsync($"#{name}")).Split(' ').SkipWhile(word => word != name)
                .Select(word => word.StartsWith("results/", StringComparison.Ordinal) ? folder["out"] : word),
        ];
        Assert.Equal(ExitCode.Done, TestCli.Run([.. await CommandAsync("run"), "--no-slides"]).ExitCode);

        // The report's table of versions has a row for each number, and a column for each version.
        string report = File.ReadAllText(folder["out/report/index.html"]);
        string table = Regex.Match(report, "(?s)id=\"measures\".*?</table>").Value;
        var rows = Regex.Matches(table, "(?s)<tr.*?</tr>").Select(row => Regex.Matches(row.Value, "(?s)<t[hd].*?</t[hd]>")
            .Select(cell => WebUtility.HtmlDecode(Regex.Replace(cell.Value, "<.*?>", "")).Trim()).ToArray()).ToList();
        string[] names = ["Catch-up", "rebuilt", "never recovers", "Recovery time, median", "write stall", "· lost"];
        var versions = (await page.Locator(".map h2").AllTextContentsAsync()).Select(label => Array.IndexOf(rows[0], label)).ToList();
        var (keys, summary) = (Regex.Matches(table, "(?<=data-versions=\")[^\"]+"), File.ReadAllText(folder["out/report/summary.csv"]));
        double Count(int version, string column) =>
            StoredRows.OfCsv(summary).Single(line => line["protocol"] == keys[version - 1].Value).Number(column);

        // The answer's table has the write stalls.
        var answer = StoredRows.OfCsv(File.ReadAllText(folder["out/report/deciding.csv"])).FindAll(line => line["change"] == "");
        double Share(int version, string column) => answer.Single(line => line["protocol"] == keys[version - 1].Value).Number(column);

        // Neither table has times over all scenarios, so these come from the stored counts.
        var (sweep, counted) =
            StoredSweep.Count(new(folder["out"]), new(TextWriter.Null, TextWriter.Null, false, false, 80, true), default);
        var findings = new SweepReport(sweep.Config, counted.Scenarios, counted.Counts, new(default)).Findings;
        string Cell(string name, int version) => name switch
        {
            _ when name == names[3] =>
                Measure.FirstMedian.Text(VersionMeasure.Of(findings, Measure.FirstMedian, findings.Versions[version - 1]).Value),
            "rebuilt" => NumberText.Percent((3000 - Count(version, "caught_up") - Count(version, "not_recovered")) / 3000),
            "never recovers" => NumberText.Percent(Count(version, "not_recovered") / 3000),
            "write stall" => NumberText.Percent(Share(version, "no_writes_over_a_minute")),
            "· lost" when config == "failover" => VersionMeasure.Cell(findings, Measure.Lost, findings.Versions[version - 1]).Text,
            _ => rows.First(row => row[0].StartsWith(name, StringComparison.OrdinalIgnoreCase))[version],
        };
        Assert.Equal(versions.SelectMany(version => names.Select(name => Cell(name, version))), await NumbersAsync(page));

        string? source = await page.Locator("#timelines img[src$='protocol=v2']").GetAttributeAsync("src");
        var replay = TestCli.Run([.. await CommandAsync("replay"), "--protocol", "v2", "--svg", folder["v2.svg"]]);
        Assert.Equal(ExitCode.Done, replay.ExitCode);

        // The page's timelines have the same events, on a time axis that all versions share.
        async Task<string> TimelineAsync(string version) => Encoding.UTF8.GetString(await server.BytesAsync(source![..^2] + version));
        static string Parts(string svg, string pattern) => Regex.Matches(svg, pattern).Select(one => one.Value).Aggregate(string.Concat);
        const string Events = "<desc.*</desc>", Times = "<text class=\"tick\" x=\"[\\d.]+(?=[^>]*middle)";
        Assert.Equal(Parts(File.ReadAllText(folder["v2.svg"]), Events), Parts(await TimelineAsync("v2"), Events));
        Assert.Equal(Parts(await TimelineAsync("v1"), Times), Parts(await TimelineAsync("v2"), Times));
        await page.WaitForFunctionAsync(
            $"() => [...timelines.children].filter(image => image.naturalWidth > 0).length === {versions.Count}");

        await (await page.RunAndWaitForDownloadAsync(() => page.ClickAsync("#save-config"))).SaveAsAsync(folder["saved.json"]);
        Assert.Equal(File.ReadAllBytes(folder["out/config.lock.json"]), ConfigLock.Write(ConfigReader.Load(folder["saved.json"])));
        Assert.InRange(File.ReadAllLines(folder["saved.json"]).Length, 10, 60);
        await (await page.RunAndWaitForDownloadAsync(() => page.ClickAsync("#save-png"))).SaveAsAsync(folder["saved.png"]);
        Assert.Equal("PNG"u8.ToArray(), File.ReadAllBytes(folder["saved.png"])[1..4]);
    });

    /// <summary>Also fails if the page's script fails, or if it asks another server for anything.</summary>
    private async Task UseAsync(string[] arguments, Func<IPage, ExploreProcess, Task> use)
    {
        using var server = new ExploreProcess(arguments);
        var page = await browser.NewPageAsync(height: 900);
        List<string> errors = [], requests = [];
        page.PageError += (_, error) => errors.Add(error);
        page.Request += (_, request) => requests.Add(request.Url);
        await page.GotoAsync(server.Address.AbsoluteUri);
        await SettleAsync(page);
        await use(page, server);
        await page.CloseAsync();
        Assert.Empty(errors);
        Assert.All(requests, request => Assert.StartsWith(server.Address.AbsoluteUri, request, StringComparison.Ordinal));
    }
}
