using WalSweep.Analysis.Checking;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Analysis.Why;

/// <summary>
/// The defaults that an example's event depends on. Shrinking drops a parameter if its default keeps the event, which is also true of a
/// default that causes it. So each default is changed in turn, to see whether the event goes away.
/// </summary>
internal sealed class NeededDefaults
{
    /// <summary>The event has gone if at most this share of its harm is left.</summary>
    private const double _negligible = 0.01;

    private static readonly double[] _factors = [0.5, 2, 0.1, 10];

    private readonly List<(ParameterDefinition Parameter, double Value)> _needed;
    private readonly SpaceSpecs _specs;

    public NeededDefaults(Question question, Example example, double severity, SpaceSpecs specs)
    {
        var (parameters, state) = (example.Resolve(), default(TrialState));
        bool Avoids(Example changed) =>
            question.Run(changed, ref state) is { } trials && question.SeverityOf(trials) <= _negligible * severity;
        IEnumerable<double> OtherValues(ParameterDefinition parameter, double value) =>
            parameter == ScriptParameters.ControlPhase ? [parameters.ControlCycleS / 2]
            : Units.ResolvedWords(parameter.Unit) is [_, ..] words ? words.Select((_, index) => (double)index)
            : Multiples(parameter, value).Concat(EndsOfRange(parameter, specs)).Where(other => other != value).Distinct();
        _needed =
        [
            .. ScriptParameters.All.Except(example.Set)
                .Select(parameter => (Parameter: parameter, Value: parameter.Field!.Value.Get(ref parameters)))
                .Where(one => OtherValues(one.Parameter, one.Value).Any(other => Avoids(example.With(one.Parameter, other)))),
        ];
        _specs = specs;
    }

    /// <summary>
    /// A sentence to append to the example's text; empty if no default matters. Most examples depend on a dozen defaults, so it names only
    /// those that the config varies.
    /// </summary>
    public string Text
    {
        get
        {
            var settings = _needed.Where(one => _specs.Varied.Contains(one.Parameter))
                .Select(one => Example.Setting(one.Parameter, one.Value)).ToList();
            return settings.Count > 0 ? $" Defaults that matter: {string.Join(", ", settings)}." : "";
        }
    }

    /// <summary>The same scenario, with these defaults spelled out. Its file names the durability anyway.</summary>
    public Example AddTo(Example example) => _needed.Aggregate(example, (named, one) => named.With(one.Parameter, one.Value));

    /// <summary>0 and "none" have no multiples.</summary>
    private static IEnumerable<double> Multiples(ParameterDefinition parameter, double value) => value is 0 or double.PositiveInfinity
        ? []
        : _factors.Select(factor => Math.Clamp(SpaceSpecs.Multiple(value, factor, parameter.IsWhole), parameter.Min, parameter.Max));

    /// <summary>The least and the greatest value that the config gives a parameter, unless it follows from others.</summary>
    private static double[] EndsOfRange(ParameterDefinition parameter, SpaceSpecs specs)
    {
        if (specs[parameter] is not (DrawnSpec or ConstantSpec))
        {
            return [];
        }

        var (least, greatest) = specs.Support(parameter);
        return [least, greatest];
    }
}
