using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Scenarios;

/// <summary>A scripted scenario as its file describes it: checked, complete and immutable.</summary>
public sealed class NamedScenario
{
    internal NamedScenario()
    {
    }

    /// <summary>The file name without its extension: lower-case letters, digits, "_" and "-".</summary>
    public required string Name { get; init; }

    /// <summary>Its file, as it was named.</summary>
    public required string File { get; init; }

    /// <summary>What happens, in one line.</summary>
    public required string Title { get; init; }

    /// <summary>How its expected numbers were computed; can be empty. Lines are separated by \n.</summary>
    public required string Note { get; init; }

    /// <summary>Its numbers, every default filled in.</summary>
    public required ScenarioParameters Parameters { get; init; }

    /// <summary>The initial states, then the faults in time order.</summary>
    public required IReadOnlyList<Fault> Timeline { get; init; }

    /// <summary>What is expected, in the order of the file.</summary>
    public required IReadOnlyDictionary<ProtocolVersion, IReadOnlyList<Expectation>> Expectations { get; init; }

    /// <summary>Settings that have no effect; usually empty.</summary>
    public IReadOnlyList<ConfigError> Warnings { get; internal init; } = [];

    /// <summary>
    /// The versions it is run under, in the order of a sweep's rows: those that it lists, or else V1, V1.5 and V2, and all that have
    /// expectations.
    /// </summary>
    public IReadOnlyList<ProtocolVersion> Versions => ProtocolList.InOrder([.. Listed.Union(Expectations.Keys)]);

    internal IReadOnlyList<ProtocolVersion> Listed { get; init; } = ProtocolVersion.Generations;

    /// <summary>The built-in versions, and its own variants.</summary>
    internal IReadOnlyList<ProtocolVersion> KnownVersions =>
        ProtocolList.InOrder([.. Listed.UnionBy(Variant.Named, version => version.Name)]);

    /// <summary>The specs behind <see cref="Parameters"/>, to which a variant's settings are applied.</summary>
    internal SpaceSpecs? Specs { get; init; }

    /// <summary>What is expected of a version; empty if nothing is.</summary>
    public IReadOnlyList<Expectation> ExpectedOf(ProtocolVersion version) => Expectations.GetValueOrDefault(version, []);

    /// <inheritdoc/>
    public override string ToString() => Name;

    /// <summary>Its numbers under one version. A variant may come from a sweep's config, so its settings are checked here.</summary>
    /// <exception cref="ConfigException">The variant's settings do not suit this scenario.</exception>
    internal ScenarioParameters ParametersOf(ProtocolVersion version)
    {
        if (version is not Variant variant)
        {
            return Parameters;
        }

        var specs = Specs!.For(variant);
        Require(variant.Settings.Where(setting => !ScriptParameters.IsFixed(setting.Value))
            .Select(setting => $"a scripted scenario needs a fixed value for {setting.Key.Key}, or a multiple of another parameter"));
        Require(SpaceRules.Check(specs).Select(breach => $"{breach.Concerned[0].Key}: {breach.Message}"));
        var parameters = ScriptParameters.Resolve(specs, Parameters.Durability, Parameters.ControlPhaseS, Timeline);
        Require(new Scenario(in parameters, [.. Timeline]).Validate().Select(problem => $"{problem}"));
        Require(Timeline.Any(fault => fault.TimeS >= parameters.HorizonS) ? ["horizon must be later than the last fault"] : []);
        return parameters;

        void Require(IEnumerable<string> problems)
        {
            if (problems.FirstOrDefault() is { } problem)
            {
                throw new ConfigException([new(new(File), variant.Name, problem)]);
            }
        }
    }
}

/// <summary>A scripted scenario's parameters: those of a sweep, plus one that sweeps always draw.</summary>
internal static class ScriptParameters
{
    /// <summary>The phase of the control plane's cycle. Sweeps draw it implicitly, so it has no random stream of its own.</summary>
    public static readonly ParameterDefinition ControlPhase = new(purpose: 0, "control_phase", UnitKind.Duration, 0, Units.Day)
    {
        Field = new(static (ref ScenarioParameters p) => ref p.ControlPhaseS),
        Meaning = "Time of one cycle of the control plane; the others are whole periods away.",
    };

    /// <summary>What a scenario file can set.</summary>
    public static IReadOnlyList<ParameterDefinition> All { get; } =
        [.. ParameterSpace.All.Where(definition => definition.Section == ParameterSection.Parameters), ControlPhase];

    /// <summary>Whether a variant's setting has one value in a scripted scenario, which draws nothing and has no weather.</summary>
    public static bool IsFixed(ParameterSpec spec) =>
        spec is ConstantSpec or AutoSpec or RelativeSpec { Ratio: ConstantSpec, BaseParameter.Section: ParameterSection.Parameters };

    /// <summary>Resolves the specs to engine parameters, computing "auto" values from the timeline.</summary>
    public static ScenarioParameters Resolve(SpaceSpecs specs, Durability durability, double controlPhaseS, IReadOnlyList<Fault> timeline)
    {
        var parameters = new ScenarioBuffer(new(specs, new DurabilitySpec(durability), seed: 0)).Draw(0).Parameters;
        parameters.ControlPhaseS = controlPhaseS;
        var extent = WeatherExtent.Of([.. timeline], parameters.WriteRatePerS);
        foreach (var rule in ScenarioSource.AutoRulesOf(specs))
        {
            rule.Compute(ref parameters, in extent);
        }

        return parameters;
    }
}
