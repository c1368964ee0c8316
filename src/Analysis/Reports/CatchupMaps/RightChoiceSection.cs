using WalSweep.Analysis.Charts;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Pages;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Analysis.Reports;

/// <summary>The map of where each version rebuilds too soon or replays too long.</summary>
internal static class RightChoiceSection
{
    internal const string Id = RightChoice.Name;

    private static readonly string[] _guide =
    [
        "Each point is one outage, in which one replica is disconnected. Parameters that are not on an axis have the sweep's median.",
        "Each version also runs without its limits, once forced to replay and once to copy. A replay fails if the WAL device fills.",
        "A choice is wrong if it takes over 10 % and over 1 s longer than the other way.",
        "If a retention is advised, the maps over volumes use it, with the other advised limits.",
        "Point at a map for the times at the centre of the marked cell.",
    ];

    internal static ReportSection? Build(SweepFindings findings)
    {
        if (findings.RightChoice is not { } map)
        {
            return null;
        }

        var section = new ReportSection(Id, "When should a replica be rebuilt?") { Paragraphs = map.Shortfall is { } why ? [why] : [] };
        if (map.Rows.Count == 0)
        {
            return section;
        }

        var figure = ReportFigure.Of(shape => RightChoiceFigure.OnPage(map, shape));
        section = section with { Tables = [Table(map)] };
        if (map.Kinds.Count > 1)
        {
            return section with { Figures = [figure], Guide = _guide };
        }

        var text = new RightChoiceText(map);
        return section with { Paragraphs = [$"{text.Cluster} {text.Title}.", .. section.Paragraphs], OffPage = [figure] };
    }

    private static ReportTable Table(RightChoice map)
    {
        string[] words = ["up", "protocol", "region"];
        string[] numbers = [RetentionBytes.Column, Outage.Column, WriteRate.Column, VolumeBytes.Column, "recovery_s", "replay_s", "copy_s"];
        ReportColumn[] columns = [.. words.Concat(numbers).Select(name => new ReportColumn(name, null, IsNumber: numbers.Contains(name)))];
        var rows = map.Rows.SelectMany(row => row.Panels.SelectMany(panel => RowsOf(row.Plane, panel, map.VersionOf(panel))));
        return new(Id, "Each version's choice, with a forced replay and copy", columns, [.. rows]) { IsFileOnly = true };
    }

    private static IEnumerable<ReportRow> RowsOf(ChoicePlane plane, ChoicePanel panel, ProtocolVersion version)
    {
        static ReportCell Number(double value) => TableCells.Number(value, "");
        for (var cell = 0; cell < panel.Centres.Length; cell++)
        {
            var (place, point) = (ChoicePlane.CentreOf(cell), panel.Centres[cell]);
            var retention = Number(version == ProtocolVersion.V2Recommended ? double.NaN : plane.ValueAt(place, RetentionBytes));
            var region = ClusterLooks.OfChoices[point.Kind].Style.Replace('-', '_');
            yield return new(
            [
                ReportCell.Of(plane.Up.Parameter.Key), TableCells.Version(version), ReportCell.Of(region), retention,
                Number(plane.Across.ValueAt(place.X)), Number(plane.ValueAt(place, WriteRate)), Number(plane.ValueAt(place, VolumeBytes)),
                Number(point.OwnS), Number(point.ReplayS), Number(point.CopyS),
            ]);
        }
    }
}
