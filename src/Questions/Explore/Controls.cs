using System.Text.Json.Nodes;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Studies;

namespace WalSweep.Questions.Explore;

/// <summary>The sliders and choices of the page: their names, their steps, and what the config says without them.</summary>
internal static class Controls
{
    private const int _shownAtFirst = 8;

    /// <summary>A slider reaches this factor beyond the config's own values.</summary>
    private const double _reach = 256;

    /// <summary>The parameters that matter most, in order.</summary>
    private static readonly (string Key, string Name)[] _main =
    [
        ("retention_bytes", "WAL kept (retention)"), ("wal_capacity_bytes", "WAL device"), ("reservation_ttl", "reservation time"),
        ("volume_bytes", "volume size"), ("burst_probability", "chance of a burst"),
        ("address_change_probability", "chance of a new address"), ("control_cycle", "control cycle"), ("rebuild_rate", "rebuild rate"),
        ("max_rounds", "catch-up rounds"), ("restart_probability", "chance of a restart"),
    ];

    private static readonly double[] _decimal = Ladder.Decades(-6, 13, 1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8);

    private static readonly double[] _binary =
        [.. from power in Enumerable.Range(2, 49) from quarters in Enumerable.Range(4, 4) select Math.ScaleB(quarters, power - 2)];

    private static readonly double[] _times =
    [
        .. _decimal.Where(seconds => seconds < 60), .. _decimal.Where(minutes => minutes is >= 1 and < 60).Select(minutes => 60 * minutes),
        .. _decimal.Where(hours => hours is >= 1 and < 24).Select(hours => Units.Hour * hours),
        .. _decimal.Where(days => days >= 1).Select(days => Units.Day * days),
    ];

    internal static string NameOf(ParameterDefinition parameter) =>
        Array.Find(_main, main => main.Key == parameter.Key).Name ?? parameter.Key.Replace('_', ' ');

    /// <summary>The keys of the controls that the page starts with. A slider for an axis would take that axis away.</summary>
    internal static IEnumerable<string> First(SweepConfig config, params string[] axes) => _main.Select(main => main.Key).Except(axes)
        .Take(config.CanLosePrimary ? _shownAtFirst - 2 : _shownAtFirst)
        .Concat([DurabilitySpec.Column, RecoveryParameters.LeaseTimeout.Key]).Take(_shownAtFirst);

    internal static IEnumerable<JsonNode> All(SweepConfig config) =>
        ParameterSpace.All.Select(parameter => Of(parameter, config.Specs)).Append(new JsonObject
        {
            ["key"] = DurabilitySpec.Column,
            ["name"] = DurabilitySpec.Column,
            ["meaning"] = DurabilitySpec.Meaning,
            ["words"] = Explorer.List(Enum.GetValues<Durability>(), mode => Spelling.Of(mode)),
            ["own"] = DisplayText.Listed(config.Durability.Modes.Select(Spelling.Of)),
            ["fixed"] = config.Durability.IsDrawn ? null : Spelling.Of(config.Durability.Modes[0]),
        });

    private static JsonObject Of(ParameterDefinition parameter, SpaceSpecs specs)
    {
        var (spec, unit, words) = (specs[parameter], parameter.Unit, Units.Words(parameter.Unit));
        var (low, high) = specs.Support(parameter);
        string Text(double value) => MapAxis.Text(value, unit);
        double[] steps = words.Length > 0 ? [] : Steps(parameter, low, high);
        double middle = spec is DrawnSpec own ? own.Distribution.Sample(0.5) : low == high ? low : Math.Sqrt(low * high);
        return new()
        {
            ["key"] = parameter.Key,
            ["name"] = NameOf(parameter),
            ["meaning"] = parameter.Meaning,
            ["words"] = words.Length > 0 ? Explorer.List(words, word => word) : null,
            ["steps"] = Explorer.List(steps, step => new JsonArray(Math.Min(step, double.MaxValue), Spell(step, unit))),
            ["middle"] = double.IsNaN(middle) ? 0 : Math.Min(middle, double.MaxValue),
            ["fixed"] = spec is ConstantSpec ? Spell(low, unit) : null,
            ["own"] = spec switch
            {
                ConstantSpec => Text(low),
                AutoSpec => "an automatic value",
                RelativeSpec relative => $"a multiple of {NameOf(relative.BaseParameter)}",
                _ => $"{Text(low)} to {Text(high)}",
            },
        };
    }

    /// <summary>As in a config: in the report's unit if that is exact.</summary>
    private static string Spell(double value, UnitKind unit)
    {
        var text = MapAxis.Text(value, unit).Replace("\u00a0", "", StringComparison.Ordinal);
        var isExact = Units.TryParse(text, unit, out double read) && read == value;
        return isExact ? text : Units.Format(value, unit);
    }

    private static double[] Steps(ParameterDefinition parameter, double low, double high)
    {
        var round = parameter.Unit switch
        {
            UnitKind.Duration => _times,
            UnitKind.Size or UnitKind.ByteRate => _binary,
            _ when parameter.Max <= 1 => [.. Enumerable.Range(1, 100).Select(percent => percent / 100.0)],
            _ => _decimal,
        };
        var (least, most) = high is > 0 and < double.PositiveInfinity ? (low / _reach, high * _reach) : (0, parameter.Max);
        return
        [
            .. round.Where(step => step >= least && step <= most).Append(0).Append(low == high ? low : 0)
                .Where(step => step >= parameter.Min && step <= parameter.Max && (!parameter.IsWhole || double.IsInteger(step)))
                .Concat(parameter.AllowsNone ? [double.PositiveInfinity] : []).Distinct().Order(),
        ];
    }
}
