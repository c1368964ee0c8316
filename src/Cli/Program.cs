using System.Runtime;
using WalSweep.Cli;
using WalSweep.Sweep.Results;

// Numbers are written and read the same way everywhere.
CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;

// Disable background GC here, not in the project file. That setting crashes .NET 10 under a small heap limit, because
// it then leaves the last page of its table of heap regions inaccessible, and a small heap soon uses those regions.
GCSettings.LatencyMode = GCLatencyMode.Batch;
FileSizeLimit.LetWritesFail();
var streams = Streams.OfProcess();
MemoryLimit.Watch(streams.Messages);
return CommandLine.Run(args, streams);
