using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>Nothing overlaps, overflows or is clipped, on a desktop and on a phone.</summary>
[Heavy]
[Sampled]
public sealed class BrowserLayoutTests(Browser browser) : IClassFixture<Browser>
{
    [BrowserFact]
    [Nightly]
    public async Task The_pages_of_shipped_sweeps_have_no_layout_faults()
    {
        // The schema is no config, and walsweep server writes no page.
        string[] configs =
        [
            .. Directory.GetFiles(Golden.PathOf("configs"), "*.json")
                .Where(path => Path.GetFileName(path) is not ("walsweep.schema.json" or "server.json" or "my-fleet.json")),
        ];
        Assert.InRange(configs.Length, 10, 100);
        List<string> faults = [];
        foreach (var config in TestSample.Cases(configs, path => Path.GetFileName(path) == "boundaries.json"))
        {
            using var folder = new TemporaryFolder();

            // Enough for the maps by retention.
            var count = Path.GetFileName(config) == "boundaries.json" ? "30000" : "8000";
            Assert.Equal(ExitCode.Done, CommandLine.Run(
                ["run", "--no-slides", config, "--count", count, "--out", folder["out"]],
                new Streams(TextWriter.Null, TextWriter.Null, false, false, 80, true)));
            var found = await FaultsAsync(Path.Combine(folder["out"], "report", "index.html"));
            faults.AddRange(found.Select(fault => $"{Path.GetFileName(config)}, {fault}"));
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    [BrowserFact]
    [Nightly]
    public async Task The_layout_check_detects_each_kind_of_fault()
    {
        const string Label = "document.querySelector('#regions-figure .deck-strong')";
        using var report = new SweptPage();
        foreach (var (fault, damage) in ((string, string)[])
        [
            ("overlap", $"const one = {Label}, next = one.cloneNode(true); one.after(next); "
                + "next.setAttribute('x', one.getBBox().x + one.getBBox().width)"),
            ("clipped", $"{Label}.setAttribute('x', 1260)"),
            ("clipped", "Object.assign(document.querySelector('h1').style, { overflow: 'hidden', height: '10px' })"),
            ("covered", "[...document.querySelectorAll('#outcomes-figure .deck-strong')].at(-1).append(' and many more words')"),
            ("overflow", "document.querySelector('h1').style.width = '2000px'"),
            ("broken word", "document.querySelectorAll('.words th')"
                + ".forEach(cell => Object.assign(cell.style, { wordBreak: 'break-all', width: '1px' }))"),
            ("large card", "tip.style.width = '5rem'"),
            ("card outside", "tip.style.marginLeft = '-1280px'"),
        ])
        {
            await using var opened = await browser.OpenAsync(report.Path);
            async Task<bool> IsFound() => (await PageLayout.FaultsAsync(opened)).Concat(await PageLayout.CardFaultsAsync(opened))
                .Any(found => found.StartsWith(fault, StringComparison.Ordinal));
            Assert.False(await IsFound(), $"{fault} before the damage: {string.Join('\n', await PageLayout.FaultsAsync(opened))}");
            await opened.Page.EvaluateAsync($"() => {{ {damage}; }}");
            Assert.True(await IsFound(), damage);
        }
    }

    /// <summary>DejaVu Sans is the widest font of the page's list. Linux distributions install it with Chromium.</summary>
    [BrowserFact]
    public async Task Every_label_has_room_in_the_widest_font()
    {
        using var report = new SweptPage();
        Assert.Empty(await FaultsAsync(report.Path, font: "'DejaVu Sans'"));
    }

    private async Task<List<string>> FaultsAsync(string path, string? font = null)
    {
        List<string> faults = [];
        foreach (var widthPx in (int[])[1280, 390])
        {
            await using var opened = await browser.OpenAsync(path);
            await opened.Page.SetViewportSizeAsync(widthPx, 800);
            if (font is not null)
            {
                const string SetFont = "font => document.querySelectorAll('body, svg').forEach(one => { one.style.fontFamily = font; })";
                await opened.Page.EvaluateAsync(SetFont, font);
            }

            var folded = await PageLayout.FaultsAsync(opened);
            await opened.UnfoldAsync();
            const string Cut = "() => [...document.querySelectorAll(':is(#measures, #promises, #build) .scroll')]"
                + ".some(box => box.scrollWidth > box.clientWidth)";
            faults.AddRange(widthPx == 1280 && await opened.Page.EvaluateAsync<bool>(Cut) ? ["a main table is cut off"] : []);
            await opened.Page.EvaluateAsync("() => document.querySelectorAll('[data-view]').forEach(view => { view.hidden = false; })");
            faults.AddRange(folded.Union(await PageLayout.FaultsAsync(opened)).Union(await PageLayout.CardFaultsAsync(opened))
                .Select(fault => $"{widthPx} px, {fault}"));
        }

        return faults;
    }
}
