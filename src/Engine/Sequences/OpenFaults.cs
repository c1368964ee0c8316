using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>The kinds of fault that a sequence may contain. Each includes the step that ends it.</summary>
[Flags]
internal enum StepKinds
{
    Link = 1,
    Crash = 2,
    Isolation = 4,
    Control = 8,
    Disk = 16,

    // Only random sequences have these three.
    Burst = 32,
    Slow = 64,
    Payload = 128,
    All = Link | Crash | Isolation | Control | Disk | Burst | Slow | Payload,
}

/// <summary>What a sequence has broken and not repaired. That decides which steps can follow. In each set, bit i is node i.</summary>
internal readonly record struct OpenFaults(int LinksDown, int Crashed, int Isolated, bool ControlPlaneDown, int LostDisks)
{
    /// <summary>Room for <c>Steps</c> or <see cref="Repairs"/>: four for each node, and one for the control plane.</summary>
    public const int MostSteps = (4 * (ScenarioParameters.MaxReplicas + 1)) + 1;

    public static OpenFaults After(ReadOnlySpan<Fault> sequence)
    {
        var open = default(OpenFaults);
        foreach (ref readonly var step in sequence)
        {
            open = open.After(in step);
        }

        return open;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public OpenFaults After(in Fault step) => step.Kind switch
    {
        FaultKind.LinkDown or FaultKind.LinkUp => this with { LinksDown = LinksDown ^ (1 << step.Node) },
        FaultKind.IsolationStart or FaultKind.IsolationEnd => this with { Isolated = Isolated ^ (1 << step.Node) },
        FaultKind.ControlPlaneDown or FaultKind.ControlPlaneUp => this with { ControlPlaneDown = !ControlPlaneDown },
        FaultKind.Crash or FaultKind.DiskLoss or FaultKind.RestartSameAddress or FaultKind.RestartNewAddress =>
            this with { Crashed = Crashed ^ (1 << step.Node), LostDisks = LostDisks + (step.Kind == FaultKind.DiskLoss ? 1 : 0) },

        // A sequence ends its bursts and slow spells itself.
        _ => this,
    };

    /// <summary>Lists the steps that can come next. Milder ones come first, so that they are preferred in examples.</summary>
    public Span<Fault> Steps(SequenceSpace space, double atS, int primary, Span<Fault> steps) =>
        Steps(space, space.Kinds, atS, primary, steps);

    /// <summary>The same for only some of the space's kinds.</summary>
    public Span<Fault> Steps(SequenceSpace space, StepKinds kinds, double atS, int primary, Span<Fault> steps)
    {
        var count = 0;
        var (first, last) = space.SparesReplicas ? (primary, primary) : (0, space.Parameters.Replicas);
        for (var node = first; node <= last && (kinds & StepKinds.Link) != 0; node++)
        {
            steps[count++] = new(atS, Has(LinksDown, node) ? FaultKind.LinkUp : FaultKind.LinkDown, node);
        }

        for (var node = first; node <= last; node++)
        {
            if (Has(Crashed, node))
            {
                steps[count++] = new(atS, FaultKind.RestartSameAddress, node);
                steps[count++] = new(atS, FaultKind.RestartNewAddress, node);
            }
            else if ((kinds & StepKinds.Crash) != 0)
            {
                steps[count++] = new(atS, FaultKind.Crash, node);
            }
        }

        for (var node = first; node <= last && (kinds & StepKinds.Isolation) != 0; node++)
        {
            steps[count++] = new(atS, Has(Isolated, node) ? FaultKind.IsolationEnd : FaultKind.IsolationStart, node);
        }

        if ((kinds & StepKinds.Control) != 0)
        {
            steps[count++] = new(atS, ControlPlaneDown ? FaultKind.ControlPlaneUp : FaultKind.ControlPlaneDown);
        }

        for (var node = first; node <= last && (kinds & StepKinds.Disk) != 0 && LostDisks < space.MostLostDisks; node++)
        {
            if (!Has(Crashed, node))
            {
                steps[count++] = new(atS, FaultKind.DiskLoss, node);
            }
        }

        return steps[..count];
    }

    /// <summary>Lists the steps that repair everything, and returns their number.</summary>
    public int Repairs(double atS, Span<Fault> repairs)
    {
        var count = 0;
        if (ControlPlaneDown)
        {
            repairs[count++] = new(atS, FaultKind.ControlPlaneUp);
        }

        for (var node = 0; (LinksDown | Isolated | Crashed) >> node != 0; node++)
        {
            if (Has(LinksDown, node))
            {
                repairs[count++] = new(atS, FaultKind.LinkUp, node);
            }

            if (Has(Isolated, node))
            {
                repairs[count++] = new(atS, FaultKind.IsolationEnd, node);
            }

            if (Has(Crashed, node))
            {
                repairs[count++] = new(atS, FaultKind.RestartSameAddress, node);
            }
        }

        return count;
    }

    private static bool Has(int nodes, int node) => (nodes >> node & 1) != 0;
}
