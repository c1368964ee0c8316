namespace WalSweep.Sweep.Results;

/// <summary>A file of the results has changed since it was written.</summary>
internal sealed class DamagedResultsException(string path, Exception cause) : Exception($"{path}: {cause.Message}", cause)
{
    public string Path { get; } = path;

    /// <summary>Whether two machines produced different bytes, so either may be wrong.</summary>
    internal bool IsDisagreement { get; init; }
}
