namespace WalSweep.Sweep.Replay;

/// <summary>A consequence of an event for a node.</summary>
public abstract record TraceStep(int Node);

/// <summary>A node changed its state.</summary>
internal sealed record TraceTransition(int Node, ReplicaState From, ReplicaState To, Cause Cause) : TraceStep(Node);

/// <summary>A cause was recorded without a state change.</summary>
internal sealed record TraceFinding(int Node, Cause Cause) : TraceStep(Node);

/// <summary>A replica dropped entries outside its primary's lineage: +∞ if the two have nothing in common.</summary>
internal sealed record TraceTruncation(int Node, double DroppedEntries) : TraceStep(Node);
