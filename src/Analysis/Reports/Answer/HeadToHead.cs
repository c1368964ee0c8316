using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>How far a headline goes in recommending the chosen version.</summary>
internal enum Stance
{
    /// <summary>Every version can lose acknowledged writes, so the headline names none.</summary>
    AllLoseWrites,

    /// <summary>The choice keeps more safety promises than its rival, but loses writes more often in this sweep.</summary>
    NeitherIsSafe,

    /// <summary>The choice has no flaw of its own, and is safer than its rival or wins without a trade-off.</summary>
    Build,

    /// <summary>The headline compares the two, but does not say "build".</summary>
    Prefer,
}

/// <summary>
/// The chosen version against the runner-up: what it gains, what speaks against it, and whether to build it. <see cref="Claim"/> puts this
/// into words.
/// </summary>
internal sealed class HeadToHead
{
    private readonly SweepFindings _findings;

    /// <summary>How often the choice recovers clearly later than the rival, and the other way round.</summary>
    private readonly Contrast _later;

    internal HeadToHead(SweepFindings findings, VersionVerdict verdict)
    {
        _findings = findings;
        Choice = verdict.Choice;
        Rival = verdict.RunnerUp;
        var (gains, prices) = verdict.Between(Choice, Rival);
        IsSafer = verdict.IsSafer(Choice, Rival);
        _later = VersionMeasure.Compare(findings, Measure.Later, Choice, Rival);
        Gain = IsSafer ? null : ReplaceMedian(gains).Find(gain => !DependsOnHorizon(gain));

        var ownFlaws = FindOwnFlaws(prices);
        Flaws = [.. ownFlaws, .. FindFlawsAgainstRival(verdict, gains, prices)];

        var winsOutright = gains.Count > 0 && verdict.Verdict.Kind != VerdictKind.TradeOff;
        Stance = DecideStance(ownFlaws, prices, winsOutright);
    }

    internal ProtocolVersion Choice { get; }

    internal ProtocolVersion Rival { get; }

    /// <summary>Whether the choice is safer than the rival by <see cref="VersionVerdict.IsSafer"/>.</summary>
    internal bool IsSafer { get; }

    /// <summary>The heaviest gain that a headline may name. Null if there is none, or if being safer is the gain.</summary>
    internal Contrast? Gain { get; }

    /// <summary>The choice's own flaws, and then what the rival does better.</summary>
    internal List<VersionFlaw> Flaws { get; }

    internal Stance Stance { get; }

    /// <summary>The flaw that the headline names after "but"; null if there is none.</summary>
    internal VersionFlaw? FirstNameableFlaw => Flaws.Find(flaw => !DependsOnHorizon(flaw.Price));

    /// <summary>A gain or a price as a headline says it, such as "keeps less WAL".</summary>
    internal static string InWords(Contrast contrast)
    {
        if (contrast.Measure == Measure.Later)
        {
            return contrast.IsGain ? "often recovers sooner" : "often recovers later";
        }

        return contrast.IsGain ? contrast.Measure.Less : contrast.Measure.More;
    }

    /// <summary>The rival's flaw that makes the choice safer. Null if it is not safer, or if the table shows why.</summary>
    internal VersionFlaw? FindReasonBeyondTable()
    {
        if (!IsSafer)
        {
            return null;
        }

        // The table has rows only for the promises about writes.
        bool KeepsBetter(Promise promise) =>
            _findings.Keeps(Choice, promise) != Kept.Undecided && _findings.RankedAs(Choice, promise) < _findings.RankedAs(Rival, promise);
        var flaws = VersionFlaw.FindAll(_findings, Rival).Except(Flaws).Where(flaw => flaw.IsUrgent);
        if (!Promises.In(Promises.OfWrites).Any(KeepsBetter))
        {
            return flaws.FirstOrDefault(flaw => !flaw.IsFromLongerSearch);
        }

        // Of a missed loss, the table says only "not always".
        return _findings.MissedLoss(Rival) is null ? null : flaws.FirstOrDefault(flaw => flaw.IsFromLongerSearch);
    }

    /// <summary>Whether neither the search nor the sweep shows a difference in safety, and the search reached a result on losses.</summary>
    internal bool AreEquallySafe()
    {
        var keepAlike = Promises.In(Promises.OfSafety)
            .All(promise => _findings.Keeps(Choice, promise) == _findings.Keeps(Rival, promise));
        var keepsWrites = _findings.Keeps(Choice, Promise.Lost);
        if (!keepAlike || keepsWrites == Kept.Undecided)
        {
            return false;
        }

        var losesInSafety = Flaws.Exists(flaw => flaw.IsFromLongerSearch || flaw.Price?.Measure.Topic == Topic.Safety);
        var gainsInSafety = Gain?.Measure.Topic == Topic.Safety;
        return !losesInSafety && !gainsInSafety;
    }

    internal bool GivesSameHeadlineAs(HeadToHead other)
    {
        if (Stance != other.Stance)
        {
            return false;
        }

        if (Stance == Stance.AllLoseWrites)
        {
            return true;
        }

        var namesSameVersions = Choice == other.Choice && Rival == other.Rival;
        var namesSameMeasures = Gain?.Measure == other.Gain?.Measure
            && FirstNameableFlaw?.Price?.Measure == other.FirstNameableFlaw?.Price?.Measure;
        return namesSameVersions && namesSameMeasures;
    }

    /// <summary>Writes can stay blocked until a trial ends, so that time grows with the horizon. A headline never names it.</summary>
    private static bool DependsOnHorizon(Contrast? contrast) => contrast?.Measure.Topic == Topic.Writes;

    private Stance DecideStance(List<VersionFlaw> ownFlaws, List<Contrast> prices, bool winsOutright)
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
        var isSound = ownFlaws.Count == 0 && keepsEveryPromise;
        return isSound && (IsSafer || winsOutright) ? Stance.Build : Stance.Prefer;
    }

    /// <summary>The choice "still" leaves replicas unrecovered if the rival does no better.</summary>
    private List<VersionFlaw> FindOwnFlaws(List<Contrast> prices)
    {
        var flaws = VersionFlaw.FindAll(_findings, Choice);
        var rivalRecoversMore = prices.Exists(price => price.Measure == Measure.NotRecovered);
        return rivalRecoversMore ? flaws : flaws.ConvertAll(flaw => flaw.IsStranding ? flaw with { Words = $"still {flaw.Words}" } : flaw);
    }

    /// <summary>The prices of the choice that are worth naming, and then any price that its heaviest gain would hide.</summary>
    private List<VersionFlaw> FindFlawsAgainstRival(VersionVerdict verdict, List<Contrast> gains, List<Contrast> prices)
    {
        var allPrices = ReplaceMedian(prices);
        var hiddenPrice = IsSafer || gains.Count == 0 ? null : verdict.CatchOf(gains[0]);
        if (hiddenPrice is not null)
        {
            allPrices.Add(hiddenPrice);
        }

        List<VersionFlaw> flaws = [];
        foreach (var price in allPrices.Where(IsWorthNaming))
        {
            var isUrgent = price.Weight >= Weight.Large || DependsOnHorizon(price);
            flaws.Add(new(InWords(price), isUrgent, price) { WithNumbers = SayDowntimeInFailovers(price) });
        }

        return flaws;
    }

    /// <summary>Scenarios without a failover dilute the mean downtime. Null for another price, or if failovers do not show it.</summary>
    private string? SayDowntimeInFailovers(Contrast price)
    {
        if (price.Measure != Measure.WithoutWrites || price.Rival.Name != Rival.Name)
        {
            return null;
        }

        var measure = TrialMeasures.DowntimeInFailover;
        var ownS = _findings.Sampled[Choice].AsSwept[measure];
        var rivalS = _findings.Sampled[Rival].AsSwept[measure];
        var numbers = $"mean {measure.Text(ownS)} vs {measure.Text(rivalS)}";
        return ownS > rivalS ? $"{measure.More} than {Rival.Label} in scenarios with a failover ({numbers})" : null;
    }

    private bool IsWorthNaming(Contrast price)
    {
        // The choice's own flaws already name two primaries, and many unrecovered replicas.
        var strandsMany = price.Measure == Measure.NotRecovered && price.Value >= VersionFlaw.LeastStrandedShare;
        if (price.Measure == Measure.TwoPrimariesPossible || strandsMany)
        {
            return false;
        }

        // "Later" would mislead if most of those replicas never recover.
        var strandedShare = VersionMeasure.Of(_findings, Measure.NotRecovered, Choice).Value;
        if (price.Measure == Measure.Later && strandedShare >= VersionFlaw.LeastStrandedShare && strandedShare > price.Value / 2)
        {
            return false;
        }

        // If the retention varies, the WAL kept is a mean over retentions that nobody would all choose.
        var variesRetention = _findings.Settings?.Varied.Any(setting => setting.Knob.IsRetention) == true;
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
