using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Why;

/// <summary>Something bad that can happen in a trial: a share of the catalogue, or being slower than another version.</summary>
/// <param name="Name">Its name on the command line.</param>
/// <param name="Verb">What a version does then.</param>
/// <param name="Share">The measure that counts it. Being slower has none.</param>
internal sealed record BadEvent(string Name, string Verb, Measure? Share)
{
    private const double _negligibleTime = 0.01;

    private BadEvent(Measure share)
        : this(share.Key, share.Verb, share)
    {
    }

    /// <summary>Needs a version to compare with. Its amount is the time that replicas lag.</summary>
    public static BadEvent Slower { get; } = new("slower", "is slower", Share: null);

    /// <summary>The events that <c>why</c> lists if it is given none. Some have a word of their own, besides their measure's key.</summary>
    public static IReadOnlyList<BadEvent> Listed { get; } =
    [
        new(Measure.Rebuilt),
        new(Measure.NotRecovered),
        Slower,
        new(Measure.EverBlocked) { Name = "blocks_writes", Size = TrialValues.BlockedS, Negligible = _negligibleTime },
        new(Measure.EverWithoutPrimary) { Name = "unavailable", Size = TrialValues.UnavailableS, Negligible = _negligibleTime },
        new(Measure.Lost) { Size = TrialValues.LostEntries },
    ];

    /// <summary>The names to offer: the listed events, the shares that a goal takes, and the other broken promises.</summary>
    public static string[] Names { get; } =
    [
        .. Listed.Select(listed => listed.Name)
            .Union(Measure.Named.Concat([Measure.Leaked, Measure.TwoPrimaries]).Where(measure => measure.IsShare).Select(one => one.Key)),
    ];

    /// <summary>Whether the replica's recovery path explains it, rather than the faults alone.</summary>
    public bool IsOfRecovery => Share is not { IsOfFailovers: true } && Share != Measure.Failover;

    /// <summary>Another version avoids it if it has at most this share of the amount.</summary>
    public double Negligible { get; private init; }

    /// <summary>How much of it a trial has, in seconds or entries, if that can be told.</summary>
    private TrialValue? Size { get; init; }

    public static BadEvent Of(Measure share) => Listed.FirstOrDefault(listed => listed.Share == share) ?? new(share);

    public static BadEvent? Find(string name) => Listed.FirstOrDefault(listed => listed.Name == name)
        ?? (Measure.Shares.Find(share => share.IsNamed(name)) is { } share ? Of(share) : null);

    /// <summary>Its size in a trial. That is 1 if it has no size, and 0 if it does not happen.</summary>
    public double AmountIn(in WatchedTrial trial) => Share is null ? trial.LagS
        : !Share.HappensIn(trial.Record) ? 0
        : Size is null ? 1
        : Measure.Read(Size, trial.Record);

    /// <summary>What a version does in a trial that has the event, with its size.</summary>
    public string TextIn(in WatchedTrial trial)
    {
        var amount = AmountIn(trial);
        return Share == Measure.Lost ? $"loses {NumberText.Count((long)amount)} acknowledged {(amount == 1 ? "entry" : "entries")}"
            : Share == Measure.EverBlocked && trial.IsPaced ? $"paces writes, and blocks them for {NumberText.Duration(amount)} in all"
            : Size is null ? Verb
            : $"{Verb} for {NumberText.Duration(amount)}";
    }
}
