using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>Explains the lost writes in a sweep's own scenarios, or in those of its safety test.</summary>
internal sealed class SampledLosses(SweepFindings findings, Lab lab)
{
    private const int _mostLossesRetried = 100;

    /// <summary>The sweep or its safety test: the one in which primaries fail.</summary>
    private readonly SweepConfig _failing = findings.SafetyTest?.Config ?? findings.Config;

    private readonly IReadOnlyList<Durability> _modes = VersionMeasure.ModesOf(findings);

    private ScenarioSet Failing => new(_failing, findings.Failovers.Count);

    internal SafetyCase AddTo(CheckResult check)
    {
        check = check with { Versions = [.. check.Versions.Select(one => one with { BrokenInSample = BrokenIn(one) })] };
        var shortest = LossStory.FindShortest(check);
        var loss = CommonestLoss(check, shortest?.Loser.Version) ?? shortest;
        var inPlace = check.Versions.Select(RetryBesideOldData).OfType<InPlaceLoss>().ToList();
        lab.Stop.ThrowIfCancellationRequested();
        return new() { Check = check, Loss = loss, InPlaceLosses = inPlace };
    }

    /// <summary>Of V1.5, or else of the version with the shortest counterexample. Null if that loses nothing in the sample.</summary>
    private LossStory? CommonestLoss(CheckResult check, ProtocolVersion? withShortest)
    {
        var losers = check.Versions.Where(one => one.BrokenInSample.ContainsKey(Promise.Lost)).Select(one => one.Version).ToList();
        var loser = losers.Contains(ProtocolVersion.V15) ? ProtocolVersion.V15 : withShortest ?? losers.LastOrDefault();
        if (loser is null || !losers.Contains(loser))
        {
            return null;
        }

        return CommonLoss.Find(findings.Failovers, loser, check.Plan.Versions, _modes, lab);
    }

    /// <summary>The promises that the sweep's own scenarios break, or those of its safety test.</summary>
    private Dictionary<Promise, Kept> BrokenIn(VersionResult found)
    {
        Dictionary<Promise, Kept> broken = [];
        foreach (var promise in Promises.In(Promises.OfWrites))
        {
            if (VersionMeasure.Of(findings, Measure.For(promise, isInSafetyTest: !findings.Summary.TellsSafety)!, found.Version).Value > 0)
            {
                var needsDisk = found.Keeps(promise) != Kept.No && NeedsLostDisk(found.Version, promise);
                broken[promise] = needsDisk ? Kept.UnlessDiskDies : Kept.No;
            }
        }

        var withoutPrimary = NoPrimaryInTest(found.Version);
        if (withoutPrimary > Kept.Yes && withoutPrimary > found.Keeps(Promise.NoPrimary))
        {
            broken[Promise.NoPrimary] = withoutPrimary;
        }

        return broken;
    }

    /// <summary>Ending without a primary breaks the promise only if a node could take over, so the known examples run again.</summary>
    private Kept NoPrimaryInTest(ProtocolVersion version)
    {
        var worst = Kept.Yes;
        foreach (var scenario in VersionMeasure.Tested(findings, version).Failures[RareFailure.NoPrimary].Examples)
        {
            var trials = lab.TrialsOf(findings.SafetyTest!.Config, version);
            var broken = Promises.BrokenIn(in trials.Run(scenario));
            if (Promises.Has(broken, Promise.NoPrimary) && worst != Kept.No)
            {
                worst = trials.LosesDisk ? Kept.UnlessDiskDies : Kept.No;
            }
        }

        return worst;
    }

    /// <summary>Whether only scenarios that lose a disk break a promise. Counts do not tell, so the first scenarios run again.</summary>
    private bool NeedsLostDisk(ProtocolVersion version, Promise promise) =>
        _failing.CanLoseDisk && !lab.Get(new BreachWithAllDisks(Failing, version, _modes, promise));

    /// <summary>Null if keeping the old data removes no loss.</summary>
    private InPlaceLoss? RetryBesideOldData(VersionResult found)
    {
        var (version, example) = (found.Version, found.Shortest[(int)Promise.Lost]);
        List<bool> removed = example is { LosesDisk: true } ? [SettingFix.Find(example) is not null] : [];
        if (found.BrokenInSample.ContainsKey(Promise.Lost) && _failing.CanLoseDisk)
        {
            removed.AddRange(lab.Get(new RetriesBeside(Failing, version, _modes, _mostLossesRetried - removed.Count)));
        }

        return removed.Contains(true) ? new(version, removed.Count, removed.Count(isRemoved => isRemoved)) : null;
    }

    /// <summary>The first scenarios that lose or bring back writes, either with a dead disk or without. The buffer is reused.</summary>
    private static IEnumerable<ScenarioBuffer> ScenariosThatBreak(
        Promise promise, VersionTrials trials, int scenarios, IReadOnlyList<Durability> modes, bool losesDisk)
    {
        double HarmIn(in Outcome outcome) => promise == Promise.Lost ? outcome.LostEntries : outcome.LeakedEntries;
        for (var scenario = 0; scenario < scenarios; scenario++)
        {
            trials.Drawn.Draw(scenario);
            if (trials.LosesDisk == losesDisk && modes.Contains(trials.Parameters.Durability) && HarmIn(trials.RunDrawn().Result) > 0)
            {
                yield return trials.Drawn;
            }
        }
    }

    /// <summary>Whether a scenario breaks a promise although no disk dies.</summary>
    private sealed record BreachWithAllDisks(
        ScenarioSet Scenarios, ProtocolVersion Version, IReadOnlyList<Durability> Modes, Promise Promise) : ISavedStudy<bool>
    {
        public string Name => "the losses with all disks";

        public JsonTypeInfo Format => PlainFormats.Default.Boolean;

        public bool Run(Lab lab) =>
            ScenariosThatBreak(Promise, lab.TrialsOf(Scenarios.Config, Version), Scenarios.Count, Modes, losesDisk: false).Any();
    }

    /// <summary>For the first losses with a dead disk: whether a rebuild that keeps the old data removes each.</summary>
    private sealed record RetriesBeside(ScenarioSet Scenarios, ProtocolVersion Version, IReadOnlyList<Durability> Modes, int Most)
        : ISavedStudy<bool[]>
    {
        public string Name => "the rebuilds beside old data";

        public JsonTypeInfo Format => PlainFormats.Default.BooleanArray;

        public bool[] Run(Lab lab)
        {
            var losses = ScenariosThatBreak(Promise.Lost, lab.TrialsOf(Scenarios.Config, Version), Scenarios.Count, Modes, losesDisk: true);
            return [.. losses.Take(Most).Select(IsRemoved)];
        }

        private bool IsRemoved(ScenarioBuffer loss) =>
            SettingFix.Keeps(SettingFix.RebuildBeside.BrokenIn(Version.Base, loss.Parameters, loss.Faults), Promises.Only(Promise.Lost));
    }
}
