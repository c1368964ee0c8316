using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Settings;

/// <summary>
/// Recovery times at each value of a setting, plus blocked writes and lost replicas if there are any. Each version and combination of
/// the other settings has a line.
/// </summary>
internal sealed class SettingStudyFigure : Figure
{
    private static readonly Plotted _notRecovered =
        new("replicas that do not recover", result => result.NotRecoveredShare, _ => Interval.Unbounded, IsShare: true);

    private static readonly Plotted[] _measures =
    [
        _notRecovered,
        new("mean recovery time, of those that recover", result => result.MeanRecoveryS, result => result.RecoveryIntervalS),
        new("99 % of the recoveries take at most", LongS, _ => Interval.Unbounded),
        new("time in which writes are blocked, mean", result => result.BlockedS, _ => Interval.Unbounded),
    ];

    private readonly ComparedSetting _setting;
    private readonly List<(string Name, SettingResult[] Results)> _lines;
    private readonly Plotted[] _shown;

    internal SettingStudyFigure(SettingStudy study, FigureShape shape)
        : base(study.Config.Name.Replace('_', '-'), study.Config.Title, OriginOf(study), shape)
    {
        _setting = study.Settings[0];
        _lines = [.. study.Results.Chunk(_setting.Values.Count).Select(line => (NameOf(study, line[0]), line))];

        // If no replica ever fell behind, none was lost either.
        _shown = [.. _measures.Where(measure => study.Results.Any(result => measure.Of(result) > 0)).DefaultIfEmpty(_notRecovered)];
        var rows =
            new PanelRows(_shown.Length, 1, TopPx, WidthPx) { LeftPx = MarginPx + 58, AbovePx = 30, PlotHeightPx = 170, BelowPx = 0 };
        Show(
            _shown.Select((measure, index) => ChartOf(measure).PanelIn(rows[index]) with { HasXLabels = measure == _shown[^1] }),
            rows.BottomPx + 52,
            [.. _lines.Select((line, index) => (LegendItem[])[LegendItem.OfVersion(line.Name, null, StyleIndex(index))])]);
    }

    /// <summary>Picks the figure for a study: a replay-or-copy map if the study fits one, otherwise lines.</summary>
    internal static IFigure Of(SettingStudy study, FigureShape shape) =>
        SettingStudyMap.Fits(study) ? new SettingStudyMap(study, shape) : new SettingStudyFigure(study, shape);

    internal static string OriginOf(SettingStudy study) =>
        $"{NumberText.Counted(study.Config.Count, "scenario")}, the same for each value; seed {study.Config.Seed}";

    public override string Description => $"{Subtitle}. {string.Join(". ", _lines.Select(Describe))}";

    public override string StyleRules(bool isDark) => VersionTheme.Rules(isDark);

    /// <summary>"Never" gets no point; the top panel shows how many replicas do not recover.</summary>
    private static double LongS(SettingResult result) => double.IsFinite(result.LongOrNeverS) ? result.LongOrNeverS : double.NaN;

    /// <summary>Names a line by its version and the values of the other settings.</summary>
    private static string NameOf(SettingStudy study, SettingResult result)
    {
        List<string> parts =
            [.. study.Settings.Zip(result.Values).Skip(1).Select(other => $"{other.First.Name} {other.First.Text(other.Second)}")];
        return string.Join(", ", study.Config.Protocols.Count > 1 || parts.Count == 0 ? parts.Prepend(result.Version.Label) : parts);
    }

    private Chart ChartOf(Plotted measure)
    {
        // Values are spaced equally, because no scale suits values that lie far apart.
        var x = ChartAxis.OfNames(_setting.Name, _setting.Values.Select(_setting.Text));
        var axis = measure.AxisOf(_lines.SelectMany(line => line.Results));
        var y = measure.IsShare ? ChartAxis.InPercent(axis) : new(axis);
        return new(x, y with { Title = "" }, [.. _lines.Select((_, line) => SeriesOf(measure, line))]) { Heading = y.Title };
    }

    /// <summary>A line has its version's style, unless a version has several lines.</summary>
    private int StyleIndex(int line)
    {
        var versions = _lines.ConvertAll(one => one.Results[0].Version);
        return versions.Distinct().Count() == versions.Count ? VersionTheme.IndexOf(versions[line], versions) : line;
    }

    private Series SeriesOf(Plotted measure, int line)
    {
        var (name, results) = _lines[line];
        var points = results.Select((result, value) =>
            new ChartPoint(value + 0.5, measure.Of(result), measure.IntervalOf(result), $"{name}, {TextOf(measure, result)}"));
        return new(name, StyleIndex(line), [.. points.Where(point => !double.IsNaN(point.Y))]) { HasErrorBars = true };
    }

    private string Describe((string Name, SettingResult[] Results) line) =>
        $"{line.Name}: {string.Join(", ", line.Results.Select(result => TextOf(_shown[0], result)))}";

    private string TextOf(Plotted measure, SettingResult result)
    {
        string Text(double value) => measure.IsShare ? NumberText.Percent(value) : NumberText.Duration(value);
        return $"{_setting.Text(result.Values[0])}: {NumberText.WithInterval(measure.Of(result), measure.IntervalOf(result), Text)}";
    }

    /// <summary>What a panel plots: seconds or a share, with an interval (unbounded if there is none).</summary>
    private sealed record Plotted(
        string Title, Func<SettingResult, double> Of, Func<SettingResult, Interval> IntervalOf, bool IsShare = false)
    {
        private const double _logarithmicRatio = 10;

        /// <summary>Logarithmic only for a wide range, because differences are easier to read on a linear axis.</summary>
        internal Axis AxisOf(IEnumerable<SettingResult> results)
        {
            List<double> values = [.. results.Select(Of).Where(value => !double.IsNaN(value))];
            var (least, most) = (values.Min(), values.Max());
            var unit = IsShare ? AxisUnit.None : AxisUnit.Seconds;
            return !IsShare && least > 0 && most > _logarithmicRatio * least
                ? new Axis("value", Title, unit, AxisScale.Logarithmic, least / 1.5, most * 1.5, 1)
                : new Axis("value", Title, unit, AxisScale.Linear, 0, most > 0 ? most * 1.15 : 1, 1);
        }
    }
}
