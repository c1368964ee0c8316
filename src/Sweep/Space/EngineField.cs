using System.Runtime.CompilerServices;

namespace WalSweep.Sweep.Space;

/// <summary>
/// A field of <see cref="ScenarioParameters"/>, stored as an offset. Setting it through the delegate would take 25 instructions instead of
/// 8.
/// </summary>
internal readonly struct EngineField
{
    private readonly nint _offsetBytes;
    private readonly bool _isDouble;

    public EngineField(DoubleField field)
    {
        var any = default(ScenarioParameters);
        _offsetBytes = Unsafe.ByteOffset(ref Unsafe.As<ScenarioParameters, byte>(ref any), ref Unsafe.As<double, byte>(ref field(ref any)));
        _isDouble = true;
    }

    public EngineField(IntField field)
    {
        var any = default(ScenarioParameters);
        _offsetBytes = Unsafe.ByteOffset(ref Unsafe.As<ScenarioParameters, byte>(ref any), ref Unsafe.As<int, byte>(ref field(ref any)));
    }

    public delegate ref double DoubleField(ref ScenarioParameters parameters);

    public delegate ref int IntField(ref ScenarioParameters parameters);

    public double Default
    {
        get
        {
            var defaults = new ScenarioParameters();
            return Get(ref defaults);
        }
    }

    public double Get(ref ScenarioParameters parameters)
    {
        ref var place = ref PlaceIn(ref parameters);
        return _isDouble ? Unsafe.As<byte, double>(ref place) : Unsafe.As<byte, int>(ref place);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Set(ref ScenarioParameters parameters, double value)
    {
        ref var place = ref PlaceIn(ref parameters);
        if (_isDouble)
        {
            Unsafe.As<byte, double>(ref place) = value;
        }
        else
        {
            Unsafe.As<byte, int>(ref place) = (int)value;
        }
    }

    private ref byte PlaceIn(ref ScenarioParameters parameters) =>
        ref Unsafe.AddByteOffset(ref Unsafe.As<ScenarioParameters, byte>(ref parameters), _offsetBytes);
}
