namespace WalSweep.Sweep.Results;

/// <summary>A file of the results has changed since it was written.</summary>
internal sealed class DamagedResultsException : Exception
{
    /// <summary>Names the file and what is wrong with it.</summary>
    public DamagedResultsException(string path, Exception cause)
        : base($"{path}: {cause.Message}", cause) => Path = path;

    /// <summary>The file.</summary>
    public string Path { get; }

    /// <summary>Whether two machines produced different bytes, so either may be wrong.</summary>
    internal bool IsDisagreement { get; init; }
}
