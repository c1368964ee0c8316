using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>The main gain and the main cost of the progress check, each as what "it" does.</summary>
internal static class ProgressWords
{
    /// <summary>Null if it has no clear gain.</summary>
    internal static string? SayGain(CheckEffect check)
    {
        if (check.Prevents is { } harm)
        {
            return Movement("cuts", harm, check.Without, check.With);
        }

        var time = check.Without.IsLaterThan(check.With) ? LimitCurve.Late : Measure.CompletedRecovery;
        return check.SavesTime ? Movement("cuts", time, check.Without, check.With) : null;
    }

    /// <summary>Null if it has no clear cost. The worst harm comes first, and of two alike the test's, which the slide draws.</summary>
    internal static string? SayCost(CheckEffect check)
    {
        var worst = Array.Find(LimitCurve.Harms, harm => harm == check.Causes || harm == check.CausesWithDeadDisk);
        if (worst is not null && worst == check.CausesWithDeadDisk)
        {
            var (with, without) = (check.WithDeadDisk!.At(check.Judged), check.WithDeadDisk.Lifted);
            return without.Result[worst] == 0
                ? $"{VerbOf(worst)} in {with.Result.TextOf(worst)} of dead-disk tests"
                : $"{Movement("raises", worst, without, with)} if a disk dies";
        }

        var cost = check.Causes ?? (check.CostsTime ? LimitCurve.Late : null);
        return cost is null ? null : Movement("raises", cost, check.Without, check.With);
    }

    /// <summary>For a check without a clear gain.</summary>
    internal static string SayNoGain(CheckEffect check) => check.SavesAnyTime ? "saves little time" : "saves no time";

    internal static string VerbOf(Measure harm) => harm switch
    {
        _ when harm == Measure.Lost => "loses writes",
        _ when harm == Measure.NotRecovered => "strands a replica",
        _ => "leaves too few copies",
    };

    private static string Movement(string verb, Measure measure, CurvePoint from, CurvePoint to)
    {
        var noun = measure switch
        {
            _ when measure == LimitCurve.Late => "late recoveries",
            _ when measure == LimitCurve.TooFewCopies => "cases of too few copies",
            _ when measure == Measure.NotRecovered => "stranded replicas",
            _ when measure == Measure.CompletedRecovery => "the mean recovery",
            _ => measure.Heading,
        };
        string TextOf(ExperimentResult result) =>
            measure.IsShare && result[measure] == 0 ? $"none in {NumberText.Count(result.Scenarios)}" : result.TextOf(measure);
        return $"{verb} {noun} from {TextOf(from.Result)} to {TextOf(to.Result)}";
    }
}
