using System.Numerics;

namespace WalSweep.Sweep.Results;

/// <summary>
/// Splits a sweep into parts at fixed boundaries, so files do not depend on threads or interruptions. Raising the count only adds parts
/// and completes a short last one: see <see cref="CutAs"/>.
/// </summary>
public sealed class PartPlan
{
    /// <summary>Scenarios of a part if all rows are stored: some 18 MB for three versions.</summary>
    public const int ScenariosPerFullPart = 1 << 16;

    /// <summary>The largest factor by which parts grow when rows are sampled or the sweep is large.</summary>
    public const int LargestStretch = 16;

    /// <summary>Parts grow rather than exceed this number.</summary>
    internal const int ManyParts = 4096;

    private readonly long _scenariosPerPart;
    private readonly long _shortestPart;

    /// <summary>Cuts the scenarios 0..count−1. Parts are longer if only every k-th scenario has rows, or if there would be many.</summary>
    public PartPlan(long count, long rowsEvery)
        : this(count, rowsEvery, ScenariosPerFullPart)
    {
    }

    /// <summary>For tests: parts of another size.</summary>
    internal PartPlan(long count, long rowsEvery, int scenariosPerFullPart)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(rowsEvery, 1);
        (Count, RowsEvery) = (count, rowsEvery);
        _shortestPart = scenariosPerFullPart * Math.Min(LargestStretch, 1L << BitOperations.Log2((ulong)rowsEvery));
        _scenariosPerPart = _shortestPart;
        while (_scenariosPerPart < scenariosPerFullPart * (long)LargestStretch && count > ManyParts * _scenariosPerPart)
        {
            _scenariosPerPart *= 2;
        }

        PartCount = CountParts();
    }

    private PartPlan(PartPlan other, long scenariosPerPart)
    {
        (Count, RowsEvery, _shortestPart, _scenariosPerPart) = (other.Count, other.RowsEvery, other._shortestPart, scenariosPerPart);
        PartCount = CountParts();
    }

    /// <summary>Scenarios of the sweep.</summary>
    public long Count { get; }

    /// <summary>Every k-th scenario has rows.</summary>
    public long RowsEvery { get; }

    /// <summary>Number of parts.</summary>
    public int PartCount { get; }

    /// <summary>A part by its index.</summary>
    public Part this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, PartCount);
            long first = index * _scenariosPerPart;
            return new Part(index, first, Math.Min(_scenariosPerPart, Count - first));
        }
    }

    /// <summary>The part that contains a scenario.</summary>
    public Part PartOf(long scenario) => this[checked((int)(scenario / _scenariosPerPart))];

    /// <summary>The same count in the parts of a small sweep.</summary>
    internal PartPlan Unstretched() => new(this, _shortestPart);

    /// <summary>Adopts the length of a stored part, so that existing parts stay valid when the count grows.</summary>
    internal PartPlan CutAs(PartReceipt? whole) =>
        whole is null || whole.Scenarios == _scenariosPerPart ? this : new(this, whole.Scenarios);

    /// <summary>
    /// Whether a receipt shows the full part length. Its start and length must agree, because either may be damaged and a sweep's last
    /// part is shorter.
    /// </summary>
    internal bool IsWhole(PartReceipt receipt) => receipt.Part > 0
        ? receipt.Scenarios > 0 && receipt.FirstScenario == receipt.Part * receipt.Scenarios
        : receipt.FirstScenario == 0 && receipt.Scenarios >= _shortestPart && receipt.Scenarios % _shortestPart == 0
            && BitOperations.IsPow2(receipt.Scenarios / _shortestPart);

    /// <summary>How many scenarios of a part have rows: those whose number is a multiple of k.</summary>
    public long StoredScenariosOf(Part part) => MultiplesBelow(part.EndScenario) - MultiplesBelow(part.FirstScenario);

    private int CountParts() => checked((int)((Count + _scenariosPerPart - 1) / _scenariosPerPart));

    private long MultiplesBelow(long scenario) => (scenario + RowsEvery - 1) / RowsEvery;
}

/// <summary>A non-empty range of scenarios, simulated by one worker and stored in one file.</summary>
public readonly record struct Part(int Index, long FirstScenario, long ScenarioCount)
{
    /// <summary>The exclusive end of the range.</summary>
    public long EndScenario => FirstScenario + ScenarioCount;
}
