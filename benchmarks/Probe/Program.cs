using System.Globalization;
using System.Text.Json;
using WalSweep.Benchmarks.Probe;
using WalSweep.Engine;
using WalSweep.Sweep.Config;

// Usage: CONFIG. Measures drawing and each protocol on the configuration's first scenarios and prints the readings as JSON. It uses as
// little of the product as it can, because it must compile against every revision it is to compare.
// With CONFIG FOLDER THREADS, it runs a sweep instead. Both are for the full check; Request has the arguments for the quick one.
InstalledCommand.LoadIfPresent();
if (args is [Request.Rows])
{
    Console.WriteLine(string.Join(' ', LaterFeatures.Versions.Keys.Concat(LaterFeatures.Check is null ? [] : [Request.Check])));
    return;
}

if (args is [Request.TakeTurns, var shortSweep, var failoverSweep, var results])
{
    new Turns(ConfigReader.Load(shortSweep), ConfigReader.Load(failoverSweep), results).Serve();
    return;
}

if (args is [var config, var folder, var threads])
{
    RunningSweep.Serve(ConfigReader.Load(config), folder, int.Parse(threads, CultureInfo.InvariantCulture));
    return;
}

const int WarmUpCpuMs = 4000;
const int Passes = 48;

var engine = new EnginePasses(ConfigReader.Load(args[0]).CreateSource());
Stage[] stages =
[
    new("draw", "scenario", false, engine.Draw),
    new("v1", Reading.Trial, true, first => engine.Run(ProtocolVersion.V1, first)),
    new("v1_5", Reading.Trial, true, first => engine.Run(ProtocolVersion.V15, first)),
    new("v2", Reading.Trial, true, first => engine.Run(ProtocolVersion.V2, first)),
];

// The runtime compiles anew what is called often, on a timer and on another thread: wait it out at work. The wait is for processor time,
// because on a busy machine little happens in that time by the clock.
while (Environment.CpuUsage.TotalTime.TotalMilliseconds < WarmUpCpuMs)
{
    foreach (var stage in stages)
    {
        stage.WarmUp();
    }
}

// Stages take turns, so that a disturbance of the machine does not meet one of them alone.
for (var pass = 0; pass < Passes; pass++)
{
    foreach (var stage in stages)
    {
        stage.Measure();
    }
}

Console.WriteLine(JsonSerializer.Serialize(stages.Select(stage => stage.ToReading())));
