using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Finds the values of the keys to compare, and checks that a sweep can run with every combination of them.</summary>
internal sealed class ComparisonReader
{
    /// <summary>Nobody reads a longer table, and each row is a simulation of its own.</summary>
    public const int MostRows = 200;

    private readonly SweepConfig _sweep;
    private readonly ErrorList _errors = new();
    private readonly SpecReader _specs;

    /// <summary>NaN if it varies.</summary>
    private readonly double _entryBytes;

    private ComparisonReader(SweepConfig sweep, IReadOnlyList<CompareTerm> terms)
    {
        var comparesEntries = terms.Any(term => term.Key == VolumeParameters.EntryBytes.Key);
        _sweep = sweep;
        _entryBytes = !comparesEntries && sweep.Specs[VolumeParameters.EntryBytes] is ConstantSpec entry ? entry.Value : double.NaN;
        _specs = new(_errors, new(_errors) { EntryBytes = _entryBytes }, folder: "");
    }

    /// <summary>What the words of <c>--compare</c> ask, or else the config. Null if neither asks anything, or for "none".</summary>
    /// <exception cref="ConfigException">A key or a value is invalid, or there are too many combinations.</exception>
    public static ComparisonQuestion? Read(SweepConfig sweep, IReadOnlyList<string> words, bool isSearch = false)
    {
        if (words is [Units.None] || (words.Count == 0 && sweep.Compare.Count == 0))
        {
            return null;
        }

        var terms = words.Count == 0 ? sweep.Compare : TermsOf(words);
        var reader = new ComparisonReader(sweep, terms);
        var keys = reader.ReadKeys(terms);
        var versions = reader.ReadVersions(terms);
        reader._errors.ThrowIfAny();

        var keepsTitle = sweep.Title != sweep.Name && (words.Count == 0 || IsAskedByConfig(sweep, keys));
        var question = new ComparisonQuestion(keepsTitle ? sweep.Title : TitleFor(keys), keys)
        {
            Terms = terms,
            Versions = versions,
            GivesTimeLimit = sweep.GivesTimeLimit || keys.Exists(key => key.Parameter == VolumeParameters.RetentionTime),
        };
        if (isSearch)
        {
            // A search chooses its own values.
            return question;
        }

        var problem = words.Count > 0 ? FindSingleValue(keys) : null;
        problem ??= reader.FindTooManyRows(question) ?? reader.FindInvalidCombination(question);
        return problem is null ? question : throw new ConfigException([new(terms[0].Place, "", problem)]);
    }

    private static List<CompareTerm> TermsOf(IReadOnlyList<string> words)
    {
        var list = new LocatedValue(JsonKind.Array, new(CompareTerm.Option));
        foreach (var word in words)
        {
            list.Add(new(JsonKind.Text, list.Place, word) { Path = "" });
        }

        var errors = new ErrorList();
        var terms = CompareTerm.ReadAll(list, errors);
        errors.ThrowIfAny();
        return terms;
    }

    private static string TitleFor(List<ComparedKey> keys) =>
        keys.Count == 0 ? "How do the versions compare?" : $"What changes with {string.Join(" and ", keys.Select(key => key.Name))}?";

    /// <summary>A config asks about the keys of its "compare", or else about its unweighted choices.</summary>
    private static bool IsAskedByConfig(SweepConfig sweep, List<ComparedKey> keys)
    {
        bool IsChoice(string key) => ParameterSpace.Find(key) is { } parameter
            ? sweep.Specs[parameter] is ChoiceSpec { Values.Count: > 1, Weights.Count: 0 }
            : key == ConfigKeys.Durability && sweep.Durability is { Modes.Count: > 1, Weights.Count: 0 };
        static IEnumerable<string> Assignments(List<ComparedKey> some) =>
            some.SelectMany(key => key.Values).Select(value => $"{value.Key}={value.Canonical}");

        var choices = CompareTerm.Keys.Where(IsChoice).Select(key => new CompareTerm(key, [], new(sweep.Name)));
        var terms = sweep.Compare.Count > 0 ? sweep.Compare : [.. choices];
        return Assignments(new ComparisonReader(sweep, terms).ReadKeys(terms)).ToHashSet().SetEquals(Assignments(keys));
    }

    /// <summary>Only the flag is refused for this. In a config's "compare", it happens when <c>--set</c> picks one value.</summary>
    private static string? FindSingleValue(List<ComparedKey> keys) => keys.Find(key => key.Values.Count == 1) is { } single
        ? $"{single.Name} is always {single.Values[0].Text} in this config. List the values to compare: {single.Name}=VALUE,VALUE"
        : null;

    private string? FindTooManyRows(ComparisonQuestion question)
    {
        var combinations = question.Keys.Aggregate(1L, (product, key) => product * key.Values.Count);
        var versions = question.Versions.Count > 0 ? question.Versions : _sweep.Protocols;
        var rows = combinations * versions.Count;
        return rows <= MostRows ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"too many combinations: {combinations} for each version make {rows} rows, and the limit is {MostRows}. "
                + $"List fewer values, or choose fewer versions.");
    }

    private string? FindInvalidCombination(ComparisonQuestion question)
    {
        var versions = question.Versions.Count > 0 ? question.Versions : _sweep.Protocols;
        foreach (var values in question.Combinations())
        {
            var changed = Change.SetAll(_sweep.With(versions), values);
            var allSpecs = changed.Protocols.Select(changed.Specs.For).Prepend(changed.Specs).Distinct();
            if (allSpecs.SelectMany(own => SpaceRules.Check(own)).FirstOrDefault() is { } breach)
            {
                var key = breach.Concerned[0].Key;
                var message = breach.Message.StartsWith(key, StringComparison.Ordinal) ? breach.Message : $"{key} {breach.Message}";
                return $"cannot run with {Change.Describe(values)}: {message}";
            }
        }

        return null;
    }

    /// <summary>A comparison simulates its own trials, so it can also take a built-in version that the sweep lacks.</summary>
    private IReadOnlyList<ProtocolVersion> ReadVersions(IReadOnlyList<CompareTerm> terms)
    {
        if (terms.FirstOrDefault(term => term.Key == CompareTerm.Protocol) is not { } term)
        {
            return [];
        }

        List<ProtocolVersion> known = [.. _sweep.Protocols, .. Variant.Named];
        List<ProtocolVersion> versions = [];
        foreach (var name in ListedFor(term))
        {
            if (ProtocolVersion.Find(name, known) is not { } version)
            {
                var names = string.Join(", ", known.Select(one => one.Name).Distinct());
                _errors.Add(term.Place, term.Key, $"expected one of {names}, found {QuotedText.Of(name)}");
            }
            else if (versions.Contains(version))
            {
                _errors.Add(term.Place, term.Key, $"{version.Name} is listed twice");
            }
            else
            {
                versions.Add(version);
            }
        }

        return ProtocolList.InOrder(versions);
    }

    /// <summary>A key alone takes the values that the config's "compare" lists for it.</summary>
    private IReadOnlyList<string> ListedFor(CompareTerm term) =>
        term.Values.Count > 0 ? term.Values : _sweep.Compare.FirstOrDefault(own => own.Key == term.Key)?.Values ?? [];

    private List<ComparedKey> ReadKeys(IReadOnlyList<CompareTerm> terms) =>
        [.. terms.Where(term => term.Key != CompareTerm.Protocol).Select(ReadKey)];

    private ComparedKey ReadKey(CompareTerm term)
    {
        var ofNode = NodeParameters.Find(term.Key);
        if (ofNode is not null && !_sweep.Specs.IsOfNode)
        {
            var hint = $"For one volume, compare {RecoveryParameters.RebuildRate.Key} or {VolumeParameters.CatchupRate.Key}";
            throw new ConfigException([new(term.Place, term.Key, $"only a fleet or a server has this key. {hint}")]);
        }

        var parameter = ofNode ?? ParameterSpace.Find(term.Key);
        var listed = ListedFor(term);
        List<Change> values = listed.Count > 0
            ? [.. listed.Select(text => ReadValue(term, parameter, text)).OfType<Change>()]
            : [.. parameter is null ? ModesInConfig() : ValuesInConfig(parameter)];
        if (values.GroupBy(value => value.Canonical).FirstOrDefault(same => same.Count() > 1) is { } repeated)
        {
            _errors.Add(term.Place, term.Key, $"{repeated.First().Text} and {repeated.Last().Text} are the same value");
        }

        return new(term.Key, values) { IsListed = term.Values.Count > 0 };
    }

    private Change? ReadValue(CompareTerm term, ParameterDefinition? parameter, string text)
    {
        var given = new LocatedValue(ConfigChange.IsNumber(text) ? JsonKind.Number : JsonKind.Text, term.Place, text) { Path = term.Key };
        if (parameter is null)
        {
            return _errors.ReadDurability(given) is { } mode ? new DurabilityChange(mode) : null;
        }

        // Each class of a fleet reads the values for itself, so a factor multiplies its own.
        if (_sweep.Specs.IsOfNode && parameter.Section == ParameterSection.Parameters && FleetScaling.FactorIn(text) is { } factor)
        {
            var (scaled, problem) = FleetScaling.Multiply(_sweep.Specs, parameter, factor);
            return new SettingChange(parameter, scaled ?? throw new ConfigException([new(term.Place, term.Key, problem)]), text);
        }

        if (NodeParameters.All.Contains(parameter))
        {
            return new SettingChange(parameter, new ConstantSpec(NodeReader.ReadSetting(_errors, parameter, given)), text);
        }

        // A reader remembers the entry size, and would convert the other key's rates with the last one.
        var reader = parameter == VolumeParameters.EntryBytes ? new(_errors, new(_errors), folder: "") : _specs;
        return reader.Read(parameter, given) is { } spec ? new SettingChange(parameter, spec, text) : null;
    }

    private IEnumerable<Change> ModesInConfig()
    {
        Durability[] weakestFirst = [Durability.BestEffort, Durability.SyncQuorum, Durability.SyncAll];
        return (_sweep.Durability.Modes.Count > 1 ? _sweep.Durability.Modes : weakestFirst).Select(mode => new DurabilityChange(mode));
    }

    private IEnumerable<SettingChange> ValuesInConfig(ParameterDefinition parameter)
    {
        SettingChange Constant(string text, double value) => new(parameter, new ConstantSpec(value), text);
        SettingChange Multiple(RelativeSpec multiple, string text, double ratio) =>
            new(parameter, multiple.With(new ConstantSpec(ratio)), $"{text} × {multiple.BaseParameter.Key}");

        var words = Units.ResolvedWords(parameter.Unit);
        return _sweep.Specs[parameter] switch
        {
            _ when words.Length > 0 => words.Select((word, number) => Constant(word, number)),
            ConstantSpec single when NodeParameters.All.Contains(parameter) => [new(parameter, single.Value)],
            AutoSpec auto => [new(parameter, auto, auto.Text)],
            ChoiceSpec choice when _sweep.TypedChoices.TryGetValue(parameter, out var typed) => typed.Zip(choice.Values, Constant),
            RelativeSpec multiple => RoundValues.Of(multiple.Ratio, UnitKind.Ratio, _entryBytes)
                .Select(ratio => Multiple(multiple, ratio.Text, ratio.Value)),
            var spec => RoundValues.Of(spec, parameter.Unit, _entryBytes).Select(round => Constant(round.Text, round.Value)),
        };
    }
}
