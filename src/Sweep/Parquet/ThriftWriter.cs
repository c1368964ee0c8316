namespace WalSweep.Sweep.Parquet;

/// <summary>Writes structs in ascending field order. Pass each Begin method's result to <see cref="EndStruct"/>.</summary>
internal struct ThriftWriter(ByteBuffer output)
{
    private int _lastField;

    public void Bool(int field, bool value) => Header(field, value ? ThriftType.True : ThriftType.False);

    public void Int32(int field, int value)
    {
        Header(field, ThriftType.Int32);
        Element(value);
    }

    public void Int64(int field, long value)
    {
        Header(field, ThriftType.Int64);
        output.WriteZigzag(value);
    }

    public void Binary(int field, ReadOnlySpan<byte> value)
    {
        Header(field, ThriftType.Binary);
        output.WriteVarint((ulong)value.Length);
        output.Write(value);
    }

    public void String(int field, string value)
    {
        Header(field, ThriftType.Binary);
        Element(value);
    }

    /// <summary>Begins a list. Add its elements with the Element methods.</summary>
    public void List(int field, ThriftType elementType, int count)
    {
        Header(field, ThriftType.List);
        output.WriteByte((byte)(Math.Min(count, 15) << 4 | (int)elementType));
        if (count >= 15)
        {
            output.WriteVarint((ulong)count);
        }
    }

    public readonly void Element(int value) => output.WriteZigzag(value);

    public readonly void Element(string value)
    {
        int length = Encoding.UTF8.GetByteCount(value);
        output.WriteVarint((ulong)length);
        Encoding.UTF8.GetBytes(value, output.Append(length));
    }

    public int BeginStruct(int field)
    {
        Header(field, ThriftType.Struct);
        return BeginElement();
    }

    /// <summary>Begins the root struct or a list element.</summary>
    public int BeginElement()
    {
        int outer = _lastField;
        _lastField = 0;
        return outer;
    }

    public void EndStruct(int outer)
    {
        output.WriteByte((byte)ThriftType.Stop);
        _lastField = outer;
    }

    private void Header(int field, ThriftType type)
    {
        output.WriteByte((byte)(field - _lastField << 4 | (int)type));
        _lastField = field;
    }
}

/// <summary>Field types of the Thrift compact protocol, which encodes Parquet's footer and page headers.</summary>
internal enum ThriftType : byte
{
    Stop = 0,
    True = 1,
    False = 2,
    Int8 = 3,
    Int16 = 4,
    Int32 = 5,
    Int64 = 6,
    Double = 7,
    Binary = 8,
    List = 9,
    Set = 10,
    Map = 11,
    Struct = 12,
}
