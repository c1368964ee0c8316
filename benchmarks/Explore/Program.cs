// Times `walsweep explore boundaries` in Chromium. The arguments are the program to measure; the default is the installed walsweep.
using System.Diagnostics;
using System.Globalization;
using Microsoft.Playwright;

// Drags the first slider to and fro. A move counts as shown at the first screen frame after its picture, or a newer one, was painted.
const string Drag = """
    async ([moves, waitsForPicture]) => {
      const slider = document.querySelector("[type=range]"), main = document.querySelector("main"), times = [];
      const value = () => document.querySelector(".control [type=text]").value, frame = () => new Promise(requestAnimationFrame);
      const shown = () => new URLSearchParams(main.dataset.shown).get("retention_bytes"), waiting = [];
      const giveUpAt = performance.now() + 60000;
      let lastAt;
      slider.dispatchEvent(new Event("pointerdown"));
      for (let move = 0; move < moves || waiting.length > 0;) {
        if (performance.now() > giveUpAt) throw new Error("The drag took over a minute.");
        if (move < moves && !(waitsForPicture && waiting.length > 0)) {
          slider.value = 30 + move++ % 50;
          lastAt = performance.now();
          slider.dispatchEvent(new Event("input"));
          waiting.push([value(), lastAt]);
        }
        await frame();
        for (const [, at] of waiting.splice(0, waiting.findIndex(([text]) => text === shown()) + 1)) times.push(performance.now() - at);
      }
      dispatchEvent(new Event("pointerup"));
      while (main.ariaBusy === "true" && performance.now() < giveUpAt) await frame();
      if (!document.getElementById("count").textContent.includes("100,000")) throw new Error("The maps did not fill.");
      return [times.sort((one, other) => one - other)[times.length >> 1], performance.now() - lastAt];
    }
    """;

CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
string[] program = args.Length > 0 ? args : ["walsweep"];
string[] names = ["chromium", "chromium-browser", "google-chrome"];
using var playwright = await Playwright.CreateAsync();
await using var browser = await playwright.Chromium.LaunchAsync(new()
{
    ExecutablePath = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .SelectMany(folder => names.Select(name => Path.Combine(folder, name))).FirstOrDefault(File.Exists)
        ?? throw new FileNotFoundException("No chromium is on the PATH."),
    Args = ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update", "--disable-sync"],
});
var page = await browser.NewPageAsync(new() { ViewportSize = new() { Width = 1280, Height = 900 } });

var clock = Stopwatch.StartNew();
using var server = Process.Start(
    new ProcessStartInfo(program[0], [.. program[1..], "explore", "boundaries", "--no-open"]) { RedirectStandardOutput = true })!;
try
{
    await page.GotoAsync((await server.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(30)))!);
    await page.WaitForFunctionAsync("() => 'shown' in document.querySelector('main').dataset");
    Console.WriteLine($"first picture, with the browser already open: {clock.Elapsed.TotalSeconds:0.00} s after the command");
    await page.WaitForSelectorAsync("main[aria-busy=false]");
    Console.WriteLine("moves  median to picture  100,000 scenarios after stopping  server memory");
    for (int moves = 200; moves <= 1000; moves += 200)
    {
        double[] ms = await page.EvaluateAsync<double[]>(Drag, new object[] { 200, true });
        server.Refresh();
        Console.WriteLine($"{moves,5}  {ms[0],14:0} ms  {ms[1],29:0} ms  {server.WorkingSet64 / 1e6,10:0} MB");
    }

    double[] sweeping = await page.EvaluateAsync<double[]>(Drag, new object[] { 200, false });
    Console.WriteLine($"with a move in every screen frame, without waiting for pictures: median {sweeping[0]:0} ms");
}
finally
{
    server.Kill();
}
