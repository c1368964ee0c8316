using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>Something that speaks against a version. A headline names one flaw at most, and warnings name the other urgent ones.</summary>
/// <param name="Words">What follows the version's name in a sentence, such as "can lose acknowledged writes".</param>
/// <param name="IsUrgent">Whether it gets a warning if the headline does not name it.</param>
/// <param name="Price">The measure in which a rival does better; null if the flaw does not depend on a rival.</param>
internal sealed record VersionFlaw(string Words, bool IsUrgent, Contrast? Price = null)
{
    /// <summary>A version that fails to recover in this share of the scenarios has a flaw, whatever its rivals do.</summary>
    internal const double LeastStrandedShare = 0.01;

    /// <summary>The shares at which "some" becomes "many", and "many" becomes "most".</summary>
    private const double _shareOfMany = 0.2, _shareOfMost = 0.5;

    /// <summary>Whether the flaw is that the version leaves replicas unrecovered.</summary>
    internal bool IsStranding { get; private init; }

    /// <summary>The words for a sentence of its own, if the price's numbers would mislead.</summary>
    internal string? WithNumbers { get; init; }

    /// <summary>Whether we know the flaw from a longer search than the report's.</summary>
    internal bool IsFromLongerSearch { get; private init; }

    /// <summary>What is wrong with a version whatever its rivals do, the worst first.</summary>
    internal static List<VersionFlaw> FindAll(SweepFindings findings, ProtocolVersion version)
    {
        // Trials that the simulator cut off are no fault of the version.
        var strandedShare = VersionMeasure.Of(findings, Measure.NotRecovered, version).Value - findings.ShareCutOff(version);

        var flaws = BrokenPromises(findings, version, Kept.No, condition: "");
        if (strandedShare >= LeastStrandedShare)
        {
            flaws.Add(new($"leaves {HowMany(strandedShare)} replicas unrecovered", IsUrgent: false) { IsStranding = true });
        }

        // Losing the whole volume is worth a warning even if the search found a smaller loss.
        var loss = KnownLosses.OfVolume(version, findings.Config.Specs) ?? findings.MissedLoss(version);
        if (loss is not null)
        {
            flaws.Add(new(loss, IsUrgent: true) { IsFromLongerSearch = true });
        }

        flaws.AddRange(BrokenPromises(findings, version, Kept.UnlessDiskDies, condition: " if a disk dies"));
        return flaws;
    }

    /// <summary>A share above 0, in a word.</summary>
    internal static string HowMany(double share) => share switch
    {
        1 => "all",
        > _shareOfMost => "most",
        >= _shareOfMany => "many",
        _ => "some",
    };

    private static List<VersionFlaw> BrokenPromises(SweepFindings findings, ProtocolVersion version, Kept how, string condition)
    {
        List<VersionFlaw> flaws = [];
        foreach (var promise in Promises.In(Promises.OfSafety))
        {
            var kept = findings.Keeps(version, promise);
            if (kept == how)
            {
                var hasRowInTable = Promises.Has(Promises.OfWrites, promise);
                flaws.Add(new($"can {CheckText.Harm(promise)}{condition}", IsUrgent: !hasRowInTable));
            }
        }

        return flaws;
    }
}
