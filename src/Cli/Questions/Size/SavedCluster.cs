using System.Text.Json.Nodes;
using WalSweep.Questions.Sizing;
using WalSweep.Readers;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary><c>size --save</c>: saves the cluster and its advised size as a config.</summary>
internal static class SavedCluster
{
    /// <summary>
    /// <paramref name="deciding"/> is the outage that determines the size; null if no size is enough. <paramref name="outageFor"/>
    /// builds the outage spec for a config in the given folder.
    /// </summary>
    public static void Write(
        SizeRequest request, ClusterAdvice advice, SizedOutage? deciding, Func<string, JsonNode> outageFor, Streams streams)
    {
        if (request.SavePath is not { } path)
        {
            return;
        }

        if (deciding is not { } outage)
        {
            streams.Say($"{path} was not written, because no {(advice.Trials.SizesDevice ? "WAL device" : "retention")} is enough.");
            return;
        }

        var folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        var cluster = request.Cluster;
        if (cluster.History is { } history)
        {
            var awayS = outage.LengthS + advice.Trials.ReconnectS;
            var perS = Math.Max(
                advice.Trials.Parameters.EntryBytes * VolumeParameters.WriteRate.Min, history.BytesIn(outage.StartS, awayS) / awayS);
            cluster = cluster with { WriteRate = ClusterNumbers.RateText(perS) };
            if (2 * perS > advice.Trials.ReplayBytesPerS)
            {
                cluster = cluster with { CatchupRate = null };
                streams.Say("Catch-up cannot keep up with that outage's write rate, so the config has a faster catch-up rate.");
            }

            streams.Say($"A config needs a steady rate, so it has the mean during the deciding outage: {ClusterAdvice.Rate(perS)}.");
        }

        var json = cluster.ToJson("my-cluster", outageFor(folder), advice.Unit.RoundUp(outage.Bytes), advice.HeldBytes);
        foreach (var setting in advice.SettingsFor(outage).Where(setting => setting.Name == RecoveryParameters.Horizon.Key))
        {
            json["parameters"]![setting.Name] = setting.Value;
        }

        OutputFile.Write(path, Encoding.UTF8.GetBytes(SizingJson.Text(json)), streams);
        if (!SkippedFiles.Contains(path))
        {
            streams.Say($"To sweep it: {CommandText.Of("run", path)}");
        }
    }

    /// <summary>An outage log as an empirical distribution, for a config in <paramref name="folder"/>.</summary>
    public static JsonObject SpecOf(ObservedValues log, string path, string folder)
    {
        var spec = ChoiceKeys.ToJson(
            log.Choice with { Unit = log.Choice.Unit is { } given && UnitWord.TryParse(given, out var unit) ? unit.Name : null });
        spec.Insert(0, EmpiricalReader.File, PathText.Portable(Path.GetRelativePath(folder, path)));
        if (log.Values.Min() < WeatherParameters.Outage.Min)
        {
            // Monitors log outages of 0 s, which a sweep cannot simulate.
            spec[EmpiricalReader.Min] = Units.Format(WeatherParameters.Outage.Min, UnitKind.Duration);
        }

        return new() { ["empirical"] = spec };
    }
}
