namespace WalSweep.Analysis.Text;

/// <summary>What an axis measures, which decides how its values are written.</summary>
internal enum AxisUnit : byte
{
    /// <summary>A count or a ratio.</summary>
    None,

    /// <summary>Seconds.</summary>
    Seconds,

    /// <summary>Something per second.</summary>
    PerSecond,

    /// <summary>Bytes, written in powers of 1024.</summary>
    Bytes,

    /// <summary>Bytes kept over time, byte·s, written in powers of 1024.</summary>
    ByteSeconds,

    /// <summary>Bytes per second, written in powers of 1024.</summary>
    BytesPerSecond,
}
