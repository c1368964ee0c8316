using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// What the pointer shows on a report's map of one cluster. A page cannot simulate, so the pointer snaps to a lattice of points.
/// </summary>
/// <remarks><c>Panels</c> has indexes into <c>Rows</c>, by panel. A row has indexes into <c>Texts</c>.</remarks>
internal sealed record PointerTexts(List<int[]> Panels, List<string> Rows, List<string> Texts)
{
    private const int _steps = 20;

    internal static double[] LatticeOf(MapAxis axis) =>
        [.. Enumerable.Range(0, _steps + 1).Select(step => axis.RoundValueAt((double)step / _steps)).Distinct()];

    internal static PointerTexts Simulate(ClusterMap map, List<ClusterPanel> panels, CancellationToken stop)
    {
        var (across, up) = (LatticeOf(map.Across), LatticeOf(map.Up));
        string[][][] Run(ClusterTrials trials) => Array.ConvertAll(up, y => Array.ConvertAll(across, x => TextsAt(trials, x, y)));
        var points = InParallel.Map(panels, panel => Run(map.TrialsOf(panel.Version, stop)), stop);

        // Most texts, and many rows of points, occur again and again.
        var (texts, rows) = (new OrderedDictionary<string, int>(), new OrderedDictionary<string, int>());
        static int Number(OrderedDictionary<string, int> known, string text) =>
            known.TryAdd(text, known.Count) ? known.Count - 1 : known[text];

        // A point lists the numbers of its texts, but leaves out those that the point before it has too.
        string Packed(string[] point, string[]? before) =>
            string.Join('.', point.Select((text, part) => text == before?[part] ? "" : $"{Number(texts, text):x}")).TrimEnd('.');
        int Row(string[][] row) => Number(rows, string.Join(',', row.Zip(row.Prepend(null), Packed)));
        List<int[]> rowsByPanel = [.. points.Select(panel => Array.ConvertAll(panel, Row))];
        return new(rowsByPanel, [.. rows.Keys], [.. texts.Keys]);
    }

    /// <summary>The recovery time, outcome, reason and blocked time.</summary>
    private static string[] TextsAt(ClusterTrials trials, double across, double up)
    {
        var outcome = trials.Run(across, up);
        var kind = PointKind.Of(in outcome);
        var isUnnoticed = kind < PointKind.NotRecovered && double.IsNaN(outcome.RecoveryS);
        return
        [
            kind < PointKind.NotRecovered && !isUnnoticed ? NumberText.Duration(outcome.RecoveryS) : "",
            isUnnoticed ? "stayed in sync" : PointKind.LabelOf(PointKind.SlowsWrites(kind) ? kind - 1 : kind),
            outcome.Reason == Cause.Recovered ? "" : trials.LastCause().Words,
            outcome.WithoutWritesS > 0 ? NumberText.Duration(outcome.WithoutWritesS) : "",
        ];
    }
}
