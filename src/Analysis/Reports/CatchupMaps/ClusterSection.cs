using WalSweep.Analysis.Charts;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The map of one cluster in the report, with switches for the fault and the retention.</summary>
internal static class ClusterSection
{
    internal const string Id = "cluster";

    private static readonly string[] _guide =
    [
        "Each point is one scenario. Only the two axes vary. Every other parameter has the sweep's middle value, unless the config's "
            + "\"map\" gives it another. A variant keeps its own settings.",
        "The map opens on the config's most frequent kind of outage, and on its own retention. \"What if\" marks a fault or value "
            + "that the config does not contain. The map's burst is always one, because it has its own start and length.",
        "A fault or retention that the config's \"map\" sets is kept.",
        "Versions with the same map share a panel. A version with the same outcome everywhere gets a sentence instead.",
        "An edge is named after a setting only if that setting moves that edge in the simulator. Otherwise it is named after the "
            + "cause that the simulator reports beyond it.",
        "Copy's WAL: the WAL that is written while the volume is copied. Writes held up: some were slowed down or blocked.",
        "The replica returns midway between two runs of the control plane. It misses WAL until the primary's next probe, which gives "
            + "an edge its steps and its flat top.",
        "Point at the map for each version's result, and click to keep the command that replays the point.",
    ];

    internal static ReportSection Build(SweepFindings findings)
    {
        var (maps, section) = (findings.ClusterViews!, new ReportSection(Id, "The map of one cluster"));
        var rows = new ClusterRows(maps);
        var shortfalls = Shortfalls(maps, new(findings.Config));
        if (rows.First is not { } first)
        {
            return section with { Paragraphs = maps.Obstacle is { } why ? [$"There is no map: {why}."] : [.. shortfalls] };
        }

        static ReportFigure FigureOf(MapRow row) => ReportFigure.Of(shape => new MapRowFigure(row, shape));
        if (maps.IsFlat)
        {
            var sentences = string.Join(' ', first.FlatSentences.Prepend(first.Subtitle).Append("The map would have no edges."));
            return section with { Paragraphs = [sentences, .. shortfalls], OffPage = [FigureOf(first)], Tables = [Table(maps.Views)] };
        }

        static string Marked(string label, bool isOwn) => isOwn ? label : $"{label} (what if)";
        var others = Enumerable.Range(1, rows.Shown.Count - 1).Select(index => FigureOf(rows.At(index)));
        var shown = rows.Shown.ConvertAll(views => (views[0].Map, IsAlone: views.Count == 1));
        var faults = new FigureSwitch("Fault", shown.ConvertAll(one =>
            (Marked(one.Map.Fault.Label, one.Map.HasOwnFault), (double)shown.FindIndex(other => other.Map.Fault == one.Map.Fault))));
        var retentions = new FigureSwitch("Retention", shown.ConvertAll(one => one.IsAlone
            ? (Marked(NumberText.Bytes(one.Map.RetentionBytes), one.Map.HasOwnRetention), one.Map.RetentionBytes)
            : ("side by side", -1)));
        var pointer = PointerData.Of(maps.Views, rows.Shown, maps.Pointer!, findings.Commands.Replay);
        return section with
        {
            Paragraphs = [.. shortfalls],
            Guide = _guide,
            Figures = [FigureOf(first) with { Views = new([.. others], [faults, retentions], pointer) }],
            Tables = [Table(maps.Views)],
            Commands =
            [
                findings.Commands.Of(
                    "Draw it over other axes, or for another cluster", "report", findings.Commands.Folder,
                    "--across", "outage", "--up", "volume_bytes", "--at", "write_rate=20k/s"),
            ],
        };
    }

    private static IEnumerable<string> Shortfalls(ClusterViews maps, OwnValues own)
    {
        var views = maps.Views;
        if (views.Count > 0 && own.LeftOut() is [_, ..] keys)
        {
            yield return $"Most scenarios have more faults than this map, so they can end differently: see {DisplayText.Listed(keys)}.";
        }

        if (views.Count > 0 && maps.OmitsViews)
        {
            yield return "The maps for other faults and retentions are left out, because their trials take too many events.";
        }

        foreach (var version in maps.Versions)
        {
            var cells = views.Select(view => view.Panels.Find(panel => panel.Version == version)?.Outlines.Cells ?? 0)
                .DefaultIfEmpty().Min();
            if (version.Record is not null)
            {
                yield return $"{version.Label} has no map, because only the program that defines it can simulate it.";
            }
            else if (cells < ClusterMap.FinestCells)
            {
                yield return cells == 0
                    ? $"{(views.Count == 0 ? "The" : "Some")} maps of {version.Label} are left out: its trials take too many events."
                    : $"Some edges of {version.Label} are accurate to only 1/{cells} of the map. Its trials are long, or its regions tiny.";
            }
        }
    }

    private static ReportTable Table(List<ClusterView> views)
    {
        var (across, up) = (views[0].Map.Across, views[0].Map.Up);
        string[] columns = ["fault", "retention", "protocol", "outline", "outcome", "writes_slowed", across.Axis.Column, up.Axis.Column];
        var isFixed = across.Parameter != VolumeParameters.RetentionBytes && up.Parameter != VolumeParameters.RetentionBytes;
        var rows =
            from view in views
            from panel in view.Panels
            from outline in panel.Outlines.Regions.Index()
            let kind = outline.Item.Kind
            from point in outline.Item.Points
            select new ReportRow(
            [
                ReportCell.Of(view.Map.Fault.Name), TableCells.Number(isFixed ? view.Map.RetentionBytes : double.NaN, ""),
                TableCells.Version(panel.Version), TableCells.Count(outline.Index),
                ReportCell.Of(kind == PointKind.CutOff ? "cut_off" : OutcomeKinds.Column(PointKind.OutcomeOf(kind))),
                ReportCell.Of(PointKind.SlowsWrites(kind) ? "true" : "false"),
                TableCells.Number(across.ValueAt(point.X), ""), TableCells.Number(up.ValueAt(point.Y), ""),
            ]);
        return new(ClusterMap.Name, "Outlines of the cluster's map", [.. columns.Select(name => new ReportColumn(name, null))], [.. rows])
        {
            IsFileOnly = true,
        };
    }
}
