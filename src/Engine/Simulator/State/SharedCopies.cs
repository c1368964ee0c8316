using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>What the measures need to know of copies on a shared link (spec/model.md §26). No decision reads it.</summary>
internal struct SharedCopies
{
    private BytesByNode _sentBytes;
    private Motion _bestProgress;
    private double _bestBytes;

    public void Begin(int node) => _sentBytes[node] = 0;

    /// <summary>Returns the highest progress so far. Writes beyond the link set a copy back, but what it sent stays sent.</summary>
    public double NoteProgress(int node, double progressBytes) => _sentBytes[node] = Branchless.Max(_sentBytes[node], progressBytes);

    /// <summary>Starts the hypothetical copy of <see cref="BestRecovery"/>.</summary>
    public void BeginBest(double atS, double copyBytes) => (_bestProgress, _bestBytes) = (Motion.Still(0, atS), copyBytes);

    /// <summary>Changes the rate of the hypothetical copy, and returns when it would then end.</summary>
    public double RetimeBest(double fromS, double bytesPerS)
    {
        _bestProgress.ChangeRate(fromS, bytesPerS);

        // A copy that starts now beats one that has fallen behind its start.
        _bestProgress.Value = Branchless.Max(0, _bestProgress.Value);
        return _bestProgress.Value >= _bestBytes ? fromS : _bestProgress.ReachesAtS(_bestBytes);
    }

    [InlineArray(ScenarioParameters.MaxReplicas + 1)]
    private struct BytesByNode
    {
        private double _first;
    }
}
