using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Boundaries;

/// <summary>The results of a <see cref="TrialSample"/>, small enough to save. <c>At</c> is a setting's value, or a ratio.</summary>
internal sealed record StudyPoint(double At, int Scenarios, Measured[] Values)
{
    public static List<Measure> OfSafety { get; } = [.. Measure.OfTrials.Where(measure => measure.Topic == Topic.Safety)];

    /// <summary>The most important first.</summary>
    public static List<Measure> Measures { get; } =
    [
        .. OfSafety, .. Measure.WithFileForms(
            Measure.NotRecovered, Measure.Stuck, Measure.Blocked, Measure.WithoutWrites, Measure.Mean, Measure.Tail, Measure.WalKept,
            Measure.CaughtUp, Measure.Sent, Measure.HeldBack, Measure.Endless),
        WithoutPrimary,
    ];

    /// <summary>It only tells whether a primary is ever missing, so it covers all trials.</summary>
    internal static Measure WithoutPrimary => Measure.WithoutPrimary.InFiles;

    /// <summary>Whether enough replicas do not recover that a mean time must not stand alone.</summary>
    internal bool Strands => this[Measure.NotRecovered] > FloorOf(Measure.NotRecovered);

    public double this[Measure measure] => Estimate(measure).Value;

    public static TrialSample NewSample(int scenarios, bool skipsBestEffort = false) =>
        new(scenarios, skipsBestEffort, Measure.Sent, Measure.HeldBack, Measure.Endless, WithoutPrimary);

    public static StudyPoint FromSample(TrialSample sample, double at = 0) =>
        new(at, sample.RecoveryS.Length, [.. Measures.Select(measure => sample[measure])]);

    public Measured Estimate(Measure measure) => Values[Measures.IndexOf(measure)];

    public bool IsWorseThan(StudyPoint other, Measure measure)
    {
        var losesPrimary = this[WithoutPrimary] > 0 || other[WithoutPrimary] > 0;
        return IsJudged(measure, losesPrimary) && Clearly.InAdvice.IsWorse(this[measure], other[measure], FloorOf(measure));
    }

    /// <summary>A change can turn blocked writes into time without a primary. Where there is such time, only their sum counts.</summary>
    public static bool IsJudged(Measure measure, bool losesPrimary) => measure != (losesPrimary ? Measure.Blocked : Measure.WithoutWrites);

    /// <summary>The least difference in a measure that can matter.</summary>
    public static double FloorOf(Measure measure) => measure.Topic switch
    {
        Topic.Safety => 0,
        Topic.Wal => Clearly.InAdvice.LeastBytes,
        _ when measure.Statistic is null => Clearly.InAdvice.LeastShare,
        _ => Clearly.InAdvice.LeastS,
    };
}
