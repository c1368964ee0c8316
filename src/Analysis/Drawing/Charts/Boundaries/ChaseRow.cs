using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>What the versions do as writes approach the catch-up rate, and outrun it.</summary>
internal sealed class ChaseRow(LimitStudy study, ChaseCurves curves)
{
    internal const string Name = "chase";

    /// <summary>V1's colour, since V1 is in none of these charts.</summary>
    private const int _sharedLinkStyle = 0;

    private const string _sharedLink = "on a shared link";

    private const int _leastPoints = 3;

    private Design Recommended => study.Recommended;

    private Design OnSharedLink => Recommended.With(FourChoices.StreamOnSharedLink);

    /// <summary>Null unless writes outrun the replay in some of the sweep's scenarios.</summary>
    internal BoundaryRow? Build()
    {
        var (looks, designs) = LinesOfChase(study.Replaying);
        var lines = designs.ConvertAll(design => curves.ByDesign[design]);
        if (lines[0] is not { Count: >= _leastPoints } first || first[^1].At < 1)
        {
            return null;
        }

        var (quoted, blocked, stranded) = (Quoted(first), Measure.HeldBack, Measure.NotRecovered);
        ExperimentResult Under(Design design) => curves.ByDesign[design][quoted];
        string Stranded(Design design) => stranded.Text(Under(design)[stranded]);
        var old = Under(Design.Of(ProtocolVersion.V15));

        // Bandwidth gets the credit only if taking it away strands replicas.
        var needsBandwidth = Under(OnSharedLink).IsWorseThan(Under(Recommended), stranded);
        var condition = needsBandwidth ? "with extra bandwidth, " : "";
        var shared = needsBandwidth ? $" On a shared link, V2 recommended leaves {Stranded(OnSharedLink)}." : "";
        var widestFirst = looks.Zip(lines).OrderBy(one => one.First.Emphasis is null);
        var row = Row([blocked, stranded], [.. widestFirst], quoted);

        // Otherwise the shared link's line would only hide that of V2 recommended. The file of points still has it.
        Chart Drawn(Chart chart) => chart with { Series = [.. chart.Series.Where(line => needsBandwidth || line.Label != _sharedLink)] };
        return row with
        {
            Name = Name,
            Charts = [.. row.Charts.Select(Drawn)],
            IsTie = !designs.Exists(design => Under(design).Strands),
            Title = $"When writes outrun the replay, {study.Version.Label} leaves {Stranded(Design.Of(study.Version))} unrecovered; "
                + $"{condition}V2 recommended leaves {Stranded(Recommended)}",
            Text = $"At the dots, V1.5 holds back {blocked.Text(old[blocked])} of the writes, and leaves {stranded.Text(old[stranded])} "
                + $"unrecovered.{shared}",
            Origin = "V2 recommended's live writes bypass a copy's throttle. Writes count until the replica recovers, or the trial ends",
        };
    }

    /// <summary>The sweep's versions, V2 recommended, and if there is room, V2 recommended on a shared link.</summary>
    private (List<Series> Looks, List<Design> Designs) LinesOfChase(List<ProtocolVersion> versions)
    {
        var designs = versions.ConvertAll(Design.Of);
        var looks = versions.ConvertAll(
            one => BoundaryChart.LookOf(one, study.Config.Protocols) with { Emphasis = one == study.Version ? Series.Main : null });
        if (!designs.Contains(Recommended))
        {
            designs.Add(Recommended);
            looks.Add(BoundaryChart.LookOf(ProtocolVersion.V2Recommended, []) with { Version = study.Version });
        }

        if (designs.Count < BoundaryRow.MostLines)
        {
            designs.Add(OnSharedLink);
            looks.Add(new(_sharedLink, _sharedLinkStyle, []) { Version = study.Version });
        }

        return (looks, designs);
    }

    /// <summary>The point that a caption quotes: the middle one beyond 1, or else the last.</summary>
    private static int Quoted(List<ExperimentResult> points)
    {
        var firstBeyond = points.FindIndex(point => point.At > 1);
        return firstBeyond >= 0 ? (firstBeyond + points.Count) / 2 : points.Count - 1;
    }

    /// <summary>The charts without their words. In each, the point that the caption quotes gets a dot.</summary>
    private static BoundaryRow Row(List<Measure> measures, List<(Series, List<ExperimentResult>)> lines, int quoted)
    {
        Chart Draw(BoundaryChart chart)
        {
            Series Dotted(Series curve) => curve with
            {
                Points = [.. curve.Points.Select((point, at) => at == quoted ? point with { Tooltip = curve.Label } : point)],
            };
            return (chart with { Curves = [.. chart.Curves.Select(Dotted)] }).OverRatio("write rate ÷ catch-up rate", isLinear: true);
        }

        var plotted = measures.ConvertAll(measure => BoundaryChart.Of(measure, lines));
        return new("", "", "", plotted, plotted.ConvertAll(Draw)) { HasBands = true };
    }
}
