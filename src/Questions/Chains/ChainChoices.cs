namespace WalSweep.Questions.Chains;

/// <summary>How much harm has followed each option of a choice, and the same for the choices after it.</summary>
internal sealed class ChainChoices(int options)
{
    /// <summary>This share of the chains still follows the first guess, so that a harm which has not been seen yet can be found.</summary>
    private const double _guessedShare = 0.3;

    private readonly double[] _harm = new double[options];
    private readonly ChainChoices?[] _next = new ChainChoices?[options];
    private double _totalHarm;

    /// <summary>The choice that follows an option; null if no harm has followed it.</summary>
    public ChainChoices? After(int option) => _next[option];

    /// <summary>Notes a harm after a sequence of options. Each later choice has <paramref name="laterOptions"/> options.</summary>
    public void Credit(ReadOnlySpan<int> path, double harm, int laterOptions)
    {
        _harm[path[0]] += harm;
        _totalHarm += harm;
        if (path.Length > 1)
        {
            (_next[path[0]] ??= new(laterOptions)).Credit(path[1..], harm, laterOptions);
        }
    }

    /// <summary>Moves guessed chances, which add up to 1, toward the options that have led to harm.</summary>
    public void Improve(Span<double> chances)
    {
        for (var option = 0; _totalHarm > 0 && option < options; option++)
        {
            chances[option] = (_guessedShare * chances[option]) + ((1 - _guessedShare) * _harm[option] / _totalHarm);
        }
    }
}
