using System.Runtime.CompilerServices;

namespace WalSweep.Questions.Nodes;

/// <summary>A trial whose rates and permit to copy come from a node.</summary>
internal interface ITrialOnNode
{
    /// <summary>What the node offers the trial in its present state.</summary>
    NodeOffer OfferAt(double nowS);

    /// <summary>Applies faults, and the events that are due now.</summary>
    void Continue(ReadOnlySpan<Fault> faults, double nowS);
}

/// <summary>What a node gives one of its volumes at one moment.</summary>
/// <param name="Rates">Turns the share into the trial's rates.</param>
/// <param name="ShareBytesPerS">Its share of the link.</param>
/// <param name="HoldsCopies">Whether its copy must wait for a permit.</param>
internal readonly record struct NodeOffer(VolumeRates Rates, double ShareBytesPerS, bool HoldsCopies)
{
    /// <summary>One for the rate of a replay, and one for that of a copy.</summary>
    public const int MostFaults = 2;

    /// <summary>One or two are usual. So many mean that the rates and the decisions chase each other for ever.</summary>
    private const int _mostChangesAtOnce = 1_000;

    /// <summary>New rates can change a decision, and that can call for new rates. So this repeats until the offer stays the same.</summary>
    /// <exception cref="ModelViolationException">It never does.</exception>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Follow(ITrialOnNode follower, PausingTrial trial, double nowS)
    {
        Span<Fault> faults = stackalloc Fault[MostFaults];
        for (var changes = 0; !trial.IsOver; changes++)
        {
            var heldCopies = trial.State.HoldsCopies;
            var count = follower.OfferAt(nowS).GiveTo(trial, nowS, faults);
            if (count == 0 && trial.State.HoldsCopies == heldCopies)
            {
                return;
            }

            if (changes == _mostChangesAtOnce)
            {
                throw new ModelViolationException($"a volume's share of its node keeps changing at {NumberText.Duration(nowS)}");
            }

            follower.Continue(faults[..count], nowS);
        }
    }

    /// <summary>Holds the trial's copies back or lets them through, and writes the faults that change its rates.</summary>
    /// <returns>How many it wrote.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int GiveTo(PausingTrial trial, double nowS, Span<Fault> faults)
    {
        var count = Rates.WriteChanges(ref trial.State, nowS, ShareBytesPerS, faults);
        if (HoldsCopies != trial.State.HoldsCopies)
        {
            trial.HoldCopies(HoldsCopies, nowS);
        }

        return count;
    }
}
