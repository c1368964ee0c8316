namespace WalSweep.Mutants;

// Changes of the rebuild rate (spec/model.md §9), and the trials that pause so that a server can make them.
internal static partial class MutantTable
{
    private static Mutant[] RebuildRates() =>
    [
        OfRebuildRate("running-copies-keep-their-rate", "Simulator.Rebuild.cs", "Beliefs();\n        ShareCopy();", "Beliefs();"),
        OfRebuildRate("faster-copies-stay-refused", "Simulator.Rebuild.cs", "AskAllAgain();", ""),
        OfRebuildRate("slower-copies-are-asked-again", "Simulator.Rebuild.cs", "bytesPerS > _s.Parameters", "bytesPerS != _s.Parameters"),
        OfRebuildRate("best-uses-the-present-rate", "Simulator.FirstRecovery.cs", "TScope.AllRules ? _s.Highest", "false ? _s.Highest"),
        OfPauses("pauses-outlast-the-end", "nextOfNodesS == double.PositiveInfinity && IsSettled", "false"),
    ];

    private static Mutant OfPauses(string name, string original, string replacement) =>
        new(name, "PausingTrial.cs", original, replacement) { Tests = ["WalSweep.Tests.Engine.PausingTrialTests"] };

    private static Mutant OfRebuildRate(string name, string file, string original, string replacement) =>
        new(name, file, original, replacement)
        {
            Tests = ["WalSweep.Tests.Engine.RebuildRateTests", "WalSweep.Tests.Engine.Naive.RebuildRateAgreementTests"],
        };
}
