namespace WalSweep.Mutants;

// Copies that share their link with the live writes (spec/model.md §26).
internal static partial class MutantTable
{
    private const string LinkFile = "Simulator.SharedLink.cs";

    private static Mutant[] SharedLinks() =>
    [
        OfLink("copies-miss-a-new-write-rate", "Simulator.Commit.cs", "RetimeCopies();", ""),
        OfLink("waiting-writes-take-the-link", LinkFile, "(shareBytesPerS, HeadRatePerS)", "(shareBytesPerS, _s.OfferedPerS)"),
        OfLink("writes-beyond-the-link-vanish", LinkFile, ": leftBytesPerS)", ": Math.Max(0, leftBytesPerS))"),
        OfLink("copies-share-one-stream", LinkFile, "(shareBytesPerS, HeadRatePerS)", "(shareBytesPerS, HeadRatePerS / _s.Copying)"),
        OfLink("a-second-copy-stalls-the-first", LinkFile, " / (_s.Copying + 1)", ""),
        OfLink("a-needless-decision-ends-the-replay", LinkFile, " || DueOf(node).AtS <= _s.NowS", ""),
        OfLink("break-even-mixes-write-rates", "ProtocolV21.cs", "CopyS(copyBytes, writesPerS)", "CopyS(copyBytes, limits.WriteRatePerS)"),
        OfLink("the-best-copy-starts-in-a-burst", "SharedCopies.cs", "Max(0, _bestProgress", "Max(double.MinValue, _bestProgress"),
    ];

    private static Mutant OfLink(string name, string file, string original, string replacement) =>
        new(name, file, original, replacement)
        {
            Tests = ["WalSweep.Tests.Engine.SharedLinkTests", "WalSweep.Tests.Engine.Naive.SharedLinkAgreementTests"],
        };
}
