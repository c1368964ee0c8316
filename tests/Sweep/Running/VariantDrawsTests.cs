namespace WalSweep.Tests.Sweep.Running;

/// <summary>A variant's scenario is the same, whether it is adjusted or drawn again.</summary>
public sealed class VariantDrawsTests
{
    private const int _scenarios = 20;

    [Theory]
    [InlineData("fleet")]
    [InlineData("failover")]
    public void Every_setting_gives_the_scenario_of_a_new_draw(string name)
    {
        // These and the default snapshot_lag follow other settings, one of them in two steps.
        ConfigChange[] ties =
        [
            new("--set", "parameters.reservation_bytes", "{'of': 'retention_bytes', 'times': 0.3}"),
            new("--set", "parameters.rebuild_reservation_bytes", "{'of': 'reservation_bytes', 'times': 1.7}"),
            new("--set", "parameters.max_sessions", "{'of': 'max_rounds', 'times': {'uniform': [0.5, 1]}}"),
        ];
        var sweep = ConfigReader.LoadChanged(ShippedConfigs.PathOf(name), name == "fleet" ? ties : []);
        Assert.All(VariantReader.Settable, setting =>
        {
            var variants = SpecsFor(setting).Select(spec => Design.Of(ProtocolVersion.V2).With(new SettingChange(setting, spec)))
                .Where(design => design.Suits(sweep.Specs)).Select(design => design.AsVariant()).ToList();
            var isRandom = setting == RecoveryParameters.ControlCycle || (setting == RecoveryParameters.MaxRounds && name == "fleet");
            Assert.Equal(!isRandom, variants.Exists(variant => VariantAdjustment.Of(sweep.Specs, variant) is not null));
            variants.ForEach(variant => AssertSameScenarios(sweep.With([variant]), variant));
        });
    }

    /// <summary>Constants, the default, a choice, and multiples of every fourth key with that unit.</summary>
    private static IEnumerable<ParameterSpec> SpecsFor(ParameterDefinition setting)
    {
        double[] values = [setting.Min, setting.Max, double.PositiveInfinity];
        var others = ParameterSpace.All.Where(other => other != setting && other.Unit == setting.Unit).ToList();
        return
        [
            .. values.Select(value => new ConstantSpec(value)), setting.Default, new ChoiceSpec(values[..2], [], setting.IsWhole),
            .. others.Where((_, at) => at % 4 == 0).Select(other => new RelativeSpec(other, new ConstantSpec(0.7))),
        ];
    }

    private static void AssertSameScenarios(SweepConfig sweep, Variant variant)
    {
        var batch = new ScenarioBatch(sweep.CreateSource(), protocolCount: 1, _scenarios, VariantDraws.Of(sweep, _scenarios));
        var fresh = new ScenarioBuffer(sweep.CreateSource(variant));
        foreach (var drawn in Enumerable.Range(0, _scenarios).Select(number => batch.Draw(number)).ToList())
        {
            var adjusted = batch.VariantScenarioOf(in drawn, protocolIndex: 0);
            Assert.Equal(fresh.Draw(drawn.Place).Parameters, adjusted.Parameters);
            Assert.True(adjusted.Timeline.SequenceEqual(fresh.Faults));
        }
    }
}
