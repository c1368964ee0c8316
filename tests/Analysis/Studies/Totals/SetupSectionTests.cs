using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

public sealed class SetupSectionTests
{
    [Fact]
    public void The_slide_has_only_what_was_simulated()
    {
        var config = Configs.With(""" "protocols": ["v1_5", "v2"] """).EndingAt(200);
        var slide = SetupSection.Of(new SimulatedFindings(config, 200).Findings.WithLimits()).Slide!;
        Assert.Equal("We simulated 200 outages", slide.Title);
        Assert.Equal(
            ["V1.5", "V2", "Outage", "Failovers", "Writes", "Volume", "Retention", "Durability"],
            ((WordTable)slide.Picture).Rows.Select(row => row[0]));
    }

    [Fact]
    public void An_automatic_value_is_called_auto()
    {
        var retention = VolumeParameters.RetentionBytes;
        Dictionary<ParameterDefinition, ParameterSpec> automatic = new() { [retention] = AutoSpec.Instance };
        var specs = Configs.With("\"seed\": 1").Specs.With(automatic);
        Assert.Equal("auto", SetupSection.RangeOf(specs, retention));
    }
}
