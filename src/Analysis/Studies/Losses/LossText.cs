using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>The words around the bars of lost writes.</summary>
internal sealed class LossText(SweepFindings findings, List<VersionLosses> drawn)
{
    private const string _aboutLagLimit = "V1.5 with a lag limit is SeaweedFS's failover of 28 March 2026. It also has a lease, and "
        + "promotes no replica that lags far. SeaweedFS dropped that limit for a dead primary on 2 April 2026.";

    private readonly VersionLosses _main = drawn.Single(one => one.Version.Equals(findings.MainVersion));

    private readonly List<VersionLosses> _losers = drawn.FindAll(one => one.Share > 0);

    private SpaceSpecs Specs => findings.Config.Specs;

    /// <summary>V1.5 if it or the main version loses writes, or else the worst other version. Null if no other loses any.</summary>
    private VersionLosses? Rival =>
        drawn.Find(one => one != _main && one.Version == ProtocolVersion.V15 && (one.Share > 0 || _main.Share > 0))
        ?? _losers.Where(one => one != _main).MaxBy(one => one.Share);

    internal static string AllReplicas(SpaceSpecs specs) => specs.Support(VolumeParameters.Replicas).Max == 2 ? "both" : "all";

    internal string Title()
    {
        if (_losers.Count == 0)
        {
            return _main.Lost.Trials == 0
                ? $"{_main.Version.Label} was not tested for lost writes"
                : $"{(drawn.Count > 1 ? "No version loses" : $"{_main.Version.Label} loses no")} writes in {ScenariosOf(_main)}";
        }

        string SayShare(VersionLosses one) => $"{one.Version.Label} loses writes in {Measure.Lost.Text(one.Share)} of {ScenariosOf(one)}";
        if (_main.Share > 0)
        {
            var ofRival = Rival is { } other ? $", and {other.Version.Label} in {Measure.Lost.Text(other.Share)}" : "";
            return SayShare(_main) + ofRival;
        }

        var ofMain = findings.Keeps(_main.Version, Promise.Lost) switch
        {
            _ when _main.Lost.Trials == 0 => "was not tested",
            Kept.UnlessDiskDies => "loses none, unless a disk dies",
            Kept.No => "loses none here, but can with other faults",
            Kept.Yes => "loses none",
            _ => "loses none here",
        };
        return $"{SayShare(Rival!)}; {_main.Version.Label} {ofMain}";
    }

    internal string Line() => VersionMeasure.ModesOf(findings) switch
    {
        _ when _main.Lost.Trials == 0 => $"No primary fails here, and {findings.SafetyTest?.Obstacle ?? "we cannot simulate one"}.",
        [Durability.BestEffort] => "Under best effort, every version can lose writes.",
        _ when VersionMeasure.LeavesOutBestEffort(findings) => $"Best effort is left out{SayBestEffort()}.",
        _ when _losers.Count == 0 => SayWhyNone(),
        _ => SayLineage() ?? SayWhoDropsOut(),
    };

    internal IEnumerable<string> Remarks()
    {
        yield return $"{DisplayText.Capital(findings.Failovers.Name)}, under {VersionMeasure.ModesText(findings)}. "
            + "Both parts of a bar are shares of all these scenarios.";
        foreach (var remark in findings.SafetyTest is null ? findings.BeyondSample : [])
        {
            yield return remark;
        }

        if (findings.WithLagLimit is { } result)
        {
            yield return _aboutLagLimit + SayCostOfLagLimit(result);
        }

        if (SayTooFewCopies() is { } tooFewCopies)
        {
            yield return tooFewCopies;
        }

        yield return "\"None\" covers only these scenarios. "
            + "\"Is it safe?\" below searches for worse faults, and shows how a write is lost.";
    }

    /// <summary>A version that promotes nobody loses nothing, so its bar needs this cost, on the same scenarios.</summary>
    private static string SayCostOfLagLimit(ExperimentResult result)
    {
        var neverResume = (double)result.TotalOf(Measure.NeverResumes).Count / result.TotalOf(Measure.Lost).Trials;
        return neverResume > 0 ? $" With the limit, writes never resume in {Measure.NeverResumes.Text(neverResume)}." : "";
    }

    private string ScenariosOf(VersionLosses losses) => findings.SafetyTest is null
        ? NumberText.Counted(losses.Lost.Trials, findings.Noun)
        : $"{NumberText.Counted(losses.Lost.Trials, "failover")} soon after a replica drops out";

    /// <summary>A loss needs a new primary that lacks an acknowledged write. This names what keeps the config from having one.</summary>
    private string SayWhyNone()
    {
        var replicas = Specs.Support(VolumeParameters.Replicas).Max;
        if (replicas == 1 || VersionMeasure.ModesOf(findings) is [Durability.SyncAll])
        {
            return "This config can hardly show a loss, because every replica must confirm each write.";
        }

        if (Specs.Support(WeatherParameters.CorrelatedProbability).Max == 0 || Specs.Support(WeatherParameters.Outages).Max == 0)
        {
            return $"This config can hardly show a loss: most need {AllReplicas(Specs)} replicas to drop out, and here they never do.";
        }

        var unsafeOnes = drawn.Where(one => findings.Versions.Contains(one.Version))
            .Where(one => findings.Keeps(one.Version, Promise.Lost) is Kept.No or Kept.UnlessDiskDies)
            .Select(one => one.Version.Label).ToList();
        return unsafeOnes.Count > 0
            ? $"A loss needs rarer faults than these; our search found one under {DisplayText.Listed(unsafeOnes)}."
            : "\"None\" covers only these scenarios, and a rarer fault may still lose writes.";
    }

    /// <summary>Why V2 loses nothing, and what that costs. Null unless it is the main version, and only its rival loses writes.</summary>
    private string? SayLineage()
    {
        if (_main.Version != ProtocolVersion.V2 || _main.Share > 0 || Rival is not { } rival)
        {
            return null;
        }

        double WithoutPrimaryS(VersionLosses one) =>
            findings.Sampled.TryGetValue(one.Version, out var sampled) ? sampled[Measure.WithoutPrimary] : double.NaN;
        var (ownS, rivalS) = (WithoutPrimaryS(_main), WithoutPrimaryS(rival));
        var time = Measure.WithoutPrimary;
        return Margins.IsLonger(ownS, rivalS)
            ? $"V2 promotes by lineage, and so waits longer for a primary: a mean of {time.Text(ownS)}, against {time.Text(rivalS)}."
            : "V2 promotes by lineage: it waits for a replica that has every acknowledged write.";
    }

    private string SayWhoDropsOut() => _losers[0].AllOutShare switch
    {
        0 => "At most one replica drops out before the primary fails.",
        1 => $"{DisplayText.Capital(AllReplicas(Specs))} replicas drop out in every one of these {findings.Noun}s.",
        _ => "A write is lost if the new primary lacks it, although it was acknowledged.",
    };

    private string SayBestEffort()
    {
        var main = findings.MainVersion;
        Durability[] modes = [Durability.BestEffort];
        var lost = findings.SafetyTest?.CountsOf(main, modes)[Measure.Lost]
            ?? findings.Counts.TotalOf(Measure.Lost, findings.IndexOf(main), modes);
        return lost is { Count: > 0, Estimate.Value: var share } ? $"; there {main.Label} loses writes in {Measure.Lost.Text(share)}" : "";
    }

    /// <summary>It comes close to a loss. It can be too rare for the sample of the bars, so it names its own scenarios.</summary>
    private string? SayTooFewCopies()
    {
        var (main, older) = (findings.MainVersion, ProtocolVersion.V15);
        var lines = new RareFailures(findings).Lines.FindAll(one => one.Failure == RareFailure.TooFewCopies);
        if (lines.Find(one => one.Version == main) is not { Cases.Count: > 0 } ofMain)
        {
            return null;
        }

        var ofOlder = lines.Find(one => one.Version == older)?.Cases.Count ?? 0;
        var count = ofOlder > 0 ? NumberText.Count(ofOlder) : "none";
        var beside = main != older && findings.Versions.Contains(older) ? $", {older.Label} in {count}" : "";
        var where = findings.SafetyTest is null ? "In the whole sweep" : "Without a failover";
        var cases = $"{NumberText.Count(ofMain.Cases.Count)} of {NumberText.SpokenCount(ofMain.Scenarios)} {findings.Noun}s";
        return $"{where}, {main.Label} had too few durable copies in {cases}{beside}.";
    }
}
