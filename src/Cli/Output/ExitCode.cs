namespace WalSweep.Cli;

/// <summary>The exit codes of the program.</summary>
internal static class ExitCode
{
    /// <summary>Done.</summary>
    public const int Done = 0;

    /// <summary>The program has a bug; the message says where.</summary>
    public const int Internal = 1;

    /// <summary>The command line, the configuration or a folder named in it cannot be used.</summary>
    public const int Usage = 2;

    /// <summary>Part of a sweep is missing, the disk failed or filled up, or an output is open elsewhere. Repeat the command.</summary>
    public const int Incomplete = 3;

    /// <summary>A comparison found a difference, an expectation failed, or a file is damaged.</summary>
    public const int Unequal = 4;

    /// <summary>The results folder contains another sweep.</summary>
    public const int OtherSweep = 5;

    /// <summary>Interrupted; the same command resumes.</summary>
    public const int Interrupted = 75;
}

/// <summary>An invalid command line.</summary>
internal class UsageException(string message) : Exception(message);
