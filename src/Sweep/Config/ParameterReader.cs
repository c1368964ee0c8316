using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>
/// Reads parameters section by section, then checks the rules between them. Errors point at the parameter most likely to need changing.
/// </summary>
internal sealed class ParameterReader(LocatedValue root, ErrorList errors, NumberReader numbers, string folder)
{
    private readonly Dictionary<ParameterDefinition, ParameterSpec> _given = [];
    private readonly Dictionary<ParameterDefinition, TextPlace> _places = [];
    private readonly Dictionary<ParameterDefinition, string> _typedRates = [];

    public SpecReader Specs { get; } = new(errors, numbers, folder);

    /// <summary>Reads a section, if present. <paramref name="read"/> returns null for an invalid spec.</summary>
    public void Read(
        string name, IReadOnlyList<ParameterDefinition> definitions, Func<ParameterDefinition, LocatedValue, ParameterSpec?> read,
        Func<string, string?> elsewhere)
    {
        if (root.Find(name) is not { } value)
        {
            return;
        }

        errors.CheckKeys(value, [.. definitions.Select(definition => definition.Key)], elsewhere: elsewhere);
        foreach (var definition in definitions)
        {
            if (value.Find(definition.Key) is { } own)
            {
                _places[definition] = own.Place;
                if (read(definition, own) is { } spec)
                {
                    _given[definition] = spec;
                }

                if (definition.Unit is UnitKind.EntryRate or UnitKind.ByteRate && FirstRateIn(own) is { } rate)
                {
                    _typedRates[definition] = rate;
                }
            }
        }
    }

    /// <summary>Where a parameter was given; the whole file if it was not.</summary>
    public TextPlace PlaceOf(ParameterDefinition definition) => _places.GetValueOrDefault(definition, root.Place);

    /// <summary>For a lock or a scenario file: what it leaves out keeps the value that it had when users stored such files.</summary>
    public void UseStoredDefaults()
    {
        // A lock has every rate in its base unit, whatever the user typed.
        _typedRates.Clear();
        foreach (var definition in ParameterSpace.All.Where(definition => !_places.ContainsKey(definition)))
        {
            _given[definition] = definition.StoredDefault;
        }
    }

    /// <summary>Fills in defaults and checks the rules. If there are no errors, warns of settings without effect.</summary>
    public SpaceSpecs Finish(bool isSweep)
    {
        if (!isSweep)
        {
            // All faults of a scripted scenario come from its timeline.
            _given[WeatherParameters.Outages] = _given[WeatherParameters.OutageStart] = new ConstantSpec(0);
        }

        // Skip the rules that involve an invalid parameter.
        var specs = new SpaceSpecs(_given) { TypedRates = _typedRates };
        foreach (var breach in SpaceRules.Check(specs, unknown: _places.Keys.Except(_given.Keys)))
        {
            errors.Add(Locate(breach));
        }

        if (errors.IsEmpty)
        {
            errors.Warnings.AddRange(SpaceRules.Futile(specs, isSweep).Select(Locate));
        }

        return specs;
    }

    /// <summary>
    /// Reads the "parameters" of an object that changes some of the file's. <paramref name="refusal"/> says why one must not change.
    /// </summary>
    public Dictionary<ParameterDefinition, ParameterSpec> ReadChanges(
        LocatedValue owner, Func<ParameterDefinition, string?> refusal, string section = ConfigKeys.Parameters)
    {
        var changes = new Dictionary<ParameterDefinition, ParameterSpec>();
        if (owner.Find(section) is not { } given)
        {
            return changes;
        }

        errors.CheckKeys(
            given,
            [.. ParameterSpace.All.Select(definition => definition.Key)],
            elsewhere: key => key == ConfigKeys.Durability
                ? "; to compare durability modes, use --compare durability"
                : ParameterHint.For(key, ParameterSpace.All, ParameterSpace.All));
        foreach (var (key, place, value) in given.Members)
        {
            var definition = ParameterSpace.Find(key);
            if (definition is not null && refusal(definition) is { } reason)
            {
                errors.Add(place, given.Path, reason);
            }
            else if (definition is not null && Specs.Read(definition, value) is { } spec)
            {
                changes[definition] = spec;
            }
        }

        return changes;
    }

    /// <summary>Checks the rules again after such changes, unless there are errors already. Warns only of what is new.</summary>
    public void CheckChanges(LocatedValue owner, SpaceSpecs before, SpaceSpecs after)
    {
        ConfigError At(RuleBreach breach)
        {
            var blamed = breach.Concerned.Select(one => owner.Find(ConfigKeys.Parameters)?.Find(one.Key))
                .FirstOrDefault(own => own is not null);
            return blamed is null ? new(owner.Place, owner.Path, $"{breach.Concerned[0].Key}: {breach.Message}")
                : new(blamed.Place, blamed.Path, breach.Message);
        }

        foreach (var breach in errors.IsEmpty ? SpaceRules.Check(after) : [])
        {
            errors.Add(At(breach));
        }

        if (errors.IsEmpty)
        {
            var known = SpaceRules.Futile(before, isSweep: true).Select(breach => breach.Message);
            errors.Warnings.AddRange(SpaceRules.Futile(after, isSweep: true).ExceptBy(known, breach => breach.Message).Select(At));
        }
    }

    public ConfigError Locate(RuleBreach breach)
    {
        // If a default conflicts with an explicit value, blame the explicit one.
        var blamed = breach.Concerned.FirstOrDefault(_places.ContainsKey) ?? breach.Concerned[0];
        return new(PlaceOf(blamed), blamed.Path, breach.Message);
    }

    /// <summary>Measured values have their unit alone, so a number is put in front of each text.</summary>
    private static string? FirstRateIn(LocatedValue value)
    {
        var text = $"1{value.Text}";
        var isRate = value.Kind == JsonKind.Text && Units.WrittenAs(UnitKind.EntryRate).Any(kind => Quantity.TryParse(text, kind, out _));
        var parts = value.Items.Concat(value.Members.Select(member => member.Value));
        return isRate ? text : parts.Select(FirstRateIn).FirstOrDefault(rate => rate is not null);
    }
}
