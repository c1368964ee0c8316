using System.Diagnostics.CodeAnalysis;

namespace WalSweep.Readers;

/// <summary>What a reader made of a file.</summary>
internal interface IReading
{
    /// <summary>
    /// The doubts that did not stop the reader, because they rarely change the answer. It went on with the first alternative of each.
    /// </summary>
    IReadOnlyList<Doubt> Doubts { get; }

    /// <summary>Names the column that was read, for an offer.</summary>
    Alternative Source { get; }
}

/// <summary>One way to settle a doubt. Its meaning is a phrase that follows "read", such as "in minutes".</summary>
internal sealed record Alternative(string Meaning, Func<ColumnChoice, ColumnChoice> Apply)
{
    public static Alternative Repeats(string keepOrSkip, string meaning) => new(meaning, choice => choice with { Repeats = keepOrSkip });

    public static Alternative Totals(string keepOrSkip, string meaning) => new(meaning, choice => choice with { Totals = keepOrSkip });

    public static Alternative Gaps(string countAs, string meaning) => new(meaning, choice => choice with { Gaps = countAs });

    public Alternative And(Alternative next) => new($"{Meaning}, {next.Meaning}", choice => next.Apply(Apply(choice)));
}

/// <summary>The places of some values of a log, and the most by which each may be too large or too small.</summary>
internal sealed record Leeway(IReadOnlyList<int> Places, double Most);

/// <summary>Why a reader cannot go on. Where evidence is missing, it returns the alternatives.</summary>
/// <param name="Problem">What is in doubt.</param>
/// <param name="Alternatives">In the order of their offers. Each must settle the doubt. Without any, the reading is refused.</param>
internal sealed record Doubt(LogProblem Problem, IReadOnlyList<Alternative> Alternatives)
{
    /// <summary>Each column that is tried takes a pass over the file, so a wide table gets only this many tries.</summary>
    public const int MostColumns = 12;

    /// <summary>Whether the truth may be none of the alternatives, so that the user must confirm even the only one.</summary>
    public bool NeedsConsent { get; private init; }

    /// <summary>Whether the data show that this reading is wrong. Any other refusal may be a typo under the right reading.</summary>
    public bool RulesOut { get; private init; }

    /// <summary>All that the alternatives can change, if that is known without reading the file again.</summary>
    public Leeway? Leeway { get; init; }

    /// <summary>The user is asked only if the answers of the alternatives differ.</summary>
    public static Doubt Ask(int lineNumber, string message, IEnumerable<Alternative> alternatives) =>
        new(new(lineNumber, message), [.. alternatives]);

    /// <summary>The user is always asked, because the file allows these alternatives but gives no evidence for them.</summary>
    public static Doubt Confirm(int lineNumber, string message, IEnumerable<Alternative> alternatives) =>
        Ask(lineNumber, message, alternatives) with { NeedsConsent = true };

    public static Doubt RuleOut(string message) => Ask(0, message, []) with { RulesOut = true };

    public static Doubt Refuse(int lineNumber, string message, string column) => new(new(lineNumber, message, column), []);
}

/// <summary>The result of a step of reading, or the doubt that stopped it. A step without a result returns a doubt or null.</summary>
internal readonly struct OrDoubt<T>
{
    private readonly T? _value;

    private OrDoubt(T? value, Doubt? doubt) => (_value, Doubt) = (value, doubt);

    public Doubt? Doubt { get; }

    public static implicit operator OrDoubt<T>(T value) => new(value, null);

    public static implicit operator OrDoubt<T>(Doubt doubt) => new(default, doubt);

    /// <summary>Goes on with the next step, unless this one ended in a doubt.</summary>
    public OrDoubt<TNext> Then<TNext>(Func<T, OrDoubt<TNext>> next) => Doubt is null ? next(_value!) : Doubt;

    public bool TryGet([MaybeNullWhen(false)] out T value, [NotNullWhen(false)] out Doubt? doubt)
    {
        (value, doubt) = (_value!, Doubt);
        return doubt is null;
    }
}
