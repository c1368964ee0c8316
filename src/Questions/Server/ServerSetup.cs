using WalSweep.Questions.Fleet;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Server;

/// <summary>The node that <c>server</c> simulates: that of a "server" block, or one of a fleet after one of its incidents.</summary>
/// <param name="Config">Its versions, its count and its weather. <see cref="SweepConfig.Server"/> has the values to compare.</param>
/// <param name="ClassesWith">Gives the node's volumes, with some values set.</param>
internal sealed record ServerSetup(SweepConfig Config, Func<Change[], List<NodeClass>> ClassesWith)
{
    /// <summary>The scenarios of a fleet's node, unless its config has a count.</summary>
    private const int _scenariosOfFleet = 256;

    /// <summary>The settings for which a "server" block can list several values.</summary>
    public static IReadOnlyList<ParameterDefinition> Listed { get; } =
        [NodeParameters.Bandwidth, NodeParameters.AtOnce, NodeParameters.CopiesAtOnce];

    /// <summary>Null unless the node is a fleet's. That has only the incident that is shown.</summary>
    public FleetSpec? Fleet { get; private init; }

    /// <summary>The volumes of an average node.</summary>
    public int VolumeCount => (int)Math.Round(ClassesWith([]).Sum(one => one.Copies));

    public static ServerSetup Of(SweepConfig config)
    {
        var server = config.Server!;
        List<NodeClass> ClassesWith(Change[] values)
        {
            SpaceSpecs Changed(SpaceSpecs specs) => Change.SetAll(config.With(specs, config.Durability), values).Specs;
            var listed = server.List is null ? null : server.Volumes.Select(Changed).ToList();
            return [new(Change.SetAll(config, values), server.Volumes.Count, Primaries: 0) { Listed = listed }];
        }

        return new(config, ClassesWith);
    }

    /// <summary>A node of a fleet, after the first of its incidents.</summary>

    public static ServerSetup Of(FleetSpec whole)
    {
        var incident = whole.Incidents[0];
        var fleet = whole with { Incidents = [incident] };
        var common = fleet.Common;
        var title = $"A node after \"{incident.Name}\"";
        var config = common.Named(common.Name, title, fleet.GivenCount ?? _scenariosOfFleet, common.Protocols)
            .With(common.Specs.With(incident.Weather), common.Durability);
        var values = Listed.Select(setting => new[] { NodeParameters.ValueIn(common.Specs, setting) }).ToList();
        config.Server = new(Volumes: [], BandwidthsBytesPerS: values[0], [fleet.Order], AtOnce: values[1], CopiesAtOnce: values[2]);
        return new(config, changes => FleetPlan.ForAll(fleet, changes).NodeAfter(incident)) { Fleet = fleet };
    }

    /// <summary>The config against which <c>--compare</c> is read. That of a fleet's class knows the units that were typed.</summary>
    public SweepConfig Asked => Fleet?.Common ?? Config;

    /// <summary>The same with only the versions that <c>--compare</c> lists, if it lists any.</summary>
    public ServerSetup Under(ComparisonQuestion? question)
    {
        if (question is not { Versions: [_, ..] versions })
        {
            return this;
        }

        var config = Config.With(versions);
        config.Server = Config.Server;
        return this with { Config = config };
    }

    /// <summary>Every combination of the block's values and the compared ones. A compared key replaces the block's values for it.</summary>
    public List<ServerChoice> ChoicesWith(IEnumerable<Change[]> compared)
    {
        var server = Config.Server!;
        var choices = from values in compared
                      from bandwidth in server.BandwidthsBytesPerS
                      from order in server.Orders
                      from atOnce in server.AtOnce
                      from copiesAtOnce in server.CopiesAtOnce
                      let own = Listed.Zip([bandwidth, atOnce, copiesAtOnce], Change (setting, value) => new SettingChange(setting, value))
                      select new ServerChoice([.. own], order).With(values);
        return [.. choices.DistinctBy(choice => (Change.Describe(choice.Values), choice.Order))];
    }

    /// <summary>Why the node cannot run with these values, whatever its link; null if it can.</summary>
    public string? WhyInvalid(Change[] values)
    {
        if (values.OfType<SettingChange>().Select(value => WhyNot(value)).FirstOrDefault(reason => reason is not null) is { } ofKey)
        {
            return ofKey;
        }

        var all = ClassesWith(values).SelectMany(one =>
            from specs in one.Listed ?? [one.Config.Specs]
            from version in one.Config.Protocols
            select specs.For(version));
        var breach = all.Distinct().SelectMany(specs => SpaceRules.Check(specs)).FirstOrDefault();
        var ofPlacement = Fleet is null ? null : FleetPlan.ForAll(Fleet, values).WhyNotPlaced();
        return ofPlacement ?? (breach is null ? null : $"{breach.Concerned[0].Key}: {breach.Message}");
    }

    private string? WhyNot(SettingChange value)
    {
        if (FleetScaling.FactorIn(value.Text) is not null)
        {
            return $"{value.Key}: only walsweep fleet compares multiples. List the values themselves";
        }

        var reason = Fleet is not null ? FleetSpec.WhyNot(value.Setting, value.Spec)
            : ServerReader.Takes(value.Setting) ? null
            : "a \"server\" block has one node, with one outage and no other faults";
        return reason is null ? null : $"{value.Key}: {reason}";
    }
}
