using System.Collections;

namespace WalSweep.Questions.Alternatives;

/// <summary>Builds an <see cref="EstimateTable"/>. Each column comes with the function that makes its cell.</summary>
internal sealed class EstimateColumns<TRow> : IEnumerable
    where TRow : class
{
    private readonly List<EstimateColumn> _columns = [];
    private readonly List<Func<TRow, EstimateCell>> _cells = [];

    public void Add(string name, string? heading, Func<TRow, EstimateCell> cell) => Add(new EstimateColumn(name, heading), cell);

    public void Add(string name, string? heading, ColumnRole role, Func<TRow, EstimateCell> cell) => Add(new(name, heading, role), cell);

    public void Add(EstimateColumn column, Func<TRow, EstimateCell> cell)
    {
        _columns.Add(column);
        _cells.Add(cell);
    }

    public void Add(EstimateColumns<TRow> more)
    {
        _columns.AddRange(more._columns);
        _cells.AddRange(more._cells);
    }

    public EstimateTable Of(IEnumerable<TRow> rows, Func<TRow, ProtocolVersion?> versionOf) =>
        new([.. _columns], [.. rows.Select(row => new EstimateRow(versionOf(row), _cells.ConvertAll(cell => cell(row))))]);

    public IEnumerator GetEnumerator() => _columns.GetEnumerator();
}
