using WalSweep.Analysis.Charts;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The slide on where catch-up ends. A sweep in which no two quantities vary gets the map of its one cluster.</summary>
internal static class RegionSection
{
    internal const string Id = "regions";

    private const string _colours = "Colours show the commonest outcome.";
    private const int _curveSegments = 96, _clusterColumns = 192, _clusterRows = 96;

    /// <summary>The title is about the replicas that never recover from this share on.</summary>
    private const double _strikingShare = 0.1;

    /// <summary>A cell is well inside a line up to this share of the line's outage. One or two such can fail by chance.</summary>
    private const double _wellInside = 0.8, _mostStrayCells = 2;

    /// <summary>A smaller share is not worth a sentence.</summary>
    private const double _notableShare = 0.005;

    /// <summary>Null if the map would have a single colour.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        var section = FirstMap.Of(findings) is { } map ? OfSweep(findings, map) : OfCluster(findings);
        return section?.Slide?.Picture is OutcomeMap { Regions.Count: > 1 } ? section : null;
    }

    private static ReportSection OfSweep(SweepFindings findings, FirstMap map)
    {
        var (panel, cells) = (map.Panel, map.Panel.Cells);
        var timed = TimedPanelOf(findings, panel);
        var picture = new OutcomeMap(cells.X, cells.Y, (column, row) => OutcomeRegions.Of(cells[column, row]))
        {
            Curves = [.. FormulaCurve(panel), .. TimerCurve(timed)],
            Texts = MapHoverTexts.Of(panel, findings.Commands.Replay),
        };
        var hasThirdRegion = picture.Regions.Contains(OutcomeRegion.NeverRecovers);
        var retention = SayRetention(panel);
        var colours = hasThirdRegion ? "Red: over one in five never recover." : "";
        var empty = picture.HasEmptyCells ? "Blank: no scenario." : "";
        var line = Joined(SayMode(findings, map.IsSampled), retention, SayTimer(timed), _colours, colours, empty);
        var slide = new DeckSlide(Id, TitleOf(findings, panel), picture, line);
        return ReportSection.Of(Id, slide) with
        {
            Hint = MapHoverTexts.HasExamples(panel)
                ? "Point at the map for its numbers. Click it to get the command that replays a scenario from there."
                : "Point at the map for its numbers.",
            Remarks = [.. Remarks(findings, map)],
            Commands = [findings.Commands.Of("Map every version from the stored rows", "plot", findings.Commands.Folder)],
        };
    }

    private static ReportSection? OfCluster(SweepFindings findings)
    {
        var view = findings.ClusterView!;
        if (view.Map is not { } map || view.Panels.Find(one => one.Version == findings.MainVersion) is not { } panel)
        {
            return null;
        }

        var (x, y) = (map.Across.Axis.CutEvenly(_clusterColumns), map.Up.Axis.CutEvenly(_clusterRows));
        var regions = new OutcomeRegion?[x.CellCount, y.CellCount];
        foreach (var (column, row) in PlotArea.CellsOf(x, y))
        {
            regions[column, row] = RegionOf(panel.Outlines.KindAt((column + 0.5) / x.CellCount, (row + 0.5) / y.CellCount));
        }

        MapCurve MarkOf(PointPx[] line) => new([.. line.Select(at => (x.ValueAt(at.X), y.ValueAt(at.Y)))], "this config", IsDashed: true);
        var picture = new OutcomeMap(x, y, (column, row) => regions[column, row]) { Curves = map.Part.Lines.ConvertAll(MarkOf) };
        var row0 = ClusterRow.Of(map, [panel], Id);
        var own = map.Part.Lines.Count == 1 ? "the white line" : "the crossing of the white lines";
        var line = map.Part.IsWhole ? "One typical cluster." : $"One cluster. Only {own} is this config; the rest is \"what if\".";
        line = Joined(line, SayMode(findings, hasOneMode: true), picture.HasEmptyCells ? "Blank: cut off by the simulator." : "");
        return ReportSection.Of(Id, new(Id, row0.Title, picture, line)) with { Remarks = [map.Description] };
    }

    private static OutcomeRegion? RegionOf(int kind) => PointKind.OutcomeOf(kind) switch
    {
        _ when kind == PointKind.CutOff => null,
        OutcomeKind.CaughtUp => OutcomeRegion.CatchesUp,
        OutcomeKind.NotRecovered => OutcomeRegion.NeverRecovers,
        _ => OutcomeRegion.Rebuilds,
    };

    private static string Joined(params string[] sentences) => string.Join(' ', sentences.Where(sentence => sentence.Length > 0));

    /// <summary>Empty if the sweep has only one durability mode.</summary>
    private static string SayMode(SweepFindings findings, bool hasOneMode) => findings.Config.Durability switch
    {
        { Modes.Count: 1 } => "",
        var modes when hasOneMode => $"Under {Spelling.Of(OneCluster.Fixed(modes).Modes[0])}.",
        _ => "All durability modes together.",
    };

    /// <summary>Whether the map has a patch that does not catch up, although it lies well inside the formula's line.</summary>
    private static bool FailsInsideFormula(RegionPanel panel)
    {
        var (cells, edge) = (panel.Cells, panel.Edge!);
        bool IsInside((int X, int Y) at)
        {
            var (from, to) = cells.Y.RangeOf(at.Y);
            var endS = Math.Min(Math.Min(edge.OutageSAt(from), edge.OutageSAt(to)), panel.Timer?.MedianS ?? double.PositiveInfinity);
            return cells.X.RangeOf(at.X).To < _wellInside * endS;
        }

        var regions = PlotArea.CellsOf(cells.X, cells.Y).Where(IsInside).Select(at => OutcomeRegions.Of(cells[at.X, at.Y]));
        return regions.Count(region => region is not (null or OutcomeRegion.CatchesUp)) > _mostStrayCells;
    }

    private static bool ShowsFormula(RegionPanel panel) => panel.Edge is not null && FormulaScore.Of(panel.Sampled).Holds;

    private static bool IsOneRetention(RegionPanel panel) => panel.Retention is { } range && range.FromBytes == range.ToBytes;

    private static string TitleOf(SweepFindings findings, RegionPanel panel)
    {
        var (version, outcomes) = (panel.Version.Label, panel.Cells.All);
        if (ShowsFormula(panel))
        {
            var retention = IsOneRetention(panel) ? $"its retained WAL (here {NumberText.Bytes(panel.KeptBytes)})" : "the retention";
            var timer = panel.Timer is null ? "" : ", and its timer lasts";
            var isByWriteRate = panel.Cells.Y.Column == VolumeParameters.WriteRate.Column;
            var missed = isByWriteRate ? "outage\u00a0×\u00a0write\u00a0rate fits" : "the writes missed in the outage fit";
            return FailsInsideFormula(panel)
                ? $"{version} catches up only while {missed} {retention}{timer}, and not always then"
                : $"{version} catches up while {missed} {retention}{timer}";
        }

        var isStranded = outcomes.ShareOf(OutcomeKind.NotRecovered) >= _strikingShare;
        var kind = isStranded ? OutcomeKind.NotRecovered : OutcomeKind.CaughtUp;
        var (axis, low, high) = new[] { EndsOf(panel.Cells, isAcross: true), EndsOf(panel.Cells, isAcross: false) }
            .MaxBy(ends => Math.Abs(ends.Low.ShareOf(kind) - ends.High.ShareOf(kind)));
        var cells = QuarterOf(axis);
        var atLow = $"{NumberText.Percent(low.ShareOf(kind))} if the {axis.Label} is up to {axis.Text(axis.RangeOf(cells - 1).To)}";
        var atHigh = $"{NumberText.Percent(high.ShareOf(kind))} from {axis.Text(axis.EdgeAt(axis.CellCount - cells))} on";
        return $"{version} {(isStranded ? "never recovers" : "catches up")} in {atLow}, and in {atHigh}";
    }

    private static int QuarterOf(Axis axis) => Math.Max(1, axis.CellCount / 4);

    /// <summary>The outcomes in the first and in the last quarter of an axis.</summary>
    private static (Axis Axis, OutcomeCounts Low, OutcomeCounts High) EndsOf(OutcomeGrid grid, bool isAcross)
    {
        var axis = isAcross ? grid.X : grid.Y;
        OutcomeCounts Between(int from, int to) =>
            isAcross ? grid.Within(from, to, 0, grid.Y.CellCount) : grid.Within(0, grid.X.CellCount, from, to);
        return (axis, Between(0, QuarterOf(axis)), Between(axis.CellCount - QuarterOf(axis), axis.CellCount));
    }

    /// <summary>Empty if the retention is in the title or on an axis, or does not decide what the version keeps.</summary>
    private static string SayRetention(RegionPanel panel)
    {
        if (panel.Retention is not var (fromBytes, toBytes) || !RetainedWal.FollowsSetting(panel.Version))
        {
            return "";
        }

        var (from, to) = (NumberText.Bytes(fromBytes), NumberText.Bytes(toBytes));
        var isInTitle = ShowsFormula(panel) && IsOneRetention(panel) && to == NumberText.Bytes(panel.KeptBytes);
        return isInTitle ? "" : $"With a retention of {(from == to ? to : $"{from} to {to}")}.";
    }

    private static MapCurve CurveOf(Axis y, Func<double, double> outageSAt, string label, bool isDashed)
    {
        static double FiniteOrGap(double outageS) => double.IsFinite(outageS) ? outageS : double.NaN;
        return new([.. y.CurveValues(_curveSegments).Select(at => (FiniteOrGap(outageSAt(at.Value)), at.DrawnAt))], label, isDashed);
    }

    private static IEnumerable<MapCurve> FormulaCurve(RegionPanel panel)
    {
        if (panel.Edge is not { } edge)
        {
            yield break;
        }

        var y = panel.Cells.Y;
        var label = IsOneRetention(panel) ? $"{NumberText.Bytes(panel.KeptBytes)} missed" : "the retention is full";
        var isUpright = edge.OutageSAt(y.Min) == edge.OutageSAt(y.Max);
        var when = isUpright ? $" after {NumberText.Duration(edge.OutageSAt(y.Min))}" : "";
        yield return CurveOf(y, edge.OutageSAt, label + when, isDashed: false);
    }

    /// <summary>The map of the version whose timer ends a catch-up that would have fitted, usually V1.5. Null if there is none.</summary>
    private static RegionPanel? TimedPanelOf(SweepFindings findings, RegionPanel panel)
    {
        var timed = panel.Timer is null
            ? (panel with { Version = ProtocolVersion.V15, Edge = null }).WithSample(findings.RegionSample)
            : panel;
        return panel.Edge is not null && timed is { Edge: not null, Timer: not null } ? timed : null;
    }

    private static MapCurve[] TimerCurve(RegionPanel? timed) =>
        timed is null ? [] : [CurveOf(timed.Cells.Y, timed.Edge!.TimedOutageSAt, $"{timed.Version.Label} stops here", isDashed: true)];

    private static string SayTimer(RegionPanel? timed) => timed is { Timer: var (medianS, isFixed) }
        ? $"{timed.Version.Label} {(isFixed ? "" : "typically ")}drops the WAL after {NumberText.RoughDuration(medianS)}."
        : "";

    private static IEnumerable<string> Remarks(SweepFindings findings, FirstMap map)
    {
        var (panel, sample) = (map.Panel, findings.RegionSample);
        var source = map.IsSampled ? "a sample" : "the whole sweep";
        yield return $"The map has {NumberText.Counted(panel.Cells.Inside.Total, "scenario")} of {source}. "
            + $"Whatever else varies is mixed in each cell. Scenarios without an outage are not drawn.";
        if (panel.Edge is not null)
        {
            var score = FormulaScore.Of(panel.Sampled);
            static string CaughtUp(OutcomeCounts outcomes) => NumberText.Percent(outcomes.ShareOf(OutcomeKind.CaughtUp));
            yield return $"In a sample of {NumberText.Count(panel.Sampled.Count)}, {panel.Version.Label} catches up in "
                + $"{CaughtUp(score.Fitting)} if the missed WAL fits, and in {CaughtUp(score.Others)} if not.";
            yield return "The line uses a scenario's first outage, and its write rate outside bursts. "
                + "The WAL kept is the retention, but at least the checkpoint window and at most the WAL device.";
        }

        var stalled = sample?.Main.ShareThat(trial => trial.WritesStopped) ?? 0;
        if (stalled >= _notableShare)
        {
            yield return $"Writes are blocked during {NumberText.Percent(stalled)} of outages, so those miss little WAL.";
        }
    }
}
