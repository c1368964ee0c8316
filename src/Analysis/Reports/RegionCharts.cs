using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>A chart that the page and a slide both draw. A slide writes the words itself.</summary>
internal sealed record RegionChart(RegionText Text, Func<RegionText, FigureFrame, IFigure> LayOut)
{
    internal ReportFigure OnPage(string name) => ReportFigure.Of(shape => LayOut(Text, FigureFrame.OnPage(name, shape)));
}

/// <summary>The two charts of where catch-up ends, and their numbers.</summary>
internal sealed class RegionCharts
{
    /// <summary>V1 gets panels only if this share of it is not rebuilt.</summary>
    private const double _leastV1Share = 0.2;

    private const int _leastCliffPoints = 3;
    private const int _mostPanelsOnSlide = 9, _mostRowsOnSlide = 3;

    private readonly SweepFindings _findings;
    private readonly RegionSample _sample;
    private readonly List<VersionRegions> _drawn;
    private readonly RegionMap? _map;
    private readonly List<CliffCurve> _byRetention, _byVersion;

    internal RegionCharts(SweepFindings findings, RegionSample sample)
    {
        (_findings, _sample) = (findings, sample);
        _drawn = sample.Versions.FindAll(version => version == sample.Main || !IsPlainV1(version));
        _map = RegionMap.Count(sample, _drawn);
        _byRetention = CliffCurve.ByRetention(sample);
        _byVersion = _drawn.ConvertAll(CliffCurve.OverAllRetentions);
        if (sample.WithoutTimer is { } untimed)
        {
            _byVersion.Add(CliffCurve.OverAllRetentions(untimed));
        }
    }

    /// <inheritdoc cref="RegionMap.Count"/>
    internal RegionChart? Map => _map is null ? null : MapOf(_drawn);

    /// <summary>Null if missed WAL ÷ retention hardly varies.</summary>
    internal RegionChart? Cliff => _byVersion.Max(curve => curve.Points.Count) < _leastCliffPoints
        ? null
        : new(
            RegionText.ForCliff(SweepName, _sample, _drawn, followsMap: _map is not null),
            (text, frame) => new CliffFigure(_byRetention, _byVersion, text, frame));

    private string SweepName => _findings.IsComplete
        ? _findings.Config.Name
        : $"{_findings.Config.Name} ({NumberText.Count(_findings.Scenarios)} of {NumberText.Count(_findings.Config.Count)} scenarios done)";

    /// <summary>The page's first picture, with no more versions than fit on a slide.</summary>
    internal RegionChart? ForSlide()
    {
        if (_map is null)
        {
            return Cliff;
        }

        var most = _map.RetentionCount == 1 ? _mostPanelsOnSlide : _mostRowsOnSlide;
        ProtocolVersion[] wanted = [_sample.Main.Version, ProtocolVersion.V15, OverviewMaps.NewestOf(_drawn.Select(one => one.Version))];
        var chosen = Enumerable.Reverse(_drawn).OrderBy(version => !wanted.Contains(version.Version)).Take(most);
        return MapOf([.. _drawn.Intersect(chosen)]);
    }

    internal IEnumerable<ReportTable> Tables()
    {
        if (_map is not null)
        {
            yield return CellTable(_map);
        }

        var points = _byVersion.Concat(_byRetention).SelectMany(curve => curve.Points.Select(point => Row(
            curve.Source.Version, [curve.FromBytes, curve.ToBytes, point.From, point.To, point.Ratio], point.Outcomes)));
        string[] columns = ["retention_bytes_from", "retention_bytes_to", "ratio_from", "ratio_to", "ratio_median"];
        yield return Table("regions-ratio", "Outcomes by missed WAL ÷ retention", columns, points);
    }

    private static bool IsPlainV1(VersionRegions version) =>
        version.Version == ProtocolVersion.V1 && version.Outcomes.CaughtUpShare + version.Outcomes.NotRecoveredShare < _leastV1Share;

    private static ReportTable CellTable(RegionMap map)
    {
        List<ReportRow> rows = [];
        foreach (var panel in map.Panels)
        {
            foreach (var (x, y) in PlotArea.CellsOf(map.X, map.Y))
            {
                var (outage, rate) = (map.X.RangeOf(x), map.Y.RangeOf(y));
                if (panel[x, y] is { } cell)
                {
                    rows.Add(Row(panel.Version, [panel.SweptRetentionBytes, outage.From, outage.To, rate.From, rate.To], cell.Outcomes));
                }
            }
        }

        string[] columns = ["retention_bytes", "outage_s_from", "outage_s_to", "write_bytes_per_s_from", "write_bytes_per_s_to"];
        return Table("regions-cells", "The cells of the first map", columns, rows);
    }

    private static ReportRow Row(ProtocolVersion version, double[] place, OutcomeCounts outcomes)
    {
        double[] numbers = [.. place, outcomes.CaughtUp, outcomes.Rebuilt, outcomes.NotRecovered];
        return new([TableCells.Version(version), .. Array.ConvertAll(numbers, number => TableCells.Number(number, ""))]);
    }

    private static ReportTable Table(string name, string caption, string[] place, IEnumerable<ReportRow> rows)
    {
        string[] columns = ["protocol", .. place, "caught_up", "rebuilt", "not_recovered"];
        return new(name, caption, [.. columns.Select(column => new ReportColumn(column, column))], [.. rows])
        {
            IsFileOnly = true,
            IsFolded = true,
        };
    }

    private RegionChart MapOf(List<VersionRegions> versions)
    {
        var map = _map! with { Panels = _map.Panels.FindAll(panel => versions.Exists(version => version.Version == panel.Version)) };
        var words = RegionText.ForMap(SweepName, _sample, versions);
        return new(words, (text, frame) => new RegionMapFigure(map, text, _findings.UsualFolder, frame));
    }
}
