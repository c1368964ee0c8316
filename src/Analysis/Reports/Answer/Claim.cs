using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// What a report says of safety: which version is safer, and its worst flaw. It says "build" only of a version that keeps the safety
/// promises and recovers its replicas.
/// </summary>
internal sealed record Claim(string Headline)
{
    /// <summary>A decision is also the title of the first slide.</summary>
    internal const int MostWords = 14;

    private const double _notableShare = 0.01;

    /// <summary>The version that it speaks of; null if there is none.</summary>
    internal ProtocolVersion? Subject { get; private init; }

    /// <summary>What belongs to the headline but does not fit it, as a sentence; null if all fits.</summary>
    internal string? Rest { get; private init; }

    /// <summary>Sentences on other flaws that are large, or that the table does not show.</summary>
    internal IReadOnlyList<string> OtherFlaws { get; private init; } = [];

    /// <summary>The differences that the headline names, which the table must show.</summary>
    internal IReadOnlyList<(ProtocolVersion Better, Measure Measure)> Named { get; private init; } = [];

    /// <summary>Whether it says what to build.</summary>
    internal bool IsDecision { get; private init; }

    /// <summary>Whether it is known to hold even if the trials that the simulator cut off had recovered.</summary>
    internal bool SurvivesCutOff { get; private init; }

    /// <summary>Null unless the sweep is too small, too calm or too hard to tell anything apart.</summary>
    internal static Claim? IfNothingToChoose(SweepFindings findings)
    {
        var totals = findings.Versions.ConvertAll(findings.TotalsOf);
        if (findings.Scenarios < Sample.Least)
        {
            return new($"Too few scenarios to tell: run at least {Sample.Least}.");
        }

        if (findings.Versions.Exists(version => VersionMeasure.HiddenInTest(findings, version) >= CutOffTrials.ManyShare))
        {
            return Raise(findings);
        }

        if (findings.Summary.TellsSafety)
        {
            return null;
        }

        if (totals.TrueForAll(one => one.CountOf(Fate.NotRecovered) == one.TrialCount))
        {
            return findings.Versions.Exists(findings.IsCutOff) ? Raise(findings) : new("No replica recovers.");
        }

        var isCalm = totals.TrueForAll(one => one.CountOf(Fate.CaughtUp) == one.TrialCount && one.RecoveryS.Count == 0);
        return isCalm ? new("No replica falls behind.") : null;
    }

    internal static Claim Of(SweepFindings findings, VersionVerdict verdict)
    {
        // A trial that outlasts the horizon is slow. One that uses up its events might have been the fastest.
        var isUnknown = findings.Versions.Exists(version => findings.ShareOutOfEvents(version) >= CutOffTrials.ManyShare);
        var found = Compare(findings, verdict);
        if (isUnknown || (findings.Versions.Exists(findings.IsCutOff) && found.Gist != Compare(findings, verdict.Hopeful()).Gist))
        {
            return Raise(findings);
        }

        var named = new[] { found.Gain, found.Worst?.Price }.OfType<Contrast>()
            .Select(one => (one.IsGain ? found.Choice : found.Rival, one.Measure));
        return InWords(findings, found) with { SurvivesCutOff = true, IsDecision = found.Stance == Stance.Build, Named = [.. named] };
    }

    /// <summary>For a sweep of one version. Lost or stopped writes come before the <paramref name="advice"/> on settings.</summary>
    internal static Claim OfOne(SweepFindings findings, ProtocolVersion version, string? advice)
    {
        if (advice is not null && findings.Extra.WriteStops.Value is not null)
        {
            var withoutAdvice = OfOne(findings, version, advice: null);
            return withoutAdvice with { OtherFlaws = [$"{advice}.", .. withoutAdvice.OtherFlaws] };
        }

        var flaws = FlawsOf(findings, version);
        if (findings.Keeps(version, Promise.Lost) == Kept.No)
        {
            return Of(version, $"{version.Label} {flaws[0].Words}", null, flaws[1..]) with { Rest = advice is null ? null : $"{advice}." };
        }

        var share = 1 - VersionMeasure.Of(findings, Measure.CaughtUp, version).Value;
        var gain = share == 0 ? $"{version.Label} never catches up" : $"{version.Label} catches up in {HowMany(share)} scenarios";
        return advice is null && share > 0
            ? Of(version, gain, flaws.FirstOrDefault(), flaws.Skip(1))
            : Of(version, advice ?? gain, null, flaws.Select(flaw => flaw with { IsUrgent = true }));
    }

    private static Claim Raise(SweepFindings findings) =>
        new($"Raise {DisplayText.Listed(AnswerWarnings.SettingsToRaise(findings))} before you trust this sweep.");

    private static Comparison Compare(SweepFindings findings, VersionVerdict verdict)
    {
        var (choice, rival) = (verdict.Choice, verdict.RunnerUp);
        var (gains, prices) = verdict.Between(choice, rival);
        var isSafer = verdict.IsSafer(choice, rival);

        // A median jumps where the share of catch-ups crosses a half, so scenarios are compared one by one instead.
        var later = VersionMeasure.Compare(findings, Measure.Later, choice, rival);
        IEnumerable<Contrast> Steady(IEnumerable<Contrast> all) =>
            from one in all
            where one.Measure != Measure.Median || (later.Weight > Weight.None && later.IsGain == one.IsGain)
            select one.Measure == Measure.Median ? later with { Rival = one.Rival } : one;
        var gain = isSafer ? null : Steady(gains).FirstOrDefault(one => !DependsOnHorizon(one));

        // The WAL kept is a mean over retentions that nobody would all choose. The small table has it for each.
        var variesRetention = findings.Settings?.Varied.Any(setting => setting.Knob.IsRetention) == true;
        var flaws = FlawsOf(findings, choice);
        var stranding = flaws.FindIndex(flaw => flaw.IsStranding);
        if (stranding >= 0 && !prices.Exists(price => price.Measure == Measure.NotRecovered))
        {
            // The rival does no better.
            flaws[stranding] = flaws[stranding] with { Words = $"still {flaws[stranding].Words}" };
        }

        var isSound = flaws.Count == 0 && Promises.In(Promises.OfSafety).All(promise => findings.Keeps(choice, promise) == Kept.Yes);
        flaws.AddRange(
            from price in Steady(prices).Append(verdict.CatchOf(isSafer ? null : gains.FirstOrDefault())).OfType<Contrast>()
            where price.Measure != Measure.TwoPrimariesPossible && !(variesRetention && price.Measure == Measure.WalKept)
            where price.Measure != Measure.NotRecovered || price.Value < _notableShare
            where !isSafer || price.Weight >= Weight.Large
            select new Flaw(WordsOf(price), price.Weight >= Weight.Large || DependsOnHorizon(price), price));
        var stance = findings.Versions.TrueForAll(version => findings.Keeps(version, Promise.Lost) == Kept.No) ? Stance.AllLoseWrites
            : isSafer && prices.Exists(price => price.Measure.IsLostWrites) ? Stance.NeitherIsSafe
            : isSound && (isSafer || (gains.Count > 0 && verdict.Verdict.Kind != VerdictKind.TradeOff)) ? Stance.Build
            : Stance.Prefer;
        return new(stance, choice, rival, isSafer, gain, flaws);
    }

    private static Claim InWords(SweepFindings findings, Comparison found)
    {
        var (stance, choice, rival, isSafer, gain, flaws) = found;
        if (stance == Stance.AllLoseWrites)
        {
            var isBestEffort = VersionMeasure.ModesOf(findings) is [Durability.BestEffort];
            var who = isBestEffort ? "Under best_effort, every version" : "Each of these versions";
            return Of(choice, $"{who} can lose acknowledged writes", null, flaws[1..]) with
            { Rest = gain is null ? null : $"{choice.Label} {WordsOf(gain)} than {rival.Label}." };
        }

        if (stance == Stance.NeitherIsSafe)
        {
            var harm = FlawsOf(findings, rival).First(flaw => !flaw.IsStranding).Words;
            return Of(choice, $"{choice.Label} loses writes more often here, but {rival.Label} is not safe either", null, []) with
            { Rest = $"With other faults, {rival.Label} {harm}." };
        }

        // V2's flaws may come from choices that its design leaves open, and that we made for it.
        if (stance == Stance.Build && findings.Choices is { IsSound: true } choices && choices.Version == rival)
        {
            return Of(choice, $"Build {rival.Label} with {choices.HowMany}, or {choice.Label}: both are safe", null, flaws);
        }

        bool KeepAlike(int promises) => Promises.In(promises).All(one => findings.Keeps(choice, one) == findings.Keeps(rival, one));
        var isAsSafe = KeepAlike(Promises.OfSafety) && findings.Keeps(choice, Promise.Lost) != Kept.Undecided
            && !flaws.Exists(flaw => flaw.IsKnown || flaw.Price?.Measure.Topic == Topic.Safety) && gain?.Measure.Topic != Topic.Safety;
        var gained = isSafer ? $"is safer than {rival.Label}"
            : isAsSafe ? $"is as safe as {rival.Label}{(gain is null ? "" : $" and {WordsOf(gain)}")}"
            : gain is null ? $"is no safer than {rival.Label}"
            : $"{WordsOf(gain)} than {rival.Label}";
        var start = stance == Stance.Build ? $"Build {choice.Label}: it" : choice.Label;
        var claim = Of(choice, $"{start} {gained}", found.Worst, flaws.Where(flaw => flaw != found.Worst));
        if (!isSafer || !KeepAlike(Promises.OfWrites))
        {
            return claim;
        }

        // The table does not show why it is safer.
        var reason = FlawsOf(findings, rival).Except(flaws).First(flaw => flaw.IsUrgent);
        return claim with { OtherFlaws = [$"{rival.Label} {reason.Words}.", .. claim.OtherFlaws] };
    }

    /// <summary>Writes can stay blocked until a trial ends.</summary>
    private static bool DependsOnHorizon(Contrast? contrast) => contrast?.Measure.Topic == Topic.Writes;

    private static Claim Of(ProtocolVersion subject, string gain, Flaw? worst, IEnumerable<Flaw> others)
    {
        string Sentence(Flaw flaw) => $"{subject.Label} {(flaw.Price is null ? flaw.Words : VerdictText.Clauses([flaw.Price], ""))}.";
        var whole = $"{gain}, but {worst?.Words}.";
        var fits = worst is not null && whole.Split(' ').Length <= MostWords;
        return new(fits ? whole : $"{gain}.")
        {
            Subject = subject,
            Rest = fits || worst is null ? null : Sentence(worst),
            OtherFlaws = [.. others.Where(flaw => flaw.IsUrgent).OrderBy(flaw => flaw.Price is null).Select(Sentence)],
        };
    }

    /// <summary>What is wrong with a version whatever its rivals do, the worst first.</summary>
    private static List<Flaw> FlawsOf(SweepFindings findings, ProtocolVersion version)
    {
        IEnumerable<Flaw> Broken(Kept how, string condition) =>
            from promise in Promises.In(Promises.OfSafety)
            where findings.Keeps(version, promise) == how
            select new Flaw($"can {CheckText.Harm(promise)}{condition}", IsUrgent: !Promises.Has(Promises.OfWrites, promise));

        var share = VersionMeasure.Of(findings, Measure.NotRecovered, version).Value - findings.ShareCutOff(version);
        Flaw[] stranding =
            share >= _notableShare ? [new($"leaves {HowMany(share)} replicas unrecovered", false) { IsStranding = true }] : [];

        // A short search rarely finds this flaw of V2.1 and V2.2. A mix of rules has it if it has their rule for choosing a copy.
        Flaw[] known = version.Rules?[Rule.Convergence] is Behaviour.V21 or Behaviour.V22
            ? [new("can overwrite the last replica and lose the volume", IsUrgent: true) { IsKnown = true }]
            : [];
        return [.. Broken(Kept.No, ""), .. stranding, .. known, .. Broken(Kept.UnlessDiskDies, " if a disk dies")];
    }

    private static string WordsOf(Contrast one) =>
        one.Measure == Measure.Later ? $"often recovers {(one.IsGain ? "sooner" : "later")}"
        : one.IsGain ? one.Measure.Less
        : one.Measure.More;

    private static string HowMany(double share) => share switch
    {
        1 => "all",
        > 0.5 => "most",
        >= 0.2 => "many",
        _ => "some",
    };

    /// <summary>An urgent one gets a warning if it is not in the headline. <c>Price</c> is null unless it is relative to a rival.</summary>
    private sealed record Flaw(string Words, bool IsUrgent, Contrast? Price = null)
    {
        internal bool IsStranding { get; init; }

        /// <summary>Whether it comes from a longer search than the report's.</summary>
        internal bool IsKnown { get; init; }
    }

    private enum Stance
    {
        AllLoseWrites,
        NeitherIsSafe,
        Build,
        Prefer,
    }

    private sealed record Comparison(
        Stance Stance, ProtocolVersion Choice, ProtocolVersion Rival, bool IsSafer, Contrast? Gain, List<Flaw> Flaws)
    {
        internal Flaw? Worst => Flaws.Find(flaw => !DependsOnHorizon(flaw.Price));

        /// <summary>All that a headline depends on. If every version loses writes, it names none.</summary>
        internal (Stance, ProtocolVersion?, ProtocolVersion?, Measure?, Measure?) Gist =>
            Stance == Stance.AllLoseWrites ? default : (Stance, Choice, Rival, Gain?.Measure, Worst?.Price?.Measure);
    }
}
