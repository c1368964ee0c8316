namespace WalSweep.Engine;

/// <summary>
/// What a results folder records about another program's protocol (<see cref="ProtocolVersion.Create"/>): enough for a report, but not for
/// a trial. <paramref name="Outcomes"/> is a checksum of some outcomes, and changes when the protocol does.
/// </summary>
internal sealed record RecordedProtocol(string Name, string Label, RetentionRule Retention, bool CatchesUpInRounds, string Outcomes)
{
    /// <inheritdoc cref="IRules.ReservesToBreakEven"/>
    public bool ReservesToBreakEven { get; init; }

    /// <inheritdoc cref="IRules.ReplaysToBreakEven"/>
    public bool ReplaysToBreakEven { get; init; }

    /// <inheritdoc cref="IProtocol.StreamsByDefault"/>
    public bool StreamsByDefault { get; init; }

    /// <inheritdoc cref="IRules.CopiesLive"/>
    public bool CopiesLive { get; init; }

    /// <summary>What it lost in the timelines that every report runs, as the lock spells it. Null if it lost nothing.</summary>
    public string? Losses { get; init; }

    public static RecordedProtocol Of(ProtocolVersion version, string outcomes, string? losses) =>
        new(version.Name, version.Label, version.Retention, version.CatchesUpInRounds, outcomes)
        {
            ReservesToBreakEven = version.ReservesToBreakEven,
            ReplaysToBreakEven = version.ReplaysToBreakEven,
            StreamsByDefault = version.StreamsByDefault,
            CopiesLive = version.CopiesLive,
            Losses = losses,
        };
}

public abstract partial class ProtocolVersion
{
    /// <summary>Null if this program can simulate the version.</summary>
    internal virtual RecordedProtocol? Record => null;

    internal static ProtocolVersion FromRecord(RecordedProtocol record) => new Recorded(record);

    private sealed class Recorded(RecordedProtocol record) : ProtocolVersion(record.Name, record.Label, V2)
    {
        public override RetentionRule Retention => record.Retention;

        public override bool CatchesUpInRounds => record.CatchesUpInRounds;

        internal override bool ReservesToBreakEven => record.ReservesToBreakEven;

        internal override bool ReplaysToBreakEven => record.ReplaysToBreakEven;

        internal override bool StreamsByDefault => record.StreamsByDefault;

        internal override bool CopiesLive => record.CopiesLive;

        internal override RecordedProtocol? Record => record;

        // Equal by name, so that folders from before and after a change of the protocol can be compared.
        public override bool Equals(object? obj) => obj is Recorded other && other.Name == Name;

        public override int GetHashCode() => Name.GetHashCode(StringComparison.Ordinal);

        private NotSupportedException Unknown => new($"only the program that defines {Name} can simulate it");

        internal override void Run(in Scenario scenario, Scope scope, ref TrialState state) => throw Unknown;

        internal override void Start(in ScenarioParameters parameters, ref TrialState state) => throw Unknown;

        internal override void Continue(ReadOnlySpan<Fault> faults, ref TrialState state) => throw Unknown;

        internal override void Run<TObserver>(in Scenario scenario, ref TrialState state, scoped ref TObserver observer) => throw Unknown;
    }
}
