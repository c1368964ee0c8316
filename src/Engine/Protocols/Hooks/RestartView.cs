namespace WalSweep.Engine;

/// <summary>What hook 4 sees.</summary>
/// <param name="NewAddress">Whether the process has a new address.</param>
public readonly record struct RestartView(bool NewAddress);

/// <summary>How a restarted process becomes known.</summary>
public enum RejoinRoute : byte
{
    /// <summary>It is still known.</summary>
    AlreadyKnown,

    /// <summary>The control plane hands out the new address at its next cycle after a heartbeat.</summary>
    AddressRefresh,

    /// <summary>The process registers, whatever its address.</summary>
    Registration,

    /// <summary>The process registers. While the control plane is down, a probe finds it too, if it has kept its address.</summary>
    RegistrationOrProbe,
}
