using System.Collections.Specialized;
using System.Text.RegularExpressions;
using WalSweep.Analysis.Charts;

namespace WalSweep.Questions.Explore;

/// <summary>What the browser asks for. Nothing else of a request reaches the config.</summary>
internal sealed partial class PageRequest
{
    internal const int MostScenarios = 100_000;

    private const int _usualPx = 240, _mostPx = 4_000;
    private const string _origin = "--set", _markPrefix = "mark.";

    private static readonly string[] _ownKeys = ["from", "count", "scenario", "protocol", "x", "y", "view", "width", "height", "tab"];

    private readonly NameValueCollection _query;

    /// <exception cref="ConfigException">A key is unknown, or its value is not a single plain one.</exception>
    internal PageRequest(NameValueCollection query)
    {
        _query = query;
        List<string> keys = [.. query.AllKeys.Select(key => key ?? "").Except(_ownKeys).Order(StringComparer.Ordinal)];
        var ofMark = keys.FindAll(key => key.StartsWith(_markPrefix, StringComparison.Ordinal));
        Mark = ofMark.Select(key => MarkValue(key, query[key] ?? "")).ToDictionary();
        Changes = [.. keys.Except(ofMark).Select(key => Change(key, query[key] ?? ""))];
        Changes = [.. Changes, .. AxisChange("x", ConfigKeys.Across), .. AxisChange("y", ConfigKeys.Up)];
        Count = Whole("count", 1, MostScenarios) ?? MostScenarios;
        (From, Scenario) = (Whole("from", 0, Count) ?? 0, Whole("scenario", 0, MostScenarios - 1));
        Plot = new(0, 0, Whole("width", 20, _mostPx) ?? _usualPx, Whole("height", 20, _mostPx) ?? _usualPx);
        Tab = Whole("tab", 0, int.MaxValue) ?? 0;
    }

    internal ConfigChange[] Changes { get; }

    /// <summary>The page has the scenarios before this one already.</summary>
    internal int From { get; }

    internal int Count { get; }

    internal int? Scenario { get; }

    /// <summary>A number that the page chose for itself.</summary>
    internal int Tab { get; }

    /// <summary>The size of a map on the page.</summary>
    internal BoxPx Plot { get; }

    /// <summary>The values of the marked point on the map of one cluster; empty if none is marked.</summary>
    internal IReadOnlyDictionary<ParameterDefinition, ParameterSpec> Mark { get; }

    internal string? this[string key] => _query[key];

    internal static ConfigException Refusal(string key, string message) => new([new(new(_origin), key, message)]);

    private static ConfigChange Change(string key, string value)
    {
        string path = key == ConfigKeys.Durability ? key : ParameterSpace.Find(key)?.Path ?? throw Refusal(key, "no such parameter");
        return PlainValue().IsMatch(value)
            ? new(_origin, path, value)
            : throw Refusal(path, "expected one plain value, such as 4GiB, 30s or 0.5");
    }

    private static KeyValuePair<ParameterDefinition, ParameterSpec> MarkValue(string key, string text)
    {
        var name = key[_markPrefix.Length..];
        var parameter = ParameterSpace.All.FirstOrDefault(one => one.Key == name && OneCluster.CanBeAxis(one))
            ?? throw Refusal(key, "no such axis");
        var isValid = Units.TryParse(text, parameter.Unit, out var value) && value >= parameter.Min && value <= parameter.Max
            && (!parameter.IsWhole || double.IsInteger(value));
        return isValid ? new(parameter, new ConstantSpec(value)) : throw Refusal(key, $"expected a value that {name} can have");
    }

    /// <summary>A chosen axis is part of the config, so that the printed command and the saved config keep it.</summary>
    private ConfigChange[] AxisChange(string key, string axis) =>
        ParameterSpace.Find(_query[key] ?? "") is { } one && OneCluster.CanBeAxis(one)
            ? [new(_origin, $"{ConfigKeys.Map}.{axis}", one.Key)]
            : [];

    private int? Whole(string key, int least, int most) => _query[key] is not { } text ? null
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int number) && number >= least && number <= most ? number
        : throw Refusal(key, string.Create(CultureInfo.InvariantCulture, $"expected a whole number from {least} to {most}"));

    /// <summary>A number with a unit, or a word. Never JSON, because the distribution "empirical" reads files.</summary>
    [GeneratedRegex(@"\A(-?[0-9]{1,20}(\.[0-9]{1,20})?([eE][+-]?[0-9]{1,3})? ?[A-Za-z]{0,10}(/s)?|[A-Za-z_]{1,20})\z")]
    private static partial Regex PlainValue();
}
