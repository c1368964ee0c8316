using System.Runtime.InteropServices;

namespace WalSweep.Questions.Chains;

/// <summary>
/// The faults of incidents that may overlap, as one valid timeline. A node that is hit while it is away stays away until the later end.
/// The same holds for the control plane, a burst, a spike and a newer base.
/// </summary>
internal sealed class ChainTimeline
{
    private const int _nodes = ScenarioParameters.MaxReplicas + 1;

    private readonly List<(Fault Fault, Trouble Trouble, bool Begins)> _given = [];
    private readonly List<Fault> _merged = [];

    /// <summary>What a fault begins or ends.</summary>
    private enum Trouble
    {
        None,
        Process,
        Link,
        Isolation,
        Burst,
        Spike,
        ControlPlane,
        NewerBase,
    }

    public ReadOnlySpan<Fault> Faults => CollectionsMarshal.AsSpan(_merged);

    public double LastS => _given[^1].Fault.TimeS;

    public void Clear() => _given.Clear();

    /// <summary>Adds an incident's ascending faults. <see cref="Faults"/> stays the same before the first of them.</summary>
    public void Add(ReadOnlySpan<Fault> faults)
    {
        var isInBurst = false;
        foreach (var fault in faults)
        {
            isInBurst ^= fault.Kind == FaultKind.WriteRate;
            var (trouble, begins) = fault.Kind == FaultKind.WriteRate ? (Trouble.Burst, isInBurst) : MeaningOf(fault.Kind);
            var place = _given.Count;
            while (place > 0 && _given[place - 1].Fault.TimeS > fault.TimeS)
            {
                place--;
            }

            _given.Insert(place, (fault, trouble, begins));
        }

        Merge();
    }

    private static (Trouble Trouble, bool Begins) MeaningOf(FaultKind kind) => kind switch
    {
        FaultKind.Crash or FaultKind.DiskLoss => (Trouble.Process, true),
        FaultKind.RestartSameAddress or FaultKind.RestartNewAddress => (Trouble.Process, false),
        FaultKind.LinkDown or FaultKind.LinkUp => (Trouble.Link, kind == FaultKind.LinkDown),
        FaultKind.IsolationStart or FaultKind.IsolationEnd => (Trouble.Isolation, kind == FaultKind.IsolationStart),
        FaultKind.SpikeStart or FaultKind.SpikeEnd => (Trouble.Spike, kind == FaultKind.SpikeStart),
        FaultKind.ControlPlaneDown or FaultKind.ControlPlaneUp => (Trouble.ControlPlane, kind == FaultKind.ControlPlaneDown),
        FaultKind.BaseNewerStart or FaultKind.BaseNewerEnd => (Trouble.NewerBase, kind == FaultKind.BaseNewerStart),
        _ => (Trouble.None, true),
    };

    private void Merge()
    {
        Span<int> open = stackalloc int[((int)Trouble.NewerBase + 1) * _nodes];
        _merged.Clear();
        foreach (var (fault, trouble, begins) in _given)
        {
            ref var count = ref open[((int)trouble * _nodes) + fault.Node];
            count += begins ? 1 : -1;
            if (trouble == Trouble.None || count == (begins ? 1 : 0))
            {
                _merged.Add(fault);
            }
            else if (fault.Kind == FaultKind.DiskLoss)
            {
                // Only a running node can lose its disk, so it runs for no time at all.
                _merged.Add(fault with { Kind = FaultKind.RestartSameAddress });
                _merged.Add(fault);
            }
        }
    }
}
