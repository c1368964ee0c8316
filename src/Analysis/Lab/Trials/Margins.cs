namespace WalSweep.Analysis.Trials;

/// <summary>
/// The margins for "clearly worse". With many scenarios any difference is significant, so each says how large one must be to matter.
/// There is one for each question.
/// </summary>
internal static class Margins
{
    /// <summary>A gap of fewer standard errors may be chance.</summary>
    internal const double StandardErrors = 2;

    /// <summary>The least gap between two shares that a reader sees in whole percentages.</summary>
    internal const double Point = 0.01;

    /// <summary>A time or an amount within a tenth of another would not change which design people choose.</summary>
    private const double _times = 1.1;

    private const double _plusS = 2;
    private const double _timesOfPeak = 1.25, _timesOfTail = 1.5, _timesMuch = 2, _muchS = 60;

    /// <summary>
    /// For versions, on one scenario or on all. The 2 s keep a short wait, such as V2's hold before a replica counts as in sync, from
    /// deciding a short recovery. "Never" is +∞: it is longer than any finite time, and nothing is longer than it.
    /// </summary>
    internal static bool IsLonger(double timeS, double thanS) => timeS > LimitOf(thanS);

    /// <summary>The longest time that is not clearly longer than this one.</summary>
    internal static double LimitOf(double timeS) => (_times * timeS) + _plusS;

    /// <summary>The same margin for a share or an amount. It has no floor, because a rare loss of writes matters too.</summary>
    internal static bool IsMore(double value, double than) => value > _times * than;

    /// <summary>For peaks of WAL. A peak rests on one scenario, so it needs a wider margin.</summary>
    internal static bool IsHigherPeak(double bytes, double than) => bytes > (_timesOfPeak * than) + InVerdict.OfWalBytes.Least;

    /// <summary>For a p99 that can veto a change. It rests on a few scenarios, and a change reorders those.</summary>
    internal static bool IsLongerTail(double timeS, double thanS) => timeS > thanS && timeS >= _timesOfTail * thanS;

    /// <summary>For a gain in time that alone is worth a change, or a copy. It must halve the time, and save a minute.</summary>
    internal static bool IsMuchShorter(double timeS, double thanS) =>
        timeS < thanS && thanS >= Math.Max(_timesMuch * timeS, timeS + _muchS);

    /// <summary>For "slower" in <c>why</c>. Smaller lags have too many causes to be worth a search.</summary>
    internal static bool IsWorthExplaining(double lagS, double thanS) => lagS > (_timesMuch * thanS) + InChoice.LeastS;

    /// <summary>For a verdict on versions. Besides the margins above, it needs a gap in each measure's own unit.</summary>
    internal static class InVerdict
    {
        /// <summary>Except in safety, a gap is large only if one value is also at least this many times the other.</summary>
        internal const int TimesForLarge = 2;

        /// <summary>Any loss of writes matters. One in a thousand scenarios outweighs every gain in time.</summary>
        internal static readonly Gaps OfSafety = new(Least: 0, Large: 0.001);

        /// <summary>A stranded replica needs an operator, so one in a thousand already matters.</summary>
        internal static readonly Gaps OfNotRecovered = new(Least: 0.001, Large: 0.01);

        /// <summary>A time needs no least gap, because <see cref="IsLonger"/> has a floor. A p99 varies more, so it needs more.</summary>
        internal static readonly Gaps OfTimeS = new(Least: 0, Large: 10), OfTailS = new(Least: 0, Large: 60);

        /// <summary>Being later in a few scenarios is normal for any design, so this share needs wide gaps.</summary>
        internal static readonly Gaps OfLaterShare = new(Least: 0.05, Large: 0.25);

        /// <summary>Catch-ups only break a tie, so no gap in them is large.</summary>
        internal static readonly Gaps OfCaughtUp = new(Least: 0.01, Large: 1);

        /// <summary>Nobody notices a few MiB on a WAL device. A GiB can decide its size.</summary>
        internal static readonly Gaps OfWalBytes = new(Least: 16 << 20, Large: 1 << 30);

        /// <summary>The difference from which a measure matters, and from which it can be large: a share, seconds or bytes.</summary>
        internal readonly record struct Gaps(double Least, double Large);
    }

    /// <summary>For one version's choice between a replay and a copy. Both ways have the same waits, so the floor is lower.</summary>
    internal static class InChoice
    {
        internal const double LeastS = 1;

        internal static bool IsLonger(double timeS, double thanS) => timeS > Math.Max(_times * thanS, thanS + LeastS);
    }

    /// <summary>For a picture, in which a smaller difference could hardly be seen.</summary>
    internal static class InPicture
    {
        /// <summary>A share that moves by less from bar to bar looks level.</summary>
        internal const double LeastChange = 0.02;

        /// <summary>A smaller share looks different if it is this many times another, because its number is printed.</summary>
        internal const double TimesOfRareShare = 1.5;

        /// <summary>A title prefers a measure that differs by this factor.</summary>
        internal const double TimesForTitle = 1.5;
    }

    /// <summary>For a report's first sentence, which needs a gap that a reader sees in two rounded percentages.</summary>
    internal static class InHeadline
    {
        /// <summary>A gap this wide matters, however large the shares are. Catch-ups need it, and the chart of steps marks it.</summary>
        internal const double WideGap = 0.02;

        private const double _leastPartOfSmallerSide = 0.1;

        /// <summary>The smaller side is the better version's failures, or the worse one's successes.</summary>
        internal static double LeastGap(double lowShare, double highShare) =>
            Math.Max(Point, _leastPartOfSmallerSide * Math.Min(lowShare, 1 - highShare));
    }

    /// <summary>For the rows of the answer. People must act on a change, so its gain has to be large.</summary>
    internal static class InTable
    {
        /// <summary>A change is clear if it gains this much, or halves a harm of at least <see cref="LeastHarmToHalve"/>.</summary>
        internal const double ClearGain = 0.05, LeastHarmToHalve = 0.02;

        /// <summary>A stranded replica never comes back, so much less than a point of them counts against a change.</summary>
        internal const double MostNewlyStranded = 0.001;
    }

    /// <summary>For a note that a default decides an answer. It interrupts the reader, so the default must change the picture.</summary>
    internal static class OfDefaults
    {
        internal const double Share = 0.2, Times = _timesMuch, LeastS = 10;

        /// <summary>The factor by which a default must move an edge, or hide a lead.</summary>
        internal const double TimesOfEdge = 1.25;
    }

    /// <summary>For the advice on V2's limits. Its margin is wide, so that the advised values stay the same from seed to seed.</summary>
    internal static class InAdvice
    {
        /// <summary>A value is about as good as another up to this part more, plus a floor.</summary>
        internal const double Margin = 0.15;

        /// <summary>The floors. A smaller difference never justifies changing a limit.</summary>
        internal const double LeastBytes = 1 << 30, LeastShare = 0.001, LeastS = _plusS;

        /// <summary>A time of "never" is left to the share that does not recover.</summary>
        internal static bool IsWorse(double value, double than, double floor) =>
            double.IsFinite(value) && value - than > (Margin * than) + floor;
    }
}
