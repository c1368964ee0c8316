using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Charts;

/// <summary>Charts over a ratio: V2 with a rule and without it, and the versions when writes outrun the replay.</summary>
internal sealed class RuleRows(LimitStudy study, SavedTrials saved, CancellationToken stop)
{
    internal const string Chase = "chase";

    /// <summary>A colour that none of the four main versions has.</summary>
    private const int _liftedStyle = 6;

    private const int _leastPoints = 3;

    private Design Recommended => Design.Of(FourChoices.MadeBy(study.Version, sweep: []));

    private bool CanOutrun
    {
        get
        {
            var specs = study.Config.Specs.For(study.Version);
            return specs.Support(VolumeParameters.WriteRate).Max > specs.Support(VolumeParameters.CatchupRate).Min;
        }
    }

    /// <summary>Null if the ratio hardly varies, or if the chart would not show the finding.</summary>
    internal BoundaryRow? Of(LimitFinding found)
    {
        var (limit, design) = (found.Limit, Design.Of(study.Version).With(found.Limit.Setup));
        if (limit == V2Limit.FullDevice && !CanOutrun)
        {
            return null;
        }

        var kind = limit == V2Limit.Grant ? BoundaryKind.WalDevice : BoundaryKind.ReplayRate;
        var sides = RatioCurves.Simulate(study, kind, [design, design.With(limit.Lift), Recommended], saved, stop);
        var (with, without) = (sides[0], sides[1]);
        var gains = found.Buys.Take(limit == V2Limit.Progress ? 2 : 1)
            .Select(one => one == Measure.Blocked ? Measure.HeldBack : one).ToList();
        var price = found.Costs.FirstOrDefault(Measure.NotRecovered);
        var (quoted, isKept) = (Quoted(with), found is { Advice: LimitAdvice.Keep, Buys: [_, ..] });
        var harmed = Enumerable.Range(0, with.Count).Where(at => with[at].IsWorseThan(without[at], price) && found.Costs.Count > 0)
            .OrderBy(at => without[at][price] - with[at][price]).Take(1).ToList();
        if (with.Count < _leastPoints || (!isKept && harmed is [])
            || gains.Take(1).Any(one => !without[quoted].IsWorseThan(with[quoted], one)))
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
        string Effect(string verb, List<Measure> measures, int at) =>
            $"At a ratio of {NumberText.Plain(with[at].At)}, it {verb} {DisplayText.Listed(measures.Select(one => Step(one, at)))}.";
        var cut = gains.FindAll(one => without[quoted].IsWorseThan(with[quoted], one));
        string?[] caption =
        [
            isKept ? "Keep this rule." : null, cut is [] ? null : Effect("cuts", cut, quoted),
            .. harmed.Select(at => Effect("raises", [price], at)),
            limit == V2Limit.Grant && study.Cure?.Moves is [_] && study.MovesOf(found).Count > 0 ? LimitText.Cure(study.Cure) : null,
        ];
        var title = isKept ? LimitText.Benefit(found) : LimitText.Title(study, found);
        List<Measure> measures = [.. gains.Union([price])];
        if (measures.Contains(Measure.Mean) && with.Concat(without).Any(point => point.Strands))
        {
            measures = [.. measures.Union([Measure.NotRecovered])];
        }

        var lines = looks.Zip(sides).Concat(BoundaryChart.Recommended(study.Version, with, sides[2], measures));
        var row = Row(kind, measures, [.. lines], one => one == price ? harmed.FirstOrDefault(-1) : quoted);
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
    internal BoundaryRow? OfChase(List<ProtocolVersion> versions)
    {
        if (!CanOutrun || !versions.Contains(ProtocolVersion.V15))
        {
            return null;
        }

        var lines = RatioCurves.Simulate(study, BoundaryKind.ReplayRate, versions.ConvertAll(Design.Of), saved, stop);
        if (lines[0] is not { Count: >= _leastPoints } first || first[^1].At < 1)
        {
            return null;
        }

        var (quoted, blocked, stranded) = (Quoted(first), Measure.HeldBack, Measure.NotRecovered);
        StudyPoint Under(ProtocolVersion version) => lines[versions.IndexOf(version)][quoted];
        var (old, own, name) = (Under(ProtocolVersion.V15), Under(study.Version), study.Version.Label);
        var finding = (old.IsWorseThan(own, blocked) && old[blocked] > 2 * own[blocked], own[stranded] > 0.5) switch
        {
            (true, true) => $"V1.5 blocks them and {name} gives up",
            (true, false) => $"V1.5 blocks them and {name} recovers",
            (false, true) => $"{name} gives up",
            _ => $"{name} still recovers most replicas",
        };
        var looks = versions.Select(
            one => BoundaryChart.LookOf(one, study.Config.Protocols) with { Emphasis = one == study.Version ? Series.Main : null });
        var widestFirst = looks.Zip(lines).OrderBy(one => one.First.Emphasis is null);
        var row = Row(BoundaryKind.ReplayRate, [blocked, stranded], [.. widestFirst], _ => quoted) with
        {
            Name = Chase,
            Title = $"When writes outrun the replay, {finding}",
            Text = $"At a ratio of {NumberText.Plain(own.At)}, V1.5 holds back {blocked.Text(old[blocked])} of the writes.",
            Origin = "Writes count until the replica recovers, or the trial ends",
        };
        return WithRemedies(row, lines[versions.IndexOf(study.Version)], quoted);
    }

    /// <summary>Adds a chart of what would save V2's stranded replicas: the four choices, or more rounds.</summary>
    private BoundaryRow WithRemedies(BoundaryRow row, List<StudyPoint> own, int quoted)
    {
        const int SharedLinkStyle = 0;
        var (design, stranded, name) = (Design.Of(study.Version), Measure.NotRecovered, study.Version.Label);
        List<Design> designs = [Recommended, Recommended.With(FourChoices.StreamOnSharedLink), design.With(V2Limit.Rounds.Lift)];
        var results = RatioCurves.Simulate(study, BoundaryKind.ReplayRate, designs, saved, stop);
        var (streamed, shared, unlimited) = (results[0], results[1], results[2]);
        string Share(StudyPoint point) => stranded.Text(point[stranded]);

        var (lines, text) = (BoundaryChart.Recommended(study.Version, own, streamed, [stranded]).ToList(), row.Text);
        if (lines.Count > 0)
        {
            lines.Add((new("on a shared link", SharedLinkStyle, []) { Version = study.Version }, shared));
            text += $" V2 recommended strands {Share(streamed[quoted])}, or {Share(shared[quoted])} on a shared link.";
        }

        var worst = Enumerable.Range(0, own.Count).MaxBy(at => own[at][stranded] - unlimited[at][stranded]);
        if (own[worst].At < 1 && own[worst].IsWorseThan(unlimited[worst], stranded))
        {
            lines.Add((new("no round limit", _liftedStyle, []) { Version = study.Version }, unlimited));
            text += $" At {NumberText.Plain(own[worst].At)}, the round limit stops replays that are converging: "
                + $"{name} strands {Share(own[worst])} with it, and {Share(unlimited[worst])} without.";
        }

        if (lines.Count == 0)
        {
            return row;
        }

        var chart = BoundaryChart.Of(stranded, lines) with { Heading = "Not recovered, with changes" };
        return row with { Text = text, Plotted = [.. row.Plotted, chart], Charts = [.. row.Charts, chart.Over(BoundaryKind.ReplayRate)] };
    }

    /// <summary>The point that a caption quotes: the middle one beyond 1, or else the last.</summary>
    private static int Quoted(List<StudyPoint> points)
    {
        var firstBeyond = points.FindIndex(point => point.At > 1);
        return firstBeyond >= 0 ? (firstBeyond + points.Count) / 2 : points.Count - 1;
    }

    /// <summary>The charts without their words. In each, the point that the caption quotes gets a dot.</summary>
    private static BoundaryRow Row(
        BoundaryKind kind, List<Measure> measures, List<(Series, List<StudyPoint>)> lines, Func<Measure, int> quotedOf)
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
