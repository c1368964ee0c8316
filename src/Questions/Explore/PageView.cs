using WalSweep.Analysis.Studies;

namespace WalSweep.Questions.Explore;

/// <summary>What the page's maps can show: one cluster with a <c>Fault</c>, or else the share of all scenarios with an outcome.</summary>
internal sealed record PageView(string Name, string Label, MapFault? Fault, OutcomeKind Subject = default)
{
    /// <summary>
    /// The page opens on the first, which has the config's own fault. In a map of one cluster a replica drops out, so a config in which
    /// none does has only the maps of its scenarios.
    /// </summary>
    internal static List<PageView> AllOf(SweepConfig config)
    {
        var own = new OwnValues(config);
        var faults = own.HasOutage ? MapFault.All.Prepend(own.Fault()).Distinct() : [];
        OutcomeKind[] subjects = [OutcomeKind.CaughtUp, OutcomeKind.NotRecovered];
        return [.. faults.Select(Of), .. subjects.Select(Of)];
    }

    private static PageView Of(MapFault fault) => new(fault.Name, $"one cluster: {fault.Label}", fault);

    private static PageView Of(OutcomeKind subject) =>
        new(OutcomeKinds.Column(subject), $"all scenarios: share {OutcomeKinds.Label(subject)}", Fault: null, subject);
}
