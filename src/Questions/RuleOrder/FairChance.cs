using WalSweep.Sweep.Scenarios;

namespace WalSweep.Questions.RuleOrder;

/// <summary>A rule that the route does not take.</summary>
/// <param name="Rule">The rule.</param>
/// <param name="Effect">What it would do to the final design, on the config's scenarios.</param>
/// <param name="InScenario">The shipped scenario in which it helps most; null if there is none.</param>
/// <param name="InExtremes">What it does on the clusters of <c>extremes</c>, if it is worth it there.</param>
internal sealed record LeftOut(ChangeSet Rule, Effect Effect, ScenarioGain? InScenario, ExtremesGain? InExtremes)
{
    /// <summary>Why it would make the final design unsafe; null if no quick check shows that.</summary>
    public Flaw? Flaw { get; init; }

    /// <summary>Whether it guards against lost payloads, which the config cannot have.</summary>
    public bool NeedsPayloads { get; init; }

    /// <summary>A rule whose fault never occurs may still be needed.</summary>
    public bool IsExercised => Flaw is not null || !(Effect.ChangesNothing || NeedsPayloads);
}

/// <summary>A design with a rule and without it. <c>Beside</c> names the design, unless it is the final one.</summary>
internal sealed record DesignPair(Design With, Design Without, string? Beside)
{
    /// <summary>Other scenarios have their own settings.</summary>
    public DesignPair RulesOnly => this with { With = With with { Settings = [] }, Without = Without with { Settings = [] } };
}

/// <summary>What a rule gains in a scripted scenario, as a clause.</summary>
internal sealed record ScenarioGain(NamedScenario Scenario, string Gain, DesignPair Pair);

internal sealed record ExtremesGain(Effect Effect, DesignPair Pair);

/// <summary>A rule looks useless on scenarios that lack its fault. This tries it on others.</summary>
internal sealed class FairChance(IReadOnlyList<NamedScenario> scenarios, DesignJudge? extremes)
{
    /// <summary>The most important first. Each says what an outcome gains over another, or null.</summary>
    private static readonly Func<Outcome, Outcome, string?>[] _gains =
    [
        (one, other) => one.LostEntries == 0 && other.LostEntries > 0 ? "no acknowledged write is lost" : null,
        (one, other) => one.LeakedEntries == 0 && other.LeakedEntries > 0 ? "no discarded write comes back" : null,
        (one, other) => one.Ended == Ending.Completed && other.Ended != Ending.Completed ? "the volume recovers at all" : null,
        (one, other) => Shorter("writes stop for", one.WithoutWritesS, other.WithoutWritesS),
        (one, other) => Shorter("the recovery takes", one.WorstRecoveryS, other.WorstRecoveryS),
        (one, other) => Shorter("writes have too few copies for", one.ExposedS, other.ExposedS),
        (one, other) =>
            one.Rebuilds < other.Rebuilds ? $"it takes {NumberText.Counted(one.Rebuilds, "rebuild")}, not {other.Rebuilds}" : null,
    ];

    /// <summary>
    /// A rule may need others, so it is tried in the final design, the target, the start and V2. Among equal gains, the first pair wins.
    /// </summary>
    public ScenarioGain? BestScenario(IEnumerable<DesignPair> pairs)
    {
        var gains = from pair in pairs
                    from scenario in scenarios
                    let one = Run(scenario, pair.With)
                    let other = Run(scenario, pair.Without)
                    let rank = Array.FindIndex(_gains, gain => (gain(one, other) ?? gain(other, one)) is not null)
                    where rank >= 0 && _gains[rank](one, other) is not null
                    orderby rank
                    select new ScenarioGain(scenario, _gains[rank](one, other)!, pair);
        return gains.FirstOrDefault();
    }

    public ExtremesGain? InExtremes(IEnumerable<DesignPair> pairs) => extremes is null ? null : pairs
        .Select(pair => new ExtremesGain(extremes.EffectOf(pair.With, pair.Without), pair)).FirstOrDefault(gain => gain.Effect.IsWorthIt);

    private static Outcome Run(NamedScenario scenario, Design design)
    {
        var parameters = scenario.Parameters;
        return Simulation.Run(design.AsVariant().Base, new Scenario(in parameters, [.. scenario.Timeline]));
    }

    private static string? Shorter(string what, double timeS, double thanS) =>
        Margins.IsLonger(thanS, timeS) ? $"{what} {NumberText.Duration(timeS)}, not {NumberText.Duration(thanS)}" : null;
}
