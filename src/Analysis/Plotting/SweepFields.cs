using WalSweep.Readers.Files;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Plotting;

/// <summary>Finds a sweep's columns by the names that people type, and knows what its config says about their values.</summary>
internal sealed class SweepFields(SweepConfig config, PlotScan rows, IReadOnlyList<ProtocolVersion> versions)
{
    internal IReadOnlyList<RowField> All { get; } =
    [
        .. rows.Schema.Columns.Select(column => FieldOf(column, versions.Select(config.Specs.For))),
        .. DerivedValue.All.Select(value => value.FieldIn(rows.Schema, config.Specs)).OfType<RowField>(),
    ];

    /// <summary>The specs of each plotted version. They differ only for variants.</summary>
    internal IReadOnlyList<SpaceSpecs> Specs { get; } = [.. versions.Select(config.Specs.For)];

    /// <summary>The parameters that vary between scenarios, with the outage and the write rate first.</summary>
    internal IEnumerable<RowField> Varied => All
        .Where(one => one.Parameter is { } parameter && Specs.Any(specs => FixedValue(parameter, [specs]) is null))
        .Where(one => one.Parameter != WeatherParameters.Outage || config.Specs.Support(WeatherParameters.Outages).Max > 0)
        .OrderBy(one => (one.Parameter != WeatherParameters.Outage, one.Parameter != VolumeParameters.WriteRate));

    /// <summary>The same without "auto" values, which only follow the others.</summary>
    internal IEnumerable<RowField> Chosen =>
        Varied.Where(one => Specs.Any(specs => specs[one.Parameter!] is not AutoSpec && FixedValue(one.Parameter!, [specs]) is null));

    /// <summary>Null if it varies.</summary>
    internal static double? FixedValue(ParameterDefinition parameter, IEnumerable<SpaceSpecs> specs) =>
        specs.Select(one => one.Support(parameter)).Distinct().ToList() is [var (min, max)] && min == max ? min : null;

    internal static string Normalised(string name) => ConfigChange.WithoutSection(name.Trim().ToLowerInvariant().Replace('-', '_'));

    /// <summary>
    /// The field with this key or column name. <c>control_outage</c> and <c>base_newer</c> name both a length and a flag, so
    /// <paramref name="prefersFlag"/> chooses.
    /// </summary>
    /// <exception cref="ConfigException">There is no such field, or the config fixes its value.</exception>
    internal RowField Find(string option, string typed, bool prefersFlag = false)
    {
        var name = Normalised(typed);
        var (byColumn, byKey) = (All.FirstOrDefault(one => one.Column.Name == name), All.FirstOrDefault(one => one.Key == name));
        var found = prefersFlag ? byColumn ?? byKey : byKey ?? byColumn;
        var parameter = found is null ? ParameterSpace.All.FirstOrDefault(one => one.Key == name || one.Column == name) : found.Parameter;
        if (parameter is not null && FixedValue(parameter, config.Protocols.Select(config.Specs.For)) is { } value)
        {
            throw Fixed(option, parameter.Key, Units.Format(value, parameter.Unit));
        }

        if (found is { Derived: not null } && IsConstant(found))
        {
            var parts = DisplayText.Listed(found.Derived.Parameters.Select(one => one.Key));
            throw PlotRequest.Refusal(option, $"{found.Key} is the same in every row. It is computed from {parts}.\n{Choices}");
        }

        return found ?? throw (parameter is null ? Unknown(option, name) : NotStored(option, parameter));
    }

    /// <summary>The nearest name, or one that contains what was typed.</summary>
    internal static string Suggestion(string name, IReadOnlyCollection<string> known, string otherwise)
    {
        var meant = NearestKey.Find(name, known)
            ?? known.FirstOrDefault(one => name.Length > 2 && one.Contains(name, StringComparison.Ordinal));
        return meant is null ? otherwise : $"Did you mean {meant}?";
    }

    internal string ReportHint(string name) => ReportCharts.HintFor(name, rows.Layout);

    private static RowField FieldOf(RowColumn column, IEnumerable<SpaceSpecs> specs)
    {
        var field = new RowField(column, ParameterSpace.All.FirstOrDefault(one => one.Column == column.Name));
        return field.Kind == UnitKind.EntryRate ? field with { EntryBytes = FixedValue(VolumeParameters.EntryBytes, specs) } : field;
    }

    /// <summary>Whether a derived value reads no column, or divides a column by a multiple of itself.</summary>
    private static bool IsConstant(RowField field) =>
        !field.Sources.Any() || (field.Terms is [var first, var second] && first.Column == second.Column);

    private string Choices => Varied.Any()
        ? $"This sweep varies {DisplayText.Listed(Varied.Select(one => one.Key))}. Columns such as restarted work too."
        : "This sweep varies no parameter, but columns such as restarted work too.";

    private ConfigException Fixed(string option, string key, string value) => PlotRequest.Refusal(
        option, $"{key} is fixed at {value}. To plot it, give it several values in the config and run a new sweep.\n{Choices}");

    private ConfigException Unknown(string option, string name)
    {
        if (name == DurabilitySpec.Column)
        {
            return Fixed(option, name, Spelling.Of(config.Durability.Modes[0]));
        }

        string[] known = [.. All.SelectMany(one => new[] { one.Key, one.Column.Name }), .. ParameterSpace.All.Select(one => one.Key)];
        return PlotRequest.Refusal(
            option, $"there is no key or column {QuotedText.Of(name)}. {Suggestion(name, known, Choices)}{ReportHint(name)}");
    }

    private ConfigException NotStored(string option, ParameterDefinition parameter) => PlotRequest.Refusal(
        option,
        config.Specs[parameter] is RelativeSpec { BaseParameter.Key: var source }
            ? $"{parameter.Key} is a fixed multiple of {source}, so the rows do not store it. Use {source} instead."
            : $"{parameter.Key} is \"auto\", so the rows do not store it.\n{Choices}");
}
