using System.Runtime.CompilerServices;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>A chart that the page and a slide both draw. A slide writes the words itself.</summary>
internal sealed record RegionChart(RegionText Text, Func<RegionText, FigureFrame, IFigure> LayOut)
{
    /// <summary>Whether it shows only one outcome.</summary>
    internal bool IsBlank { get; init; }

    internal static RegionChart Of(RegionMap map, RegionText text) =>
        new(text, (words, frame) => new RegionMapFigure(map, words, frame)) { IsBlank = map.IsBlank };

    internal ReportFigure OnPage(string name) => ReportFigure.Of(shape => LayOut(Text, FigureFrame.OnPage(name, shape)));
}

/// <summary>The picture of where catch-up ends: a map, or the cliff if only one quantity varies.</summary>
internal sealed class RegionCharts
{
    /// <summary>A version that keeps no WAL, such as V1, gets a panel only if this share of it is not rebuilt.</summary>
    private const double _leastShareNotRebuilt = 0.2;

    private const int _leastCliffPoints = 3;
    private const int _mostPanelsOnSlide = 6, _mostSentencesOnSlide = 2;

    /// <summary>The cliff may add a fourth line, for the replicas that do not recover.</summary>
    private const int _mostCurvesOnSlide = 3;

    private static readonly ConditionalWeakTable<SweepFindings, RegionCharts> _shared = [];

    private readonly SweepFindings _findings;
    private readonly ProtocolVersion _main;
    private readonly List<ProtocolVersion> _versions, _drawn;
    private readonly RegionSample? _sample;
    private readonly FirstMap? _map;
    private readonly List<CliffCurve> _byRetention = [], _byVersion = [];

    private RegionCharts(SweepFindings findings)
    {
        var config = findings.Config;
        _findings = findings;
        _main = OverviewMaps.MainOf(config);
        _versions = [.. FineMaps.OnOverviews(config).Select(index => config.Protocols[index])];
        _sample = findings.RegionSample;
        _drawn = _versions.FindAll(version => version == _main || !MostlyRebuildsWithoutWal(version));
        _map = FirstMap.Of(findings, _sample, _drawn);
        if (_map is null && _sample is not null)
        {
            var curves = _sample.Versions.Where(one => _drawn.Contains(one.Version)).Append(_sample.WithoutTimer).OfType<VersionRegions>();
            _byVersion = [.. curves.Select(CliffCurve.OverAllRetentions)];
            _byRetention = CliffCurve.ByRetention(_sample);
        }
    }

    /// <summary>Null if neither two quantities vary, nor missed WAL ÷ retention.</summary>
    internal RegionChart? ForPage => _map is null ? CliffOf(_byRetention, _byVersion) : MapOf(_map, _drawn);

    /// <summary>The sections share the charts.</summary>
    internal static RegionCharts Of(SweepFindings findings) => _shared.GetValue(findings, of => new(of));

    /// <summary>The page's first picture, with no more versions than fit on a slide.</summary>
    internal RegionChart? ForSlide()
    {
        if (_map is null)
        {
            var mainFirst = _byVersion.OrderBy(curve => curve.Source != _sample!.Main);
            return CliffOf([.. _byRetention.Take(_mostCurvesOnSlide)], [.. mainFirst.Take(_mostCurvesOnSlide)], _mostSentencesOnSlide);
        }

        var newest = OverviewMaps.NewestOf(_drawn);
        var chosen = _drawn.OrderBy(one => one != _main).ThenBy(one => one != ProtocolVersion.V15).ThenBy(one => one != newest).ToList();
        while (chosen.Sum(version => _map.DrawnOf(version).Count) > _mostPanelsOnSlide)
        {
            chosen.RemoveAt(chosen.Count - 1);
        }

        return MapOf(_map, [.. _drawn.Intersect(chosen)], _mostSentencesOnSlide);
    }

    private static OutcomeCounts OutcomesOf(List<RegionPanel> panels) => OutcomeCounts.Sum(panels.ConvertAll(panel => panel.Cells.All));

    private ProtocolSummary TotalsOf(ProtocolVersion version) => _findings.Summary.Protocols[_findings.IndexOf(version)];

    /// <summary>The sample is the better judge, because it leaves out the scenarios without an outage.</summary>
    private bool MostlyRebuildsWithoutWal(ProtocolVersion version)
    {
        var outcomes = _sample?.Versions.Find(one => one.Version == version)?.Outcomes ?? TotalsOf(version).Outcomes;
        var notRebuilt = outcomes.CaughtUp + outcomes.NotRecovered;
        return version.Retention == RetentionRule.CheckpointOnly && notRebuilt < _leastShareNotRebuilt * outcomes.Total;
    }

    private string Summary(List<ProtocolVersion> drawn, int mostSentences) => string.Join(
        ' ', RegionText.Summarise(_sample, drawn.ConvertAll(TotalsOf), [.. _versions.Except(drawn).Select(TotalsOf)]).Take(mostSentences));

    private RegionChart? CliffOf(List<CliffCurve> byRetention, List<CliffCurve> byVersion, int mostSentences = int.MaxValue)
    {
        if (_sample is null || byVersion.Max(curve => curve.Points.Count) < _leastCliffPoints)
        {
            return null;
        }

        var words = RegionText.ForCliff(_findings.NameAndProgress, _sample, Summary(_drawn, mostSentences));
        var isBlank = RegionText.IsOneOutcome(byVersion.ConvertAll(curve => curve.Source.Outcomes));
        return new(words, (text, frame) => new CliffFigure(byRetention, byVersion, text, frame)) { IsBlank = isBlank };
    }

    private RegionChart MapOf(FirstMap first, List<ProtocolVersion> versions, int mostSentences = int.MaxValue)
    {
        var map = first.Arrange(versions, HoverTexts);
        var footer = first.Counts is null
            ? RegionText.FirstScenarios(_findings.NameAndProgress, _sample!)
            : RegionText.AllScenarios(_findings.NameAndProgress, _findings.Scenarios, map.Panels.Preferring(first.Panels.Contains));
        var sampled = DisplayText.Listed(first.StandIns.Select(panel => panel.Version).Intersect(versions).Select(one => one.Label));
        footer += sampled.Length == 0 ? "" : $" Only the first {NumberText.Count(_sample!.Scenarios)} for {sampled}.";
        var own = first.DrawnOf(_main);
        var hasLine = own.Exists(panel => panel.Edge is not null);
        var formula = hasLine ? RegionText.FormulaTitle(_sample!.Main, [.. own.SelectMany(panel => panel.Sampled)]) : null;
        if (formula is not null && first.Counts is not null && _sample!.Scenarios != _findings.Scenarios)
        {
            footer += $" The title's shares are from a sample of {NumberText.Count(_sample.Scenarios)}.";
        }

        var title = formula ?? TitleWithoutFormula(map.Panels, first.Counts);
        return RegionChart.Of(map, new(title, Summary(versions, mostSentences), footer));
    }

    /// <summary>What stands out for the main version: stranded replicas, or else the gap to V1.5, the retention, or the axis.</summary>
    private string TitleWithoutFormula(List<RegionPanel> drawn, MapCounts? counts)
    {
        var own = drawn.FindAll(panel => panel.Version == _main);
        var outcomes = OutcomesOf(own);
        var underV15 = OutcomesOf(drawn.FindAll(panel => panel.Version == ProtocolVersion.V15));
        var title = RegionText.StrandedTitle(_main, outcomes)
            ?? RegionText.TitleAgainstV15(_main, outcomes, underV15)
            ?? RegionText.TitleByRetention(own[0], own[^1]);
        if (title is not null)
        {
            return title;
        }

        return counts is null ? RegionText.CaughtUpTitle(_main, outcomes) : OverviewMaps.CaughtUpTitle(_findings, counts);
    }

    /// <summary>The counts' texts mix all retentions. They serve a panel that does so too, and has no examples of its own.</summary>
    private CellGrid HoverTexts(RegionPanel panel)
    {
        var hasExamples = panel.IsOverWriteBytes && panel.Sampled.Count > 0;
        return !hasExamples && panel.Cells.All.Total == _findings.Scenarios && _map?.Counts is { } counts
            ? MapFigures.HoverTexts(_findings, counts, panel.Version)
            : PanelText.HoverTexts(panel, _findings.Commands.Replay);
    }
}
