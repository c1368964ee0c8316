using System.Xml.Linq;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>The report of a small simulated sweep, with hostile text in its title and note.</summary>
public sealed class SweptPage : IDisposable
{
    public const string Title = "</title><script>alert(1)</script>\" onload='alert(2)' ]]> & more";

    private readonly TemporaryFolder _folder = new();

    public SweptPage()
    {
        string title = Title.Replace("\"", "\\\"", StringComparison.Ordinal);
        string config = ConfigFiles.Write(_folder, $$"""
            {
              "name": "swept", "title": "{{title}}", "note": "<img src=x onerror=alert(3)>\n<style>body{display:none}</style>",
              "count": 3000,
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] } },
              "weather": { "outage": { "log_uniform": ["100ms", "1h"] } }
            }
            """);
        EveryMapPage.Run(config, _folder["out"]);
    }

    public string Path => System.IO.Path.Combine(_folder["out"], "report", "index.html");

    public string PathWithEveryMap => System.IO.Path.Combine(_folder["out"], "report", EveryMapPage.FileName);

    /// <summary>The text of a cell in the standalone SVG file, at the given fractions of a map's width and height.</summary>
    public (string Text, double X, double Y) CellOfFigure(int panelIndex, double x, double y)
    {
        XElement svg = RegionFigureTests.Parse(File.ReadAllText(System.IO.Path.Combine(_folder["out"], "report", "regions-detail.svg")));
        XElement panel = svg.Named("g").Where(group => (string?)group.Attribute("class") == "panel").ElementAt(panelIndex);
        XElement map = panel.Elements().Single(group => (string?)group.Elements().FirstOrDefault()?.Attribute("class") == "nodata");
        XElement all = map.Elements().First();
        double Place(XElement rect, string start, string length, double share) =>
            (double)rect.Attribute(start)! + (share * (double)rect.Attribute(length)!);
        bool Covers(XElement rect) =>
            Place(rect, "x", "width", 0) <= Place(all, "x", "width", x) && Place(all, "x", "width", x) < Place(rect, "x", "width", 1)
                && Place(rect, "y", "height", 0) <= Place(all, "y", "height", y)
                && Place(all, "y", "height", y) < Place(rect, "y", "height", 1);
        return (map.Elements().Skip(1).Single(Covers).Value, x, y);
    }

    public void Dispose() => _folder.Dispose();
}
