using WalSweep.Analysis.Measures;

namespace WalSweep.Questions.Chains;

/// <summary>A rare harm, on which the chains are spent.</summary>
/// <param name="Measure">What counts it.</param>
/// <param name="Cases">Its cases, such as "the losses".</param>
/// <param name="Title">That of a scenario file which has it.</param>
/// <param name="Expected">The column and the value that such a file expects.</param>
internal sealed record RareHarm(Measure Measure, string Cases, string Title, (string Column, string Value) Expected)
{
    public static RareHarm Loss { get; } = new(Measure.Lost, "the losses", "Acknowledged writes are lost", ("lost_entries", "> 0"));

    public static RareHarm NoPrimary { get; } = new(
        Measure.NeedsOperator, "the calls for an operator", "The volume is left without a primary",
        ("ended", Spelling.Of(Ending.Unavailable)));

    public static RareHarm[] All { get; } = [Loss, NoPrimary];
}
