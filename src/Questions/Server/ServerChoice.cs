using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Server;

/// <summary>One way to run the node: the values of its settings and of any compared keys, and the order of its volumes.</summary>
internal sealed record ServerChoice(Change[] Values, VolumeOrder Order)
{
    /// <summary>The compared values that have no column of their own, such as "retention_bytes 4GiB".</summary>
    public string Condition => Change.Describe(Values.Where(value => !ServerSetup.Listed.Any(value.Sets)));

    public double BandwidthBytesPerS => ValueOf(NodeParameters.Bandwidth);

    public Schedule Schedule => new(Order, ValueOf(NodeParameters.AtOnce), ValueOf(NodeParameters.CopiesAtOnce));

    /// <summary>The same with other values in place of those for their keys.</summary>
    public ServerChoice With(Change[] values) => this with { Values = [.. Values.ExceptBy(values.Select(KeyOf), KeyOf), .. values] };

    private static string KeyOf(Change value) => value.Key;

    private double ValueOf(ParameterDefinition setting) => ((SettingChange)Values.First(value => value.Sets(setting))).Number;
}
