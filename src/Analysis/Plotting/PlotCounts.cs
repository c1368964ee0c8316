using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Plotting;

/// <summary>The numbers of a plot, counted from a sweep's rows. A <c>panel</c> is a bin of <c>--by</c>.</summary>
internal sealed class PlotCounts
{
    /// <summary>More would be too small to read.</summary>
    private const int _mostMaps = 100;

    private readonly int _panelCount;

    private PlotCounts(PlotPlan plan, PlotScan rows, FolderAudit audit)
    {
        (Plan, Audit, _panelCount) = (plan, audit, plan.By?.Count ?? 1);
        var maps = plan.Versions.Length * _panelCount;
        if (!plan.IsOfLines && maps > _mostMaps)
        {
            throw PlotRequest.Refusal("--by", $"this needs {maps} maps, but the limit is {_mostMaps}. Use --protocols or --where.");
        }

        Values = new(plan.Measure, plan.Baseline, plan.Versions.Length * _panelCount * Width * Height);
        SelectedRows = Scan(rows);
        if (Values.HasOverflow)
        {
            var column = plan.Measure.Field?.Column.Name ?? plan.Measure.Name;
            throw PlotRequest.Refusal("--show", $"{column} has values that are too large for a mean. Use its median or p99.");
        }

        var (versions, panels) = (Enumerable.Range(0, plan.Versions.Length), Enumerable.Range(0, _panelCount));
        long[][] trials = [.. versions.Select(version => panels.Select(panel => CellsOf(version, panel).Sum(Values.TrialsIn)).ToArray())];
        UsedRows = trials.Sum(ofVersion => ofVersion.Sum());
        Panels = [.. panels.Where(panel => trials.Any(ofVersion => ofVersion[panel] > 0))];
        Versions = [.. versions.Where(version => trials[version].Sum() > 0)];

        var isOfRegions = plan is { HasDefaultAxes: true, Up: not null, Request.Protocols: [], Baseline: null }
            && (plan.Request.Show is null || plan.Measure == PlotMeasure.Outcome);
        int[] plain = isOfRegions ? [.. Versions.Where(version => AlwaysRebuilds(version) || RepeatsOneMap(version))] : [];
        Summarised = plain.Length < Versions.Count ? plain : [];
    }

    internal PlotPlan Plan { get; }

    internal FolderAudit Audit { get; }

    internal CellValues Values { get; }

    /// <summary>The rows of the chosen versions that pass the filters.</summary>
    internal long SelectedRows { get; }

    /// <summary>Those of them that lie within the axes and have a value.</summary>
    internal long UsedRows { get; }

    /// <summary>The panels that have rows.</summary>
    internal IReadOnlyList<int> Panels { get; }

    /// <summary>The versions that have rows, as indexes of <see cref="PlotPlan.Versions"/>.</summary>
    internal IReadOnlyList<int> Versions { get; }

    /// <summary>The versions whose maps would all look alike, so that a sentence replaces them.</summary>
    internal IReadOnlyList<int> Summarised { get; }

    internal IReadOnlyList<int> DrawnVersions => [.. Versions.Except(Summarised)];

    /// <summary>The maps that have rows. A variant with its own value of <c>--by</c> has only one.</summary>
    internal IReadOnlyList<(int Version, int Panel)> Maps =>
    [
        .. from version in DrawnVersions
           from panel in Panels
           where CellsOf(version, panel).Any(cell => Values.TrialsIn(cell) > 0)
           select (version, panel),
    ];

    internal int Width => Plan.Across.Count;

    internal int Height => Plan.Up?.Count ?? 1;

    /// <summary>Counts the finished parts of a folder, which must have rows.</summary>
    /// <exception cref="ConfigException">The request does not fit the sweep, or leaves no row.</exception>
    internal static PlotCounts Of(
        ResultsLayout layout, SweepConfig config, FolderAudit audit, PlotRequest request, IProgressSink? progress, CancellationToken stop)
    {
        var rows = new PlotScan(layout, audit, progress, stop);
        var plan = new PlotPlan(config, rows, request, mayLeaveOut: request.Protocols.Count == 0);
        var counts = new PlotCounts(plan, rows, audit);
        if (counts.UsedRows == 0 && plan.LeftOut.Length > 0)
        {
            // The filters may select only versions that were left out.
            plan = new PlotPlan(config, rows, request, mayLeaveOut: false);
            counts = new PlotCounts(plan, rows, audit);
        }

        var needed = plan.DrawnFields.Distinct().Select(field => field.Key);
        return counts switch
        {
            { SelectedRows: 0 } => throw plan.NoMatch(),
            { UsedRows: 0 } => throw PlotRequest.Refusal(
                layout.Root, $"no selected row has a value to plot for {DisplayText.Listed(needed)}. Choose other columns or rows."),

            // Only the scan can tell how few rows the filters leave.
            _ => plan.CoarserFor(counts.SelectedRows / counts.Versions.Count) is { } coarser ? new(coarser, rows, audit) : counts,
        };
    }

    internal int CellAt(int version, int panel, int x, int y = 0) => (((((version * _panelCount) + panel) * Height) + y) * Width) + x;

    /// <summary>Row by row, from the bottom left.</summary>
    internal IEnumerable<int> CellsOf(int version, int panel) => Enumerable.Range(CellAt(version, panel, 0), Width * Height);

    internal IEnumerable<int> AllCellsOf(int version) => Panels.SelectMany(panel => CellsOf(version, panel));

    /// <summary>The share of any outcome in some cells. The plot's own measure must be an outcome too.</summary>
    internal double ShareOf(PlotMeasure outcome, IEnumerable<int> cells) =>
        (double)cells.Sum(cell => Values.CountOf(outcome, cell)) / cells.Sum(Values.TrialsIn);

    internal bool AlwaysRebuilds(int version) => ShareOf(PlotMeasure.Rebuilt, AllCellsOf(version)) == 1;

    private bool RepeatsOneMap(int version) => Panels.Count > 1 && Plan.By?.Field.Parameter == VolumeParameters.RetentionBytes
        && Plan.Versions[version].Retention == RetentionRule.CheckpointOnly;

    private long Scan(PlotScan rows)
    {
        var (splits, selected) = (Plan.Splits, 0L);
        var ofMeasures = Plan.Measure.Field is null ? Values.Sources.SelectMany(value => value.Columns) : [];
        rows.Run([.. Plan.DrawnFields, .. Plan.Filters.Select(filter => filter.Field)], ofMeasures, batch =>
        {
            batch.Select(Plan.PlaceOfVersion, Plan.Filters);
            Interlocked.Add(ref selected, batch.Cells.Length - batch.Cells.Count(-1));
            foreach (var bins in splits)
            {
                batch.Split(bins);
            }

            Values.Add(batch);
        });
        return selected;
    }
}
