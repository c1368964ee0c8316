namespace WalSweep.Sweep.Results;

/// <summary>A folder cannot be used as a results folder. Nothing in it was changed.</summary>
public class ResultsFolderException(FolderProblem problem, string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>The kind of problem, from which a caller can suggest a solution.</summary>
    public FolderProblem Problem { get; } = problem;
}

/// <summary>Why a folder cannot be used as a results folder.</summary>
public enum FolderProblem
{
    /// <summary>It is a file, or it cannot be created or written to.</summary>
    Unusable,

    /// <summary>It contains files other than results.</summary>
    NotEmpty,

    /// <summary>Another process is writing to it.</summary>
    InUse,

    /// <summary>It contains another sweep.</summary>
    OtherSweep,

    /// <summary>A file among its rows does not belong to the sweep, or a folder has the name of a file.</summary>
    StrayFile,

    /// <summary>The disk is too small for the sweep.</summary>
    NoRoom,
}
