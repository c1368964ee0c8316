namespace WalSweep.Analysis.Trials;

/// <summary>The margins for single trials. Results of many trials have a judge, <c>Contrast</c>, whose margins build on these.</summary>
internal static class Margins
{
    /// <summary>A gap of fewer standard errors may be chance.</summary>
    internal const double StandardErrors = 2;

    /// <summary>The least gap between two shares that a reader sees in whole percentages.</summary>
    internal const double Point = 0.01;

    /// <summary>A time or an amount within a tenth of another would not change which design people choose.</summary>
    internal const double Part = 0.1;

    /// <summary>It keeps a short wait, such as V2's hold before a replica counts as in sync, from deciding a short recovery.</summary>
    internal const double LeastS = 2;

    private const double _times = 1 + Part, _timesMuch = 2, _muchS = 60;

    /// <summary>"Never" is +∞: it is longer than any finite time, and nothing is longer than it.</summary>
    internal static bool IsLonger(double timeS, double thanS) => timeS > LimitOf(thanS);

    /// <summary>The longest time that is not clearly longer than this one.</summary>
    internal static double LimitOf(double timeS) => (_times * timeS) + LeastS;

    /// <summary>The same margin for an amount. It has no floor, because a small loss of writes matters too.</summary>
    internal static bool IsMore(double value, double than) => value > _times * than;

    /// <summary>For a gain in time that alone is worth a copy. It must halve the time, and save a minute.</summary>
    internal static bool IsMuchShorter(double timeS, double thanS) =>
        timeS < thanS && thanS >= Math.Max(_timesMuch * timeS, timeS + _muchS);

    /// <summary>For "slower" in <c>why</c>. Smaller lags have too many causes to be worth a search.</summary>
    internal static bool IsWorthExplaining(double lagS, double thanS) => lagS > (_timesMuch * thanS) + InChoice.LeastS;

    /// <summary>For one version's choice between a replay and a copy. Both ways have the same waits, so the floor is lower.</summary>
    internal static class InChoice
    {
        internal const double LeastS = 1;

        internal static bool IsLonger(double timeS, double thanS) => timeS > Math.Max(_times * thanS, thanS + LeastS);
    }

    /// <summary>For a note that a default decides an answer. It interrupts the reader, so the default must change the picture.</summary>
    internal static class OfDefaults
    {
        internal const double Share = 0.2, Times = _timesMuch, LeastS = 10;

        /// <summary>The factor by which a default must move an edge, or hide a lead.</summary>
        internal const double TimesOfEdge = 1.25;
    }
}
