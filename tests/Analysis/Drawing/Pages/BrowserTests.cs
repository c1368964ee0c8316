using System.Text.Json;
using Microsoft.Playwright;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>The page as a reader sees it. Each test also fails if the page makes a request or the browser reports an error.</summary>
[Heavy]
public sealed class BrowserTests(Browser browser, SweptPage report) : IClassFixture<Browser>, IClassFixture<SweptPage>
{
    private const string MapOfV2 = "#regions svg:visible .grid >> nth=-1";

    private static readonly string[] _versions = ["v1", "v1_5", "v2"];

    /// <summary>Where in a map to point, from its left and its top.</summary>
    private static readonly (double X, double Y)[] _places = [(0.1, 0.53), (0.51, 0.53), (0.99, 0.01), (0.01, 0.99)];

    [BrowserFact]
    public async Task The_page_opens_without_requests_and_escapes_config_text()
    {
        await using var opened = await browser.OpenAsync(report.Path);
        Assert.Equal(SweptPage.Title, await opened.Page.TitleAsync());
        Assert.Equal(SweptPage.Title, await opened.Page.InnerTextAsync("p.title"));
        Assert.Equal("<img src=x onerror=alert(3)>", await opened.Page.InnerTextAsync("p.note"));
        Assert.Equal(0, await opened.Page.Locator("img").CountAsync());
        await opened.UnfoldAsync();
        Assert.Equal(["Versions", "Theme"], await opened.Page.Locator("legend").AllInnerTextsAsync());
    }

    /// <summary>Compares with the page's data, unpacked without its script.</summary>
    [BrowserFact]
    public async Task Hovering_over_a_cell_shows_its_numbers()
    {
        await using var opened = await browser.OpenAsync(report.Path);
        await opened.Page.Locator(MapOfV2).EvaluateAsync("map => map.scrollIntoView({ block: 'center' })");
        var map = (await opened.Page.Locator(MapOfV2).BoundingBoxAsync())!;
        Assert.Null(await opened.CardAsync());
        foreach (var (x, y) in _places)
        {
            await opened.Page.Mouse.MoveAsync((float)(map.X + (x * map.Width)), (float)(map.Y + (y * map.Height)));
            AssertCard(x, y, await opened.CardAsync());
        }

        await opened.Page.Mouse.MoveAsync(2, 2);
        Assert.Null(await opened.CardAsync());
    }

    [BrowserFact]
    public async Task A_cell_of_the_first_map_gives_its_outcomes_and_a_scenario_to_replay()
    {
        await using var opened = await browser.OpenAsync(report.Path);
        MessageAssert.Names(await opened.Page.InnerTextAsync("#regions .hint"), "Click", "replays a scenario");
        var map = opened.Page.Locator(MapOfV2);
        await map.HoverAsync(new() { Position = new() { X = (await map.BoundingBoxAsync())!.Width - 3, Y = 3 } });
        MessageAssert.InOrder(await opened.CardAsync(), "V2", "caught up", "0", "rebuilt", "walsweep replay");
    }

    [BrowserFact]
    public async Task A_click_pins_the_card_of_a_cell()
    {
        await using var opened = await browser.OpenAsync(report.Path);
        var map = opened.Page.Locator(MapOfV2);
        await map.ClickAsync();
        string? card = await opened.CardAsync();
        Assert.StartsWith("V2", card, StringComparison.Ordinal);
        await map.HoverAsync(new() { Position = new() { X = (await map.BoundingBoxAsync())!.Width / 2, Y = 5 } });
        Assert.Equal(card, await opened.CardAsync());
        await opened.Page.Locator("h1").ClickAsync();
        Assert.Null(await opened.CardAsync());
    }

    [BrowserFact]
    public async Task The_keyboard_moves_between_cells()
    {
        await using var opened = await browser.OpenAsync(report.Path);
        var keys = opened.Page.Keyboard;
        await opened.Page.FocusAsync(MapOfV2);
        foreach (string key in (string[])["Home", "PageDown", "ArrowRight", "ArrowRight", "ArrowUp", "ArrowDown", "ArrowLeft"])
        {
            await keys.PressAsync(key);
        }

        // One cell from the lower left corner.
        AssertCard(column: 1, row: 0, await opened.CardAsync());
        Assert.StartsWith("V2, outage ", await opened.Page.Locator("#said").TextContentAsync(), StringComparison.Ordinal);
        Assert.NotEqual("none", await opened.Page.EvaluateAsync<string>("() => getComputedStyle(document.activeElement).outlineStyle"));
        await keys.PressAsync("Escape");
        Assert.Null(await opened.CardAsync());
        await keys.PressAsync("ArrowLeft");
        await keys.PressAsync("ArrowLeft");
        AssertCard(column: 0, row: 0, await opened.CardAsync());
    }

    [BrowserFact]
    public async Task Switching_a_version_off_hides_it_in_maps_and_tables()
    {
        await using var opened = await browser.OpenAsync(report.Path);
        await opened.UnfoldAsync();
        foreach (int widthPx in (int[])[1280, 360])
        {
            await opened.Page.SetViewportSizeAsync(widthPx, 800);
            Assert.Equal(_versions, await Shown(opened, "#measures thead th"));
            await opened.Page.UncheckAsync("input[value=v1]");
            Assert.Equal(_versions[1..], await Shown(opened, "#measures thead th"));
            Assert.Equal(_versions[1..], await Shown(opened, "#measures tbody tr:first-child td"));
            Assert.DoesNotContain("v1", await Shown(opened, "main [data-versions]"));

            await opened.Page.UncheckAsync("input[value=v1_5]");
            Assert.True(await opened.Page.IsDisabledAsync("input[value=v2]"));

            await opened.Page.CheckAsync("input[value=v1]");
            await opened.Page.CheckAsync("input[value=v1_5]");
        }
    }

    [BrowserFact]
    public async Task The_theme_follows_the_system_unless_switched_and_always_prints_light()
    {
        const string Light = "rgb(255, 255, 255)", Dark = "rgb(20, 24, 29)";
        await using var opened = await browser.OpenAsync(report.Path);
        foreach (var (scheme, system) in new[] { (ColorScheme.Light, Light), (ColorScheme.Dark, Dark) })
        {
            await opened.Page.EmulateMediaAsync(new PageEmulateMediaOptions { ColorScheme = scheme });
            Assert.Equal((system, system), await Grounds(opened));
            await opened.Page.CheckAsync("input[value=dark]");
            Assert.Equal((Dark, Dark), await Grounds(opened));
            await opened.Page.EmulateMediaAsync(new PageEmulateMediaOptions { Media = Media.Print });
            Assert.Equal((Light, Light), await Grounds(opened));
            Assert.False(await opened.Page.IsVisibleAsync(".controls"));
            await opened.Page.EmulateMediaAsync(new PageEmulateMediaOptions { Media = Media.Screen });
            await opened.Page.CheckAsync("input[value=light]");
            Assert.Equal((Light, Light), await Grounds(opened));
            await opened.Page.CheckAsync("input[value=auto]");
            Assert.Equal((system, system), await Grounds(opened));
        }
    }

    [BrowserFact]
    public async Task The_chosen_theme_survives_a_reload()
    {
        var page = await browser.NewPageAsync();
        await page.GotoAsync(new Uri(report.Path).AbsoluteUri);
        foreach (var (theme, scheme) in new[] { ("dark", "dark"), ("auto", "light") })
        {
            await page.CheckAsync($"input[value={theme}]");
            await page.ReloadAsync();
            Assert.True(await page.IsCheckedAsync($"input[value={theme}]"));
            Assert.Equal(scheme, await page.EvaluateAsync<string>("getComputedStyle(document.body).colorScheme"));
        }

        // The switch also works in a browser that refuses storage.
        await page.AddInitScriptAsync("Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('refused'); } })");
        await page.ReloadAsync();
        await page.CheckAsync("input[value=dark]");
        Assert.Equal("dark", await page.EvaluateAsync<string>("getComputedStyle(document.body).colorScheme"));
        await page.CloseAsync();
    }

    /// <summary>182 mm is A4 minus its margins. Anything wider would be cut off.</summary>
    [BrowserFact]
    public async Task Every_table_fits_on_A4_paper()
    {
        await using var opened = await browser.OpenAsync(report.Path);
        await opened.Page.EmulateMediaAsync(new PageEmulateMediaOptions { Media = Media.Print });
        await opened.Page.EvaluateAsync("() => { document.body.style.width = '182mm'; }");
        Assert.Empty(
            await opened.Page.EvaluateAsync<string[]>("() => [...document.querySelectorAll('table')].filter(t => "
                + "t.getBoundingClientRect().width > t.parentElement.getBoundingClientRect().width + 1).map(t => "
                + "t.closest('section').id)"));
    }

    [BrowserFact]
    public async Task The_page_fits_a_desktop_and_a_phone()
    {
        await using var opened = await browser.OpenAsync(report.Path);
        await opened.UnfoldAsync();
        string[] figures =
        [
            "regions", "questions", "outcomes", "losses", "boundary-retention", "boundary-replay-time", "boundary-progress", "limits",
            "boundary-examples", "lost-writes", "steps", "cluster-map", "right-choice", "recovery",
        ];
        foreach (int widthPx in (int[])[1280, 601, 600, 360])
        {
            await opened.Page.SetViewportSizeAsync(widthPx, 800);
            Assert.Equal(widthPx, await opened.Page.EvaluateAsync<int>("() => document.documentElement.scrollWidth"));
            Assert.Equal(
                figures.Select(name => widthPx <= 600 ? $"{name}-narrow-figure" : $"{name}-figure"),
                await opened.Page.Locator("figure svg:visible").EvaluateAllAsync<string[]>("all => all.map(svg => svg.id)"));

            // The card of a cell at the edge must not widen the page either.
            var map = (await opened.Page.Locator(MapOfV2).BoundingBoxAsync())!;
            await opened.Page.Locator(MapOfV2).ClickAsync(new LocatorClickOptions { Position = new Position { X = map.Width - 3, Y = 3 } });
            Assert.NotNull(await opened.CardAsync());
            Assert.Equal(widthPx, await opened.Page.EvaluateAsync<int>("() => document.documentElement.scrollWidth"));
            await opened.Page.Keyboard.PressAsync("Escape");
        }
    }

    /// <summary>WCAG 2.2, 1.4.3 requires 4.5 to 1. Text on a coloured map has an outline in the background colour.</summary>
    [BrowserFact]
    public async Task All_text_has_enough_contrast_in_both_themes()
    {
        await using var opened = await browser.OpenAsync(report.Path);
        await opened.UnfoldAsync();
        foreach (var scheme in new[] { ColorScheme.Light, ColorScheme.Dark })
        {
            await opened.Page.EmulateMediaAsync(new PageEmulateMediaOptions { ColorScheme = scheme });
            await opened.Page.Locator(MapOfV2).HoverAsync();
            string[] faint = await opened.Page.EvaluateAsync<string[]>(Contrasts);
            Assert.InRange(int.Parse(faint[0], System.Globalization.CultureInfo.InvariantCulture), 100, 10_000);
            Assert.Equal([], faint[1..]);
        }
    }

    [BrowserFact]
    public async Task Without_script_maps_and_tables_are_visible_and_controls_are_hidden()
    {
        await using var opened = await browser.OpenAsync(report.Path, withScript: false);
        Assert.True(await opened.Page.IsVisibleAsync("#regions svg:visible .catches-up >> nth=0"));
        Assert.True(await opened.Page.IsVisibleAsync("table >> nth=0"));
        Assert.False(await opened.Page.IsVisibleAsync(".controls"));
        Assert.False(await opened.Page.IsVisibleAsync("#tip"));
    }

    private JsonElement GridOfV2() =>
        PageNotes.GridsOf(SamplePages.ContentsOf(File.ReadAllText(report.Path), "script").First(script => script.StartsWith('{')))[^1];

    private int CellsAlong(string axis) => GridOfV2().GetProperty(axis).GetProperty("edges").GetArrayLength() - 1;

    private void AssertCard(double x, double y, string? card) =>
        AssertCard(column: (int)(x * CellsAlong("x")), row: (int)((1 - y) * CellsAlong("y")), card);

    private void AssertCard(int column, int row, string? card)
    {
        var grid = GridOfV2();
        string[] values = [.. grid.GetProperty("cells")[(row * CellsAlong("x")) + column].EnumerateArray().Select(one => one.GetString()!)];
        string EdgeOf(string axis, int cell) => grid.GetProperty(axis).GetProperty("edges")[cell].GetString()!;
        MessageAssert.InOrder(
            card, "V2", EdgeOf("x", column), EdgeOf("y", row), "scenarios", values[0], "caught up", values[1],
            "rebuilt", values[2], "example", values[4], $"--scenario {values[5]} --protocol v2");
    }

    private static async Task<string[]> Shown(OpenPage opened, string parts) => await opened.Page.EvaluateAsync<string[]>(
        "parts => [...document.querySelectorAll(parts.replace(':visible', ''))].filter(part => part.dataset.versions && "
            + "part.getClientRects().length > 0).map(part => part.dataset.versions)", parts);

    private static async Task<(string Page, string Figure)> Grounds(OpenPage opened)
    {
        string[] grounds = await opened.Page.EvaluateAsync<string[]>(
            "() => [getComputedStyle(document.body).backgroundColor, getComputedStyle(document.querySelector('svg.ws .ground')).fill]");
        return (grounds[0], grounds[1]);
    }

    private const string Contrasts = """
        () => {
          const numbers = colour => colour.match(/[\d.]+/g).map(Number);
          const light = colour => {
            const [r, g, b] = numbers(colour).slice(0, 3).map(c => c / 255)
              .map(c => c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
            return 0.2126 * r + 0.7152 * g + 0.0722 * b;
          };
          const groundOf = element => {
            if (element.closest("svg")) {
              const region = [...element.classList].find(name => name.startsWith("on-"))?.slice(3) ?? "ground";
              return getComputedStyle(element.closest("svg").querySelector(`.${region}`)).fill;
            }
            for (let at = element; at; at = at.parentElement) {
              const colour = getComputedStyle(at).backgroundColor;
              if ((numbers(colour)[3] ?? 1) === 1) {
                return colour;
              }
            }
            return "rgb(255, 255, 255)";
          };
          let count = 0;
          const faint = [];
          const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
          while (walker.nextNode()) {
            const element = walker.currentNode.parentElement;
            if (walker.currentNode.data.trim() === "" || element.getClientRects().length === 0 || element.closest("script, style")) {
              continue;
            }
            const style = getComputedStyle(element);
            const [a, b] = [light(element.closest("svg") ? style.fill : style.color), light(groundOf(element))];
            const ratio = (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
            count++;
            if (ratio < 4.5) {
              faint.push(`${ratio.toFixed(2)}: ${walker.currentNode.data}`);
            }
          }
          return [String(count), ...faint];
        }
        """;
}
