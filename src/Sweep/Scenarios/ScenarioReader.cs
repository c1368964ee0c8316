using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Scenarios;

/// <summary>Reads a scenario file: JSON with comments and trailing commas. Reports all errors at once, with their positions.</summary>
/// <remarks>
/// Scenario files have fixed values and a timeline instead of distributions and weather. They share units, ranges and messages with
/// configs.
/// </remarks>
internal sealed class ScenarioReader
{
    /// <summary>The extension of scenario files.</summary>
    public const string Ending = ".json";

    internal const int MostNoteLines = 100;

    private readonly LocatedValue _root;
    private readonly string _file;
    private readonly ErrorList _errors = new();
    private readonly NumberReader _numbers;
    private readonly ParameterReader _parameters;
    private double _controlPhaseS;

    private ScenarioReader(LocatedValue root, string file)
    {
        (_root, _file) = (root, file);
        _numbers = new NumberReader(_errors);
        _parameters = new ParameterReader(root, _errors, _numbers, folder: "");
    }

    /// <summary>Reads a file.</summary>
    /// <param name="path">The file, quoted as given in messages.</param>
    /// <exception cref="ConfigException">The file is unreadable or invalid.</exception>
    public static NamedScenario Load(string path) => Parse(LocatedJson.ReadFile(path), path);

    /// <summary>Whether a file looks like a scripted scenario rather than a config, even if it has errors.</summary>
    /// <exception cref="ConfigException">The file cannot be read.</exception>
    public static bool IsScenario(string path) =>
        LocatedJson.TryRead(LocatedJson.ReadFile(path), path, new ErrorList()) is { } root && root.Find(ConfigKeys.Count) is null
        && HasScript(root);

    private static bool HasScript(LocatedValue root) => (root.Find(ScenarioKeys.Timeline) ?? root.Find(ScenarioKeys.Expect)) is not null;

    /// <summary>Reads a scenario from memory.</summary>
    /// <param name="text">JSON as UTF-8.</param>
    /// <param name="file">Its path in messages, which also gives the scenario's name.</param>
    /// <exception cref="ConfigException">The scenario is invalid.</exception>
    public static NamedScenario Parse(ReadOnlySpan<byte> text, string file)
    {
        var root = LocatedJson.Read(text, file);
        if (root.Find(ConfigKeys.Count) is not null && !HasScript(root))
        {
            var (what, verb) = root.Find(ServerSpec.Key) is null ? ("sweep", "run") : ("server", "server");
            var message = $"this is the config of a {what}, which walsweep {verb} takes; a scenario file has a timeline";
            throw new ConfigException([new(root.Place, "", message)]);
        }

        return new ScenarioReader(root, file).Read();
    }

    private NamedScenario Read()
    {
        _errors.CheckKeys(_root, ScenarioKeys.All, ScenarioKeys.Required, WhereItBelongs);
        _errors.ReadText(_root, ConfigKeys.Schema);
        var name = ReadName();
        var title = _errors.ReadText(_root, ConfigKeys.Title);
        var note = ReadNote();
        var durability = _errors.ReadDurability(_root.Find(ConfigKeys.Durability));
        var settable = ScriptParameters.All;
        _parameters.Read(
            ConfigKeys.Parameters, settable, ReadConstant, key => WhereItBelongs(key) ?? ParameterHint.For(key, settable, settable));
        _parameters.UseStoredDefaults();
        var specs = _parameters.Finish(isSweep: false);
        var reader = new TimelineReader(_errors, _numbers);
        var timeline = reader.Read(_root);
        var listed = new ProtocolList(_errors, [], isRecord: false)
            .Read(_root.Find(ConfigKeys.Protocols), new VariantReader(_errors, _parameters, specs));
        var expectations = _root.Find(ScenarioKeys.Expect) is { } expected
            ? new ExpectationReader(_errors).Read(expected, [.. listed.UnionBy(Variant.Named, version => version.Name)])
            : [];
        _errors.ThrowIfAny();

        var parameters = ScriptParameters.Resolve(specs, durability!.Value, _controlPhaseS, timeline);
        reader.Validate(in parameters, _root.Place);
        CheckHorizon(in parameters, timeline);
        _errors.ThrowIfAny();
        var scenario = new NamedScenario
        {
            Name = name,
            File = _file,
            Title = title,
            Note = note,
            Parameters = parameters,
            Timeline = timeline,
            Expectations = expectations,
            Warnings = _errors.Warnings,
            Listed = listed,
            Specs = specs,
        };
        foreach (var version in listed)
        {
            scenario.ParametersOf(version);
        }

        return scenario;
    }

    private string ReadName()
    {
        var name = Path.GetFileName(_file);
        name = name.EndsWith(Ending, StringComparison.OrdinalIgnoreCase) ? name[..^Ending.Length] : name;
        if (!FieldRules.IsName(name))
        {
            _errors.Add(new(_file), "",
                $"the file's name is the scenario's: expected {FieldRules.NameRule}, then \"{Ending}\", found {QuotedText.Of(name)}");
        }

        return name;
    }

    private string ReadNote()
    {
        if (_root.Find(ConfigKeys.Note) is not { Kind: JsonKind.Array } lines)
        {
            return _errors.ReadText(_root, ConfigKeys.Note);
        }

        if (lines.Items.Count > MostNoteLines)
        {
            _errors.AddExpected(lines, $"a list of at most {MostNoteLines} lines");
        }

        return string.Join('\n', lines.Items.Take(MostNoteLines).Select(_errors.ReadText));
    }

    private ParameterSpec? ReadConstant(ParameterDefinition definition, LocatedValue value)
    {
        if (value.Kind is JsonKind.Object or JsonKind.Array && SpecReader.UnitIn(value) is null)
        {
            _errors.Add(
                value, $"scenario files take fixed values only: expected {Units.Describe(definition.Unit)}, found {value.Describe()}");
            return null;
        }

        if (definition != ScriptParameters.ControlPhase)
        {
            return _parameters.Specs.Read(definition, value);
        }

        _controlPhaseS = _numbers.ReadInRange(definition, value) ?? 0;
        return new ConstantSpec(_controlPhaseS);
    }

    private void CheckHorizon(in ScenarioParameters parameters, IReadOnlyList<Fault> timeline)
    {
        if (timeline.Count > 0 && timeline[^1].TimeS >= parameters.HorizonS)
        {
            var (last, horizon) =
                (Units.Format(timeline[^1].TimeS, UnitKind.Duration), Units.Format(parameters.HorizonS, UnitKind.Duration));
            _errors.Add(
                _parameters.PlaceOf(RecoveryParameters.Horizon), RecoveryParameters.Horizon.Path,
                $"horizon must be later than the last fault, at {last}, found {horizon}");
        }
    }

    private static string? WhereItBelongs(string key) =>
        ScriptParameters.All.Any(definition => definition.Key == key) ? $"; it belongs under {QuotedText.Of(ConfigKeys.Parameters)}"
        : key == ConfigKeys.Weather || ParameterSpace.Find(key) is not null
            ? $"; a scenario file has a {ScenarioKeys.Timeline} instead of weather"
        : ScenarioKeys.All.Contains(key) ? "; it belongs to the top level"
        : null;
}
