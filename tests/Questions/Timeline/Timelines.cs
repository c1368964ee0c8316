using System.Xml.Linq;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Sweep.Replay;

namespace WalSweep.Tests.Questions.Timeline;

/// <summary>Shortcuts for building and drawing timelines.</summary>
internal static class Timelines
{
    public const string Svg = "{http://www.w3.org/2000/svg}";

    public static TimelineContent Content(ReplaySource source, ProtocolVersion version) =>
        TimelineContent.Of(source, source.Record(version), source.Row(version));

    public static TimelineContent Content(string script, ProtocolVersion version) => Content(Replays.Script(script), version);

    public static string Draw(ReplaySource source, ProtocolVersion version) =>
        Drawn.Alone(TimelinePicture.FigureOf(Content(source, version)));

    public static string Draw(string script, ProtocolVersion version) => Draw(Replays.Script(script), version);

    public static XElement Parse(string svg) => Drawn.Parse(svg);

    public static bool HasClass(XElement element, string name) => ((string?)element.Attribute("class") ?? "").Split(' ').Contains(name);

    public static BoxPx BoxOf(XElement rect) => new(
        (double)rect.Attribute("x")!, (double)rect.Attribute("y")!, (double)rect.Attribute("width")!, (double)rect.Attribute("height")!);
}
