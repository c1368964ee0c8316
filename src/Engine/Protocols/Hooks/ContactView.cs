namespace WalSweep.Engine;

/// <summary>What hook 1 sees.</summary>
/// <param name="Answers">Whether the replica would answer in time at its known address.</param>
public readonly record struct ContactView(bool Answers);

/// <summary>What hook 1 decides.</summary>
public enum LaggingTreatment : byte
{
    /// <summary>Exclude it; only an order of the control plane brings it back.</summary>
    Exclude,

    /// <summary>Leave it lagging: it cannot be recovered at the moment.</summary>
    Wait,

    /// <summary>Try a handshake at the next opportunity.</summary>
    Attempt,
}
