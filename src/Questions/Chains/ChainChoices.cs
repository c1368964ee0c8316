namespace WalSweep.Questions.Chains;

/// <summary>
/// How much harm has followed each option of a choice, and the same for the choices after it. An option is an experiment, on a node that
/// the chain has or has not hit before. Telling replicas apart would make too many sequences to find them all.
/// </summary>
internal sealed class ChainChoices(int options)
{
    /// <summary>This share of the chains still follows the first guess, so that a harm which has not been seen yet can be found.</summary>
    private const double _guessedShare = 0.3;

    private readonly double[] _harm = new double[options];
    private readonly ChainChoices?[] _next = new ChainChoices?[options];

    /// <summary>The options among so many kinds of incident.</summary>
    public static int OptionsAmong(IncidentKind[] kinds) => 2 * kinds.Length;

    /// <summary>The option of the kind at an index. The kinds of one experiment follow each other.</summary>
    public static int OptionOf(IncidentKind[] kinds, int index, bool wasHit) => (2 * (index - kinds[index].Replica)) + (wasHit ? 1 : 0);

    /// <summary>The choice that follows an option; null if no harm has followed it.</summary>
    public ChainChoices? After(int option) => _next[option];

    /// <summary>Notes a harm after a sequence of options. Each later choice has <paramref name="laterOptions"/> options.</summary>
    public void Credit(ReadOnlySpan<int> path, double harm, int laterOptions)
    {
        _harm[path[0]] += harm;
        if (path.Length > 1)
        {
            (_next[path[0]] ??= new(laterOptions)).Credit(path[1..], harm, laterOptions);
        }
    }

    /// <summary>Moves guessed chances, which add up to 1, toward the options that have led to harm.</summary>
    /// <param name="chances">Of all that can be chosen now.</param>
    /// <param name="optionOfEach">Several may have the same option, and then share its harm.</param>
    public void Improve(Span<double> chances, ReadOnlySpan<int> optionOfEach)
    {
        Span<double> harms = stackalloc double[chances.Length];
        var total = 0.0;
        for (var index = 0; index < harms.Length; index++)
        {
            var option = optionOfEach[index];
            harms[index] = _harm[option] > 0 ? _harm[option] / optionOfEach.Count(option) : 0;
            total += harms[index];
        }

        for (var index = 0; total > 0 && index < harms.Length; index++)
        {
            chances[index] = (_guessedShare * chances[index]) + ((1 - _guessedShare) * harms[index] / total);
        }
    }
}
