using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The slide on how long a replay may take, in multiples of the time of a copy.</summary>
internal static class ReplayTimeSection
{
    internal const string Id = "boundary-replay-time";

    /// <summary>"None" stands this many times beyond the largest multiple.</summary>
    private const double _stepToNone = 8;

    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.CurveOf(V2Limit.Expiry) is not { } curve)
        {
            return null;
        }

        var words = new CurveWords(findings, curve);
        var (multiples, advised) = (curve.Multiples, curve.In(findings.Limits!.SettingChanges));
        var oneCopy = multiples.Single(point => point.Multiple == 1);
        var noneAt = _stepToNone * multiples[^1].Multiple!.Value;
        var panel = new CurvePanel("", [.. multiples, curve.Lifted], point => point.Multiple ?? noneAt)
        {
            LabelOf = point => NameOf(point, curve),
        };
        var best = curve.Points.MinBy(point => point.Late)!;
        var followsRule = (advised == curve.Auto || advised == oneCopy) && !advised.IsLaterThan(oneCopy) && !oneCopy.IsLaterThan(best);
        panel.Mark(oneCopy, "a rebuild's time", isAdvised: followsRule);
        if (!followsRule)
        {
            panel.Mark(advised, NameOf(advised, curve), isAdvised: true);
        }

        var tooShort = multiples.FindLast(point => point.Multiple < 1 && point.IsLaterThan(oneCopy));
        if (followsRule && tooShort is not null)
        {
            panel.Mark(tooShort, $"{CurveWords.FactorOf(tooShort)} of it", isAdvised: false);
        }

        var rival = advised == oneCopy || advised.IsLaterThan(best) ? best : oneCopy;
        var title = followsRule ? TitleOfRule(curve, words, oneCopy, tooShort) : TitleOfOther(curve, words, advised, rival);
        var slide = new DeckSlide(Id, title, CurveSection.PictureOf("time allowed", panel), words.Line("limit"));
        return CurveSection.Of(findings, curve, slide, SayDefault(words.Late(curve.Auto)));
    }

    private static string SayDefault(string late) =>
        "A rebuild's time is that of its copy. The default, reservation_ttl=auto, is volume_bytes ÷ rebuild_rate, but at least 5 min. "
        + $"With it, {late} recover late. Some limit must remain, to end a replay that hangs.";

    private static string NameOf(CurvePoint point, LimitCurve curve) => point switch
    {
        _ when point == curve.Lifted => "no limit",
        _ when point == curve.Auto => "the default",
        _ => CurveWords.ValueOf(point),
    };

    private static string TitleOfOther(LimitCurve curve, CurveWords words, CurvePoint advised, CurvePoint rival) =>
        $"Time allowed for a replay: with {NameOf(advised, curve)}, {words.Late(advised)} recover late; "
        + $"with {NameOf(rival, curve)}, {words.Late(rival)}";

    private static string TitleOfRule(LimitCurve curve, CurveWords words, CurvePoint oneCopy, CurvePoint? tooShort)
    {
        var lifted = curve.Lifted;
        var ofShorter = tooShort is null ? null : $"with {CurveWords.FactorOf(tooShort)} of that, {words.Late(tooShort)} recover late";

        // Replays that hang are why there is a limit. So the title counts them however few they are, if the limit saves them all.
        var savesAll = lifted.Result[Measure.NotRecovered] > 0 && oneCopy.Result[Measure.NotRecovered] == 0;
        var savesReplicas = savesAll || lifted.HasMore(Measure.NotRecovered, oneCopy);
        var ofNoLimit = lifted switch
        {
            _ when savesReplicas => $"{words.Counted(lifted, Measure.NotRecovered)} never recover",
            _ when lifted.IsLaterThan(oneCopy) => $"{words.Late(lifted)} recover late",
            _ => null,
        };
        return (ofShorter, ofNoLimit) switch
        {
            (null, null) => $"A replay's time limit hardly matters here: with a rebuild's time, {words.Late(oneCopy)} recover late",
            (_, null) => $"Give a replay at least as long as a rebuild takes: {ofShorter} instead of {words.Late(oneCopy)}",
            (null, _) => $"Give a replay as long as a rebuild takes: with no limit, {ofNoLimit}",
            _ => $"Give a replay as long as a rebuild takes: {ofShorter}; with no limit, {ofNoLimit}",
        };
    }
}
