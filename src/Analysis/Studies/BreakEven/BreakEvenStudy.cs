using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>The results of one place for the boundary between a replay and a copy.</summary>
/// <param name="At">A multiple of the break-even gap, or a fixed retention in bytes.</param>
/// <param name="SlowestS">The mean recovery time of a scenario's slowest replica.</param>
/// <param name="ExcessS">How much longer that is than at the break-even gap, scenario by scenario.</param>
/// <param name="PeakBytes">The mean of the peak WAL.</param>
/// <param name="Stranded">The scenarios that do not recover.</param>
internal sealed record TriedBoundary(double At, Measured SlowestS, Measured ExcessS, Measured PeakBytes, int Stranded);

/// <summary>V2 recommended with its boundary moved, and with a fixed retention in its place, in the same scenarios.</summary>
/// <param name="Scenarios">How many were simulated.</param>
/// <param name="Compared">How many recover under every design. All means cover only these.</param>
/// <param name="Factors">By ascending multiple of the break-even gap.</param>
/// <param name="Retentions">By ascending retention.</param>
/// <param name="GapBytes">The median break-even gap; 0 if the writes outrun the replay, and ∞ if they fill a shared link.</param>
/// <param name="IsOneGap">Whether all scenarios have that gap, as in one cluster.</param>
/// <param name="HighPeakBytes">The p99 of V2 recommended's peak WAL.</param>
internal sealed record BreakEvenResult(
    int Scenarios, int Compared, List<TriedBoundary> Factors, List<TriedBoundary> Retentions, double GapBytes, bool IsOneGap,
    double HighPeakBytes)
{
    internal TriedBoundary AtBreakEven => At(factor: 1);

    public TriedBoundary At(double factor) => Factors.Find(point => point.At == factor)!;
}

/// <summary>Moves the boundary of V2 recommended, and tries fixed retentions in its place.</summary>
internal sealed record BreakEvenStudy(ScenarioSet Sample, Design Recommended) : ISavedStudy<BreakEvenResult>
{
    /// <summary>Each retention is this many times the one before, up to this share of the largest device.</summary>
    private const double _retentionStep = 4, _mostOfDevice = 0.875;

    /// <summary>A retention this far beyond the largest gap only replays what a copy does faster.</summary>
    private const double _mostGaps = 16;

    private static readonly double[] _factors = [1.0 / 64, 1.0 / 16, 0.25, 0.5, 1, 2, 4, 16, 64];

    public string Name => "the break even gap";

    public JsonTypeInfo Format => BreakEvenFormats.Default.BreakEvenResult;

    /// <summary>Every design has the advised version's settings and limits, so that no retention loses through another limit.</summary>
    public static BreakEvenStudy For(AdvisedLimits limits)
    {
        var recommended = Design.Of(limits.Version) with { Rules = ProtocolV2Recommended.List };
        return new(limits.Sample, recommended.With(LimitsOf(limits)));
    }

    public BreakEvenResult Run(Lab lab) => Simulate(Sample.Config, Recommended, lab);

    /// <summary>The limits that are advised for the config's own hardware, except the retention, which this study varies.</summary>
    public static List<SettingChange> LimitsOf(AdvisedLimits advice) =>
        advice.SettingChanges.FindAll(change => change.Setting != VolumeParameters.RetentionBytes);

    /// <summary>Whether the median WAL device is smaller than the median gap. Needs no trial.</summary>
    public static bool FillsDeviceFirst(AdvisedLimits advice)
    {
        var gaps = SortedGaps(advice.Config, Design.Of(advice.Version) with { Rules = ProtocolV2Recommended.List });
        var typical = new OneCluster(advice.Config.Specs.For(advice.Version), [], MapChoice.Default);
        return typical.Specs.Support(VolumeParameters.WalCapacityBytes).Min < gaps[gaps.Length / 2];
    }

    /// <summary>V2 with the other changes, and without the budgets that would end a long replay.</summary>
    private static Design WithRetention(Design recommended, double bytes) => recommended.With(
    [
        new RuleChange(Rule.Retention, Behaviour.V2), new RuleChange(Rule.Convergence, Behaviour.V2),
        .. V2Limit.Rounds.Lift, .. V2Limit.Expiry.Lift, new SettingChange(VolumeParameters.RetentionBytes, bytes),
    ]);

    private static BreakEvenResult Simulate(SweepConfig config, Design recommended, Lab lab)
    {
        var gaps = SortedGaps(config, recommended);
        var medianGap = gaps[gaps.Length / 2];
        var retentions = RetentionsToTry(config.Specs.With(recommended.Settings), medianGap, gaps[^1])
            .FindAll(bytes => WithRetention(recommended, bytes).Suits(config.Specs));
        var scaled = _factors.Select(factor => recommended.With(new SettingChange(RecoveryParameters.BreakEvenFactor, factor)));
        Design[] designs = [.. scaled, .. retentions.Select(bytes => WithRetention(recommended, bytes))];
        var set = new ScenarioSet(config, (int)config.Count);
        Measure[] kept = [Measure.MeanRecovery, Measure.MeanPeakWal];
        Experiment ExperimentOn(Design design) => new(design.AsVariant(), set, kept) { KeptPerTrial = kept };
        var results = lab.SimulateAll([.. designs.Select(ExperimentOn)]);

        var own = results[Array.IndexOf(_factors, 1)];
        var timesS = Array.ConvertAll(results, result => result.Trials!.ValuesOf(Measure.MeanRecovery));
        bool AllRecover(int scenario) => Array.TrueForAll(timesS, ofDesign => double.IsFinite(ofDesign[scenario]));
        List<int> compared = [.. Enumerable.Range(0, set.Count).Where(AllRecover)];
        double[] ValuesOf(ExperimentResult result, Measure measure) => [.. compared.Select(result.Trials!.ValuesOf(measure).ElementAt)];
        TriedBoundary Summarise(double at, ExperimentResult result)
        {
            PairedTally Against(Measure measure)
            {
                var pairs = new PairedTally(measure);
                pairs.Add(ValuesOf(result, measure), ValuesOf(own, measure));
                return pairs;
            }

            var (time, wal) = (Against(Measure.MeanRecovery), Against(Measure.MeanPeakWal));
            var stranded = (int)result.TotalOf(Measure.NotRecovered).Count;
            return new(at, time.One.TotalOf().Estimate, time.ExcessOf(), wal.One.TotalOf().Estimate, stranded);
        }

        List<TriedBoundary> points = [.. _factors.Concat(retentions).Zip(results, Summarise)];
        var peaks = ValuesOf(own, Measure.MeanPeakWal).DefaultIfEmpty().Order().ToList();
        var highPeak = peaks[(int)(0.99 * peaks.Count)];
        return new(
            set.Count, compared.Count, points[.._factors.Length], points[_factors.Length..], medianGap, gaps[0] == gaps[^1], highPeak);
    }

    /// <summary>Each scenario's break-even gap in bytes, at its usual write rate.</summary>
    private static double[] SortedGaps(SweepConfig config, Design recommended)
    {
        var drawn = new ScenarioBuffer(config.CreateSource(recommended.AsVariant()));
        var gaps = new double[config.Count];
        for (var scenario = 0; scenario < gaps.Length; scenario++)
        {
            drawn.Draw(scenario);
            gaps[scenario] = BreakEvenGap.BytesOf(drawn.Parameters.Under(ProtocolVersion.V2Recommended));
        }

        Array.Sort(gaps);
        return gaps;
    }

    /// <summary>A ladder from the default retention, and the gap itself, which is the tuned retention of one cluster.</summary>
    private static List<double> RetentionsToTry(SpaceSpecs specs, double medianGapBytes, double largestGapBytes)
    {
        var fittingBytes = _mostOfDevice * specs.Support(VolumeParameters.WalCapacityBytes).Max;
        var mostBytes = Math.Min(fittingBytes, Math.Max(_mostGaps * largestGapBytes, ProtocolV2Recommended.RetentionBytes));
        List<double> retentions = [mostBytes, Math.Min(mostBytes, Math.Max(medianGapBytes, ProtocolV2Recommended.RetentionBytes))];
        for (var bytes = ProtocolV2Recommended.RetentionBytes; bytes < mostBytes; bytes *= _retentionStep)
        {
            retentions.Add(bytes);
        }

        return [.. retentions.Select(Math.Floor).Distinct().Order()];
    }
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals)]
[JsonSerializable(typeof(BreakEvenResult))]
internal sealed partial class BreakEvenFormats : JsonSerializerContext;

internal static class BreakEvenFindings
{
    extension(SweepFindings findings)
    {
        /// <summary>There is none unless the sweep has V2 or V2 recommended.</summary>
        internal BreakEvenResult? BreakEven =>
            findings.Limits is { } limits && (limits.HasLimits || findings.Config.Protocols.Contains(ProtocolVersion.V2Recommended))
                ? findings.Get(BreakEvenStudy.For(limits))
                : null;
    }
}
