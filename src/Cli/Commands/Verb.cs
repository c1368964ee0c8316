using System.CommandLine;

namespace WalSweep.Cli;

/// <summary>A command of the program, such as <c>run</c>.</summary>
internal abstract class Verb(string name, string example)
{
    public string Name => name;

    /// <summary>An example for the help, beginning with <c>walsweep</c>.</summary>
    public string Example => example;

    /// <summary>The exit code when a disk or a folder fails.</summary>
    public virtual int StorageFailureCode => ExitCode.Usage;

    /// <summary>Whether reports suggest it for their own sweep. It then has <see cref="SweepIdOption"/>.</summary>
    public virtual bool TakesSweepId => false;

    /// <summary>The first sentence of the command's description appears in the main help.</summary>
    public abstract Command Build(Streams streams);

    /// <summary>Advice for a failure; null if its message is enough.</summary>
    public virtual string? Hint(Exception failure) => null;

    /// <summary>The same, for advice that repeats what the user typed.</summary>
    public virtual string? Hint(Exception failure, ParseResult? call) => Hint(failure);
}
