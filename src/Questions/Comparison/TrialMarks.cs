namespace WalSweep.Questions.Comparison;

/// <summary>What went wrong in a trial. A graver mark has a higher bit, so the worse of two trials has the larger number.</summary>
[Flags]
internal enum Marks : byte
{
    None = 0,
    SlowerRecovery = 1,
    LongerPause = 2,
    Accidental = 4,

    /// <summary>Only a trial that recovers can have this mark.</summary>
    Rebuilt = 8,
    NotRecovered = 16,
    ReturnedWrites = 32,
    LostWrites = 64,

    /// <summary>A trial has these only in comparison with another one.</summary>
    Times = LongerPause | SlowerRecovery,

    /// <summary>Gaining one of these fails <c>diff --strict</c>.</summary>
    Strict = LostWrites | ReturnedWrites | NotRecovered,

    /// <summary>The measures by which V2's proposal compares versions.</summary>
    FiveMeasures = Strict | Rebuilt | Accidental,
    All = FiveMeasures | Times,
}

/// <summary>The gain or loss of one mark, such as "caught up → rebuilt".</summary>
internal sealed record KindOfChange(Marks Mark, bool IsWorse, string Label)
{
    /// <summary>The mark's name in the CSV file and for <c>--fail-on</c>.</summary>
    public string Word => Spelling.Of(Mark);

    public bool IsBetween(Marks before, Marks after)
    {
        (before, after) = TrialMarks.AsJudged(before, after);

        // A replica that does not recover has neither caught up nor been rebuilt.
        if (Mark == Marks.Rebuilt && (before | after).HasFlag(Marks.NotRecovered))
        {
            return false;
        }

        return before.HasFlag(Mark) != IsWorse && after.HasFlag(Mark) == IsWorse;
    }
}

/// <summary>Names the marks by which <c>diff</c> compares two trials, and their changes.</summary>
internal static class TrialMarks
{
    public const int Combinations = (int)Marks.All + 1;

    /// <summary>The worsenings and then the improvements, each with the gravest first.</summary>
    public static List<KindOfChange> Kinds { get; } =
    [
        new(Marks.LostWrites, IsWorse: true, "safe → loses writes"),
        new(Marks.ReturnedWrites, IsWorse: true, "discarded writes stay out → return"),
        new(Marks.NotRecovered, IsWorse: true, "recovered → not recovered"),
        new(Marks.Rebuilt, IsWorse: true, "caught up → rebuilt"),
        new(Marks.Accidental, IsWorse: true, "explicit → accidental"),
        new(Marks.LongerPause, IsWorse: true, "writes stop clearly longer"),
        new(Marks.SlowerRecovery, IsWorse: true, "slowest replica recovers clearly later"),
        new(Marks.LostWrites, IsWorse: false, "loses writes → safe"),
        new(Marks.ReturnedWrites, IsWorse: false, "discarded writes return → stay out"),
        new(Marks.NotRecovered, IsWorse: false, "not recovered → recovered"),
        new(Marks.Rebuilt, IsWorse: false, "rebuilt → caught up"),
        new(Marks.Accidental, IsWorse: false, "accidental → explicit"),
        new(Marks.LongerPause, IsWorse: false, "writes resume clearly sooner"),
        new(Marks.SlowerRecovery, IsWorse: false, "slowest replica recovers clearly sooner"),
    ];

    /// <summary>
    /// The marks that make one trial worse than the other. A rebuild is no harm if the other side's replay takes clearly longer. Then
    /// it does not matter how the rebuild came about either.
    /// </summary>
    public static (Marks Before, Marks After) AsJudged(Marks before, Marks after)
    {
        static bool IsCheapCopy(Marks own, Marks other) =>
            own.HasFlag(Marks.Rebuilt) && !other.HasFlag(Marks.Rebuilt) && other.HasFlag(Marks.SlowerRecovery);

        var excused = IsCheapCopy(before, after) || IsCheapCopy(after, before) ? Marks.Rebuilt | Marks.Accidental : Marks.None;
        return (before & ~excused, after & ~excused);
    }

    public static bool GetsWorse(Marks before, Marks after)
    {
        var judged = AsJudged(before, after);
        return judged.After > judged.Before;
    }

    public static List<KindOfChange> Worsenings(Marks marks) => Kinds.FindAll(kind => kind.IsWorse && marks.HasFlag(kind.Mark));

    public static List<string> WordsOf(Marks marks) => Worsenings(marks).ConvertAll(kind => kind.Word);

    public static OutcomeKind OutcomeOf(Marks marks) => marks switch
    {
        _ when marks.HasFlag(Marks.NotRecovered) => OutcomeKind.NotRecovered,
        _ when marks.HasFlag(Marks.Rebuilt | Marks.Accidental) => OutcomeKind.RebuiltByAccident,
        _ when marks.HasFlag(Marks.Rebuilt) => OutcomeKind.RebuiltByDecision,
        _ => OutcomeKind.CaughtUp,
    };

    public static bool IsUnsafe(Marks marks) => marks >= Marks.ReturnedWrites;

    /// <summary>For files, such as "lost_writes+caught_up+accidental".</summary>
    public static string NameOf(Marks marks)
    {
        const Marks Safety = Marks.LostWrites | Marks.ReturnedWrites;
        string[] caughtUp = OutcomeOf(marks) == OutcomeKind.CaughtUp ? [OutcomeKinds.Column(OutcomeKind.CaughtUp)] : [];
        string[] words = [.. WordsOf(marks & Safety), .. caughtUp, .. WordsOf(marks & ~Safety)];
        return string.Join('+', words);
    }
}
