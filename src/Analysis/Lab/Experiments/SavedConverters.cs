using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace WalSweep.Analysis.Experiments;

/// <summary>Saves plain structs as their bytes. That keeps every bit, and is much faster than JSON for each field.</summary>
internal abstract class AsBytes<TWhole, TItem> : JsonConverter<TWhole>
    where TItem : unmanaged
{
    public override TWhole Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Join(MemoryMarshal.Cast<byte, TItem>(reader.GetBytesFromBase64()));

    public override void Write(Utf8JsonWriter writer, TWhole value, JsonSerializerOptions options) =>
        writer.WriteBase64StringValue(MemoryMarshal.AsBytes(Split(value)));

    protected abstract TWhole Join(ReadOnlySpan<TItem> items);

    protected abstract ReadOnlySpan<TItem> Split(TWhole whole);
}

internal sealed class ArrayAsBytes<T> : AsBytes<T[], T>
    where T : unmanaged
{
    protected override T[] Join(ReadOnlySpan<T> items) => items.ToArray();

    protected override ReadOnlySpan<T> Split(T[] whole) => whole;
}

internal sealed class ListAsBytes<T> : AsBytes<List<T>, T>
    where T : unmanaged
{
    protected override List<T> Join(ReadOnlySpan<T> items) => [.. items];

    protected override ReadOnlySpan<T> Split(List<T> whole) => CollectionsMarshal.AsSpan(whole);
}

/// <summary>Use it sparingly: for each struct that is not in a list, the serialiser's code must be compiled at run time.</summary>
internal sealed class ValueAsBytes<T> : AsBytes<T, T>
    where T : unmanaged
{
    protected override T Join(ReadOnlySpan<T> items) => items[0];

    protected override ReadOnlySpan<T> Split(T whole) => new[] { whole };
}

/// <summary>Saves one of the program's shared objects as its index among <paramref name="all"/>.</summary>
internal abstract class AsIndex<T>(List<T> all) : JsonConverter<T>
    where T : class
{
    public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => all[reader.GetInt32()];

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options)
    {
        var index = all.IndexOf(value);
        if (index < 0)
        {
            throw new ArgumentException($"{value} cannot be saved, because it is not in the list", nameof(value));
        }

        writer.WriteNumberValue(index);
    }
}
