namespace WalSweep.Readers;

/// <summary>A problem in a file, and how to fix it.</summary>
/// <param name="LineNumber">Its line; 0 for the whole file.</param>
/// <param name="Message">The cause and the advice.</param>
/// <param name="Column">Its column, if it has one.</param>
/// <param name="Option">The option that does not fit the file. A config reports the problem at that key.</param>
internal sealed record LogProblem(int LineNumber, string Message, string Column = "", string? Option = null);

/// <summary>A file is refused. Any step of reading may throw it.</summary>
internal sealed class LogException(IReadOnlyList<LogProblem> problems) : Exception(problems[0].Message)
{
    public LogException(int lineNumber, string message, string column = "", string? option = null)
        : this([new(lineNumber, message, column, option)])
    {
    }

    /// <summary>At least one.</summary>
    public IReadOnlyList<LogProblem> Problems { get; } = problems;

    /// <summary>A reading that gets past the problems, if the user agrees.</summary>
    public Alternative? Repair { get; init; }
}
