using System.Runtime.CompilerServices;
using Microsoft.Playwright;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>
/// A test that needs a browser. Without one it is skipped, or fails if the environment variable CI is "true". The reason is part of the
/// name, because <c>dotnet test</c> prints only the name of a skipped test.
/// </summary>
internal sealed class BrowserFactAttribute : FactAttribute
{
    public BrowserFactAttribute([CallerMemberName] string test = "")
    {
        if (Browser.Program is null && Environment.GetEnvironmentVariable("CI") != "true")
        {
            Skip = "no chromium is on the path: the page was not opened";
            DisplayName = $"{test} ({Skip})";
        }
    }
}

/// <summary>
/// The system's Chromium, started once per test class. Playwright drives it, because hovering, keys, printing and waiting for layout
/// are easy to get wrong. Playwright, the browser and the page must not use the network.
/// </summary>
public sealed class Browser : IAsyncLifetime
{
    private static readonly string[] _names = ["chromium", "chromium-browser", "google-chrome"];

    private static readonly string[] _switches =
        [
            "--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
            "--disable-component-update", "--disable-sync",
        ];

    private IPlaywright? _playwright;
    private IBrowser? _browser;

    /// <summary>The path of the browser, or null.</summary>
    public static string? Program { get; } =
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .SelectMany(folder => _names.Select(name => Path.Combine(folder, name))).FirstOrDefault(File.Exists);

    public async ValueTask InitializeAsync()
    {
        if (Program is not null)
        {
            _playwright = await Playwright.CreateAsync();
            _browser = await _playwright.Chromium.LaunchAsync(
                new BrowserTypeLaunchOptions { ExecutablePath = Program, Headless = true, Args = _switches });
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
        {
            await _browser.DisposeAsync();
        }

        _playwright?.Dispose();
    }

    /// <summary>An empty window, 1280 px wide and light.</summary>
    public Task<IPage> NewPageAsync(int height = 800, bool withScript = true)
    {
        Assert.True(_browser is not null, "no chromium is on the path, and CI=true demands that the page is opened");
        return _browser.NewPageAsync(new BrowserNewPageOptions
        {
            ViewportSize = new ViewportSize { Width = 1280, Height = height },
            ColorScheme = ColorScheme.Light,
            JavaScriptEnabled = withScript,
        });
    }

    /// <summary>Opens a file in a window of its own.</summary>
    public async Task<OpenPage> OpenAsync(string path, bool withScript = true)
    {
        var page = await NewPageAsync(withScript: withScript);
        var opened = new OpenPage(page, new Uri(path).AbsoluteUri);
        await page.GotoAsync(opened.Address);
        return opened;
    }
}

/// <summary>A monitored page. Any request, console message, error or dialog fails the test when the page is closed.</summary>
public sealed class OpenPage : IAsyncDisposable
{
    private readonly List<string> _requests = [];
    private readonly List<string> _complaints = [];

    internal OpenPage(IPage page, string address)
    {
        (Page, Address) = (page, address);
        page.Request += (_, request) => _requests.Add(request.Url);
        page.Console += (_, message) => _complaints.Add($"{message.Type}: {message.Text}");
        page.PageError += (_, error) => _complaints.Add(error);
        page.Dialog += (_, dialog) => _complaints.Add($"dialog: {dialog.Message}");
    }

    /// <summary>The page.</summary>
    public IPage Page { get; }

    /// <summary>Its address.</summary>
    public string Address { get; }

    /// <summary>
    /// The card of a cell, a part on each line: name, ranges, labels and values, command. Null if there is none. It waits for the next
    /// frame, which brings the pointer's movements.
    /// </summary>
    public async Task<string?> CardAsync() => await Page.EvaluateAsync<string?>("""
        async () => {
          await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
          const parts = ["strong", ".where", ".label, b, code"].flatMap(kind => [...tip.querySelectorAll(kind)]);
          return tip.hidden ? null : parts.map(part => part.innerText).join("\n");
        }
        """);

    /// <summary>Shows the guides and the figures and tables that are folded away at first.</summary>
    public async Task UnfoldAsync() =>
        await Page.EvaluateAsync("() => document.querySelectorAll('details').forEach(part => { part.open = true; })");

    public async ValueTask DisposeAsync()
    {
        await Page.CloseAsync();
        Assert.Equal([Address], _requests);
        Assert.Empty(_complaints);
    }
}
