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
    public List<Change[]> Combinations()
    {
        List<Change[]> combinations = [[]];
        foreach (var key in Keys)
        {
            combinations = [.. combinations.SelectMany(start => key.Values.Select(value => (Change[])[.. start, value]))];
        }

        return combinations;
    }
}

/// <summary>A parameter, a kind of weather or the durability, with the values to compare.</summary>
internal sealed record ComparedKey(string Name, IReadOnlyList<Change> Values)
{
    /// <summary>The setting that it varies, if it is not the durability.</summary>
    public ParameterDefinition? Parameter => (Values[0] as SettingChange)?.Setting;

    /// <summary>Whether the user listed the values after the key. Otherwise they come from the config.</summary>
    public bool IsListed { get; init; }

    /// <summary>The values as one spec. Null unless all are numbers, because a "choice" takes neither words nor multiples.</summary>
    public ChoiceSpec? AsChoice()
    {
        var constants = Values.OfType<SettingChange>().Where(value => value.Spec is ConstantSpec).ToList();
        if (Parameter is null || Units.Words(Parameter.Unit).Length > 0 || constants.Count < Values.Count)
        {
            return null;
        }

        return new([.. constants.Select(value => value.Number)], [], Parameter.IsWhole);
    }
}
