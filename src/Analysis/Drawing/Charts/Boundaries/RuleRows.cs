using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>Charts over a ratio: V2 with a rule and without it, and the versions when writes outrun the replay.</summary>
internal sealed class RuleRows(LimitStudy study, RatioCurves curves)
{
    internal const string Chase = "chase";

    /// <summary>A colour that none of the four main versions has.</summary>
    private const int _liftedStyle = 6;

    /// <summary>V1's colour, since V1 is in none of these charts.</summary>
    private const int _sharedLinkStyle = 0;

    private const string _sharedLink = "on a shared link";

    private const int _leastPoints = 3;

    private Design Recommended => study.Recommended;

    private Design OnSharedLink => Recommended.With(FourChoices.StreamOnSharedLink);

    internal IEnumerable<BoundaryRow> All() => curves.OfRules.Select(Of).Append(OfChase()).OfType<BoundaryRow>();

    /// <summary>Null if the ratio hardly varies, or if the chart would not show the finding.</summary>
    private BoundaryRow? Of(RuleCurves sides)
    {
        var (found, kind, with, without, recommended) = sides;
        var limit = found.Limit;
        var gains = found.Buys.Except([Measure.Endless]).Take(limit == V2Limit.Progress ? 2 : 1)
            .Select(one => one.Topic == Topic.Writes ? Measure.HeldBack : one).Distinct().ToList();
        var price = found.Costs.FirstOrDefault(Measure.NotRecovered);
        var (quoted, isKept) = (Quoted(with), found is { Advice: LimitAdvice.Keep, Buys: [_, ..] });
        var harmed = Enumerable.Range(0, with.Count).Where(at => with[at].IsWorseThan(without[at], price) && found.Costs.Count > 0)
            .OrderBy(at => without[at][price] - with[at][price]).Take(1).ToList();
        bool IsCut(Measure gain) => ShowsGain(limit, with[quoted], without[quoted], gain);
        if (with.Count < _leastPoints || (!isKept && harmed is []) || !gains.Take(1).All(IsCut))
        {
            return null;
        }

        string[] names = limit == V2Limit.FullDevice ? ["give up", "block writes"] : ["with the rule", "without it"];
        Series[] looks =
        [
            BoundaryChart.LookOf(ProtocolVersion.V2, []) with { Label = names[0], Version = study.Version, Emphasis = Series.Main },
            new(names[1], _liftedStyle, []) { Version = study.Version },
        ];
        string Step(Measure one, int at) => $"{LimitText.Amount(one)} from {one.Text(without[at][one])} to {one.Text(with[at][one])}";
        string Effect(string verb, Measure one, int at) => $"At a ratio of {NumberText.Plain(with[at].At)}, it {verb} {Step(one, at)}.";
        var cut = gains.FindAll(IsCut);
        string?[] caption = [cut is [] ? null : Effect("cuts", cut[0], quoted), .. harmed.Select(at => Effect("raises", price, at))];
        string Against(Measure one, int at) =>
            $"{LimitText.Noun(one)} {one.Text(without[at][one])} → {one.Text(with[at][one])} at the dots";
        var title = harmed is [var worst]
            ? $"{LimitText.Title(study, found)}: {Against(price, worst)}"
            : $"{LimitText.Benefit(found)}: {Against(gains.FirstOrDefault(price), quoted)}";
        List<Measure> measures = [.. gains.Union([price])];
        if (measures.Contains(Measure.Mean) && with.Concat(without).Any(point => point.Strands))
        {
            measures = [.. measures.Union([Measure.NotRecovered])];
        }

        var lines = looks.Zip([with, without]).Concat(BoundaryChart.Recommended(study.Version, with, recommended, measures));
        var row = Row(kind, measures, [.. lines], one => one == price ? harmed.FirstOrDefault(-1) : quoted);
        if (limit == V2Limit.Progress)
        {
            // Scripts find these in the file of points, even if they are not drawn.
            var undrawn = new[] { Measure.Sent, Measure.Blocked }.ExceptBy(row.Plotted.ConvertAll(one => one.Measure), one => one.Name);
            row.Plotted.AddRange(undrawn.Select(measure => BoundaryChart.Of(measure, lines)));
        }

        return row with
        {
            Name = limit.Name,
            Title = title,
            Text = string.Join(' ', caption.OfType<string>()),
            Origin = limit == V2Limit.Grant ? $"{study.Version.Label} in scenarios that need a copy"
                : limit == V2Limit.Progress ? $"{study.Version.Label} without a round limit"
                : $"{study.Version.Label}, but keeping all WAL that a replica lacks",
            Setup = limit.Setup.Spelled,
        };
    }

    /// <summary>Null unless the sweep has V1.5, and writes outrun the replay in some of its scenarios.</summary>
    private BoundaryRow? OfChase()
    {
        if (curves.OfChase.Count == 0)
        {
            return null;
        }

        var (looks, designs) = LinesOfChase(study.Replaying);
        var lines = designs.ConvertAll(design => curves.OfChase[design]);
        if (lines[0] is not { Count: >= _leastPoints } first || first[^1].At < 1)
        {
            return null;
        }

        var (quoted, blocked, stranded) = (Quoted(first), Measure.HeldBack, Measure.NotRecovered);
        ExperimentResult Under(Design design) => curves.OfChase[design][quoted];
        string Stranded(Design design) => stranded.Text(Under(design)[stranded]);
        var old = Under(Design.Of(ProtocolVersion.V15));

        // Bandwidth gets the credit only if taking it away strands replicas.
        var needsBandwidth = Under(OnSharedLink).IsWorseThan(Under(Recommended), stranded);
        var condition = needsBandwidth ? "with extra bandwidth, " : "";
        var shared = needsBandwidth ? $" On a shared link, V2 recommended leaves {Stranded(OnSharedLink)}." : "";
        var widestFirst = looks.Zip(lines).OrderBy(one => one.First.Emphasis is null);
        var row = Row(BoundaryKind.ReplayRate, [blocked, stranded], [.. widestFirst], _ => quoted);

        // Otherwise the shared link's line would only hide that of V2 recommended. The file of points still has it.
        Chart Drawn(Chart chart) => chart with { Series = [.. chart.Series.Where(line => needsBandwidth || line.Label != _sharedLink)] };
        return row with
        {
            Name = Chase,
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

    /// <summary>The progress check affects few scenarios, so even a small mean saving of WAL counts.</summary>
    private static bool ShowsGain(V2Limit limit, ExperimentResult with, ExperimentResult without, Measure gain) =>
        limit == V2Limit.Progress && gain == Measure.WalKept
            ? Margins.InAdvice.IsWorse(without[gain], with[gain], floor: 0)
            : without.IsWorseThan(with, gain);

    /// <summary>The point that a caption quotes: the middle one beyond 1, or else the last.</summary>
    private static int Quoted(List<ExperimentResult> points)
    {
        var firstBeyond = points.FindIndex(point => point.At > 1);
        return firstBeyond >= 0 ? (firstBeyond + points.Count) / 2 : points.Count - 1;
    }

    /// <summary>The charts without their words. In each, the point that the caption quotes gets a dot.</summary>
    private static BoundaryRow Row(
        BoundaryKind kind, List<Measure> measures, List<(Series, List<ExperimentResult>)> lines, Func<Measure, int> quotedOf)
    {
        Chart Draw(BoundaryChart chart, Measure measure)
        {
            Series Dotted(Series curve) => curve with
            {
                Points = [.. curve.Points.Select((point, at) => at == quotedOf(measure) ? point with { Tooltip = curve.Label } : point)],
            };
            return (chart with { Curves = [.. chart.Curves.Select(Dotted)] }).Over(kind);
        }

        var plotted = measures.ConvertAll(measure => BoundaryChart.Of(measure, lines));
        if (measures.Contains(Measure.HeldBack))
        {
            // It is not drawn, but scripts find it in the file of points.
            plotted.Add(BoundaryChart.Of(Measure.Blocked, lines));
        }

        return new("", "", "", plotted, [.. plotted.Zip(measures, Draw)]) { Kind = kind };
    }
}
