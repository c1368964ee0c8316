using WalSweep.Cli;
using WalSweep.Sweep.Results;

// Numbers are written and read the same way everywhere.
CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;

FileSizeLimit.LetWritesFail();
var streams = Streams.OfProcess();
MemoryLimit.Watch(streams.Messages);
return CommandLine.Run(args, streams);
