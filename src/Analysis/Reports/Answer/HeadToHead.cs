using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>How far an answer goes in recommending the chosen version.</summary>
internal enum Stance
{
    /// <summary>Every version can lose acknowledged writes.</summary>
    AllLoseWrites,

    /// <summary>The choice keeps more safety promises than its rival, but loses writes more often in this sweep.</summary>
    NeitherIsSafe,

    /// <summary>The choice has no flaw of its own, and is safer than its rival or wins without a trade-off.</summary>
    Build,

    /// <summary>The choice is the best, but not good enough to advise.</summary>
    Prefer,
}

/// <summary>The chosen version against the runner-up: what it gains, what it costs, and whether to build it.</summary>
internal sealed class HeadToHead
{
    private readonly SweepFindings _findings;

    /// <summary>How often the choice recovers clearly later than the rival, and the other way round.</summary>
    private readonly Contrast _later;

    private readonly bool _hasOwnFlaw;

    private HeadToHead(SweepFindings findings, VersionVerdict verdict)
    {
        _findings = findings;
        Choice = verdict.Choice;
        Rival = verdict.RunnerUp;
        var (gains, prices) = verdict.Between(Choice, Rival);
        IsSafer = verdict.IsSafer(Choice, Rival);
        _later = VersionMeasure.Compare(findings, Measure.Later, Choice, Rival);
        _hasOwnFlaw = VersionFlaws.Worst(findings, Choice) is not null;
        Gain = IsSafer ? null : ReplaceMedian(gains).Find(gain => !DependsOnHorizon(gain));

        var hiddenPrice = IsSafer || gains.Count == 0 ? null : verdict.CatchOf(gains[0]);
        Prices = [.. ReplaceMedian(prices).Append(hiddenPrice).OfType<Contrast>().Where(IsWorthNaming)];

        var winsOutright = gains.Count > 0 && verdict.Verdict.Kind != VerdictKind.TradeOff;
        Stance = DecideStance(prices, winsOutright);
    }

    internal ProtocolVersion Choice { get; }

    internal ProtocolVersion Rival { get; }

    /// <summary>Whether the choice is safer than the rival by <see cref="VersionVerdict.IsSafer"/>.</summary>
    internal bool IsSafer { get; }

    /// <summary>The heaviest gain. Null if there is none, or if being safer is the gain.</summary>
    internal Contrast? Gain { get; }

    /// <summary>What the rival does better, and then any price that the heaviest gain would hide.</summary>
    internal List<Contrast> Prices { get; }

    internal Stance Stance { get; }

    /// <summary>Null if the choice has a flaw of its own, which weighs more.</summary>
    private Measure? MainPrice => _hasOwnFlaw ? null : Prices.Find(price => !DependsOnHorizon(price))?.Measure;

    /// <summary>Null if the trials that the simulator cut off could change the result.</summary>
    internal static HeadToHead? IfCertain(SweepFindings findings, VersionVerdict verdict)
    {
        // A trial that outlasts the horizon is slow. One that uses up its events might have been the fastest.
        if (findings.Versions.Exists(version => findings.ShareOutOfEvents(version) >= CutOffTrials.ManyShare))
        {
            return null;
        }

        var pair = new HeadToHead(findings, verdict);
        var isAnyCutOff = findings.Versions.Exists(findings.IsCutOff);
        return !isAnyCutOff || pair.AgreesWith(new(findings, verdict.AssumingRecovery())) ? pair : null;
    }

    /// <summary>Writes can stay blocked until a trial ends, so a cut-off trial always moves that time.</summary>
    private static bool DependsOnHorizon(Contrast contrast) => contrast.Measure.Topic == Topic.Writes;

    private bool AgreesWith(HeadToHead other)
    {
        var hasSameVersions = Choice == other.Choice && Rival == other.Rival;
        var hasSameReasons = Gain?.Measure == other.Gain?.Measure && MainPrice == other.MainPrice;
        return Stance == other.Stance && (Stance == Stance.AllLoseWrites || (hasSameVersions && hasSameReasons));
    }

    private Stance DecideStance(List<Contrast> prices, bool winsOutright)
    {
        var allLoseWrites = _findings.Versions.TrueForAll(version => _findings.Keeps(version, Promise.Lost) == Kept.No);
        if (allLoseWrites)
        {
            return Stance.AllLoseWrites;
        }

        if (IsSafer && prices.Exists(price => price.Measure.IsLostWrites))
        {
            return Stance.NeitherIsSafe;
        }

        // An undecided promise is no flaw, but it rules out "build".
        var keepsEveryPromise = Promises.In(Promises.OfSafety).All(promise => _findings.Keeps(Choice, promise) == Kept.Yes);
        var isSound = !_hasOwnFlaw && keepsEveryPromise;
        return isSound && (IsSafer || winsOutright) ? Stance.Build : Stance.Prefer;
    }

    private bool IsWorthNaming(Contrast price)
    {
        // Two primaries, and many unrecovered replicas, are flaws of the choice itself.
        var strandsMany = price.Measure == Measure.NotRecovered && price.Value >= VersionFlaws.LeastStrandedShare;
        if (price.Measure == Measure.TwoPrimariesPossible || strandsMany)
        {
            return false;
        }

        // "Later" would mislead if most of those replicas never recover.
        var strandedShare = VersionMeasure.Of(_findings, Measure.NotRecovered, Choice).Value;
        if (price.Measure == Measure.Later && strandedShare >= VersionFlaws.LeastStrandedShare && strandedShare > price.Value / 2)
        {
            return false;
        }

        // If the retention varies, the WAL kept is a mean over retentions that nobody would all choose.
        var variesRetention = _findings.Config.Specs.Varied.Contains(VolumeParameters.RetentionBytes);
        if (variesRetention && price.Measure == Measure.WalKept)
        {
            return false;
        }

        // Only a large price is worth naming beside a gain in safety.
        return !IsSafer || price.Weight >= Weight.Large;
    }

    /// <summary>
    /// A median jumps where the share of catch-ups crosses a half. So the comparison scenario by scenario takes its place if that clearly
    /// points the same way. Otherwise the median is dropped.
    /// </summary>
    private List<Contrast> ReplaceMedian(List<Contrast> contrasts)
    {
        List<Contrast> replaced = [];
        foreach (var contrast in contrasts)
        {
            if (contrast.Measure != Measure.Median)
            {
                replaced.Add(contrast);
            }
            else if (_later.Weight > Weight.None && _later.IsGain == contrast.IsGain)
            {
                replaced.Add(_later with { Rival = contrast.Rival });
            }
        }

        return replaced;
    }
}
