using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using static WalSweep.Analysis.Studies.VersionMeasure;

namespace WalSweep.Analysis.Studies;

/// <summary>Compares two of a sweep's versions in one measure.</summary>
internal static class VersionContrast
{
    /// <summary>The criteria of a sweep's verdict. It takes two primaries from its sequences of faults, and weighs a stall once.</summary>
    internal static List<Measure> CriteriaOf(SweepFindings findings)
    {
        var canStopServing = findings.Counts.Find<FailoverCounts>() is not null || findings.Counts.Find<UnavailableCounts>() is not null;
        return [.. Measure.OfVerdict.Except([Measure.TwoPrimaries, canStopServing ? Measure.Blocked : Measure.WithoutWrites])];
    }

    /// <summary>One measure under two versions. It uses their counts as a pair, if the sweep has those.</summary>
    internal static Contrast Of(SweepFindings findings, Measure measure, ProtocolVersion one, ProtocolVersion rival)
    {
        if (measure == Measure.TwoPrimariesPossible)
        {
            var (has, rivalHas) = (TwoPrimariesIn(findings, one), TwoPrimariesIn(findings, rival));
            return double.IsNaN(has + rivalHas) ? new(measure, 0, 0, IsSignificant: false) : new(measure, has, rivalHas, true);
        }

        if (measure == Measure.Later)
        {
            return Contrast.OfCounts(measure, LaterOf(findings, one, rival), LaterOf(findings, rival, one), findings.Scenarios);
        }

        var (own, other) = (TotalOf(findings, measure, one), TotalOf(findings, measure, rival));
        List<ProtocolVersion> sampled = [.. new[] { one, rival }.Where(side => Counted(findings, measure, side) is null)];
        if (!measure.IsShare)
        {
            var excess = sampled.Count == 0 && measure == Measure.Blocked ? BlockedExcess(findings, one, rival) : null;
            var omitsTrials = sampled.Exists(side => SampleOf(findings, measure, side).Omits(measure));
            return Contrast.OfEstimates(measure, own.Estimate, other.Estimate, excess) with { OmitsTrials = omitsTrials };
        }

        var both = sampled.Count == 0 ? BothOf(findings, measure, one, rival) : 0;
        var contrast = Contrast.OfCounts(measure, own.Count, other.Count, own.Trials == other.Trials ? own.Trials : 0, both);

        // Trials that were cut short under the safer version could make up its lead.
        var isHidden = contrast.IsSignificant && measure is { IsOfSafetyTest: true, Topic: Topic.Safety }
            && Tested(findings, contrast.IsGain ? one : rival).Hiding(measure) >= Math.Abs(own.Count - other.Count);
        return contrast with { IsSignificant = contrast.IsSignificant && !isHidden };
    }

    private static double TwoPrimariesIn(SweepFindings findings, ProtocolVersion version) =>
        findings.Safety.Check?.ResultOf(version) switch
        {
            { } found when Promises.Has(found.Broken, Promise.TwoPrimaries) => 1,
            { IsUndecided: false } => 0,
            _ => double.NaN,
        };

    /// <summary>The index of the pair with these versions in this order; null if the sweep did not count it.</summary>
    private static int? PairOf(SweepFindings findings, ProtocolVersion first, ProtocolVersion second)
    {
        var index = findings.Counts.Pairs.ToList().IndexOf(new(findings.IndexOf(first), findings.IndexOf(second)));
        return index < 0 ? null : index;
    }

    /// <summary>The scenarios in which one version recovers clearly later than its rival; 0 if the counts lack that.</summary>
    private static long LaterOf(SweepFindings findings, ProtocolVersion one, ProtocolVersion rival)
    {
        if (findings.Counts.Find<VerdictCounts>() is { } counts)
        {
            return counts.LaterOf(findings.IndexOf(one), findings.IndexOf(rival));
        }

        var timings = findings.Counts.Find<TimingCounts>();
        var asFirst = PairOf(findings, one, rival) is { } pair ? timings?.Of(pair).Sooner : null;
        var asSecond = PairOf(findings, rival, one) is { } reversed ? timings?.Of(reversed).Later : null;
        return asFirst ?? asSecond ?? 0;
    }

    /// <summary>The scenarios that a share counts under both versions; 0, the cautious choice, if the counts lack that.</summary>
    private static long BothOf(SweepFindings findings, Measure share, ProtocolVersion one, ProtocolVersion rival) => share switch
    {
        { IsOfSafetyTest: true } => findings.SafetyTest?.BothHarm(share, one, rival, ModesOf(findings)),
        { Topic: Topic.Safety } =>
            findings.Counts.Find<FailoverCounts>()?.BothHarm(share, findings.IndexOf(one), findings.IndexOf(rival), ModesOf(findings)),
        _ when share == Measure.NotRecovered && (PairOf(findings, one, rival) ?? PairOf(findings, rival, one)) is { } pair =>
            findings.Counts.CountsOf(pair).OutcomesOf(OutcomeKind.NotRecovered, OutcomeKind.NotRecovered),
        _ => (long?)null,
    } ?? 0;

    /// <summary>The interval of one version's mean minus its rival's; null unless the sweep counted that pair.</summary>
    private static Interval? BlockedExcess(SweepFindings findings, ProtocolVersion one, ProtocolVersion rival)
    {
        Interval? SecondMinusFirst(int? pair) => pair is null ? null : findings.Counts.CountsOf(pair.Value).BlockedS.MeanS.Interval;
        return SecondMinusFirst(PairOf(findings, one, rival)) is { } ofRival
            ? new(-ofRival.High, -ofRival.Low)
            : SecondMinusFirst(PairOf(findings, rival, one));
    }
}
