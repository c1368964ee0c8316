using System.Text.Json.Nodes;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Questions.Timeline;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Questions.Chains;

/// <summary>One chain as a scenario file, which <c>walsweep replay</c> follows event by event.</summary>
/// <param name="FileName">Without a folder.</param>
/// <param name="Json">Its content.</param>
/// <param name="Version">The version under which it does its harm.</param>
internal sealed record ChainScenario(string FileName, byte[] Json, ProtocolVersion Version)
{
    public const string FigureName = "chain";

    public Figure Timeline
    {
        get
        {
            var scenario = ScenarioReader.Parse(Json, FileName);
            var (source, version) = (ScriptReplay.Of(scenario), scenario.Versions.First(Version.Equals));
            var content = TimelineContent.Of(source, source.Record(version), source.Row(version));
            var (title, subtitle) = ($"{version.Label}: {source.Title}", $"{scenario.Note} {content.Subtitle}");
            return TimelinePicture.FigureOf(content with { Name = FigureName, Title = title, Subtitle = subtitle });
        }
    }

    /// <summary>
    /// The first example that does its harm as a file too. One that does it on a free link is preferred, because it is easier to follow.
    /// Null if none does: a file cannot hold a copy back as <c>copies_at_once</c> does, but only slow it down.
    /// </summary>
    public static ChainScenario? Of(CommonestChain chain, ProtocolVersion version, string fileName)
    {
        var files = from isCrowded in (bool[])[false, true]
                    from example in chain.Examples
                    select new ChainScenario(fileName, JsonOf(example, chain.InWords, version, isCrowded), version);
        return files.FirstOrDefault(file => file.Does(chain.Examples[0].Harm));
    }

    private static byte[] JsonOf(HarmfulChain chain, string incidents, ProtocolVersion version, bool isCrowded)
    {
        var (parameters, timeline) = new ChainTrial(version.Base).Flatten(chain.Parameters, chain.Incidents);
        parameters.HorizonS = Math.Min(parameters.HorizonS, RecoveryParameters.Horizon.Max);
        parameters.EventBudget = (int)Math.Min(parameters.EventBudget, RecoveryParameters.EventBudget.Max);
        if (!isCrowded)
        {
            parameters.RebuildRateBytesPerS = chain.Parameters.RebuildRateBytesPerS;
            timeline = Array.FindAll(timeline, fault => fault.Kind is not (FaultKind.CatchupRate or FaultKind.RebuildRate));
        }

        var example = ExampleOf(parameters);
        if (version is Variant variant)
        {
            example = example with { Variants = [variant.WithSettings(new Dictionary<ParameterDefinition, ParameterSpec>())] };
        }

        var steps = chain.Incidents.Select(
            one => $"{one.Kind.Experiment.Incident.Name} on {one.Kind.Experiment.Node} at {NumberText.Duration(one.StartS)}");
        var note = $"A volume of {chain.Incidents[0].Kind.Experiment.Class.Name}: {string.Join(", then ", steps)}."
            + (isCrowded ? " The changes of its rates are its share of the node's link." : "");
        var expected = new JsonObject { [chain.Harm.Expected.Column] = chain.Harm.Expected.Value };
        return example.ToJson($"{chain.Harm.Title} after {incidents}", new() { [version.Name] = expected }, timeline, note);
    }

    /// <summary>It has each value that is not the default, whether that comes from a variant, from the node or from "auto".</summary>
    private static Example ExampleOf(ScenarioParameters parameters)
    {
        var example = new Example(parameters.Durability, Values: [], Episodes: []);
        foreach (var parameter in ScriptParameters.All)
        {
            var defaults = example.Resolve();
            var value = parameter.Field!.Value.Get(ref parameters);
            var followsFaults = parameter == RecoveryParameters.Horizon || parameter == VolumeParameters.InflightEntries;
            example = followsFaults || value != parameter.Field!.Value.Get(ref defaults) ? example.With(parameter, value) : example;
        }

        return example;
    }

    private bool Does(RareHarm harm)
    {
        NamedScenario scenario;
        try
        {
            scenario = ScenarioReader.Parse(Json, FileName);
        }
        catch (ConfigException)
        {
            // A full link can leave a copy a few bytes a second, and a file allows no such rate.
            return false;
        }

        var parameters = scenario.ParametersOf(scenario.Versions.First(Version.Equals));
        var state = default(TrialState);
        Simulation.Run(Version.Base, new Scenario(in parameters, [.. scenario.Timeline]), ref state);
        return harm.Measure.HappensIn(new(in state, weather: default, faults: []));
    }
}
