using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Planning;

/// <summary>Compares designs on the same scenarios. Each is simulated once, on one thread, so no result depends on threads.</summary>
internal sealed class Samples(SweepConfig config, long first, int count, ParallelOptions options, Action<int> worked)
{
    private readonly Dictionary<Design, DesignSample> _samples = [];

    public DesignSample this[Design design]
    {
        get
        {
            Prepare([design]);
            return _samples[design];
        }
    }

    /// <summary>Simulates several designs at once.</summary>
    public void Prepare(IEnumerable<Design> designs)
    {
        List<Design> missing = [.. designs.Distinct().Where(design => !_samples.ContainsKey(design))];
        var made = new DesignSample[missing.Count];
        InParallel.For(made.Length, options, index =>
        {
            made[index] = new(config, missing[index], first, count, options.CancellationToken);
            worked(1);
        });
        foreach (var (design, sample) in missing.Zip(made))
        {
            _samples.Add(design, sample);
        }
    }

    /// <summary>What a design gains and pays against the one before it.</summary>
    public Effect EffectOf(Design design, Design before)
    {
        var verdict = VerdictOn([design, before], cheapestFirst: false);
        var (one, rival) = (verdict.Alternatives[0], verdict.Alternatives[1]);
        return new(verdict.GainsOf(one, rival), verdict.PricesOf(one, rival), verdict.Beats(one, rival))
        {
            ChangesNothing = this[design].IsSameAs(this[before]),
        };
    }

    /// <summary>The index of the best design. Among equals it is the first.</summary>
    public int BestOf(IReadOnlyList<Design> designs, bool cheapestFirst = false)
    {
        var verdict = VerdictOn(designs, cheapestFirst);
        return verdict.Alternatives.ToList().IndexOf(verdict.Choice);
    }

    private Verdict VerdictOn(IReadOnlyList<Design> designs, bool cheapestFirst)
    {
        Prepare(designs);
        List<Alternative> alternatives = [.. designs.Select((_, index) => new Alternative($"design {index}", ""))];
        var samples = alternatives.Zip(designs).ToDictionary(pair => pair.First, pair => _samples[pair.Second]);
        return new(alternatives, (one, rival) => samples[one].Against(samples[rival]), cheapestFirst);
    }
}

/// <summary>The clear differences that a change makes, heaviest first, and whether its gains outweigh its prices.</summary>
internal sealed record Effect(List<Contrast> Gains, List<Contrast> Prices, bool IsWorthIt)
{
    /// <summary>Whether no scenario differs at all.</summary>
    public bool ChangesNothing { get; init; }
}
