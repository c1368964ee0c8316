using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The map of one cluster in the report.</summary>
internal static class ClusterSection
{
    internal const string Id = "cluster";

    private static readonly string[] _guide =
    [
        "Each point is one scenario. Only the two axes vary. Every other parameter has the sweep's middle value, unless the config's "
            + "\"map\" gives it another. A variant keeps its own settings.",
        "The fault is the config's most frequent kind of outage, unless its \"map\" sets another.",
        "Versions with the same map share a panel. A version with the same outcome everywhere gets a sentence instead.",
        "An edge is named after a setting only if that setting moves that edge in the simulator. Otherwise it is named after the "
            + "cause that the simulator reports beyond it.",
        "Copy's WAL: the WAL that is written while the volume is copied. Writes held up: some were slowed down or blocked.",
        "The replica returns midway between two runs of the control plane. It misses WAL until the primary's next probe, which gives "
            + "an edge its steps and its flat top.",
        "Point at the map for each version's result, and click to keep the command that replays the point.",
    ];

    internal static ReportSection Of(SweepFindings findings)
    {
        var view = findings.ClusterView;
        var section = new ReportSection(Id, "The map of one cluster");
        var shortfalls = Shortfalls(view, new(findings.Config));
        if (ClusterRow.Of(view) is not { } row)
        {
            return section with { Paragraphs = view.Obstacle is { } why ? [$"There is no map: {why}."] : [.. shortfalls] };
        }

        if (view.Pointer is not { } texts)
        {
            var sentences = string.Join(' ', row.FlatSentences.Prepend(row.Subtitle).Append("The map would have no edges."));
            return section with { Paragraphs = [sentences, .. shortfalls] };
        }

        var pointer = PointerData.Of(view.Map!, view.Panels, texts, findings.Commands.Replay);
        return section with
        {
            Remarks = [.. shortfalls],
            Guide = _guide,
            Figures = [new(MapRowFigure.Of(row)) { Pointer = pointer }],
            Commands =
            [
                findings.Commands.Of(
                    "Draw it over other axes, or for another cluster", "report", findings.Commands.Folder,
                    "--across", "outage", "--up", "volume_bytes", "--at", "write_rate=20k/s"),
            ],
        };
    }

    private static IEnumerable<string> Shortfalls(ClusterView view, OwnValues own)
    {
        if (view.Panels.Count > 0 && own.LeftOut() is [_, ..] keys)
        {
            yield return $"Most scenarios have more faults than this map, so they can end differently: see {DisplayText.Listed(keys)}.";
        }

        foreach (var version in view.Versions)
        {
            var cells = view.Panels.Find(panel => panel.Version == version)?.Outlines.Cells;
            if (version.Record is not null)
            {
                yield return $"{version.Label} has no map, because only the program that defines it can simulate it.";
            }
            else if (cells is null)
            {
                yield return $"The map of {version.Label} is left out: its trials take too many events.";
            }
            else if (cells < ClusterMap.FinestCells)
            {
                yield return $"The edges of {version.Label} are accurate to only 1/{cells} of the map. "
                    + "Its trials are long, or its regions tiny.";
            }
        }
    }
}
