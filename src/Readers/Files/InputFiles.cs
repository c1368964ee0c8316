namespace WalSweep.Readers.Files;

/// <summary>Reports each config, scenario and table that is read, so that a command can keep its outputs away from them.</summary>
internal static class InputFiles
{
    /// <summary>Gets the path of each file. It is set for one command and the threads that it starts.</summary>
    public static AsyncLocal<Action<string>?> Watcher { get; } = new();

    public static void Note(string path) => Watcher.Value?.Invoke(path);
}
