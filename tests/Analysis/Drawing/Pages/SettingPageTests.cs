using Microsoft.Playwright;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>The figures about settings, in a browser, for small simulated sweeps.</summary>
[Heavy]
public sealed class SettingPageTests(Browser browser) : IClassFixture<Browser>
{
    [BrowserFact]
    [Nightly]
    public async Task The_figures_of_one_setting_fit_desktop_and_phone_and_have_no_map()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Write(folder, """
            {
              "name": "knob", "count": 3000, "protocols": ["v2"],
              "parameters": { "retention_bytes": { "log_uniform": ["1MiB", "1GiB"] } },
              "weather": { "outage": { "log_uniform": ["100ms", "1h"] } }
            }
            """);
        Assert.Equal(ExitCode.Done, CommandLine.Run(
            ["run", "--no-slides", config, "--out", folder["out"]], new Streams(TextWriter.Null, TextWriter.Null, false, false, 80, true)));
        await using var opened = await browser.OpenAsync(Path.Combine(folder["out"], "report", "index.html"));
        foreach (int widthPx in (int[])[1280, 360])
        {
            string suffix = widthPx == 360 ? "-narrow" : "";
            await opened.Page.SetViewportSizeAsync(widthPx, 800);
            Assert.Equal(widthPx, await opened.Page.EvaluateAsync<int>("() => document.documentElement.scrollWidth"));
            Assert.Equal([$"frontier{suffix}-figure", $"knobs{suffix}-figure"],
                await opened.Page.Locator(":is(.opening, #knobs) figure svg:visible")
                    .EvaluateAllAsync<string[]>("all => all.map(svg => svg.id)"));
            Assert.Equal(0, await opened.Page.Locator(":is(.opening, #knobs) .grid").CountAsync());
            MessageAssert.InOrder(
                await opened.Page.Locator($"#frontier{suffix}-figure .knob-efficient title").First.TextContentAsync(),
                $"walsweep replay {folder["out"]} --sweep-id ", " --scenario ");
        }
    }

    [BrowserFact]
    public async Task The_card_of_a_choice_cell_shows_one_value_instead_of_a_range()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Write(folder, """
            {
              "name": "choice", "count": 1000, "protocols": ["v2"],
              "parameters": {
                "write_rate": "5k/s", "retention_bytes": { "choice": ["512MiB", "800MiB"] }, "max_rounds": { "choice": [16, 32] }
              },
              "weather": { "outage": "40s" }
            }
            """);
        Assert.Equal(ExitCode.Done, CommandLine.Run(
            ["run", "--no-slides", config, "--out", folder["out"]], new Streams(TextWriter.Null, TextWriter.Null, false, false, 80, true)));
        await using var opened = await browser.OpenAsync(Path.Combine(folder["out"], "report", "index.html"));
        await opened.Page.Locator("#frontier-figure .grid")
            .HoverAsync(new LocatorHoverOptions { Position = new Position { X = 3, Y = 30 } });
        string[] lines = (await opened.CardAsync())!.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        Assert.Contains(lines, line => line.Contains("retention bytes 512\u00a0MiB", StringComparison.Ordinal) && !line.Contains('–'));
    }
}
