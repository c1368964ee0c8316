using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Running;

/// <summary>
/// The part of a <see cref="ScenarioBatch"/> that variants need: it gives a scenario a variant's settings, and keeps each row's
/// values of the parameters that variants change. Drawing allocates nothing.
/// </summary>
internal sealed class VariantDraws
{
    private readonly EngineField[] _fields;
    private readonly double[] _values;
    private readonly Redraw?[] _byVersion;
    private readonly VariantAdjustment?[] _adjustments;
    private readonly WeatherExtent[] _extents;
    private readonly double[] _tails;
    private readonly int _tailIndex;
    private ScenarioParameters _adjusted;

    private VariantDraws(SweepConfig config, int capacity)
    {
        _fields = [.. config.OwnParameters.Select(parameter => parameter.Field!.Value)];
        _byVersion = [.. config.Protocols.Select(version => version.IsVariant ? new Redraw(config.CreateSource(version)) : null)];
        _adjustments = [.. config.Protocols.Select(version => version is Variant own ? VariantAdjustment.Of(config.Specs, own) : null)];
        _tails = [.. config.Protocols.Select(version => (double)config.Specs.RebuildTailOf(version))];
        _tailIndex = config.OwnParameters.ToList().IndexOf(RecoveryParameters.RebuildTail);
        _extents = new WeatherExtent[capacity];
        _values = new double[capacity * _byVersion.Length * _fields.Length];
    }

    /// <summary>Null if the sweep has no variant.</summary>
    public static VariantDraws? Of(SweepConfig config, int capacity) =>
        config.Protocols.Any(version => version.IsVariant) ? new(config, capacity) : null;

    /// <summary>The values in some scenarios' rows, as <see cref="Rows.SimulatedScenarios.OwnValues"/> has them.</summary>
    public ReadOnlySpan<double> ValuesOf(int place, int count) =>
        _values.AsSpan(place * _byVersion.Length * _fields.Length, count * _byVersion.Length * _fields.Length);

    /// <summary>Gives all rows of a scenario the sweep's values. <see cref="ScenarioOf"/> replaces those of a variant.</summary>
    public void Keep(int place, ref ScenarioParameters parameters, in WeatherExtent extent)
    {
        _extents[place] = extent;
        for (int version = 0; version < _byVersion.Length; version++)
        {
            Keep(place, version, ref parameters);
        }
    }

    /// <summary>A scenario as a variant meets it. It is valid until the next call.</summary>
    public Scenario ScenarioOf(Scenario ofSweep, scoped in WeatherSummary weather, int place, int version)
    {
        if (_adjustments[version] is { } adjustment)
        {
            _adjusted = ofSweep.Parameters;
            adjustment.Apply(ref _adjusted, in _extents[place]);
            Keep(place, version, ref _adjusted);
            return new(in _adjusted, ofSweep.Timeline);
        }

        var redraw = _byVersion[version]!;
        var scenario = redraw.Draw(weather.Ordinal - 1);
        Keep(place, version, ref redraw.Parameters);
        return scenario;
    }

    private void Keep(int place, int version, ref ScenarioParameters parameters)
    {
        var values = _values.AsSpan(((place * _byVersion.Length) + version) * _fields.Length, _fields.Length);
        for (int index = 0; index < values.Length; index++)
        {
            values[index] = _fields[index].Get(ref parameters);
        }

        // A row says what "auto" meant for its version.
        if (_tailIndex >= 0)
        {
            values[_tailIndex] = _tails[version];
        }
    }

    private sealed class Redraw(ScenarioSource source)
    {
        public ScenarioParameters Parameters = source.ConstantParameters;

        private readonly Fault[] _timeline = new Fault[ScenarioSource.TimelineCapacity];
        private readonly double[] _varied = new double[source.VariedCount];
        private ParameterValues _values = source.ConstantValues;

        public Scenario Draw(long number) =>
            new(in Parameters, _timeline.AsSpan(0, source.DrawOver(number, ref _values, ref Parameters, _timeline, _varied, out _)));
    }
}
