using System.CommandLine;
using System.CommandLine.Invocation;
using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary>Prints <c>--version</c>. Scripts read the standard output, so the sentence about releases goes to standard error.</summary>
internal sealed class ProgramVersion(Streams streams) : SynchronousCommandLineAction
{
    /// <summary>The last row of the releases in docs/releases.md.</summary>
    internal const int LastRelease = 16;

    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        streams.Give(HostFacts.ProgramVersion);
        streams.Say($"This version is newer than Release {LastRelease}. It opens the results of Releases 1 to {LastRelease}.");
        return ExitCode.Done;
    }
}
