using System.Reflection;
using WalSweep.Tests.Sweep.Scenarios;

namespace WalSweep.Tests.Engine;

/// <summary>The same settings give the same parameters, whether they come from code or from a file.</summary>
public sealed class DerivedParametersTests
{
    private static readonly FieldInfo[] _fields = typeof(ScenarioParameters).GetFields(BindingFlags.Public | BindingFlags.Instance);

    private readonly Random _random = new(7);

    [Fact]
    public void Parameters_derived_in_code_match_those_of_a_scenario_file_with_the_same_settings()
    {
        var compared = 0;
        for (var round = 0; round < 300; round++)
        {
            var share = _random.NextDouble();
            (ParameterDefinition Definition, double Value)[] settings =
                [
                    .. ScriptParameters.All.Where(_ => _random.NextDouble() < share)
                        .Select(definition => (definition, RandomValue(definition))),
                ];
            var durability = (Durability)_random.Next(3);
            var timeline = RandomTimeline();
            if (Read(settings, durability, timeline) is not { } scripted)
            {
                continue;
            }

            compared++;
            var made = ScenarioParameters.For(timeline, p =>
            {
                // A scenario file has six defaults of its own: these five, and catchup_rate.
                (p.RebuildTail, p.ReservationTtlS, p.MaxRounds, p.LeaseRenewal) = (RebuildTail.Held, 300, 32, LeaseRenewal.Assumed);
                p.FsyncS = 0.001;
                p.Durability = durability;
                foreach (var (definition, value) in settings)
                {
                    definition.Field!.Value.Set(ref p, value);
                }

                return double.IsNaN(p.CatchupRatePerS) ? p with { CatchupRatePerS = 5 * p.WriteRatePerS } : p;
            });
            Assert.Equal(Text(scripted), Text(made));
        }

        Assert.True(compared > 100, $"only {compared} scenarios were accepted");
    }

    [Theory]
    [InlineData(2, 5_000)]
    [InlineData(3_000, 15_000)]
    public void The_catchup_rate_is_five_times_the_write_rate_but_at_least_5000(double writePerS, double catchupPerS) =>
        Assert.Equal(catchupPerS, ScenarioParameters.For([], p => p with { WriteRatePerS = writePerS }).CatchupRatePerS);

    [Fact]
    public void A_write_rate_of_zero_gives_a_valid_scenario()
    {
        Fault[] outage = [new(1, FaultKind.LinkDown, 1), new(9, FaultKind.LinkUp, 1)];
        var idle = ScenarioParameters.For(outage, p => p with { WriteRatePerS = 0, CatchupRatePerS = 100 });
        Assert.Empty(new Scenario(in idle, outage).Validate());
    }

    /// <summary>Programs from before <see cref="ScenarioParameters.For"/> keep the parameters that they had.</summary>
    [Fact]
    public void Derived_parameters_equal_the_defaults_when_there_are_no_faults_or_settings()
    {
        Assert.Equal(Text(new ScenarioParameters()), Text(ScenarioParameters.For([])));
        Assert.Equal(5_000, new ScenarioParameters { WriteRatePerS = 9_000 }.CatchupRatePerS);
    }

    private static string Text(ScenarioParameters parameters) =>
        string.Join(
            '\n', _fields.Select(field => string.Create(CultureInfo.InvariantCulture, $"{field.Name} = {field.GetValue(parameters)}")));

    /// <summary>The parameters that the reader of scenario files gives; null if the settings do not fit together.</summary>
    private static ScenarioParameters? Read(
        (ParameterDefinition Definition, double Value)[] settings, Durability durability, Fault[] timeline)
    {
        var parameters = settings.Select(setting => $"\"{setting.Definition.Key}\": {Json(setting.Value, setting.Definition.Unit)}");
        var faults = timeline.Select(fault =>
            $"{{\"time\": {Json(fault.TimeS, UnitKind.Duration)}, \"fault\": \"{Spelling.Of(fault.Kind)}\", "
            + (fault.Kind == FaultKind.WriteRate ? $"\"value\": {Json(fault.Value, UnitKind.EntryRate)}}}" : $"\"node\": {fault.Node}}}"));
        var members = $"\"durability\": \"{Spelling.Of(durability)}\", \"parameters\": {{{string.Join(", ", parameters)}}}";
        try
        {
            return Scripts.Parse(Scripts.With(members, $"[{string.Join(", ", faults)}]")).Parameters;
        }
        catch (ConfigException)
        {
            return null;
        }
    }

    private static string Json(double value, UnitKind unit)
    {
        var text = Units.FormatExact(value, unit);
        return Units.NeedsUnit(unit) || double.IsInfinity(value) ? $"\"{text}\"" : text;
    }

    /// <summary>Around the default, so that most settings fit together.</summary>
    private double RandomValue(ParameterDefinition definition)
    {
        if (definition.AllowsNone && _random.Next(4) == 0)
        {
            return double.PositiveInfinity;
        }

        var usual = definition.Field!.Value.Default;
        var value = (usual is 0 or double.PositiveInfinity ? definition.Min + (0.01 * _random.Next(100)) : usual)
            * Math.Exp((2 * _random.NextDouble()) - 1);
        value = Math.Clamp(value, definition.Min, definition.Max);
        return definition.IsWhole || Units.Words(definition.Unit).Length > 0 ? Math.Floor(value) : value;
    }

    /// <summary>An outage and up to two changes of the write rate.</summary>
    private Fault[] RandomTimeline()
    {
        var startS = 100 * _random.NextDouble();
        List<Fault> faults = [new(startS, FaultKind.LinkDown, 1), new(startS + (5_000 * _random.NextDouble()), FaultKind.LinkUp, 1)];
        for (var bursts = _random.Next(3); bursts > 0; bursts--)
        {
            faults.Add(new(200 * _random.NextDouble(), FaultKind.WriteRate, Value: 20_000 * _random.NextDouble()));
        }

        return [.. faults.OrderBy(fault => fault.TimeS).Skip(_random.Next(4) == 0 ? faults.Count : 0)];
    }
}
