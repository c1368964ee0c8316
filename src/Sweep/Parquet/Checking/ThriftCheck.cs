namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Checks a Thrift struct before Parquet.Net parses it. That parser ignores field types, allocates whatever a length claims, and never
/// returns from a truncated struct. <paramref name="start"/> (the file offset) and <paramref name="place"/> are for errors.
/// </summary>
internal ref struct ThriftCheck(ReadOnlySpan<byte> bytes, long start, Place place)
{
    private const int _maxDepth = 16;
    private readonly ReadOnlySpan<byte> _bytes = bytes;

    public int Position { get; set; }

    /// <summary>Moves past a struct.</summary>
    /// <param name="shape">Null accepts any fields.</param>
    /// <param name="fields">Receives, by field number, each integer's value and each other field's position.</param>
    /// <param name="depth">The number of enclosing structs and lists.</param>
    public void Struct(ThriftShape? shape, scoped Span<long> fields, int depth = 0)
    {
        int field = 0, seen = 0;
        for (byte header = Take(1)[0]; header != 0; header = Take(1)[0])
        {
            // Our writers give each field's number as a step from the previous one.
            int step = header >> 4;
            field = step == 0 ? (ushort)Integer() : field + step;
            ThriftShape? expected = shape?.Fields.ElementAtOrDefault(field - 1);
            if (shape is not null && (expected is null || step == 0))
            {
                throw Error($"expected no field {field} here");
            }

            long value = Value((ThriftType)(header & 0x0F), expected, depth + 1);
            seen |= 1 << field;
            if (field < fields.Length)
            {
                fields[field] = value;
            }
        }

        foreach (int required in shape?.Required ?? [])
        {
            if ((seen >> required & 1) == 0)
            {
                throw Error($"expected field {required}");
            }
        }
    }

    public ReadOnlySpan<byte> Binary() => Take(Varint());

    private long Value(ThriftType type, ThriftShape? shape, int depth)
    {
        type = type == ThriftType.False ? ThriftType.True : type;
        if (shape is not null && shape.Type != type)
        {
            throw Error($"expected a value of type {shape.Type}, found {type}");
        }

        int position = Position;
        switch (type)
        {
            case ThriftType.Int16 or ThriftType.Int32 or ThriftType.Int64:
                long value = Integer();
                return type == ThriftType.Int64 || value == (int)value ? value : throw Error("expected a number of at most 32 bits");
            case ThriftType.True:
                break;
            case ThriftType.Int8 or ThriftType.Double:
                Take(type == ThriftType.Int8 ? 1u : sizeof(double));
                break;
            case ThriftType.Binary:
                Binary();
                break;
            case ThriftType.List when depth < _maxDepth:
                List(shape, depth);
                break;
            case ThriftType.Struct when depth < _maxDepth:
                Struct(shape, [], depth);
                break;
            default:
                throw Error($"expected a known type, nested at most {_maxDepth} deep, found type {(int)type}");
        }

        return position;
    }

    private void List(ThriftShape? shape, int depth)
    {
        byte header = Take(1)[0];
        ulong count = header >> 4 == 15 ? Varint() : (ulong)header >> 4;
        if (count > (ulong)(_bytes.Length - Position))
        {
            throw Error($"expected a list of {count} elements, but only {_bytes.Length - Position} bytes are left");
        }

        // In a list, a boolean takes a byte.
        var type = (ThriftType)(header & 0x0F);
        type = type is ThriftType.True or ThriftType.False ? ThriftType.Int8 : type;
        for (ulong i = 0; i < count; i++)
        {
            Value(type, i == 0 ? shape?.FirstElement : shape?.LaterElement, depth + 1);
        }
    }

    private long Integer()
    {
        ulong zigzag = Varint();
        return (long)(zigzag >> 1) ^ -(long)(zigzag & 1);
    }

    private ulong Varint()
    {
        ulong value = 0;
        for (int shift = 0; shift < 64; shift += 7)
        {
            byte next = Take(1)[0];
            value |= (ulong)(next & 0x7F) << shift;
            if (next < (shift == 63 ? 2 : 0x80))
            {
                return value;
            }
        }

        throw Error("expected a number of at most 64 bits");
    }

    private ReadOnlySpan<byte> Take(ulong count)
    {
        if (count > (ulong)(_bytes.Length - Position))
        {
            throw Error("it ends in the middle of a field");
        }

        Position += (int)count;
        return _bytes.Slice(Position - (int)count, (int)count);
    }

    private readonly ParquetFormatException Error(string problem) => place.Error(start + Position, problem);
}
