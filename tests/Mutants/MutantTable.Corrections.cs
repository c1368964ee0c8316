namespace WalSweep.Mutants;

// Physical laws, and ties between equal settings (spec/model.md §24).
internal static partial class MutantTable
{
    private static Mutant[] Corrections() =>
    [
        OfLaws("spikes-never-fill-the-device", "Simulator.Faults.cs", "ExpectInFlight(ratePerS: 0, extraS);", ""),
        OfLaws("bursts-never-fill-the-device", "Simulator.Faults.cs", "ExpectInFlight(fault.Value, extraS: 0);", ""),
        OfLaws("in-flight-drains-without-fsync", "Simulator.InFlight.cs", " + _s.Parameters.FsyncS;", ";"),
        OfLaws("in-flight-has-twice-the-room", "InFlightForecast.cs", "+ trial.CapacityEntries", "+ (2 * trial.CapacityEntries)"),
        OfLaws("narrow-scopes-overfill", "Scope.cs", "&& InFlight.CanFill(in scenario)", "&& !InFlight.CanFill(in scenario)"),
        OfLaws("bases-precede-the-tail", "Simulator.Rebuild.cs", "IsLaterTerm && !StreamsBesideCopy", "IsLaterTerm && StreamsBesideCopy"),
        OfLaws("blocked-heads-overshoot", "Simulator.Ties.cs", "? limit : entries;", "? entries : entries;"),
        OfLaws("limits-precede-blocking", "Simulator.Ties.cs", "!Blocked && HeadRatePerS > 0", "!Blocked && HeadRatePerS < 0"),
        OfLaws("limits-precede-slowing", "Simulator.Ties.cs", "? EventKind.WalSlow :", "? EventKind.None :"),
        OfLaws("limits-precede-a-full-device", "Simulator.Ties.cs", " || (!Reserves && limit == _s.CapacityEntries)", ""),
        OfLaws("stale-primaries-overfill", "Simulator.StalePrimary.cs", ": _s.UncommittedEntries;", ": _s.Parameters.InflightEntries;"),
        new("streamed-rebuilds-have-no-deadline", "Simulator.Rebuild.cs", " || !_s.Parameters.HasUncorrectedDeadline", ""),
        new("only-a-stopped-head-is-a-stall", "Simulator.cs", "(IsThrottled || !Committing)", "IsThrottled"),
        new("admitted-writes-are-served", "Simulator.cs", "Committing || _s.Parameters.HasUncorrectedStall ?", "_s.OfferedPerS > 0 ?"),
        new("amended-gives-replicas-up", "AmendedRules.cs", "=> ProtocolV23.GivesUpReplicas", "=> !ProtocolV23.GivesUpReplicas")
        {
            Tests = ["WalSweep.Tests.Analysis.Checking.SetbacksTests"],
        },
    ];

    private static Mutant OfLaws(string name, string file, string original, string replacement) =>
        new(name, file, original, replacement)
        {
            Tests =
            [
                "WalSweep.Tests.Engine.WalDeviceTests", "WalSweep.Tests.Engine.Metamorphic.EqualSettingsTests",
                "WalSweep.Tests.Engine.Metamorphic.PhysicalLawTests",
            ],
        };
}
