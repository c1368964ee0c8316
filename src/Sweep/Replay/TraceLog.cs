namespace WalSweep.Sweep.Replay;

/// <summary>A node's log as ascending stretches, one per term; empty if nothing on disk is valid. Compared by value.</summary>
public sealed class TraceLog : IEquatable<TraceLog>
{
    private readonly TraceStretch[] _stretches;

    internal TraceLog(params TraceStretch[] stretches) => _stretches = stretches;

    /// <summary>The stretches.</summary>
    public IReadOnlyList<TraceStretch> Stretches => _stretches;

    /// <inheritdoc/>
    public bool Equals(TraceLog? other) => other is not null && _stretches.AsSpan().SequenceEqual(other._stretches);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as TraceLog);

    /// <inheritdoc/>
    public override int GetHashCode() => _stretches.Length == 0 ? 0 : HashCode.Combine(_stretches.Length, _stretches[^1]);

    /// <summary>For example: epoch 0 up to LSN 2995, epoch 1 up to LSN 4000. Adds the term where two stretches share an epoch.</summary>
    public override string ToString() => _stretches.Length == 0 ? "nothing" : string.Join(", ", _stretches.Select((stretch, index) =>
    {
        var term = index > 0 && _stretches[index - 1].Epoch == stretch.Epoch ? FormattableString.Invariant($" (term {stretch.Term})") : "";
        return FormattableString.Invariant($"epoch {stretch.Epoch}{term} up to LSN {stretch.LastLsn:F0}");
    }));

    internal static TraceLog Of(in TrialState state, int node)
    {
        var content = state.ContentOf(node);
        var stretches = new TraceStretch[content.Count];
        for (var index = 0; index < stretches.Length; index++)
        {
            var (term, lastLsn) = content[index];
            stretches[index] = new(term, state.EpochOf(term), lastLsn);
        }

        return new(stretches);
    }

    /// <summary>Whether the earlier log only gained entries in its last term, if any.</summary>
    internal bool OnlyGrewFrom(TraceLog earlier)
    {
        var count = _stretches.Length;
        return count == earlier._stretches.Length
            && (count == 0
                || (_stretches[^1].Term == earlier._stretches[^1].Term && _stretches[^1].LastLsn >= earlier._stretches[^1].LastLsn
                    && _stretches.AsSpan(0, count - 1).SequenceEqual(earlier._stretches.AsSpan(0, count - 1))));
    }
}

/// <summary>One term's entries in a log, up to this LSN.</summary>
public readonly record struct TraceStretch(int Term, int Epoch, double LastLsn);
