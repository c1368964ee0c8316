using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>A change, its gain and its cost: in full, and in few words.</summary>
internal sealed record ChangeRow(string[] OnPage, string[] OnSlide);

/// <summary>Puts each change of V2 recommended into words. The two for dead disks come last.</summary>
internal sealed class ChangeRows(SweepFindings findings, OpenChoices choices, NextStep step)
{
    /// <summary>The clear gains in time and in WAL, the time first.</summary>
    internal List<Measure> Gains =>
        TimeAndWal(measure => step.OfAll.Before.IsWorseThan(step.OfAll.After, measure), Measure.MeanPeakWal);

    /// <summary>Every such cost that shows in the rounded numbers. The worst peak of WAL can rise while the mean falls.</summary>
    internal List<Measure> Costs => TimeAndWal(measure => Rises(step.OfAll, measure), Measure.PeakWal, Measure.MeanPeakWal);

    internal List<ChangeRow> All() =>
        step.OfStream is { } effect ? [BreakEven(), Stream(effect), Beside(), Establish()] : [BreakEven(), Beside(), Establish()];

    internal static string NameOf(Measure timeOrWal) => timeOrWal switch
    {
        _ when timeOrWal == Measure.CompletedRecovery => "mean recovery",
        _ when timeOrWal == Measure.PeakWal => "worst peak WAL",
        _ => timeOrWal.Heading,
    };

    /// <summary>A change can turn blocked writes into time without a primary. Where there is such time, only their sum counts.</summary>
    internal static Measure[] JudgedIn(BeforeAndAfter effect)
    {
        var lacksPrimary = effect.Before[Measure.EverWithoutPrimary] + effect.After[Measure.EverWithoutPrimary] > 0;
        var downtime = lacksPrimary ? Measure.WithoutWrites : Measure.Blocked;
        return [Measure.NotRecovered, Measure.CompletedRecovery, Measure.Sent, downtime, Measure.MeanPeakWal];
    }

    private static bool Rises(BeforeAndAfter effect, Measure measure) =>
        effect.After[measure] > effect.Before[measure] && effect.After.TextOf(measure) != effect.Before.TextOf(measure);

    private static string FromTo(BeforeAndAfter effect, Measure measure) =>
        DisplayText.Unbroken(NumberText.FromTo(effect.Before.TextOf(measure), effect.After.TextOf(measure)));

    private static string Sentence(BeforeAndAfter effect, params IEnumerable<Measure> measures) =>
        $"{DisplayText.Capital(effect.TextOf(measures))}.";

    private static List<Measure> TimeAndWal(Predicate<Measure> applies, params Measure[] peaks) =>
        [.. new[] { Measure.CompletedRecovery }.Where(applies.Invoke), .. peaks.Where(applies.Invoke).Take(1)];

    /// <summary>Its numbers are those of all changes together, because its rule needs the others.</summary>
    private ChangeRow BreakEven()
    {
        var (before, after) = step.OfAll;
        var judged = JudgedIn(step.OfAll);
        var gains = Array.FindAll(judged, measure => before.IsWorseThan(after, measure));
        var costs = Array.FindAll(judged, measure => after.Against(before, measure).MayBeWorse);
        string Say(Measure measure) => $"{DisplayText.Unbroken(NameOf(measure))} {FromTo(step.OfAll, measure)}";
        return new(
            OnPage:
            [
                "Keep the WAL that a replica misses, and copy only if that is faster",
                gains.Length == 0 ? "No large gain in this sweep." : $"With all changes: {step.OfAll.TextOf(gains)}.",
                $"Disk space for that WAL.{(costs.Length == 0 ? "" : $" {Sentence(step.OfAll, costs)}")}",
            ],
            OnSlide:
            [
                "Keep WAL only while needed",
                string.Join("; ", Gains.Select(Say).DefaultIfEmpty("no limits to tune")),
                string.Join("; ", Costs.Select(Say).DefaultIfEmpty($"worst peak still {after.TextOf(Measure.PeakWal)}")),
            ]);
    }

    private ChangeRow Stream(BeforeAndAfter effect)
    {
        var savesReplicas = effect.Before.IsWorseThan(effect.After, Measure.NotRecovered);
        var gain = savesReplicas
            ? Sentence(effect, Measure.NotRecovered)
            : IfNeeded(RecommendedChanges.Stream, "Completes a rebuild that failed in our search.");
        var briefly = savesReplicas
            ? $"stranded {FromTo(effect, Measure.NotRecovered)}"
            : Briefly(RecommendedChanges.Stream, "rebuilds finish");
        return new(
            OnPage: ["Stream new writes to the replica during a copy", gain, "Bandwidth for the stream."],
            OnSlide: ["Stream during rebuilds", briefly, "bandwidth"]);
    }

    private ChangeRow Beside()
    {
        const string Choice = "Keep the replica's old data during a copy (we assumed that V2 overwrites it)";
        const string Name = "Keep old data during rebuilds";
        if (step.KeepsOldData)
        {
            return new(OnPage: [Choice, "None: the advice has this already.", "No more."], OnSlide: [Name, "already advised", "no more"]);
        }

        var gain = IfNeeded(RecommendedChanges.Beside, "Prevents a loss of writes when the primary's disk dies during rebuilds.");
        var briefly = Briefly(RecommendedChanges.Beside, "survives disk loss mid-rebuild");
        return new(
            OnPage: [Choice, gain, "Disk space for a second copy of the volume."],
            OnSlide: [Name, briefly, "twice the space"]);
    }

    private ChangeRow Establish()
    {
        var (effect, pause) = (step.OfDeadDisks, Measure.ReadPause);
        var when = findings.SafetyTest is null ? "in a failover" : $"if {SafetyTestConfig.Fault}";
        var median = effect.After[pause] > effect.Before[pause]
            ? $"Reads wait longer {when}: median {effect.Before.TextOf(pause)} → {effect.After.TextOf(pause)}."
            : $"Reads wait for the replicas. The median wait is {effect.After.TextOf(pause)} {when}.";

        // A few very long waits make most of the cost, so the slide has the mean, as the scorecard does.
        var mean = Rises(effect, Measure.WithoutPrimary) ? FromTo(effect, Measure.WithoutPrimary) : null;
        var inMean = mean is null ? "" : $" The mean time without a primary rises: {mean}.";
        return new(
            OnPage:
            [
                "Let a new primary serve only once replicas have recorded its takeover",
                IfNeeded(RecommendedChanges.Establish, "If the new primary's disk dies at once, another node can still take over."),
                double.IsNaN(effect.After[pause]) ? "Not measured." : median + inMean,
            ],
            OnSlide:
            [
                "Replicas confirm new primaries",
                Briefly(RecommendedChanges.Establish, "survives disk loss mid-failover"),
                mean is null ? "reads wait longer" : $"mean failover time {mean}",
            ]);
    }

    private string IfNeeded(Change choice, string gain) => choices.Needed.Contains(choice) ? gain : "None found in this sweep.";

    private string Briefly(Change choice, string gain) => choices.Needed.Contains(choice) ? gain : "not found";
}
