using System.Text.Json.Nodes;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The map of one cluster in the report, with switches for the fault and the retention. It needs no counts.</summary>
internal sealed class ClusterSection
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

    private static readonly ProtocolVersion[] _compared = [ProtocolVersion.V15, ProtocolVersion.V2];

    /// <summary>The indexes of the views at each position of the switches. The report opens with the first.</summary>
    private readonly List<int[]> _shown = [];

    private readonly OwnValues _own;
    private readonly List<ProtocolVersion> _versions;
    private readonly string? _obstacle;
    private readonly int _wantedViews;

    internal ClusterSection(SweepConfig config, CancellationToken stop, SavedTrials? saved = null)
    {
        _versions = [.. OverviewMaps.VersionsOf(config).Select(index => config.Protocols[index])];
        _own = new(config);
        var cluster = new OneCluster(config.Specs, config.Protocols, config.Map);
        _obstacle = config switch
        {
            { ModelVersion: not Simulation.ModelVersion } => "the sweep was simulated with another model version",
            _ when config.Map == MapChoice.Default && config.Specs.Support(WeatherParameters.Outages).Max == 0 => "no replica drops out",
            _ => cluster.Problem,
        };
        if (_obstacle is not null)
        {
            return;
        }

        var (known, retentions) = (_versions.FindAll(version => version.Record is null), _own.Retentions(cluster));
        if (known.Count > 0 && known.TrueForAll(version => version.Rules?.ReservesToBreakEven == true))
        {
            // V2 recommended ignores the retention, so its maps would all be the same.
            retentions = retentions[..1];
        }

        List<ClusterMap> maps =
        [
            .. from fault in _own.Faults()
               where cluster.Allows(fault.Changes)
               from bytes in retentions
               select new ClusterMap(config, cluster, fault, bytes),
        ];
        try
        {
            SavedPanels Simulate() => SavedPanels.From(Trace(maps, known, stop));
            var panels = (saved ?? new()).GetOrSimulate("the map of one cluster", config, $"{InputsOf(config)}", Simulate).ToViews(known);
            (Views, _wantedViews) = ([.. maps.Zip(panels)], maps.Count);
            _shown = [.. SideBySide(), .. Views.Select((_, index) => new[] { index })];
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or OutOfMemoryException))
        {
            // The axes can reach beyond the sweep, where another program's protocol may fail. The rest of the report still holds.
            _obstacle = $"a trial failed: {failure.Message.TrimEnd('.')}";
        }
    }

    /// <summary>By fault, and then by retention, starting with the cluster's own.</summary>
    internal List<(ClusterMap Map, List<ClusterPanel> Panels)> Views { get; } = [];

    /// <summary>The view that the report opens with; null if no map could be drawn.</summary>
    internal MapRow? First => Views.Count > 0 ? RowOf(0) : null;

    /// <summary>Whether every map has a single colour.</summary>
    internal bool IsFlat => Views.TrueForAll(view => view.Panels.TrueForAll(panel => panel.IsFlat));

    internal static ReportSection Build(SweepFindings findings)
    {
        var (maps, section) = (findings.Extra.ClusterMaps.Value, new ReportSection(Id, "The map of one cluster"));
        if (maps.First is not { } first)
        {
            return section with { Paragraphs = maps._obstacle is { } why ? [$"There is no map: {why}."] : [.. maps.Shortfalls()] };
        }

        static ReportFigure FigureOf(MapRow row) => ReportFigure.Of(shape => new MapRowFigure(row, shape));
        if (maps.IsFlat)
        {
            var sentences = string.Join(' ', first.FlatSentences.Prepend(first.Subtitle).Append("The map would have no edges."));
            return section with { Paragraphs = [sentences, .. maps.Shortfalls()], OffPage = [FigureOf(first)], Tables = [maps.Table()] };
        }

        static string Marked(string label, bool isOwn) => isOwn ? label : $"{label} (what if)";
        var others = Enumerable.Range(1, maps._shown.Count - 1).Select(index => FigureOf(maps.RowOf(index)));
        var shown = maps._shown.ConvertAll(views => (maps.Views[views[0]].Map, IsAlone: views.Length == 1));
        var faults = new FigureSwitch("Fault", shown.ConvertAll(one =>
            (Marked(one.Map.Fault.Label, one.Map.HasOwnFault), (double)shown.FindIndex(other => other.Map.Fault == one.Map.Fault))));
        var retentions = new FigureSwitch("Retention", shown.ConvertAll(one => one.IsAlone
            ? (Marked(NumberText.Bytes(one.Map.RetentionBytes), one.Map.HasOwnRetention), one.Map.RetentionBytes)
            : ("side by side", -1)));
        var pointer = new Lazy<JsonObject>(() => findings.Extra.Saved.GetOrSimulate(
            "the map's hover texts", findings.Config, $"{InputsOf(findings.Config)}",
            () => PointerData.Of(maps.Views, maps._shown, findings.Commands.Replay, findings.Extra.Stop)));
        return section with
        {
            Paragraphs = [.. maps.Shortfalls()],
            Guide = _guide,
            Figures = [FigureOf(first) with { Views = new([.. others], [faults, retentions], pointer) }],
            Tables = [maps.Table()],
            Commands =
            [
                findings.Commands.Of(
                    "Draw it over other axes, or for another cluster", "report", findings.Commands.Folder,
                    "--across", "outage", "--up", "volume_bytes", "--at", "write_rate=20k/s"),
            ],
        };
    }

    private static string InputsOf(SweepConfig config) => Encoding.UTF8.GetString(ConfigLock.Write(config.EndingAt(1)));

    /// <summary>The switches need every view. If one has no panel, the first view is alone, and gets the whole budget of work.</summary>
    private static List<List<ClusterPanel>> Trace(List<ClusterMap> maps, List<ProtocolVersion> versions, CancellationToken stop)
    {
        var views = ClusterMap.Trace(maps, versions, ClusterMap.FinestCells, stop);
        return views.TrueForAll(panels => panels.Count > 0) ? views : maps.Count > 1 ? Trace(maps[..1], versions, stop) : [];
    }

    /// <summary>For each fault, the views of the config's retentions. There are none unless it has several, and V1.5 and V2.</summary>
    private List<int[]> SideBySide()
    {
        List<int[]> groups =
        [
            .. Views.Index().Where(view => view.Item.Map.HasOwnRetention).GroupBy(view => view.Item.Map.Fault)
                .Select(same => same.OrderBy(view => view.Item.Map.RetentionBytes).Select(view => view.Index).ToArray()),
        ];
        return groups.TrueForAll(views => views.Length > 1 && views.All(view => ComparedIn(view).Count == _compared.Length)) ? groups : [];
    }

    private List<ClusterPanel> ComparedIn(int view) => Views[view].Panels.FindAll(panel => _compared.Contains(panel.Version));

    private MapRow RowOf(int index)
    {
        var name = index == 0 ? ClusterMap.Name : FormattableString.Invariant($"{ClusterMap.Name}-{index}");
        if (_shown[index] is [var only])
        {
            return Views[only].Map.RowOf(Views[only].Panels, name).WithoutFlatMaps().Merged();
        }

        // V1 keeps no WAL, so its map is the same at every retention.
        var (map, panels) = Views[_shown[index][0]];
        var ofV1 = panels.FindAll(panel => panel.Version == ProtocolVersion.V1) is [_] v1 ? map.RowOf(v1, name).FlatSentences : [];
        var row = ClusterMap.RowOf([.. _shown[index].Select(view => (Views[view].Map, ComparedIn(view)))], name);
        return row with { Notes = [.. row.Notes, .. ofV1] };
    }

    private IEnumerable<string> Shortfalls()
    {
        if (Views.Count > 0 && _own.LeftOut() is [_, ..] keys)
        {
            yield return $"Most scenarios have more faults than this map, so they can end differently: see {DisplayText.Listed(keys)}.";
        }

        if (Views.Count > 0 && Views.Count < _wantedViews)
        {
            yield return "The maps for other faults and retentions are left out, because their trials take too many events.";
        }

        foreach (var version in _versions)
        {
            var cells = Views.Select(view => view.Panels.Find(panel => panel.Version == version)?.Outlines.Cells ?? 0)
                .DefaultIfEmpty().Min();
            if (version.Record is not null)
            {
                yield return $"{version.Label} has no map, because only the program that defines it can simulate it.";
            }
            else if (cells < ClusterMap.FinestCells)
            {
                yield return cells == 0
                    ? $"{(Views.Count == 0 ? "The" : "Some")} maps of {version.Label} are left out: its trials take too many events."
                    : $"Some edges of {version.Label} are accurate to only 1/{cells} of the map. Its trials are long, or its regions tiny.";
            }
        }
    }

    private ReportTable Table()
    {
        var (across, up) = (Views[0].Map.Across, Views[0].Map.Up);
        string[] columns = ["fault", "retention", "protocol", "outline", "outcome", "writes_slowed", across.Axis.Column, up.Axis.Column];
        var isFixed = across.Parameter != VolumeParameters.RetentionBytes && up.Parameter != VolumeParameters.RetentionBytes;
        var rows =
            from view in Views
            from panel in view.Panels
            from outline in panel.Outlines.Regions.Index()
            let kind = outline.Item.Kind
            from point in outline.Item.Points
            select new ReportRow(
            [
                ReportCell.Of(view.Map.Fault.Name), TableCells.Number(isFixed ? view.Map.RetentionBytes : double.NaN, ""),
                TableCells.Version(panel.Version), TableCells.Count(outline.Index),
                ReportCell.Of(kind == PointKind.CutOff ? "cut_off" : Fates.Column(PointKind.FateOf(kind))),
                ReportCell.Of(PointKind.SlowsWrites(kind) ? "true" : "false"),
                TableCells.Number(across.ValueAt(point.X), ""), TableCells.Number(up.ValueAt(point.Y), ""),
            ]);
        return new(ClusterMap.Name, "The corners of each region", [.. columns.Select(name => new ReportColumn(name, null))], [.. rows])
        {
            IsFileOnly = true,
        };
    }
}
