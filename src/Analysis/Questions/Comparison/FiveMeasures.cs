using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Comparison;

/// <summary>What went wrong in a trial. A graver mark has a higher bit, so the worse of two trials has the larger number.</summary>
[Flags]
internal enum Marks : byte
{
    None = 0,
    Accidental = 1,

    /// <summary>Only a trial that recovers can have this mark.</summary>
    Rebuilt = 2,
    NotRecovered = 4,
    ReturnedWrites = 8,
    LostWrites = 16,
}

/// <summary>A change in one of the five measures, such as "caught up → rebuilt".</summary>
internal sealed record KindOfChange(Marks Mark, bool IsWorse, string Label)
{
    /// <summary>Whether it fails <c>diff --strict</c>.</summary>
    public bool IsRegression => IsWorse && Mark >= Marks.NotRecovered;

    public bool IsBetween(Marks before, Marks after)
    {
        // A replica that does not recover has neither caught up nor been rebuilt.
        if (Mark == Marks.Rebuilt && (before | after).HasFlag(Marks.NotRecovered))
        {
            return false;
        }

        return before.HasFlag(Mark) != IsWorse && after.HasFlag(Mark) == IsWorse;
    }
}

/// <summary>The five measures by which V2's proposal compares versions in one scenario.</summary>
internal static class FiveMeasures
{
    /// <summary>How many sets of <see cref="Marks"/> there are.</summary>
    public const int Combinations = 2 * (int)Marks.LostWrites;

    /// <summary>The worsenings and then the improvements, each with the gravest first.</summary>
    public static List<KindOfChange> Kinds { get; } =
    [
        new(Marks.LostWrites, IsWorse: true, "safe → loses writes"),
        new(Marks.ReturnedWrites, IsWorse: true, "discarded writes stay out → return"),
        new(Marks.NotRecovered, IsWorse: true, "recovered → not recovered"),
        new(Marks.Rebuilt, IsWorse: true, "caught up → rebuilt"),
        new(Marks.Accidental, IsWorse: true, "explicit → accidental"),
        new(Marks.LostWrites, IsWorse: false, "loses writes → safe"),
        new(Marks.ReturnedWrites, IsWorse: false, "discarded writes return → stay out"),
        new(Marks.NotRecovered, IsWorse: false, "not recovered → recovered"),
        new(Marks.Rebuilt, IsWorse: false, "rebuilt → caught up"),
        new(Marks.Accidental, IsWorse: false, "accidental → explicit"),
    ];

    public static Marks MarksOf(Fate fate) => fate switch
    {
        Fate.CaughtUp => Marks.None,
        Fate.NotRecovered => Marks.NotRecovered,
        _ => Marks.Rebuilt,
    };

    public static Fate FateOf(Marks marks) => marks switch
    {
        _ when marks.HasFlag(Marks.NotRecovered) => Fate.NotRecovered,
        _ when marks.HasFlag(Marks.Rebuilt | Marks.Accidental) => Fate.RebuiltByAccident,
        _ when marks.HasFlag(Marks.Rebuilt) => Fate.RebuiltByDecision,
        _ => Fate.CaughtUp,
    };

    public static bool IsUnsafe(Marks marks) => marks >= Marks.ReturnedWrites;

    /// <summary>For files, such as "lost_writes+caught_up+accidental".</summary>
    public static string NameOf(Marks marks)
    {
        string?[] words =
        [
            marks.HasFlag(Marks.LostWrites) ? "lost_writes" : null,
            marks.HasFlag(Marks.ReturnedWrites) ? "returned_writes" : null,
            marks.HasFlag(Marks.Rebuilt) ? "rebuilt" : Fates.Column(FateOf(marks)),
            marks.HasFlag(Marks.Accidental) ? "accidental" : null,
        ];
        return string.Join('+', words.OfType<string>());
    }
}
