using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>An answer's first sentence: the worst <see cref="Harm"/> in which two versions clearly differ in the sweep itself.</summary>
/// <param name="Sentence">Both numbers, and the commonest cause.</param>
/// <param name="Remedy">What lets the worse version's replicas recover, as a sentence; empty if nothing was found.</param>
internal sealed record Lead(string Sentence, string Remedy = "")
{
    private const int _mostCases = 200;

    /// <summary>The chosen version is compared with the runner-up if they differ, and otherwise with the one that differs most.</summary>
    internal static Lead Of(SweepFindings findings, VersionVerdict verdict)
    {
        var (choice, runnerUp) = (verdict.Choice, verdict.RunnerUp);
        foreach (var harm in Enum.GetValues<Harm>())
        {
            double Gap(ProtocolVersion other) => harm.ShareOf(findings, other) - harm.ShareOf(findings, choice);
            var differing = verdict.Rivals.Union([runnerUp]).Where(other => Differ(findings, harm, choice, other));
            if (differing.MaxBy(other => other == runnerUp ? 2 : Math.Abs(Gap(other))) is { } rival)
            {
                return Gap(rival) > 0 ? Of(findings, harm, choice, rival) : Of(findings, harm, rival, choice);
            }
        }

        var compared = findings.Versions.Intersect([choice, .. verdict.Rivals]).Select(version => version.Label).ToList();
        var who = compared.Count > 3 ? "The versions" : DisplayText.Listed(compared);
        var isMeasured = findings.Versions.TrueForAll(version => Harm.BlockedWrites.ShareOf(findings, version) >= 0);
        return new($"{who} hardly differ in recovered replicas{(isMeasured ? ", blocked writes" : "")} and rebuilds.");
    }

    private static bool Differ(SweepFindings findings, Harm harm, ProtocolVersion one, ProtocolVersion other)
    {
        if (harm == Harm.LostWrites)
        {
            return VersionMeasure.Compare(findings, Measure.Lost, one, other).Weight > Weight.None;
        }

        var (less, more) = harm.ShareOf(findings, one) < harm.ShareOf(findings, other) ? (one, other) : (other, one);
        if (harm == Harm.BlockedWrites
            && findings.RecoveriesOf(more).LongerWithoutWrites <= findings.RecoveriesOf(less).LongerWithoutWrites)
        {
            // The difference is only a few seconds on either side of the minute.
            return false;
        }

        // Trials that the simulator cut off might have recovered.
        var low = harm.ShareOf(findings, less);
        var high = harm.ShareOf(findings, more) - (harm == Harm.NotRecovered ? findings.ShareCutOff(more) : 0);
        var error = 2 * Math.Sqrt(((low * (1 - low)) + (high * (1 - high))) / Math.Min(findings.Scenarios, SafetyTest.MostScenarios));
        return high - low >= Math.Max(error, harm == Harm.Rebuild ? 0.02 : Math.Max(0.01, Math.Min(low, 1 - high) / 10));
    }

    private static Lead Of(SweepFindings findings, Harm harm, ProtocolVersion better, ProtocolVersion worse)
    {
        var (low, high) = (harm.ShareOf(findings, better), harm.ShareOf(findings, worse));
        string Short(double share) => share switch
        {
            0 => "none",
            1 => "all",
            _ => harm == Harm.LostWrites ? NumberText.RarePercent(share) : NumberText.Percent(share),
        };
        string Long(double share, string noun) =>
            share switch { 0 => $"no {noun}", 1 => $"every {noun}", _ => $"{Short(share)} of {noun}s" };
        string In(string verb, double first, double second) => $"{verb} in {Long(first, "scenario")}, and {worse.Label} in {Short(second)}";
        var numbers = harm switch
        {
            Harm.LostWrites => In("loses writes", low, high),
            Harm.NotRecovered => $"recovers {Long(1 - low, "replica")}, and {worse.Label} {(high < 1 ? "only " : "")}{Short(1 - high)}",
            Harm.BlockedWrites when low == 0 =>
                $"never blocks writes for over a minute, but {worse.Label} does in {Long(high, "scenario")}",
            Harm.BlockedWrites => In("blocks writes for over a minute", low, high),
            _ => In("avoids a rebuild", 1 - low, 1 - high),
        };
        var (cause, remedy) = findings.Extra.Saved.Of(
            "the cause of the main difference", findings.Config, $"{harm} {better} {worse} {findings.Scenarios}",
            writer => Array.ForEach(Explain(findings, harm, better, worse), writer.Write),
            reader => (reader.ReadString(), reader.ReadString()));

        // "It" could be read as the first version.
        cause = cause.StartsWith("it ", StringComparison.Ordinal) ? worse.Label + cause[2..] : cause;
        return new(
            $"{better.Label} {numbers}{(cause.Length == 0 ? "" : $": {cause}")}.", remedy.Length == 0 ? "" : $"{worse.Label} {remedy}.");
    }

    /// <summary>
    /// The cause and the remedy, from the first scenarios in which only the worse version has the harm. Both can be empty.
    /// </summary>
    private static string[] Explain(SweepFindings findings, Harm harm, ProtocolVersion better, ProtocolVersion worse)
    {
        var count = Math.Min(findings.RecoveriesOf(better).Scenarios, findings.RecoveriesOf(worse).Scenarios);
        if (count == 0)
        {
            return ["", ""];
        }

        VersionTrials TrialsOf(ProtocolVersion version) => new(findings.Config, version, findings.Extra.Stop);
        var (good, bad, modes) = (TrialsOf(better), TrialsOf(worse), VersionMeasure.ModesOf(findings));
        var cases = Enumerable.Range(0, count).Where(at => harm.IsIn(in bad.Run(at).Result) && !harm.IsIn(in good.Run(at).Result)
            && (harm != Harm.LostWrites || modes.Contains(bad.Parameters.Durability))).Take(_mostCases).ToList();
        var cause = cases.Select(at => harm.CauseIn(worse, bad, at) ?? "").GroupBy(words => words).MaxBy(same => same.Count())?.Key ?? "";
        if (harm != Harm.NotRecovered || cases.Count == 0 || worse.Rules is null || worse.Equals(findings.Limits?.Version))
        {
            return [cause, ""];
        }

        bool Cures(Move move) => Design.Of(worse).With(move.Change) is var design && design.Suits(findings.Config.Specs)
            && TrialsOf(design.AsVariant()) is var trials && 20 * cases.Count(at => harm.IsIn(in trials.Run(at).Result)) < cases.Count;
        var (specs, retention) = (findings.Config.Specs.For(worse), VolumeParameters.RetentionBytes);
        var larger = Enumerable.Range(1, 8).Select(doublings => new Move(retention, Math.ScaleB(specs.Support(retention).Max, doublings)));
        string[] ways =
        [
            .. Cures(new(RecoveryParameters.RebuildTail, (double)RebuildTail.Held))
                ? ["holds the WAL during a copy"]
                : Array.Empty<string>(),
            .. larger.Where(Cures).Take(1).Select(move => $"keeps {LimitText.ValueOf(move)} of WAL"),
        ];
        return [cause, ways.Length == 0 ? "" : $"recovers those replicas if it {string.Join(", or ", ways)}"];
    }
}
