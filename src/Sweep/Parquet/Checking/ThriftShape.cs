namespace WalSweep.Sweep.Parquet;

/// <summary>The type of a Thrift value. The structs have only those fields of parquet.thrift that our two writers use.</summary>
internal sealed record ThriftShape(ThriftType Type)
{
    private static readonly ThriftShape _bool = new(ThriftType.True), _int32 = new(ThriftType.Int32), _int64 = new(ThriftType.Int64);
    private static readonly ThriftShape _bytes = new(ThriftType.Binary), _empty = Struct(required: []);

    private static readonly ThriftShape _statistics =
        Struct(required: [], _bytes, _bytes, _int64, _int64, _bytes, _bytes, _bool, _bool, _int64);

    private static readonly ThriftShape _integerType = Struct(required: [], new ThriftShape(ThriftType.Int8), _bool);
    private static readonly ThriftShape _logicalType = Struct(required: [], [_empty, .. new ThriftShape?[8], _integerType]);

    // Only the root may have children, so a forged schema cannot nest deeply enough to overflow the stack.
    private static readonly ThriftShape _root = Struct(required: [4, 5], null, null, _int32, _bytes, _int32);
    private static readonly ThriftShape _column =
        Struct(required: [1, 3, 4], _int32, null, _int32, _bytes, null, _int32, null, null, null, _logicalType);

    private static readonly ThriftShape _chunkMetadata = Struct(
        required: [1, 3, 4, 5, 7, 9, 12],
        _int32, List(_int32), List(_bytes), _int32, _int64, _int64, _int64, null, _int64, null, _int64, _statistics);

    private static readonly ThriftShape _chunk = Struct(required: [3], null, _int64, _chunkMetadata);
    private static readonly ThriftShape _rowGroup = Struct(required: [1, 3], List(_chunk), _int64, _int64, null, _int64, _int64);
    private static readonly ThriftShape _keyValue = Struct(required: [1, 2], _bytes, _bytes), _order = Struct(required: [1], _empty);
    private static readonly ThriftShape _dataPage = Struct(required: [1, 2], _int32, _int32, _int32, _int32, _statistics);
    private static readonly ThriftShape _dictionaryPage = Struct(required: [1, 2], _int32, _int32);

    public static ThriftShape Footer { get; } = Struct(
        required: [2, 3, 4, 5],
        _int32, List(_column) with { FirstElement = _root }, _int64, List(_rowGroup), List(_keyValue), _bytes, List(_order));

    public static ThriftShape PageHeader { get; } =
        Struct(required: [1, 2, 3], _int32, _int32, _int32, _int32, _dataPage, null, _dictionaryPage);

    /// <summary>A struct's fields, starting with field 1; null for one that must not occur.</summary>
    public ThriftShape?[] Fields { get; private init; } = [];

    /// <summary>The numbers of the fields that a struct must have.</summary>
    public int[] Required { get; private init; } = [];

    public ThriftShape? FirstElement { get; private init; }

    public ThriftShape? LaterElement { get; private init; }

    private static ThriftShape Struct(int[] required, params ThriftShape?[] fields) =>
        new(ThriftType.Struct) { Required = required, Fields = fields };

    private static ThriftShape List(ThriftShape element) => new(ThriftType.List) { FirstElement = element, LaterElement = element };
}
