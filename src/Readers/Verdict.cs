using System.Diagnostics.CodeAnalysis;

namespace WalSweep.Readers;

/// <summary>The reading of a file that was taken, or else a question.</summary>
internal sealed record Verdict<T>
    where T : class
{
    public T? Value { get; init; }

    public FileQuestion? Question { get; init; }

    [MemberNotNullWhen(true, nameof(Value))]
    [MemberNotNullWhen(false, nameof(Question))]
    public bool IsDecided => Question is null;

    /// <summary>Says which reading was taken, if the others do not fit the file or are of other sheets.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];
}

/// <summary>A file has several readings with different answers.</summary>
/// <param name="Problem">What is in doubt.</param>
/// <param name="Offers">One for each reading.</param>
/// <param name="HasMore">Whether readings with yet other answers were left out.</param>
internal sealed record FileQuestion(LogProblem Problem, IReadOnlyList<Offer> Offers, bool HasMore)
{
    /// <summary>Each offer is a whole command, and more of them would bury the question.</summary>
    public const int MostOffers = 4;
}

/// <summary>A reading, and the choice that gives it without a question. It needs consent if no offer need be right.</summary>
internal sealed record Offer(string Meaning, ColumnChoice Choice, Answer Answer, bool NeedsConsent = false);

/// <summary>What a reading leads to, in words and in numbers. The first number says which answer is the largest.</summary>
internal sealed record Answer(string Text, params double[] Numbers)
{
    /// <summary>Nobody sizes a WAL more exactly than this, so a smaller difference is not worth a question.</summary>
    private const double _mostFactor = 1.05;

    public bool AgreesWith(Answer other) =>
        Numbers.Zip(other.Numbers).All(pair => Math.Max(pair.First, pair.Second) <= _mostFactor * Math.Min(pair.First, pair.Second));
}
