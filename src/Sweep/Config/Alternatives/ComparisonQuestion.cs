using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>What a user asks to compare. Without keys, it compares only the versions.</summary>
internal record ComparisonQuestion(string Title, IReadOnlyList<ComparedKey> Keys)
{
    /// <summary>What was asked, by the option or by the config.</summary>
    public IReadOnlyList<CompareTerm> Terms { get; init; } = [];

    /// <summary>The versions listed after "protocol", in the order of a sweep's rows. If it is empty, the sweep's are compared.</summary>
    public IReadOnlyList<ProtocolVersion> Versions { get; init; } = [];

    /// <summary>Whether the user set or compares <c>retention_time</c>.</summary>
    public bool GivesTimeLimit { get; init; }

    /// <summary>Every way to pick a value for each key. The last key changes fastest.</summary>
    public List<ComparedValue[]> Combinations()
    {
        List<ComparedValue[]> combinations = [[]];
        foreach (var key in Keys)
        {
            combinations = [.. combinations.SelectMany(start => key.Values.Select(value => (ComparedValue[])[.. start, value]))];
        }

        return combinations;
    }
}

/// <summary>A parameter, a kind of weather or the durability, with the values to compare.</summary>
internal sealed record ComparedKey(string Name, IReadOnlyList<ComparedValue> Values)
{
    /// <summary>Null for the durability.</summary>
    public ParameterDefinition? Parameter => Values[0].Parameter;

    /// <summary>Whether the user listed the values after the key. Otherwise they come from the config.</summary>
    public bool IsListed { get; init; }

    /// <summary>The values as one spec. Null unless all are numbers, because a "choice" takes neither words nor multiples.</summary>
    public ChoiceSpec? AsChoice()
    {
        if (Parameter is null || Units.Words(Parameter.Unit).Length > 0 || Values.Any(value => value.Spec is not ConstantSpec))
        {
            return null;
        }

        return new([.. Values.Select(value => value.Number)], [], Parameter.IsWhole);
    }
}

/// <summary>One value of a key.</summary>
/// <param name="Text">As the user typed it.</param>
/// <param name="Parameter">Null for the durability.</param>
/// <param name="Spec">For the durability, a constant with the number of the mode.</param>
internal sealed record ComparedValue(string Text, ParameterDefinition? Parameter, ParameterSpec Spec)
{
    public string Key => Parameter?.Key ?? ConfigKeys.Durability;

    /// <summary>In base units. Only a constant has one.</summary>
    public double Number => ((ConstantSpec)Spec).Value;

    /// <summary>The same for all spellings of a value, such as 60s and 1min.</summary>
    public string Canonical => Parameter is null ? Text : ConfigLock.Write(Spec, Parameter.Unit);

    /// <summary>The sweep with these values set. Each parameter has its own random numbers, so all others are drawn as before.</summary>
    public static SweepConfig SetAll(SweepConfig sweep, IEnumerable<ComparedValue> values) =>
        values.Aggregate(sweep, (changed, value) => value.SetIn(changed));

    /// <summary>Such as "replicas 2 and durability sync_all".</summary>
    public static string Describe(IEnumerable<ComparedValue> values) =>
        string.Join(" and ", values.Select(value => $"{value.Key} {value.Text}"));

    private SweepConfig SetIn(SweepConfig sweep) => Parameter is null
        ? sweep.With(sweep.Specs, new((Durability)Number))
        : sweep.With(sweep.Specs.With(Parameter, Spec), sweep.Durability);
}
