using System.Buffers.Binary;

namespace WalSweep.Sweep.Parquet;

/// <summary>Gives an enumeration's names their declared numbers. If none are declared, names are numbered as they appear.</summary>
internal sealed class NameNumbers(Column column)
{
    private const int _maxNameLength = 1024;
    private readonly List<string> _names = [.. column.Names];

    /// <summary>The names by number; append-only.</summary>
    public IReadOnlyList<string> Names => _names;

    /// <summary>
    /// Overwrites a dictionary of length-prefixed strings with their numbers. Parquet.Net can then decode the column as INT32, and no
    /// row needs a string lookup.
    /// </summary>
    /// <exception cref="InvalidDataException">A name is not allowed, or the count is wrong.</exception>
    public void ReplaceNames(Span<byte> dictionary, int count)
    {
        ReadOnlySpan<byte> rest = dictionary;
        for (int i = 0; i < count; i++)
        {
            ReadOnlySpan<byte> name = rest.Slice(sizeof(int), BinaryPrimitives.ReadInt32LittleEndian(rest));
            BinaryPrimitives.WriteInt32LittleEndian(dictionary[(i * sizeof(int))..], NumberOf(Encoding.UTF8.GetString(name)));
            rest = rest[(sizeof(int) + name.Length)..];
        }

        if (!rest.IsEmpty)
        {
            throw new InvalidDataException($"expected the dictionary to end after {count} strings, but {rest.Length} bytes are left");
        }
    }

    /// <exception cref="InvalidDataException">The name is not allowed.</exception>
    public int NumberOf(ReadOnlySpan<char> name)
    {
        for (int i = 0; i < _names.Count; i++)
        {
            if (name.SequenceEqual(_names[i]))
            {
                return i;
            }
        }

        if (_names.Count == Column.MaxNames || name.Length > _maxNameLength)
        {
            throw new InvalidDataException($"expected at most {Column.MaxNames} distinct strings of up to {_maxNameLength} characters");
        }

        if (column.Names.Count > 0)
        {
            throw new InvalidDataException($"expected one of {string.Join(", ", column.Names)}, found '{name}'");
        }

        _names.Add(name.ToString());
        return _names.Count - 1;
    }
}
