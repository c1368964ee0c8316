using System.Collections.Immutable;

namespace WalSweep.Analysis.Checking;

/// <summary>A fault together with the one that ends it. The value of a burst is a multiple of the write rate.</summary>
internal sealed record Episode(Fault Start, FaultKind? End, double LengthS)
{
    public double StartS => Start.TimeS;

    public double EndS => Start.TimeS + LengthS;

    public Episode At(double startS) => this with { Start = Start with { TimeS = startS } };

    /// <summary>Pairs each fault of a timeline with its end, if it has one.</summary>
    public static ImmutableList<Episode> Pair(ReadOnlySpan<Fault> timeline, double writeRatePerS)
    {
        var episodes = new List<Episode>();
        foreach (var fault in timeline)
        {
            var open = episodes.FindLastIndex(
                episode => episode.End is null && episode.Start.Node == fault.Node && Ends(episode.Start.Kind, fault.Kind));
            if (open >= 0)
            {
                episodes[open] = episodes[open] with { End = fault.Kind, LengthS = fault.TimeS - episodes[open].StartS };
            }
            else
            {
                var start = fault.Kind == FaultKind.WriteRate ? fault with { Value = fault.Value / writeRatePerS } : fault;
                episodes.Add(new(start, End: null, LengthS: 0));
            }
        }

        return [.. episodes];
    }

    /// <summary>Describes the episode, without its start time.</summary>
    public string Text(double writeRatePerS)
    {
        var node = Start.Node == 0 ? "the primary" : $"replica {Start.Node}";
        var length = NumberText.Duration(LengthS);
        return Start.Kind switch
        {
            FaultKind.LinkDown => $"{node} loses its link for {length}",
            FaultKind.Crash when End == FaultKind.RestartNewAddress => $"{node} is down for {length} and returns at a new address",
            FaultKind.Crash => $"{node} is down for {length}",
            FaultKind.SpikeStart => $"{node} has {NumberText.Duration(Start.Value)} more latency for {length}",
            FaultKind.WriteRate => $"clients write {NumberText.Rate(Start.Value * writeRatePerS)} for {length}",
            FaultKind.ControlPlaneDown => $"the control plane is down for {length}",
            FaultKind.IsolationStart => $"{node} is cut off from the control plane for {length}",
            FaultKind.BaseNewerStart => $"the base is newer than it claims for {length}",
            FaultKind.PayloadLoss => "payloads are lost",
            FaultKind.DiskLoss => $"{node} loses its disk and is down for {length}",
            _ => throw new InvalidOperationException($"The weather has no fault {Start.Kind}."),
        };
    }

    private static bool Ends(FaultKind start, FaultKind end) => start switch
    {
        FaultKind.LinkDown => end == FaultKind.LinkUp,
        FaultKind.Crash or FaultKind.DiskLoss => end is FaultKind.RestartSameAddress or FaultKind.RestartNewAddress,
        FaultKind.SpikeStart => end == FaultKind.SpikeEnd,
        FaultKind.WriteRate => end == FaultKind.WriteRate,
        FaultKind.ControlPlaneDown => end == FaultKind.ControlPlaneUp,
        FaultKind.IsolationStart => end == FaultKind.IsolationEnd,
        FaultKind.BaseNewerStart => end == FaultKind.BaseNewerEnd,
        FaultKind.SlowStart => end == FaultKind.SlowEnd,
        _ => false,
    };
}
