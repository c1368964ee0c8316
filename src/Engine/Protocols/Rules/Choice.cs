namespace WalSweep.Engine;

internal delegate LaggingTreatment ContactHook(in ContactView view);

internal delegate ConvergenceVerdict ReplayHook(in ReplayView view);

internal delegate GapVerdict GapHook(in GapView view);

internal delegate RebuildVerdict RebuildHook(in RebuildView view);

internal delegate double AbsenceHook(in AbsenceView view);

internal delegate RejoinRoute RestartHook(in RestartView view);

internal delegate int PromotionHook(ReadOnlySpan<CandidateReport> reports, in PromotionView view);

/// <summary>
/// Who answers a hook in a mix: a version, or a <see cref="Choice"/> with a hook of its own. Choices are numbered after the versions.
/// It is a number because a trial's state holds no references.
/// </summary>
internal enum HookSource : byte
{
    V1,
    V15,
    V2,
    V21,
    V22,
    V23,
    V2Recommended,
}

/// <summary>One value of a <see cref="Rule"/>. Each hook is named after the only rule that asks it.</summary>
internal class Choice
{
    private static readonly Lock _gate = new();

    private static readonly Choice[] _versions =
    [
        new(HookSource.V1, Behaviour.V1, new Compiled<ProtocolV1>()),
        new(HookSource.V15, Behaviour.V15, new Compiled<ProtocolV15>()),
        new(HookSource.V2, Behaviour.V2, new Compiled<ProtocolV2>()),
        new(HookSource.V21, Behaviour.V21, new Compiled<ProtocolV21>()),
        new(HookSource.V22, Behaviour.V22, new Compiled<ProtocolV22>()),
        new(HookSource.V23, Behaviour.V23, new Compiled<ProtocolV23>()),
        new(HookSource.V2Recommended, "v2_recommended", new Compiled<ProtocolV2Recommended>()),
    ];

    private static readonly Choice?[] _bySource = IndexVersions();

    private readonly HookSource _ownSource;

    /// <summary>A choice that does what the version with this name does.</summary>
    public Choice(string version, string phrase)
        : this(version, phrase, Array.Find(_versions, one => one.Word == version)!.Details)
    {
    }

    protected Choice(string word, string phrase, IRules details)
    {
        (Word, Phrase, Details) = (word, phrase, details);
        lock (_gate)
        {
            var free = Array.IndexOf(_bySource, null);
            _bySource[free] = this;
            _ownSource = (HookSource)free;
        }
    }

    private Choice(HookSource source, string word, IRules details) => (_ownSource, Word, Phrase, Details) = (source, word, "", details);

    /// <summary>Its name in a config.</summary>
    public string Word { get; }

    /// <summary>What it does, in words that follow its name.</summary>
    public string Phrase { get; }

    /// <summary>The version that answers the details of its rule. It answers the hook too, unless the choice has its own.</summary>
    public IRules Details { get; }

    public ContactHook? Lagging { get; init; }

    public GapHook? Recoverability { get; init; }

    public AbsenceHook? Retention { get; init; }

    public RebuildHook? RebuildGrant { get; init; }

    public RestartHook? Rejoin { get; init; }

    public ReplayHook? Convergence { get; init; }

    public PromotionHook? Promotion { get; init; }

    /// <inheritdoc cref="IRules.ReadsHeartbeats"/>
    public bool ReadsHeartbeats { get; init; }

    /// <inheritdoc cref="IRules.ResumesEmpty"/>
    public bool ResumesEmpty { get; init; }

    /// <inheritdoc cref="IRules.AlwaysKeepsRetention"/>
    public bool AlwaysKeepsRetention { get; init; }

    /// <summary>Whether it streams by default, although the version that answers its details does not.</summary>
    public bool StreamsByDefault { get; init; }

    /// <summary>A version if that answers the hook, so that a mix can inline it.</summary>
    public HookSource Source
    {
        get
        {
            var hasOwnHook = (Recoverability, Retention, RebuildGrant, Convergence, Promotion) is not (null, null, null, null, null);
            var version = Array.Find(_versions, one => one.Details.GetType() == Details.GetType());
            return hasOwnHook || version is null ? _ownSource : version._ownSource;
        }
    }

    public static Choice Of(HookSource source) => _bySource[(byte)source]!;

    public LaggingTreatment CanAttemptCatchup(in ContactView view) => Lagging?.Invoke(in view) ?? Details.CanAttemptCatchup(in view);

    public GapVerdict RecoverabilityPolicy(in GapView view) => Recoverability?.Invoke(in view) ?? Details.RecoverabilityPolicy(in view);

    public double ReserveWhileAway(in AbsenceView view) => Retention?.Invoke(in view) ?? Details.ReserveWhileAway(in view);

    public RebuildVerdict GrantsRebuild(in RebuildView view) => RebuildGrant?.Invoke(in view) ?? Details.GrantsRebuild(in view);

    public RejoinRoute RestartRejoinPolicy(in RestartView view) => Rejoin?.Invoke(in view) ?? Details.RestartRejoinPolicy(in view);

    public ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) =>
        Convergence?.Invoke(in view) ?? Details.CatchupConvergencePolicy(in view);

    public int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        Promotion?.Invoke(reports, in view) ?? Details.PromotionPolicy(reports, in view);

    public override string ToString() => Word;

    private static Choice?[] IndexVersions()
    {
        var bySource = new Choice?[byte.MaxValue + 1];
        foreach (var version in _versions)
        {
            bySource[(byte)version._ownSource] = version;
        }

        return bySource;
    }
}

/// <summary>A choice with a name of its own. <typeparamref name="TVersion"/> answers its details.</summary>
internal sealed class Choice<TVersion>(string word, string phrase) : Choice(word, phrase, new Compiled<TVersion>())
    where TVersion : struct, IProtocol;
