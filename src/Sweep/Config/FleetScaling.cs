using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>An override that multiplies a value, as in <c>--set write_rate=x2</c>.</summary>
/// <param name="Change">As it was given.</param>
/// <param name="Owner">The class or incident that it changes; empty for all.</param>
/// <param name="Key">The key of the value.</param>
/// <param name="Factor">More than 0.</param>
internal sealed record FleetScaling(ConfigChange Change, string Owner, string Key, double Factor)
{
    private static readonly string[] _keysOfBlock =
        [FleetSpec.VolumesKey, FleetSpec.PerYearKey, NodeParameters.Nodes.Key, NodeParameters.Bandwidth.Key];

    /// <summary>The classes or incidents for which another override gives the key a value of their own. That is not multiplied.</summary>
    public IReadOnlyList<string> Spared { get; private init; } = [];

    /// <summary>Null unless a value is a factor, such as x2.</summary>
    public static double? FactorIn(string value)
    {
        if (value.Trim() is not ['x' or 'X' or '×', .. var digits] || !ConfigChange.IsNumber(digits))
        {
            return null;
        }

        return double.Parse(digits, CultureInfo.InvariantCulture) is > 0 and < double.PositiveInfinity and var factor ? factor : null;
    }

    /// <summary>Null for any other override.</summary>
    public static FleetScaling? Of(ConfigChange change)
    {
        var keys = ConfigChange.WithoutSection(change.Path).Split('.');
        var isNumeric = keys.Length <= 2 && (_keysOfBlock.Contains(keys[^1]) || ParameterSpace.Find(keys[^1]) is not null);
        var owner = keys.Length == 2 && keys[0] != FleetSpec.Key ? keys[0] : "";
        return isNumeric && FactorIn(change.Value) is { } factor ? new(change, owner, keys[^1], factor) : null;
    }

    /// <summary>A parameter's spec times a factor. If it cannot be multiplied, that is null, and the problem says why.</summary>
    public static (ParameterSpec? Spec, string Problem) Multiply(SpaceSpecs specs, ParameterDefinition parameter, double factor)
    {
        if (parameter == VolumeParameters.EntryBytes)
        {
            return (null, "a factor would change the rates that are given in bytes too. Give the size itself");
        }

        if (NodeParameters.WithRatesOfLink(specs)[parameter] != specs[parameter])
        {
            return (null, "the config does not set it, so only the link limits it. Give a rate, or multiply the bandwidth");
        }

        var scaled = Units.Words(parameter.Unit).Length == 0 ? SpecScaling.Times(specs[parameter], factor, parameter) : null;
        var rounded = scaled is ConstantSpec constant && parameter.IsWhole ? new ConstantSpec(Math.Round(constant.Value)) : scaled;
        return (rounded, "only numbers and distributions can be multiplied, and not words, \"auto\" or values from a file");
    }

    /// <summary>The same, but it spares the owners that get their own value from one of these overrides.</summary>
    public FleetScaling Beside(IEnumerable<ConfigChange> others)
    {
        var paths = others.Select(other => other.Path.Split('.'));
        return this with { Spared = [.. paths.Where(keys => keys.Length > 1 && keys[1] == Key).Select(keys => keys[0])] };
    }

    public bool Concerns(params string[] owners) => Owner.Length == 0 ? !owners.Intersect(Spared).Any() : owners.Contains(Owner);

    public ConfigError Refusal(string message) => new(new(Change.Origin), ConfigChange.WithoutSection(Change.Path), message);

    /// <summary>The specs with the multiplied value. They stay as they are if the key is no parameter.</summary>
    public SpaceSpecs ApplyTo(SpaceSpecs specs, ErrorList errors)
    {
        if (ParameterSpace.Find(Key) is not { } parameter)
        {
            return specs;
        }

        var (scaled, problem) = Multiply(specs, parameter, Factor);
        if (scaled is null)
        {
            errors.Add(Refusal(problem));
            return specs;
        }

        var changed = specs.With(parameter, scaled);
        if (SpaceRules.Check(changed) is [var breach, ..])
        {
            errors.Add(Refusal($"with {Change.Value}, {breach.Concerned[0].Key}: {breach.Message}"));
            return specs;
        }

        return changed;
    }
}
